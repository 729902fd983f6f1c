/** The admin actions of a private network. The node checks the permissions. */
import { type Address, type ChatId, type MessageId, Refusal, type Role, type Time } from '../../../model';
import type {
  Admin,
  Leftovers,
  Link,
  Links,
  NetworkNode,
  NetworkSettings,
  Outsider,
  Overview,
  Purge,
  RecentPurge,
  RemoveOptions,
} from '../../../network';
import type { LostAccount, ReplaceOptions } from '../../../succession';
import { uint, unhex } from '../../base/bytes';
import { within } from '../../base/environment';
import { reportIfUnexpected, tolerate } from '../../base/errors';
import { roleOf } from '../../protocol/group';
import { clean } from '../../protocol/names';
import type { KeyChanges } from '../../protocol/rules/key-changes';
import { resolved } from '../../protocol/rules/resolve';
import { writeTerms } from '../../protocol/terms';
import { isAddress } from '../../protocol/wire';
import type { Chat } from '../../store/documents';
import type { WireNode } from '../../sync/network';
import { hasCode } from '../../sync/node/api';
import { type Change, storedOps } from '../../sync/op-sender';
import { GroupActions, type GroupParts } from '../actions/groups';
import { listedGroups } from '../listed/listing';
import { purgeTerms } from '../moderation/purge-terms';
import { recentPurges } from '../moderation/recent-purges';
import { describeLost, type LostAccountParts, previewUndoLost, undoLost } from '../succession/lost-account';
import type { WireStorage } from './colleagues';
import { Directory } from './directory';
import {
  withJoinConfirmation,
  changeAsAdmin,
  explained,
  type Invitation,
  invitationsOf,
  MAX_UNCONFIRMED_JOINS,
  type GroupRef,
} from './invitations';
import { LinkActions, type LinkParts } from './links';
import { onboard } from './onboarding';

const MAX_OUTSIDERS = 100;
/** The maximum number of invitees whose names are verified for one list. */
const MAX_NAMES = 256;
/** The warning threshold for data stored by strangers. A few records of a newcomer may arrive before the join. */
const STRANGERS_MATTER_BYTES = 100_000;
/** The timeout for verifying the roster, whose first download can be too slow for the admin page. */
const ROSTER_WAIT_MS = 3_000;
/** The bytes that a node charges for a join op. */
const JOIN_BYTES = 544;
const MAX_ROUNDS = 3;

type RosterChange = Omit<Change, 'kind'>;

const removal = (target: Address, role: Change['role'] = 'member'): RosterChange => ({ op: 'remove', target, role });

/** Adds the keys that these have succeeded, so that a new key evades no sanction. */
const withEarlierKeys = (verified: KeyChanges | undefined, keys: readonly Address[]): Address[] => [
  ...new Set(keys.flatMap(key => [...(verified?.people.earlierKeys(key) ?? []), key])),
];

/** Whether a node only makes outbound connections: its published identity has no addresses. */
const onlyDials = (node: WireNode | undefined): boolean => node?.addresses?.length === 0 && !node.url;

/**
 * Guesses whether a stranger is really the key of a group's invite link, which signs only joins and is not in the
 * roster.
 */
const isLink = ({ standing, person, stored }: Outsider): boolean =>
  standing === 'stranger' && !person.name && stored % JOIN_BYTES === 0 && stored < STRANGERS_MATTER_BYTES;

const labelOf = ({ address, name, url }: WireNode): Leftovers['nodes'][number] => ({
  address,
  ...(name && { name: clean(name) }),
  ...(url?.match(/^https?:\/\//) && { url }),
});

function nodeOf(node: WireNode, all: readonly WireNode[], { peers, strangers }: WireStorage): NetworkNode {
  const peer = peers.find(({ address }) => address === node.address);
  const ofStrangers = peer?.stranger_bytes ?? 0;
  const broughtMost = peers.every(other => other.stranger_bytes <= ofStrangers);
  return {
    ...labelOf(node),
    ...(node.peer_id && { peerId: node.peer_id }),
    isThis: node.this === true,
    connected: node.connected === true,
    ...(!node.this && onlyDials(node) && onlyDials(all.find(one => one.this)) && { isOutOfReach: true }),
    ...(node.last_seen && { lastSeen: node.last_seen }),
    brought: peer?.bytes ?? 0,
    broughtOfStrangers: ofStrangers,
    ...(Math.min(ofStrangers, strangers) >= STRANGERS_MATTER_BYTES && { strangers: broughtMost ? 'most' : 'some' }),
  };
}

export interface AdminParts extends LinkParts, GroupParts, LostAccountParts {
  readonly isAccepted: (chat: ChatId) => boolean;
}

export class AdminActions implements Admin {
  constructor(private readonly parts: AdminParts) {}

  private get session() {
    return this.parts.session;
  }

  private get roster(): GroupRef {
    const { roster } = this.parts.network;
    if (!roster) throw new Refusal({ code: 'not_admin' });
    return { id: roster.id, kind: 'network' };
  }

  private own(op: Change['op'], fields: Pick<Change, 'title' | 'terms'>): RosterChange {
    return { op, target: this.session.self, role: 'member', ...fields };
  }

  private change(changes: readonly RosterChange[]): Promise<void> {
    return this.write(() => changeAsAdmin(this.session, this.roster, changes));
  }

  /** Runs a write and then refreshes the view, even after a partial failure. */
  private write<T>(work: () => Promise<T>): Promise<T> {
    return explained(this.session.env, work).finally(() => {
      Directory.of(this.parts).forget();
      return this.parts.network.refresh().catch(tolerate(this.session.env));
    });
  }

  /**
   * Returns undefined instead of failing if the roster's ops cannot be read, so that whoever flooded it can still be
   * removed.
   */
  private verifiedRoster(): Promise<KeyChanges | undefined> {
    return this.parts.roster.verify().catch(tolerate(this.session.env));
  }

  overview(): Promise<Overview> {
    return explained(this.session.env, async () => {
      const storageOf = (standing: string) =>
        this.session.api.get<WireStorage>(`/network/storage?standing=${standing}&limit=${MAX_OUTSIDERS}`);
      const [{ nodes }, former, strangers, verified] = await Promise.all([
        this.parts.network.refresh(),
        storageOf('former'),
        storageOf('stranger'),
        within(this.session.env, ROSTER_WAIT_MS, this.verifiedRoster()),
      ]);
      // The node does not list those whose data was purged.
      const purged = (verified?.removed ?? []).filter(key => !former.authors.some(({ address }) => address === key));
      const outsiders = [
        ...former.authors.map(author => ({ ...author, standing: 'former' as const })),
        ...purged.map(address => ({ address, bytes: 0, standing: 'former' as const })),
        ...strangers.authors.map(author => ({ ...author, standing: 'stranger' as const })),
      ]
        .filter(({ address }) => isAddress(address))
        // An account with a successor is part of that person.
        .filter(({ address }) => (verified?.people.currentKey(address) ?? address) === address)
        .sort((a, b) => b.bytes - a.bytes)
        .slice(0, MAX_OUTSIDERS);
      await this.parts.people.askAll(outsiders.map(({ address }) => address)).catch(tolerate(this.session.env));
      const all = outsiders.map(({ address, standing, bytes }): Outsider => ({
        person: this.parts.people.show(address),
        standing: standing === 'former' && verified?.followersOf(address).length ? 'replaced' : standing,
        stored: bytes,
      }));
      // The node reads the total before the authors, so a link that signs a join meanwhile can exceed it.
      const storedByStrangers = all
        .filter(isLink)
        .reduce((rest, { stored }) => Math.max(0, rest - stored), strangers.strangers);
      return {
        nodes: nodes.map(node => nodeOf(node, nodes, { ...former, strangers: storedByStrangers })),
        storedByStrangers,
        outsiders: all.filter(one => !isLink(one)),
        recentPurges: await recentPurges(this.parts),
      };
    });
  }

  /** Applies the first admin's name for the network, and creates the poster. Each step is idempotent, so a failed run is repeated. */
  async completeFounding(): Promise<boolean> {
    const { network } = this.session.store.tables;
    const { founding, roster } = network.at('current').peek() ?? {};
    if (founding?.name && clean(founding.name) !== roster?.name) await this.rename(founding.name);
    await new LinkActions(this.parts).forPoster();
    await network.change('current', old => ({ ...old, founding: undefined }));
    return true;
  }

  rename(name: string): Promise<void> {
    return this.change([this.own('set_title', { title: clean(name) })]);
  }

  async configure(settings: Partial<NetworkSettings>): Promise<void> {
    const values = Object.entries(settings).map(([name, value]) => [name, uint(Math.round(Number(value)), 8)]);
    if (values.length > 0)
      await this.change([this.own('configure', { terms: writeTerms(Object.fromEntries(values)) })]);
  }

  /** Adds people to the network. Existing members are skipped, since adding an admin as a member would demote them. */
  add(people: readonly Address[]): Promise<void> {
    return this.write(async () => {
      const present = new Set((await Directory.of(this.parts).members()).map(({ address }) => address));
      const adds = [...new Set(people)]
        .filter(target => !present.has(target))
        .map((target): RosterChange => ({ op: 'add', target, role: 'member' }));
      await changeAsAdmin(this.session, this.roster, adds);
    });
  }

  /** Skips the requests that another admin has handled meanwhile, as `decline` does. */
  async approve(people: readonly Address[]): Promise<void> {
    await this.write(async () => {
      const verified = await this.parts.roster.verify();
      const waiting = people.filter(one => verified.isWaiting(one));
      await this.session.store.tables.network.change('current', old => {
        const unfinished = old?.onboarding?.filter(one => verified.isWaiting(one) || verified.isMember(one)) ?? [];
        return { ...old, onboarding: [...new Set([...unfinished, ...waiting])] };
      });
      const adds = waiting.map((target): RosterChange => ({ op: 'add', target, role: 'member' }));
      await changeAsAdmin(this.session, this.roster, adds);
    });
    await this.onboard().catch(tolerate(this.session.env));
  }

  /** Brings approved people into the groups for everyone. Returns false if it must run again. */
  onboard(): Promise<boolean> {
    return onboard(this.parts);
  }

  decline(people: readonly Address[]): Promise<void> {
    return this.write(async () => {
      const verified = await this.parts.roster.verify();
      const removals = people.filter(one => verified.isWaiting(one)).map(one => removal(one));
      await changeAsAdmin(this.session, this.roster, removals);
    });
  }

  setRole(person: Address, role: Role): Promise<void> {
    return this.write(async () => {
      const endsRole = role === 'member';
      if (endsRole) await this.requireNotSenior(person);
      await changeAsAdmin(this.session, this.roster, [{ op: 'add', target: person, role }], { endsRole });
    });
  }

  /** Fails early for a senior admin. The node would reject the removal too, but only after links had been revoked. */
  private async requireNotSenior(person: Address): Promise<void> {
    const members = await Directory.of(this.parts).members();
    const [own, other] = [this.session.self, person].map(key => members.find(({ address }) => address === key)?.rank);
    if (own && other && other < own) throw new Refusal({ code: 'senior_admin' });
  }

  soleAdminGroups(): ReturnType<Admin['soleAdminGroups']> {
    return explained(this.session.env, async () => {
      const verified = await this.parts.roster.verify();
      const found = [];
      for (const { id, title } of this.administeredGroups()) {
        const state = await this.parts.groups.state(id);
        if (state?.admins.every(one => one === this.session.self || verified.isOut(one))) found.push({ id, title });
      }
      return found;
    });
  }

  /**
   * Hands the admin role over. Each step is idempotent, and the user steps down last, so an interrupted run can be
   * repeated.
   */
  handOver(person: Address, groups: readonly ChatId[]): Promise<void> {
    return this.write(async () => {
      const { session, roster } = this;
      const verified = await this.parts.roster.verify();
      if (person === session.self || !verified.isMember(person)) throw new Refusal({ code: 'group_changed' });
      const { admins } = this.parts.groups.require(await storedOps(session, roster.id));
      if (!admins.includes(person))
        await changeAsAdmin(session, roster, [{ op: 'add', target: person, role: 'admin' }]);
      for (const id of groups) {
        if (roleOf(await this.parts.groups.current(id), person) !== 'admin')
          await new GroupActions(() => this.parts).setRole(id, person, 'admin');
      }
      if (admins.includes(session.self)) await changeAsAdmin(session, roster, [this.own('add', {})]);
    });
  }

  /** Promotes the newcomers who have joined through the user's admin invite links. */
  async promoteNewcomers(): Promise<void> {
    const promised = (await this.parts.roster.verify()).promisedBy(this.session.self);
    if (promised.length > 0) await this.change(promised.map(target => ({ op: 'add', target, role: 'admin' })));
  }

  leftovers(personOrNode: Address): Promise<Leftovers> {
    return explained(this.session.env, async () => {
      const { invitees, usedLinks, links, nodes, keys } = await this.findLeftovers(personOrNode);
      await this.parts.people.askAll(invitees.slice(0, MAX_NAMES)).catch(tolerate(this.session.env));
      const actions = new LinkActions(this.parts);
      const listed = (await this.parts.network.refresh()).nodes;
      const groups = await listedGroups(this.session).catch(tolerate(this.session.env, []));
      return {
        groups: groups.filter(({ creator, forEveryone }) => creator && keys.includes(creator) && !forEveryone),
        invitees: invitees.map(address => this.parts.people.at(address).peek()),
        usedLinks: await actions.showAll(usedLinks.filter(one => !one.for_nodes)),
        links: await actions.showAll(links),
        nodes: nodes.map(address => labelOf(listed.find(one => one.address === address) ?? { address })),
      };
    });
  }

  /**
   * Finds the invitees, links and nodes of a key: from the verified ops if available, otherwise from the node's lists.
   */
  private async findLeftovers(key: Address) {
    const { session } = this;
    const directory = Directory.of(this.parts);
    const [verified, members, invitations] = await Promise.all([
      this.verifiedRoster(),
      directory.members(),
      invitationsOf(session, this.roster.id).catch(tolerate(session.env, [])),
    ]);
    const own = new Set(invitations.filter(one => [one.author, one.maker].includes(key)).map(one => one.address));
    const listed = members.filter(({ added_by: by, inviter }) => by === key || inviter === key || own.has(by));
    const nodes = verified?.nodesWith(key) ?? [];
    const invitees = await directory.removable(
      verified ? [key, ...nodes].flatMap(one => verified.invitedBy(one)) : listed.map(({ address }) => address),
    );
    const ownKeys = [key, ...(verified?.followersOf(key, session.self) ?? [])];
    const keys = withEarlierKeys(verified, ownKeys);
    const used = keys.flatMap(one => verified?.linksUsedBy(one) ?? []);
    const isUsed = ({ address, joined }: Invitation): boolean =>
      used.includes(address) || joined.some(one => one === key || verified?.followersOf(one).includes(key));
    const isNode = !members.some(({ address }) => address === key);
    // Ignore links that need approval, since a removed user cannot rejoin through them alone.
    const others = invitations.filter(one => !own.has(one.address) && !one.approval);
    return {
      invitees: invitees.map(({ address }) => address).filter(one => one !== key),
      // A node can sign joins with the key of its link until that is revoked, also if it is used up.
      usedLinks: others.filter(one => isUsed(one) && (one.state === 'live' || one.for_nodes)),
      // A multi-use link may have leaked. A node can also read any link that is opened in the web client that it
      // serves.
      links: others.filter(one => one.state === 'live' && !isUsed(one) && (isNode || one.uses !== 1)),
      replacements: others.filter(({ address, state, replaces }) => {
        const old = verified?.keyReplacedBy(address) ?? replaces;
        return state === 'live' && old && ownKeys.includes(old);
      }),
      nodes,
      keys,
    };
  }

  remove(person: Address, options: RemoveOptions = {}): Promise<string[]> {
    return this.expel(removal(person), options);
  }

  revokeLink(link: Link, { removeInvitees, confirmed }: Parameters<Links['revoke']>[1] = {}): Promise<void> {
    const removeAll = (key: Address) => this.remove(key, { withInvitees: true });
    return new LinkActions(this.parts).revoke(link, confirmed, removeInvitees ? removeAll : undefined);
  }

  removeNode(node: Address, options: RemoveOptions = {}): Promise<string[]> {
    return this.expel(removal(node, 'node'), options);
  }

  lostAccount(person: Address): Promise<LostAccount> {
    return explained(this.session.env, async () => ({
      ...(await describeLost(this.parts, person)),
      hasLiveLink: (await this.findLeftovers(person)).usedLinks.length > 0,
    }));
  }

  previewUndo(person: Address, since: Time): ReturnType<Admin['previewUndo']> {
    return explained(this.session.env, () => previewUndoLost(this.parts, person, since));
  }

  /** Replaces a lost account. The lost key stays in its groups, so that their admins can substitute the new one. */
  replace(person: Address, options: ReplaceOptions = {}): Promise<Link> {
    const { remove = [], withUsedLinks = true, undoSince, confirmed } = options;
    return this.write(async () => {
      const { session, roster } = this;
      await this.requireNotSenior(person);
      const { returnsAsAdmin } = await describeLost(this.parts, person);
      await this.revokeAll(withUsedLinks ? (await this.findLeftovers(person)).usedLinks : [], confirmed);
      // Repeat, since the thief of an admin's key can replace it again meanwhile.
      for (let round = 0; round < MAX_ROUNDS; round++) {
        const { followers } = await describeLost(this.parts, person);
        const present = new Set((await Directory.of(this.parts).members()).map(({ address }) => address));
        const keys = [person, ...followers.map(({ address }) => address), ...remove];
        const removals = keys.filter(one => present.has(one) && one !== session.self).map(one => removal(one));
        if (removals.length === 0) break;
        await changeAsAdmin(session, roster, removals, withJoinConfirmation(session, confirmed));
      }
      if (undoSince !== undefined) await undoLost(this.parts, person, undoSince);
      await this.removeFromGroups(remove);
      return new LinkActions(this.parts).replacing(person, returnsAsAdmin);
    });
  }

  private async revokeAll(links: Invitation[], confirmed: boolean | undefined): Promise<void> {
    // The removal that follows needs a correct clock, so nothing is done without one.
    await this.session.api.ownSigningTime();
    const actions = new LinkActions(this.parts);
    for (const link of await actions.showAll(links)) await actions.revoke(link, confirmed);
  }

  private expel(change: RosterChange, options: RemoveOptions): Promise<string[]> {
    const { withUsedLinks = true, withInvitees, withLinks, purge, groups: chats = [], confirmed } = options;
    return this.write(async () => {
      const { session, roster } = this;
      const { target, role } = change;
      const isNode = role === 'node';
      await this.requireNotSenior(target);
      const before = await this.findLeftovers(target);
      const links = [...(withUsedLinks || isNode ? before.usedLinks : []), ...(withLinks ? before.links : [])];
      // A link that replaces a key serves only the removed person, so there is no option to keep it.
      await this.revokeAll([...new Set([...links, ...before.replacements])], confirmed);
      // One op that descends from none of the joins invalidates any number of them. A few invitees are removed
      // individually instead, since only that bans them from rejoining.
      const isFlood = withInvitees && before.invitees.length > MAX_UNCONFIRMED_JOINS;
      await changeAsAdmin(
        session,
        roster,
        [change],
        isFlood ? { undo: true } : withJoinConfirmation(session, confirmed),
      ).catch(async e => {
        if (isFlood && hasCode(e, 'stale_prev')) return;
        if (!hasCode(e, 'not_found')) throw e;
        // If the node has merely lost the person's join, a re-upload would make them a member again.
        if ((await this.verifiedRoster())?.isMember(target)) throw new Refusal({ code: 'node_withholds' });
      });
      // Look again, since the key could admit more people until its removal.
      const { invitees, nodes, keys } = await this.findLeftovers(target);
      const others = withInvitees ? [...before.invitees, ...invitees] : [];
      const people = [...new Set([...(isNode ? [] : keys), ...others])];
      const present = new Set((await Directory.of(this.parts).members()).map(({ address }) => address));
      const staysNode = isNode && (await this.parts.network.refresh()).nodes.some(one => one.address === target);
      const rest = [
        ...people.filter(one => present.has(one)).map(one => removal(one)),
        ...[...(staysNode ? [target] : []), ...nodes].map(one => removal(one, 'node')),
      ];
      await changeAsAdmin(session, roster, rest, withJoinConfirmation(session, confirmed));
      const purges = await this.purges({ chats, ...(purge && { authors: people, strangers: isNode }) });
      if (purges.length > 0) await changeAsAdmin(session, roster, purges);
      return this.removeFromGroups(people);
    });
  }

  /**
   * Lists the groups that the user administers. Omits chat requests, which an op would accept, and listed groups, whose
   * node follows the roster.
   */
  private administeredGroups(): Chat[] {
    const { chat } = this.session.store.tables;
    return chat.peekAll().filter(({ id, role, listed }) => role === 'admin' && !listed && this.parts.isAccepted(id));
  }

  /** Removes people from the groups that the user administers. Returns the titles of the groups in which any remain. */
  private async removeFromGroups(people: readonly Address[]): Promise<string[]> {
    const { groups } = this.parts;
    const actions = new GroupActions(() => this.parts);
    const failed = new Set<Chat>();
    for (const group of this.administeredGroups()) {
      const state = await groups.state(group.id).catch(tolerate(this.session.env));
      if (!state) continue;
      for (const person of people.filter(one => roleOf(state, one)))
        await actions.remove(group.id, person).catch(e => {
          // The removal of a later key has included this one.
          if (!roleOf(resolved(this.session.store.tables.group.peekRequired(group.id).ops) ?? state, person)) return;
          reportIfUnexpected(this.session.env, e);
          failed.add(group);
        });
    }
    return [...failed].map(({ title }) => title);
  }

  purge(what: Purge): Promise<void> {
    return this.write(async () => changeAsAdmin(this.session, this.roster, await this.purges(what)));
  }

  private async purges(what: Purge): Promise<RosterChange[]> {
    const authors = what.authors?.length ? withEarlierKeys(await this.verifiedRoster(), what.authors) : [];
    return (await purgeTerms(this.session, { ...what, authors })).map(terms => this.own('purge', { terms }));
  }

  async undoPurge({ id }: RecentPurge): Promise<void> {
    await this.change([this.own('purge', { terms: writeTerms({ cancels: unhex(id) }) })]);
  }

  async chatOf(message: MessageId): Promise<ChatId | undefined> {
    const { db, tables } = this.session.store;
    for (const id of tables.chat.ids.peek()) {
      const stored = await db.message(tables.chat.requiredNumber(id), message);
      if (stored && !stored.closed && !stored.erased?.hasDisappeared) return id;
    }
    return undefined;
  }
}
