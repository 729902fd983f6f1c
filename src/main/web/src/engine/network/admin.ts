/** What the admins of a private network do. The node checks the permissions. */
import { type Address, type MessageId, Refusal, type Role } from '../../model';
import type {
  Admin,
  Leftovers,
  Link,
  NetworkNode,
  NetworkSettings,
  Overview,
  Purge,
  RemoveOptions,
} from '../../network';
import type { LostAccount, ReplaceOptions } from '../../succession';
import { GroupActions } from '../actions/groups';
import { concat, uint, unhex } from '../bytes';
import { filesOf } from '../content';
import { isSealed } from '../e2ee/sealed';
import { reportIfUnexpected, tolerate } from '../errors';
import { roleOf } from '../group';
import { clean } from '../names';
import { ApiError } from '../node/api';
import type { Change, SendOptions } from '../op-sender';
import { filePurgeId } from '../records';
import type { Chat } from '../store/documents';
import { describeLost, undoLost } from '../succession/lost-account';
import { namedBy, verifyRoster } from '../succession/roster';
import { MAX_TERMS_BYTES, writeTerms } from '../terms';
import type { User } from '../user';
import { checkMessage, controlOf, isAddress, isHash, require, type WireMessage } from '../wire';
import type { WireStorage } from './colleagues';
import { Directory } from './directory';
import {
  askingFirst,
  changeAsAdmin,
  endLink,
  explained,
  type Invitation,
  invitationsOf,
  type Place,
} from './invitations';
import { findLetIn } from './inviters';
import { LinkActions } from './links';
import type { WireNode } from './state';
import { unusedGroupsOf } from './unused-groups';

const MAX_OUTSIDERS = 100;
/** The most people whose names are verified for a list of those whom somebody has let in. */
const MAX_NAMES = 256;
/** A few records of a newcomer may arrive before the join does. That is no reason for an alarm. */
const STRANGERS_MATTER_BYTES = 100_000;
const MAX_ROUNDS = 3;
/** The type and the length of a term. */
const TERM_HEAD_BYTES = 3;

type RosterChange = Omit<Change, 'kind'>;

const removal = (target: Address, role: Change['role'] = 'member'): RosterChange => ({ op: 'remove', target, role });

/** Whether a node has published its identity, and no way to reach it. */
const onlyDials = (node: WireNode | undefined): boolean => node?.addresses?.length === 0 && !node.url;

function nodeOf(node: WireNode, all: readonly WireNode[], { peers, strangers }: WireStorage): NetworkNode {
  const peer = peers.find(({ address }) => address === node.address);
  const ofStrangers = peer?.stranger_bytes ?? 0;
  const broughtMost = peers.every(other => other.stranger_bytes <= ofStrangers);
  return {
    address: node.address,
    ...(node.peer_id && { peerId: node.peer_id }),
    ...(node.name && { name: clean(node.name) }),
    ...(node.url?.match(/^https?:\/\//) && { url: node.url }),
    isThis: node.this === true,
    connected: node.connected === true,
    ...(!node.this && onlyDials(node) && onlyDials(all.find(one => one.this)) && { isOutOfReach: true }),
    ...(node.last_seen && { lastSeen: node.last_seen }),
    brought: peer?.bytes ?? 0,
    broughtOfStrangers: ofStrangers,
    ...(Math.min(ofStrangers, strangers) >= STRANGERS_MATTER_BYTES && { strangers: broughtMost ? 'most' : 'some' }),
  };
}

export class AdminActions implements Admin {
  constructor(private readonly user: User) {}

  private get session() {
    return this.user.session;
  }

  private get roster(): Place {
    const { roster } = this.user.network;
    if (!roster) throw new Refusal({ code: 'not_admin' });
    return { id: roster.id, kind: 'network' };
  }

  private own(op: Change['op'], fields: Pick<Change, 'title' | 'terms'>): RosterChange {
    return { op, target: this.session.self, role: 'member', ...fields };
  }

  private change(changes: readonly RosterChange[], options?: SendOptions): Promise<void> {
    return this.write(() => changeAsAdmin(this.session, this.roster, changes, options));
  }

  /** Runs a write, then updates what the page shows, also if only a part of it has succeeded. */
  private write<T>(work: () => Promise<T>): Promise<T> {
    return explained(this.session.env, work).finally(() => {
      Directory.of(this.user).forget();
      return this.user.network.refresh().catch(tolerate(this.session.env));
    });
  }

  overview(): Promise<Overview> {
    return explained(this.session.env, async () => {
      const storageOf = (standing: string) =>
        this.session.api.get<WireStorage>(`/network/storage?standing=${standing}&limit=${MAX_OUTSIDERS}`);
      const [{ nodes }, former, strangers] = await Promise.all([
        this.user.network.refresh(),
        storageOf('former'),
        storageOf('stranger'),
      ]);
      const outsiders = [
        ...former.authors.map(author => ({ ...author, standing: 'former' as const })),
        ...strangers.authors.map(author => ({ ...author, standing: 'stranger' as const })),
      ]
        .filter(({ address }) => isAddress(address))
        .sort((a, b) => b.bytes - a.bytes)
        .slice(0, MAX_OUTSIDERS);
      await this.user.people.askAll(outsiders.map(({ address }) => address)).catch(tolerate(this.session.env));
      return {
        nodes: nodes.map(node => nodeOf(node, nodes, former)),
        stored: former.total,
        storedByStrangers: former.strangers,
        lastBackup: former.last_backup,
        outsiders: outsiders.map(({ address, standing, bytes }) => ({
          person: this.user.people.at(address).peek(),
          standing,
          stored: bytes,
        })),
      };
    });
  }

  async rename(name: string): Promise<void> {
    await this.change([this.own('set_title', { title: clean(name) })]);
    await this.session.store.tables.network.change('current', old => ({ ...old, newName: undefined }));
  }

  async configure(settings: Partial<NetworkSettings>): Promise<void> {
    const values = Object.entries(settings).map(([name, value]) => [name, uint(Math.round(Number(value)), 8)]);
    if (values.length > 0)
      await this.change([this.own('configure', { terms: writeTerms(Object.fromEntries(values)) })]);
  }

  /** Leaves out who is in already: an add as member would demote an admin. */
  add(people: readonly Address[]): Promise<void> {
    return this.write(async () => {
      const present = new Set((await Directory.of(this.user).members()).map(({ address }) => address));
      const adds = [...new Set(people)]
        .filter(target => !present.has(target))
        .map((target): RosterChange => ({ op: 'add', target, role: 'member' }));
      await changeAsAdmin(this.session, this.roster, adds);
    });
  }

  setRole(person: Address, role: Role): Promise<void> {
    return this.change([{ op: 'add', target: person, role }]);
  }

  leftovers(personOrNode: Address): Promise<Leftovers> {
    return explained(this.session.env, async () => {
      const { letIn, links } = await this.findLeftovers(personOrNode);
      await this.user.people.askAll(letIn.slice(0, MAX_NAMES)).catch(tolerate(this.session.env));
      return {
        letIn: letIn.map(address => this.user.people.at(address).peek()),
        links: await new LinkActions(this.user).showAll(links),
      };
    });
  }

  private async findLeftovers(key: Address): Promise<{ letIn: Address[]; links: Invitation[] }> {
    const members = await Directory.of(this.user).members();
    const invitations = await invitationsOf(this.session, this.roster.id);
    const isNode = !members.some(({ address }) => address === key);
    const isOwn = ({ author, maker }: Invitation): boolean => author === key || maker === key;
    const letIn = await findLetIn(this.user, key, members, invitations);
    // A link for several people gets around. A node can read any link that is opened in its page.
    const links = invitations.filter(one => one.state === 'live' && !isOwn(one) && (isNode || one.uses !== 1));
    return { letIn, links };
  }

  remove(person: Address, options: RemoveOptions = {}): Promise<string[]> {
    return this.expel(removal(person), options);
  }

  removeNode(node: Address, options: RemoveOptions = {}): Promise<string[]> {
    return this.expel(removal(node, 'node'), options);
  }

  lostAccount(person: Address): Promise<LostAccount> {
    return explained(this.session.env, () => describeLost(this.user, person));
  }

  /** The lost key stays in the groups, so that their admins can put the new one in its place. */
  replace(person: Address, { remove = [], undoSince, confirmed }: ReplaceOptions = {}): Promise<Link> {
    return this.write(async () => {
      const { session, roster } = this;
      // A thief can name another successor meanwhile.
      for (let round = 0; round < MAX_ROUNDS; round++) {
        const { followers } = await describeLost(this.user, person);
        const present = new Set((await Directory.of(this.user).members()).map(({ address }) => address));
        const keys = [person, ...followers.map(({ address }) => address), ...remove];
        const removals = keys.filter(one => present.has(one) && one !== session.self).map(one => removal(one));
        if (removals.length === 0) break;
        await changeAsAdmin(session, roster, removals, askingFirst(session, confirmed));
      }
      if (undoSince !== undefined) await undoLost(this.user, person, undoSince);
      await this.removeFromGroups(remove);
      return new LinkActions(this.user).replacing(person);
    });
  }

  private expel(change: RosterChange, { withLetIn, withLinks, purge, confirmed }: RemoveOptions): Promise<string[]> {
    return this.write(async () => {
      const { session, roster } = this;
      const { target, role } = change;
      const { letIn, links } = withLetIn || withLinks ? await this.findLeftovers(target) : { letIn: [], links: [] };
      const actions = new LinkActions(this.user);
      if (withLinks) for (const link of await actions.showAll(links)) await actions.revoke(link, { confirmed });
      if (role === 'node') await this.revokeLinksOf(target, confirmed);
      if (withLetIn) {
        // An op that is after none of the joins makes all of them void, however many they are.
        await changeAsAdmin(session, roster, [change], { undo: true }).catch(e => {
          if (!(e instanceof ApiError && (e.code === 'stale_prev' || e.code === 'not_found'))) throw e;
        });
      }
      const own = role === 'node' ? [] : [target, ...(await this.successorsOf(target))];
      const people = [...new Set([...own, ...(withLetIn ? letIn : [])])];
      const present = new Set((await Directory.of(this.user).members()).map(({ address }) => address));
      const staysNode =
        role === 'node' && (await this.user.network.refresh()).nodes.some(one => one.address === target);
      const rest = [...(staysNode ? [change] : []), ...people.filter(one => present.has(one)).map(one => removal(one))];
      await changeAsAdmin(session, roster, rest, askingFirst(session, confirmed));
      if (purge)
        await changeAsAdmin(session, roster, await this.purges({ authors: people, strangers: role === 'node' }));
      return this.removeFromGroups(people);
    });
  }

  /** The roster's ops are read only if the key has named a successor. */
  private async successorsOf(key: Address): Promise<Address[]> {
    if ((await namedBy(this.user, key)).length === 0) return [];
    return (await verifyRoster(this.user)).followersOf(key, this.session.self);
  }

  /** A node keeps the key of the link that it came by, and could sign in another node with it. */
  private async revokeLinksOf(node: Address, confirmed?: boolean): Promise<void> {
    // A node that has made the list unreadable must still be removable.
    const links = await invitationsOf(this.session, this.roster.id).catch(tolerate(this.session.env, []));
    for (const { address } of links.filter(one => one.for_nodes && one.joined.includes(node)))
      await endLink(this.session, this.roster, address, confirmed);
  }

  /** Removes people from the user's groups, where the user is an admin. Returns the titles of those where one stays. */
  private async removeFromGroups(people: readonly Address[]): Promise<string[]> {
    const { groups, conversations } = this.user;
    const { chat } = this.session.store.tables;
    const actions = new GroupActions(() => this.user);
    const failed = new Set<Chat>();
    for (const group of chat.ids.peek().map(id => chat.at(id).peek()!)) {
      // An op of the user would accept a request.
      if (group.role !== 'admin' || !(group.accepted || conversations.listOf(group.id).peek() === 'accepted')) continue;
      const state = await groups.state(group.id).catch(tolerate(this.session.env));
      for (const person of people.filter(one => state && roleOf(state, one)))
        await actions.remove(group.id, person).catch(e => {
          reportIfUnexpected(this.session.env, e);
          failed.add(group);
        });
    }
    return [...failed].map(({ title }) => title);
  }

  purge(what: Purge): Promise<void> {
    return this.write(async () => changeAsAdmin(this.session, this.roster, await this.purges(what)));
  }

  /** The files of a message on this device, or of an unencrypted one at the node. Others cannot be known. */
  private async fileIdsOf(message: MessageId): Promise<string[]> {
    const { store, api } = this.session;
    const fetched = async () => {
      const wire = await api.get<WireMessage>(`/records/${message}`);
      checkMessage(wire, this.session.self);
      require(wire.msg_id === message && !isSealed(wire.text, controlOf(wire)), 'a readable message');
      return { type: wire.msg_type, control: wire.control ?? '', author: wire.author };
    };
    const found = (await store.db.anyMessage(message)) ?? (await fetched().catch(tolerate(this.session.env)));
    return found ? filesOf(found).flatMap(({ id, isOld }) => (isOld ? [] : filePurgeId(found.author, id))) : [];
  }

  /** As many ops as the lists need. An author's groups that nobody else uses are purged too. */
  private async purges({ messages = [], chats = [], authors = [], strangers }: Purge): Promise<RosterChange[]> {
    require([...messages, ...chats].every(isHash) && authors.every(isAddress), 'ids');
    const unused = await unusedGroupsOf(this.session, authors);
    const files = await Promise.all(messages.map(id => this.fileIdsOf(id)));
    const terms = Object.entries({
      records: [...messages, ...files.flat()],
      chats: [...chats, ...unused],
      authors,
    }).flatMap(([name, ids]) => {
      const all = ids.map(unhex);
      const size = Math.floor((MAX_TERMS_BYTES - TERM_HEAD_BYTES) / (all[0]?.length ?? 1));
      return Array.from({ length: Math.ceil(all.length / size) }, (_, i) =>
        writeTerms({ [name]: concat(...all.slice(i * size, (i + 1) * size)) }),
      );
    });
    if (strangers) terms.push(writeTerms({ strangers: new Uint8Array() }));
    return terms.map(one => this.own('purge', { terms: one }));
  }
}
