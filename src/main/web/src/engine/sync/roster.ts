/** Verifies and tracks a private network's roster: its members, removed keys and successor keys. */
import { signal } from '@preact/signals';
import { required, tolerate } from '../base/errors';
import { type GroupState, membershipsOf, type Op } from '../protocol/group';
import { timeOf } from '../protocol/records';
import { purgesIn, type VerifiedPurge } from '../protocol/rules/purges';
import type { NetworkState } from './network';
import type { Edit } from '../store/database';
import { type Address, type ChatId, Refusal, type Time } from '../../model';
import { Queue } from '../base/queue';
import { type KeyChanges, keyChangesOf, successorIn } from '../protocol/rules/key-changes';
import { resolved } from '../protocol/rules/resolve';
import { isAddress, type WireOp } from '../protocol/wire';
import type { Admissions, Group, Person } from '../store/documents';
import { receivedAt } from '../store/group-log';
import type { Messages } from '../store/messages/messages';
import type { Groups } from './groups';
import { listedPeople } from './network';
import { isOpFailure } from './node/problems';
import type { People } from './people';
import type { Session } from './session';

const PAGE = 100;
const MAX_PAGES = 100;

const admissionsIn = ({ memberships, grants }: GroupState, { admitted }: KeyChanges): Admissions => ({
  members: admitted,
  nodes: grants.flatMap(({ role, user }) => (role === 'node' ? user : [])),
  admins: memberships
    .filter(({ role }) => role === 'admin')
    .map(({ user, from, until }) => ({ user, from: String(from), until: until?.toString() })),
});

export class Roster {
  /** Counts the events that may have changed the network's settings. */
  readonly configures = signal(0);
  /** The admins' addresses, joined so that the signal fires only on a real change. Empty until the ops are resolved. */
  readonly admins = signal('');
  private readonly queue = new Queue();
  private queued: Promise<KeyChanges> | undefined;

  constructor(
    private readonly session: Session,
    private readonly network: NetworkState,
    private readonly people: People,
    private readonly groups: Groups,
    private readonly messages: Messages,
  ) {}

  get id(): ChatId | undefined {
    return this.network.roster?.id;
  }

  private get tables() {
    return this.session.store.tables;
  }

  /** Resolves when the work that has begun is done. */
  settled(): Promise<void> {
    return this.queue.settled();
  }

  /** Fetches new roster ops, with a request that starts after this call. Fails if the roster cannot be resolved. */
  verify(): Promise<KeyChanges> {
    return (this.queued ??= this.queue.run(() => {
      this.queued = undefined;
      return this.fetch();
    }));
  }

  /** Like `verify`, but falls back to the node's member list if the roster cannot be resolved. */
  async refresh(): Promise<void> {
    if (this.id)
      await this.verify().catch(e => (e instanceof Refusal && !isOpFailure(e) ? undefined : Promise.reject(e)));
  }

  /**
   * Ensures that the roster is known before messages are stored, since it decides which of them count. It fetches new
   * ops if an author appears to be a stranger.
   * @param authors those of a listed group; elsewhere their admission does not matter
   */
  async requireAuthors(authors: readonly Address[]): Promise<void> {
    const { store, env } = this.session;
    const isKnown = (): boolean =>
      this.tables.admissions.at('current').peek() !== undefined && !authors.some(key => store.isStranger(key).peek());
    if (!this.id || isKnown()) return;
    await this.settled();
    if (!isKnown()) await this.refresh().catch(tolerate(env));
  }

  /** Applies roster ops from the event stream. */
  async take(events: readonly WireOp[]): Promise<void> {
    const { id } = this;
    const isWhole =
      id &&
      (await this.queue.run(async () => {
        // A succession needs a full refresh, since only a request returns a key's competing leaves.
        if (events.some(successorIn) || !(await this.tables.group.read(id))) return false;
        const { ops } = await this.groups.arrived(id, events);
        const state = resolved(ops);
        await this.derive(id);
        return events.every(({ op_id }) => state?.authorized.has(op_id) || state?.terminators.has(op_id));
      }));
    if (!events.every(({ role }) => role === 'invitation')) await this.network.refreshIfPrivate();
    if (events.some(({ op, terms }) => op === 'configure' && terms)) this.configures.value++;
    if (!isWhole) await this.refresh();
    // No event delivers an identity that reached the node before its user's join.
    const added = events.filter(({ op, target }) => op === 'add' && this.tables.person.at(target).peek());
    await this.people.askAll(
      added.map(({ target }) => target),
      0,
    );
  }

  /** Refreshes the network if a node's identity has changed, since that contains its URL. */
  async identitiesChanged(addresses: readonly Address[]): Promise<void> {
    if (this.network.nodes.peek()?.some(({ address }) => addresses.includes(address))) await this.network.refresh();
  }

  /** Applies the ops that the user has just sent, without a request. */
  applyStoredOps(): Promise<void> {
    return this.queue.run(async () => void (this.id && (await this.derive(this.id))));
  }

  /** Checks each newly stored person against the roster. Returns a stop function. */
  watchPeople(): () => void {
    let isQueued = false;
    return this.tables.person.ids.subscribe(() => {
      if (isQueued || !this.id) return;
      isQueued = true;
      const work = this.queue.run(async () => {
        isQueued = false;
        if (this.id) await this.derive(this.id);
      });
      this.session.background(work);
    });
  }

  /**
   * Returns the state of the local roster ops and their cursor, fetching them if there are none. The cursor is absent
   * without a usable roster; callers must then use `departedAmong`.
   */
  async stored(): Promise<{ readonly changes?: KeyChanges; readonly cursor?: string }> {
    const { id } = this;
    if (!id) return {};
    if (!(await this.tables.group.read(id))?.cursor) await this.refresh();
    const { ops = [], cursor } = (await this.tables.group.read(id)) ?? {};
    const changes = keyChangesOf(id, ops);
    return changes ? { changes, cursor: cursor || undefined } : {};
  }

  /** Returns those of these people who have left the network, according to the node or to earlier ops. */
  departedAmong(people: readonly Address[]): Address[] {
    return this.id ? people.filter(one => this.people.at(one).peek().outside) : [];
  }

  /** Returns the members as of the last time that the roster could be resolved. Fails if it never could. */
  async lastVerifiedMembers(): Promise<ReadonlySet<Address>> {
    const { log } = (await this.tables.group.read(required(this.id, 'roster'))) ?? {};
    if (!log) throw new Refusal({ code: 'group_too_large' });
    return new Set(log.members);
  }

  private async fetch(): Promise<KeyChanges> {
    const { id } = this;
    if (!id) throw new Refusal({ code: 'not_invited' });
    const [leaves] = await Promise.all([this.fetchLeaves(), this.groups.fetchOps(id)]);
    const { ops } = await this.groups.add(id, leaves);
    await (resolved(ops) ? this.derive(id) : this.trustNodeListing(id));
    this.groups.require(ops);
    return required(keyChangesOf(id, ops), 'roster');
  }

  /** The leaves that name a successor. The roster's ops have only the first one of each key. */
  private async fetchLeaves(): Promise<WireOp[]> {
    const leaves: WireOp[] = [];
    for (let pages = 0, after = ''; pages < MAX_PAGES; pages++) {
      const page = await this.session.api.get<{ ops: WireOp[]; next: unknown }>(
        `/network/successors?limit=${PAGE}${after}`,
      );
      leaves.push(...page.ops.slice(0, 2 * PAGE));
      if (!isAddress(page.next)) break;
      after = `&after=${page.next}`;
    }
    return leaves;
  }

  private async trustNodeListing(id: ChatId): Promise<void> {
    const listed: Address[] = [];
    for await (const page of listedPeople(this.session, id)) listed.push(...page.map(({ address }) => address));
    await this.storeMembers(id, listed);
    const { admins = [] } = this.tables.admissions.at('current').peek() ?? {};
    await this.messages.changeFacts(() => this.storeAdmissions({ admins }));
  }

  private async storeAdmissions(admissions: Admissions): Promise<void> {
    if (JSON.stringify(admissions) !== JSON.stringify(this.tables.admissions.at('current').peek()))
      await this.tables.admissions.change('current', () => admissions);
  }

  private async storeMembers(id: ChatId, members: readonly Address[]): Promise<void> {
    if (this.tables.members.at(id).peek()?.join() !== members.join())
      await this.tables.members.change(id, () => members);
  }

  /** Stores the state derived from the local roster ops. */
  private async derive(id: ChatId): Promise<void> {
    const roster = await this.tables.group.read(id);
    const changes = roster && keyChangesOf(id, roster.ops);
    if (!changes) return;
    const { ops } = roster;
    const state = required(resolved(ops), 'state');
    await this.messages.changeFacts(async () => {
      await this.storeRetirements(roster, changes);
      await this.storeAdmissions(admissionsIn(state, changes));
      await this.storeJoinTime(state);
      await this.storeMembers(
        id,
        [...state.byUser.keys()].filter(one => changes.isMember(one)),
      );
      this.admins.value = state.admins.join();
      await this.updatePeople(changes, state);
    });
    await this.storePurges(purgesIn(state, ops, changes));
  }

  private async storeJoinTime(state: GroupState): Promise<void> {
    const [first] = membershipsOf(state, this.session.self);
    const joinedAt = first && timeOf(String(first.from));
    if (joinedAt !== this.tables.network.at('current').peek()?.joinedAt)
      await this.tables.network.change('current', old => ({ ...old, joinedAt }));
  }

  /** A retirement applies from its receipt, so that a backdated one hides nothing that the user has seen. */
  private async storeRetirements(roster: Group, changes: KeyChanges): Promise<void> {
    const tookEffect = ({ op_id, hlc }: Op): Time => Math.max(receivedAt(roster, op_id, hlc), timeOf(hlc));
    const retired = Object.fromEntries(changes.claimed.sort().map(key => [key, changes.retiredSince(key, tookEffect)]));
    if (JSON.stringify(retired) === JSON.stringify(this.session.store.retiredKeys.peek())) return;
    await this.tables.network.change('current', old => ({ ...old, retired }));
  }

  /** Stores the purges that are in effect, and queues the differences for `watchPurges`. */
  private async storePurges(purges: readonly VerifiedPurge[]): Promise<void> {
    // An account deletion can come to cover more keys, whose time for an undo starts only then.
    const scopeOf = ({ id, authors }: VerifiedPurge): string => `${id} ${authors.join()}`;
    const scopes = new Set(purges.map(scopeOf));
    const stored = this.session.store.purges.peek().all;
    if (stored.length === scopes.size && stored.every(one => scopes.has(scopeOf(one)))) return;
    const receivedAt = this.session.env.clock.confirmedNow();
    await this.tables.purges.change('current', (old = { active: [], unswept: [] }) => {
      const known = new Map(old.active.map(one => [scopeOf(one), one]));
      const active = purges.map(one => known.get(scopeOf(one)) ?? { ...one, receivedAt });
      const added = active.filter(one => !known.has(scopeOf(one)));
      const cancelled = old.active.filter(one => !scopes.has(scopeOf(one)));
      return { active, unswept: [...old.unswept, ...added, ...cancelled] };
    });
  }

  /** Records which known people are admins, have left the network or have a successor key. */
  private async updatePeople(changes: KeyChanges, state: GroupState): Promise<void> {
    const { session, people } = this;
    const { person } = session.store.tables;
    const claims = changes.claimed.flatMap(old => {
      const succession = changes.successionOf(old);
      return succession ? { old, ...succession } : [];
    });
    const isKnown = (one: Address | undefined): boolean => one !== undefined && person.at(one).peek() !== undefined;
    const admins = new Set(state.admins.filter(one => changes.isMember(one)));
    const matters = ({ old, next }: (typeof claims)[number]): boolean =>
      isKnown(old) || isKnown(next) || (admins.has(session.self) && next === undefined);
    // Each iteration follows the chains of successors one step further.
    for (let left = claims, near; (near = left.filter(matters)).length > 0;) {
      const named = near.flatMap(({ old, next, confirmedBy }) => [old, next ?? old, confirmedBy ?? old]);
      for (const address of new Set(named)) if (!isKnown(address)) await people.change(address, old => old);
      session.background(people.askAll(named));
      const done = new Set(near);
      left = left.filter(claim => !done.has(claim));
    }
    const edits = new Map<Address, Edit<'person'>>();
    // Ops without the user's key may predate a lock-out, when the old key was still a member.
    const isBack = (one: Address): boolean => changes.isMember(one) && changes.isMember(session.self);
    // Earlier joins cannot decide a conflict of names, so a new device need not store them.
    const inUseSince = person.peekAll().reduce((first, one) => Math.min(first, one.named?.seen ?? Infinity), Infinity);
    for (const address of person.ids.peek()) {
      const known = person.peekRequired(address);
      const out = changes.isOut(address) || (known.out && !isBack(address)) || undefined;
      const succession = changes.successionOf(address);
      const joined = timeOf(String(membershipsOf(state, address)[0]?.from ?? 0));
      const derived = {
        out,
        succession,
        admin: admins.has(address) || undefined,
        joined: joined >= inUseSince ? joined : known.joined,
      };
      if (
        Object.entries(derived).every(
          ([field, value]) => JSON.stringify(value) === JSON.stringify(known[field as keyof Person]),
        )
      )
        continue;
      edits.set(address, (old = known): Person => ({ ...old, ...derived }));
      if (known.nickname && succession?.isCosigned && !known.succession?.isCosigned)
        await people.change(required(succession.next, 'successor'), old => ({
          ...old,
          nickname: old.nickname ?? known.nickname,
        }));
    }
    if (edits.size > 0) await person.changeAll(edits);
  }
}
