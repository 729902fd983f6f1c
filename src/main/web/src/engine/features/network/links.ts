/** Creates, lists and revokes invite links. */
import { type Address, type ChatId, Refusal, type Time } from '../../../model';
import type { Link, LinkOptions, Links } from '../../../network';
import { uint, unhex } from '../../base/bytes';
import { tolerate } from '../../base/errors';
import { DAY } from '../../base/time';
import type { KeyChanges } from '../../protocol/rules/key-changes';
import { writeTerms } from '../../protocol/terms';
import { isAddress } from '../../protocol/wire';
import type { ListedRoster } from '../../store/documents';
import { publicUrlOf } from '../../sync/node/failover';
import type { Groups } from '../../sync/groups';
import type { People } from '../../sync/people';
import type { Roster } from '../../sync/roster';
import type { DirectoryParts } from './directory';
import {
  changeAsAdmin,
  terminateLink,
  explained,
  type Invitation,
  invitationsOf,
  MAX_UNCONFIRMED_JOINS,
  type GroupRef,
  revokeLinkAndJoins,
} from './invitations';
import { type Form, JoinLink } from './link';

/** The default lifetime and use limit of an invite link. */
const DAYS = 7;
const GROUP_USES = 100;
/** The nominal lifetime of a poster. A poster never expires: the date only makes its key unique. */
const POSTER_DAYS = 3_650;
/** The nominal lifetime of a link without a time limit. Its date still makes its key unique. */
const NEVER_DAYS = 36_500;
/** The maximum number of names that are verified for one list of links. */
const MAX_NAMES = 500;

/** The expiry of the newest link that this tab has created. */
let lastExpires = 0;

interface Plan {
  readonly link: JoinLink;
  readonly expires: Time;
  readonly uses: number;
  readonly group?: ChatId;
  readonly forNodes?: boolean;
  readonly replaces?: Address;
  /** The user will make the newcomer an admin. */
  readonly admin?: boolean;
  readonly approval?: boolean;
}

export interface LinkParts extends DirectoryParts {
  readonly people: People;
  readonly groups: Groups;
  readonly roster: Roster;
}

function kindOf({ replaces, for_nodes, group, admin, approval }: Partial<Invitation>): Link['leadsTo'] {
  if (replaces) return 'replacement';
  if (for_nodes) return 'node';
  if (group) return 'group';
  if (admin) return 'admin';
  return approval ? 'poster' : 'people';
}

const isTime = (value: Time | null): value is Time => value !== null && Number.isSafeInteger(value) && value >= 0;

export class LinkActions implements Omit<Links, 'revoke'> {
  constructor(private readonly parts: LinkParts) {}

  private get session() {
    return this.parts.session;
  }

  private derive(form: Form, to: string, expires: Time): JoinLink {
    return JoinLink.derive(unhex(this.session.store.tables.account.peekRequired('me').key), form, to, expires);
  }

  /** Fetches the roster with the user's current role; undefined if the node is not private. */
  private async freshRoster(): Promise<ListedRoster | undefined> {
    await this.parts.network.update();
    return this.parts.network.roster;
  }

  /**
   * Returns the roster, or fails unless the user is a network admin. Only admins create invite links to the network.
   */
  private async requireRoster(): Promise<GroupRef> {
    const roster = await this.freshRoster();
    if (roster?.role !== 'admin') throw new Refusal({ code: 'not_admin' });
    return { id: roster.id, kind: 'network' };
  }

  private groupAt(id: ChatId): (GroupRef & { readonly isAdmin: boolean }) | undefined {
    const chat = this.session.store.tables.chat.at(id).peek();
    return chat?.role && chat.kind !== 'dm' ? { id, kind: chat.kind, isAdmin: chat.role === 'admin' } : undefined;
  }

  private plan(form: Form, to: string, days: number, uses: number): Plan {
    const expires = Math.round(this.session.env.now() + Math.min(days, NEVER_DAYS) * DAY);
    // Two links of the same millisecond would have the same key.
    lastExpires = expires <= lastExpires && lastExpires - expires < 1_000 ? lastExpires + 1 : expires;
    return { link: this.derive(form, to, lastExpires), expires: lastExpires, uses };
  }

  /** Creates an invite link that replaces a lost key. */
  async replacing(old: Address, admin: boolean): Promise<Link> {
    const roster = await this.requireRoster();
    for (const earlier of (await this.parts.roster.verify()).unusedLinksFor(old))
      await terminateLink(this.session, roster, earlier, true);
    const plan = { ...this.plan('person', this.session.self, DAYS, 1), replaces: old, admin };
    await this.add(roster, plan);
    return this.made(plan);
  }

  forNetwork({ days = DAYS, uses = 1 }: LinkOptions = {}): Promise<Link> {
    return this.forRoster(days, uses, false);
  }

  poster(): Promise<string | undefined> {
    const { env } = this.session;
    return explained(env, async () =>
      (await this.parts.roster.verify())
        .approvalLinks()
        .filter(({ isLive }) => isLive)
        .map(({ address, expires }) => this.posterAt(address, expires))
        .find(Boolean)
        ?.url(publicUrlOf(this.session)),
    );
  }

  /** Recomputes a poster's link; undefined if another client has derived it differently. */
  private posterAt(address: Address, expires: Time | null): JoinLink | undefined {
    const { id } = this.parts.roster;
    const link = id && isTime(expires) ? JoinLink.poster(id, expires) : undefined;
    return link?.address === address ? link : undefined;
  }

  forPoster(): Promise<Link> {
    return explained(this.session.env, async () => {
      await this.parts.roster.verify();
      await this.renewPoster();
      const url = await this.poster();
      const existing = url && (await this.list()).find(link => link.url === url);
      return existing || this.addPoster(Math.round(this.session.env.now() + POSTER_DAYS * DAY));
    });
  }

  /** Adds a poster's link again after its creator has ceased to be an admin, so that printed copies keep working. */
  async renewPoster(): Promise<void> {
    const { roster } = this.parts;
    const orphanIn = (changes: KeyChanges | undefined) => {
      const all = changes?.approvalLinks() ?? [];
      return all.some(({ isLive }) => isLive) ? undefined : all.find(one => this.posterAt(one.address, one.expires));
    };
    if (!orphanIn((await roster.stored()).changes)) return;
    await this.session.store.tabs.exclusively('poster', async () => {
      const changes = await roster.verify();
      const orphan = orphanIn(changes);
      if (orphan && changes.endedAsAdmin(this.session.self)) await this.addPoster(orphan.expires);
    });
  }

  private async addPoster(expires: Time): Promise<Link> {
    const roster = await this.requireRoster();
    const plan = { link: JoinLink.poster(roster.id, expires), expires, uses: Infinity, approval: true };
    await this.add(roster, plan);
    return this.made(plan);
  }

  forNode(): Promise<Link> {
    return this.forRoster(1, 1, true);
  }

  private forRoster(days: number, uses: number, forNodes: boolean): Promise<Link> {
    return explained(this.session.env, async () => {
      const roster = await this.requireRoster();
      const plan = { ...this.plan('network', roster.id, days, uses), forNodes };
      await this.add(roster, plan);
      return this.made(plan);
    });
  }

  forGroup(chat: ChatId, { days = DAYS, uses = GROUP_USES }: LinkOptions = {}): Promise<Link> {
    return explained(this.session.env, async () => {
      const group = this.groupAt(chat);
      if (!group) throw new Refusal({ code: 'not_member' });
      const roster = await this.freshRoster();
      const inGroup = this.plan('group', chat, days, uses);
      const plan = { ...inGroup, group: chat };
      await this.add(group, inGroup);
      try {
        if (roster?.role === 'admin') await this.add({ id: roster.id, kind: 'network' }, plan);
      } catch (e) {
        // Roll back, since the group would otherwise list a link that cannot admit new people.
        await terminateLink(this.session, group, plan.link.address).catch(tolerate(this.session.env));
        throw e;
      }
      return this.made(plan);
    });
  }

  private add(
    place: GroupRef,
    { link, expires, uses, group, forNodes, replaces, admin, approval }: Plan,
  ): Promise<void> {
    const terms = writeTerms({
      expires: uint(expires, 8),
      uses: uses < 2 ** 32 ? uint(uses, 4) : undefined,
      forNodes: forNodes ? new Uint8Array() : undefined,
      group: group ? unhex(group) : undefined,
      replaces: replaces ? unhex(replaces) : undefined,
      admin: admin ? new Uint8Array() : undefined,
      approval: approval ? new Uint8Array() : undefined,
    });
    return changeAsAdmin(this.session, place, [{ op: 'add', target: link.address, role: 'invitation', terms }]);
  }

  private made({ link, expires, uses, group, forNodes = false, replaces, approval = false }: Plan): Link {
    const about = { address: link.address, maker: this.session.self, created: this.session.env.now(), expires, uses };
    const purpose = { for_nodes: forNodes, group: group ?? null, replaces, approval };
    return this.show({ ...about, ...purpose, used: 0, state: 'live', joined: [] });
  }

  list(chat?: ChatId): Promise<readonly Link[]> {
    return explained(this.session.env, async () => {
      if (chat) return this.showAll((await invitationsOf(this.session, chat)).map(one => ({ ...one, group: chat })));
      const roster = this.parts.network.roster ?? (await this.freshRoster());
      if (!roster) return [];
      const listed = await invitationsOf(this.session, roster.id);
      // An older or hostile node may omit `replaces`, so the verified ops take precedence.
      await this.parts.roster.refresh();
      const { changes } = await this.parts.roster.stored();
      return this.showAll(
        listed.map(one => ({ ...one, replaces: changes?.keyReplacedBy(one.address) ?? one.replaces })),
      );
    });
  }

  /** Converts invitations to the UI's links, newest first. */
  async showAll(invitations: readonly Invitation[]): Promise<Link[]> {
    // Deduplicate posters, which several admins may renew concurrently.
    const all = invitations
      .filter(one => !one.approval || one === invitations.find(({ address }) => address === one.address))
      .map(one => ({ ...one, joined: one.joined.slice(0, GROUP_USES).filter(isAddress) }))
      .sort((a, b) => b.created - a.created);
    const named = new Set([...all.map(({ maker }) => maker), ...all.flatMap(({ joined }) => joined)]);
    await this.parts.people.askAll([...named].slice(0, MAX_NAMES)).catch(tolerate(this.session.env));
    return all.map(one => this.show(one));
  }

  private show(invitation: Omit<Invitation, 'op_id' | 'author'>): Link {
    const { address, maker, created, expires, uses, used, group, state, joined, approval, replaces } = invitation;
    const person = (one: Address) => this.parts.people.at(one).peek();
    const title = group && this.groupAt(group) ? this.session.store.tables.chat.peekRequired(group).title : '';
    const url = (approval ? this.posterAt(address, expires) : this.ownLink(invitation))?.url(publicUrlOf(this.session));
    return {
      id: address,
      leadsTo: kindOf(invitation),
      ...(replaces && isAddress(replaces) && { replaces: person(replaces) }),
      ...(group && { group: { id: group, title } }),
      ...(maker !== this.parts.network.roster?.root && { maker: person(maker) }),
      created,
      expires: approval || expires === null || expires - created > (NEVER_DAYS / 2) * DAY ? Infinity : expires,
      uses: uses ?? Infinity,
      used,
      joined: joined.map(person),
      state,
      ...(url && { url }),
    };
  }

  /** Recomputes an invite link; undefined if the user has not created it. */
  private ownLink(invitation: Pick<Invitation, 'address' | 'maker' | 'expires' | 'group'>): JoinLink | undefined {
    const { address, maker, expires, group } = invitation;
    if (maker !== this.session.self || !isTime(expires)) return undefined;
    const leads = group ? { group } : { person: maker, network: this.parts.network.roster?.id };
    return Object.entries(leads)
      .flatMap(([form, to]) => (to ? this.derive(form as Form, to, expires) : []))
      .find(link => link.address === address);
  }

  /** @param removeInvitees removes a link's invitees from the network; without it they keep all memberships */
  revoke(link: Link, confirmed?: boolean, removeInvitees?: (link: Address) => Promise<unknown>): Promise<void> {
    return explained(this.session.env, async () => {
      const { session } = this;
      const roster = await this.freshRoster();
      const group = link.group && this.groupAt(link.group.id);
      const places: GroupRef[] = [
        ...(group?.isAdmin ? [group] : []),
        ...(roster?.role === 'admin' ? [{ id: roster.id, kind: 'network' } as const] : []),
      ];
      if (places.length === 0) throw new Refusal({ code: 'not_admin' });
      // Removals need a correct clock, and a link that is off no longer offers them.
      if (removeInvitees) await session.api.ownSigningTime();
      for (const place of places) {
        const invitation = (await invitationsOf(session, place.id)).find(({ address }) => address === link.id);
        if (!invitation) continue;
        // Remove invitees individually, since an invalidated join does not ban its key. A flood has too many joins for
        // that.
        const removesEach =
          place.kind === 'network' && !invitation.for_nodes && invitation.used <= MAX_UNCONFIRMED_JOINS;
        if (removeInvitees && !removesEach) await revokeLinkAndJoins(session, place, invitation);
        else await terminateLink(session, place, link.id, confirmed || removeInvitees !== undefined);
        if (removeInvitees && removesEach) await removeInvitees(link.id);
      }
      if (group) await this.parts.groups.refresh(group.id);
    });
  }
}
