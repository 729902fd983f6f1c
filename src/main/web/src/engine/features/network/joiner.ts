/** Previews an invite link, and joins through it. */
import type { ReadonlySignal } from '@preact/signals';
import { type Address, type ChatId, type LinkEnd, type Parley, type Person, Refusal } from '../../../model';
import type { JoinOptions, LinkPreview } from '../../../network';
import { hex, unhex } from '../../base/bytes';
import { activeUser, reportIfUnexpected, required, tolerate } from '../../base/errors';
import { nameDigest, nameOf } from '../../protocol/identity';
import { clean, isMisleading } from '../../protocol/names';
import type { Inviter, Offer } from '../../protocol/offer';
import { dialogId } from '../../protocol/records';
import { keyChangesOf } from '../../protocol/rules/key-changes';
import { keySigner } from '../../protocol/signing';
import { wasOwn } from '../../store/persons';
import { Groups } from '../../sync/groups';
import type { NetworkState } from '../../sync/network';
import { requirePinned } from '../../sync/network';
import { Api, ApiError, hasCode } from '../../sync/node/api';
import { isWaiting, problemOf } from '../../sync/node/problems';
import type { Siblings } from '../../sync/node/siblings';
import { identityOf, type People } from '../../sync/people';
import type { Session } from '../../sync/session';
import { acceptChat, acceptDialog } from '../actions/accept';
import type { Host } from '../host';
import { createAccount } from '../keys/new-account';
import { newEntropy, signingKey } from '../keys/words';
import { ListedActions, type ListedParts } from '../listed/actions';
import { JoinLink } from './link';
import { fetchOffer, checkedInviter, postJoin } from './offer';

const ENDS: readonly LinkEnd[] = [
  'expired',
  'used_up',
  'revoked',
  'inviter_left',
  'removed',
  'group_full',
  'members_only',
  'too_many_waiting',
];

const hasEnded = (e: unknown): e is ApiError => hasCode(e, 'invitation_ended');
const isUnknown = (e: unknown): boolean => hasCode(e, 'not_invited');

/**
 * Checks the signed ops before the old key is discarded, since a node could call any member removed or replaced.
 * @param session the old key's, with an `api` that signs with the new key
 */
async function requireOut(session: Session, roster: ChatId | undefined): Promise<void> {
  const changes = roster ? keyChangesOf(roster, (await new Groups(session).fetchOps(roster)).ops) : undefined;
  if (!changes?.isOut(session.self)) throw new Refusal({ code: 'link_invalid' });
}

interface JoinParts extends ListedParts {
  readonly network: NetworkState;

  readonly people: People;
  readonly isOutside: ReadonlySignal<boolean>;
  readonly reconnect: () => void;
}

export interface JoinHost extends Host<JoinParts> {
  readonly phase: Parley['phase'];
  readonly siblings: Siblings;
}

export class Joiner {
  constructor(private readonly device: JoinHost) {}

  private get user() {
    return this.device.user.peek();
  }

  private get tables() {
    return this.device.store.tables;
  }

  private apiOf(link: JoinLink): Api {
    const { base, siblings } = this.device;
    return (
      this.user?.session.api.signedBy(link.signer) ??
      new Api(this.device.env, base.href, link.signer, undefined, undefined, siblings)
    );
  }

  /** @param hasNetworkLink whether the user has another link that leads into the network */
  async look(code: string, hasNetworkLink = false): Promise<LinkPreview> {
    const link = JoinLink.parse(code);
    const api = this.apiOf(link);
    const known = await this.previewIfJoined(link);
    try {
      const { network, group, inviter, replaces, replaced_identity: identity } = await this.offerFor(link, api);
      const to = required(group ?? network, 'offer');
      const maker = inviter && (await this.personOf(inviter));
      if (!network && !hasNetworkLink && (await this.isOutside(api)))
        throw new Refusal({ code: 'link_ended', reason: 'members_only', ...(maker && { ask: maker }) });
      const isBack = await this.isBack(replaces);
      if (!isBack) this.requireSuitable(replaces);
      const networkName = network?.title ?? this.user?.network.roster?.name;
      const ofNetwork = to.for_nodes ? 'node' : replaces ? 'replacement' : link.form;
      const isReturn = !known && !group && !replaces && !to.approval && (await this.isRemoved());
      return {
        leadsTo: to.kind === 'network' ? ofNetwork : to.kind,
        title: to.title,
        members: to.members,
        ...(group && { chat: group.chat_id }),
        ...(group && networkName !== undefined && { network: networkName }),
        ...(maker && { inviter: maker }),
        ...(ofNetwork === 'network' && to.members === 0 && { isFirst: true }),
        joined: isBack || (known !== undefined && !to.for_nodes),
        ...(replaces && { replaces: await this.personOf({ address: replaces, ...(identity && { identity }) }) }),
        ...(!isBack && this.isOwnKey(replaces) && { replacesAccount: true }),
        ...(isReturn && { isReturn }),
        ...(to.approval && { needsApproval: true }),
      };
    } catch (e) {
      if (known && hasEnded(e)) return known;
      throw await this.refusal(e, link);
    }
  }

  async isNameTaken(code: string, name: string): Promise<boolean> {
    const answer = await this.apiOf(JoinLink.parse(code))
      .get<{ suffix_found?: unknown }>(`/invitation?identity_suffix=${hex(nameDigest(clean(name)))}`)
      .catch(tolerate(this.device.env));
    return answer?.suffix_found === true;
  }

  /**
   * Joins through an invite link. A lock keeps two tabs from spending one link on two new keys.
   * @param afterApproval the code of a group's link, which is stored with a join request
   */
  async join(
    code: string,
    name = '',
    { founding, replaces }: JoinOptions = {},
    afterApproval?: string,
  ): Promise<ChatId | undefined> {
    const link = JoinLink.parse(code);
    const asLink = this.apiOf(link);
    let chat: ChatId | undefined;
    await this.device.store.tabs.exclusively('join', async () => {
      try {
        const [, offer] = await Promise.all([asLink.node(true), this.offerFor(link, asLink)]);
        if (offer.network?.for_nodes) throw new Refusal({ code: 'link_for_node' });
        if (await this.isBack(offer.replaces)) return;
        this.requireSuitable(offer.replaces);
        if (offer.replaces !== replaces) throw new Refusal({ code: 'link_invalid' });
        if (offer.network) requirePinned(this.user?.network.roster, offer.network.chat_id);
        if (founding && offer.network) {
          const network = offer.network.chat_id;
          await this.tables.network.change('current', old => ({ ...old, founding: { ...founding, network } }));
        }
        if (afterApproval && offer.network?.approval)
          await this.tables.network.change('current', old => ({ ...old, afterApproval }));
        await this.enter(asLink, offer, name);
        chat = await this.acceptDestination(link, offer.group?.chat_id).catch(e =>
          isWaiting(e) ? void this.user?.reconnect() : Promise.reject(e),
        );
        const joinedBy = Object.fromEntries(
          [offer.network ?? [], offer.group ?? []].flat().map(to => [to.chat_id, code]),
        );
        await this.tables.network.change('current', old => ({
          ...old,
          joinedBy: { ...old?.joinedBy, ...joinedBy },
          ...(replaces && { replaced: replaces }),
        }));
        await this.tables.joining.change('current', () => undefined);
      } catch (e) {
        if (founding && hasEnded(e))
          await this.tables.network.change('current', old => ({ ...old, founding: undefined }));
        const known = hasEnded(e) && (await this.previewIfJoined(link));
        if (!known) throw await this.refusal(e, link);
        chat = await this.acceptDestination(link, known.chat);
      }
    });
    return chat;
  }

  /** Gets a link's offer. A used-up link may have been used by this device, in a join whose response was lost. */
  private async offerFor(link: JoinLink, asLink: Api): Promise<Offer> {
    const attempt = this.device.phase.peek() === 'locked' ? undefined : await this.tables.joining.read('current');
    const earlier = attempt?.link === link.address ? attempt.offer : undefined;
    return fetchOffer(asLink, link).catch(e => (earlier && hasEnded(e) ? earlier : Promise.reject(e)));
  }

  private isOwnKey(key: Address | undefined): boolean {
    return !!key && (key === this.user?.session.self || wasOwn(this.tables.person.at(key).peek()));
  }

  /** Whether a link replaces a key of the user, who has returned already. Two admins may both have sent one. */
  private async isBack(replaces: Address | undefined): Promise<boolean> {
    if (!this.isOwnKey(replaces)) return false;
    return required(this.user, 'user')
      .network.refresh()
      .then(
        () => true,
        e => (isUnknown(e) ? false : Promise.reject(e)),
      );
  }

  /**
   * Only a new key consents to succeed another. The account on this device is given up for it only if the link is for
   * that account, or if it has never been in the network.
   */
  private requireSuitable(replaces: Address | undefined): void {
    const isLocked = this.user?.session.store.tables.account.at('me').peek()?.lockOut?.isLocked;
    if (!replaces && isLocked) throw new Refusal({ code: 'link_not_replacement' });
    if (replaces && this.user?.network.roster && !this.isOwnKey(replaces))
      throw new Refusal({ code: 'link_for_other' });
  }

  /** Queries the node, since a newly opened tab does not know of a removal yet. */
  private async isRemoved(): Promise<boolean> {
    try {
      await this.user?.network.refresh();
      return false;
    } catch (e) {
      reportIfUnexpected(this.device.env, e);
      return hasCode(e, 'not_invited') && e.members['reason'] === 'removed';
    }
  }

  /** Sends the join. A newcomer gets an account only after it has succeeded. */
  private async enter(asLink: Api, offer: Offer, name: string, isRetry = false): Promise<void> {
    const { user, tables } = this;
    const attempt = await tables.joining.change('current', old => ({
      ...(!user && { ...old, entropy: old?.entropy ?? hex(newEntropy(this.device.env.random)) }),
      // A passkey from an attempt with another link may have been synced to the lost device.
      ...(offer.replaces &&
        old?.passkey &&
        old.link !== asLink.signer.address && { entropy: hex(newEntropy(this.device.env.random)), passkey: undefined }),
      link: asLink.signer.address,
      offer,
    }));
    const isReturn = user !== undefined && offer.returning === user.session.self;
    const lockOut = (isReturn || (!!user && !!offer.replaces)) && (await import('../succession/lock-out'));
    const plan = lockOut && (await lockOut.planByLink(required(user, 'user').session));
    const entropy = unhex(plan ? plan.entropy : (attempt.entropy ?? ''));
    const api = user && !plan ? user.session.api : asLink.signedBy(keySigner(await signingKey(entropy)));
    // A return ends with the lock-out of the previous key.
    if (plan) await asLink.ownSigningTime();
    try {
      await postJoin(api, asLink, offer, offer.replaces);
    } catch (e) {
      if (user && !plan && !offer.replaces && hasEnded(e) && e.members['may_return'] === true)
        return this.enter(asLink, { ...offer, returning: user.session.self }, name);
      // An admin has removed the key of an earlier, unfinished attempt.
      const isKeyRemoved = hasEnded(e) && e.members['reason'] === 'removed';
      if (lockOut && isKeyRemoved && !isRetry)
        return lockOut
          .renewPlannedKey(required(user, 'user').session)
          .then(() => this.enter(asLink, offer, name, true));
      // Keep the new key for the next link: the roster may have accepted it before the group rejected it.
      if (hasEnded(e) || isUnknown(e))
        await tables.joining.change('current', old => ({ ...old, link: undefined, offer: undefined }));
      throw e;
    }
    if (user && (isReturn || (plan && user.network.roster)))
      await requireOut({ ...user.session, api }, offer.network?.chat_id);
    if (offer.network?.approval && tables.chat.ids.peek().length === 0 && !user?.network.roster)
      await tables.network.change('current', old => ({ ...old, asked: required(offer.network, 'network').title }));
    if (plan)
      await lockOut.useNewKey(this.device.store, plan, { isReturn, name: clean(name) }).then(() => this.device.start());
    if (!user) await createAccount(this.device, clean(name));
  }

  /** Accepts the group or dialog that the link leads to. A network link leads to the groups for everyone. */
  private async acceptDestination(link: JoinLink, group: ChatId | undefined): Promise<ChatId | undefined> {
    const user = activeUser(this.user);
    await Promise.all([user.network.update().then(() => user.reconnect()), group && user.groups.refresh(group)]);
    if (group) {
      if (!this.tables.chat.at(group).peek()?.role) throw new Refusal({ code: 'node_withholds' });
      await acceptChat(user, group);
      return group;
    }
    if (link.form === 'network') return new ListedActions(user).arrive();
    const maker = `0x${link.lead}`;
    return link.form === 'person' && maker !== user.session.self ? acceptDialog(user, maker) : undefined;
  }

  /** Whether the node is private, and this device knows that its user is not in the network. */
  private async isOutside(api: Api): Promise<boolean> {
    if (this.device.phase.peek() !== 'welcome') return this.user?.isOutside.peek() ?? false;
    return (await api.node()).access === 'private';
  }

  /** Returns the link's destination if the user has already joined it. */
  private async previewIfJoined(link: JoinLink): Promise<LinkPreview | undefined> {
    const known = this.storedDestination(link);
    const network = this.user?.network;
    if (!known || !network?.roster) return known;
    // Check with the node, since a newly opened tab does not know of a removal yet.
    return network.refresh().then(
      () => known,
      e => (isUnknown(e) ? undefined : tolerate(this.device.env, known)(e)),
    );
  }

  /** Returns the link's destination from local data, if that shows the user as a member. */
  private storedDestination({ form, lead }: JoinLink): LinkPreview | undefined {
    const { user, tables } = this;
    if (!user || user.isOutside.peek()) return undefined;
    if (form === 'group') {
      const id = tables.chat.ids.peek().find(one => one.startsWith(lead));
      const chat = id && tables.chat.at(id).peek();
      if (!chat || !chat.role || chat.kind === 'dm') return undefined;
      const members = tables.members.at(chat.id).peek()?.length ?? 0;
      return { leadsTo: chat.kind, title: chat.title, members, chat: chat.id, joined: true };
    }
    const { roster } = user.network;
    if (!roster) return undefined;
    const about = { leadsTo: form, title: roster.name, members: roster.people, joined: true };
    if (form === 'network') return roster.id.startsWith(lead) ? about : undefined;
    const hasDialog = tables.chat.at(dialogId(user.session.self, `0x${lead}`)).peek()?.accepted;
    return hasDialog ? { ...about, inviter: user.people.at(`0x${lead}`).peek() } : undefined;
  }

  private async personOf({ address, identity }: Inviter): Promise<Person> {
    const people = this.user?.people;
    if (people && identity) await people.learn(identity);
    if (people) return people.at(address).peek();
    const name = identity ? nameOf(identityOf(identity)) : '';
    return { address, name: isMisleading(name) ? '' : name };
  }

  private async refusal(e: unknown, link: JoinLink): Promise<Refusal> {
    if (!hasEnded(e)) return new Refusal(isUnknown(e) ? { code: 'link_invalid' } : problemOf(this.device.env, e));
    const reason = ENDS.find(one => one === e.members['reason']);
    if (!reason) return new Refusal({ code: 'link_invalid' });
    const inviter = checkedInviter(e.members['inviter'], link, this.device.env.now());
    const ask = inviter && (await this.personOf(inviter));
    return new Refusal({ code: 'link_ended', reason, ...(ask && { ask }) });
  }
}
