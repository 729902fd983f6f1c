/** Members and events of the open group. */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { Address, Chat, ChatId, Content, Member, Message, Person, Problem, Replacement, Time } from '../../model';
import { required } from '../base/errors';
import { hasLeftForSuccessor, vacanciesIn } from '../features/succession/groups';
import type { Successors } from '../features/succession/successors';
import { timerIn } from '../protocol/conversation/chat-timer';
import {
  type GroupState,
  hasEffect,
  isByNode,
  lastLeave,
  membershipsOf,
  memberSince,
  membersOf,
  type Op,
  removedAt,
} from '../protocol/group';
import { descriptionIn, pinsIn } from '../protocol/group-info';
import { clean } from '../protocol/names';
import { pictureChanges } from '../protocol/profile-picture';
import { compareHlc, isLimited, timeOf } from '../protocol/records';
import { resolved } from '../protocol/rules/resolve';
import { addressIn, historyIn, Term } from '../protocol/terms';
import { hasAdminLeft, hasDeparted } from '../store/departures';
import type { AccessChange } from '../store/documents';
import { admissionsOf, bannedJoins, isAboutMember } from '../store/group-log';
import { isOwn } from '../store/persons';
import type { Groups } from '../sync/groups';
import type { People } from '../sync/people';
import type { Session } from '../sync/session';

/** For how many members, and of how many of the latest events, the names are fetched. */
const MAX_NAMED = 256;
const NO_RANK = Number.MAX_SAFE_INTEGER;

const LOCKED: Content = { type: 'member', change: 'locked' };

/** An op with its position in the timeline, and whether its target was a member before. */
interface OpEvent {
  readonly op: Op;
  readonly shown: Time;
  readonly wasMember: boolean;
}

export class GroupView {
  private readonly stored = computed(() => this.session.store.tables.group.get(this.chat));
  private readonly ops = computed(() => this.stored.value?.ops ?? []);
  private readonly roster = computed(() => {
    const { group, network } = this.session.store.tables;
    return group.get(network.get('current')?.roster?.id ?? '');
  });
  readonly state = computed(() => resolved(this.ops.value));
  private readonly byId = computed(() => new Map(this.ops.value.map(op => [op.op_id, op])));
  /** The authorized ops that have a title, oldest first. */
  private readonly titles = computed(() =>
    this.ops.value
      .filter(({ op, op_id }) => (op === 'create' || op === 'set_title') && this.state.value?.authorized.has(op_id))
      .filter(op => op.op === 'create' || !isByNode(op, required(this.state.value, 'state')))
      .sort((a, b) => compareHlc(a.hlc, b.hlc)),
  );

  private readonly isTooLarge = computed(() => this.groups.isTooLarge(this.ops.value));
  private readonly hasFailedOp = computed(() => this.stored.value?.hasFailedOp ?? this.roster.value?.hasFailedOp);

  readonly problems = computed((): Problem[] =>
    this.isTooLarge.value ? [{ code: 'group_too_large' }] : this.hasFailedOp.value ? [{ code: 'op_failed' }] : [],
  );

  readonly description = computed(() =>
    this.session.store.purges.value.ofChat(this.chat).length > 0 ? '' : (this.state.value?.description ?? ''),
  );

  readonly members = computed(() => this.membersByOps.value.filter(({ person }) => !this.hasDeparted(person)));
  readonly departed = computed(() => this.membersByOps.value.filter(({ person }) => this.hasDeparted(person)));

  private readonly membersByOps: ReadonlySignal<readonly Member[]> = computed(() => {
    const state = this.state.value;
    if (!state) return [];
    const ranks = new Map(state.admins.map((admin, i) => [admin, i + 1]));
    const rank = (user: Address): number => ranks.get(user) ?? NO_RANK;
    const own = rank(this.session.self);
    const appointed = this.networkAdminsIn(state);
    const returned = new Set(this.stored.value?.log?.returned);
    const members = membersOf(state);
    // A replaced or superseded key gets no chat keys, so omitting it hides no reader.
    const isSucceeded = (key: Address): boolean =>
      this.successors.chain(key).some(one => one !== key && members.has(one));
    return [...members]
      .filter(([user]) => !isSucceeded(user) && !this.isSuperseded(user))
      .map(([user, role]): Member => {
        const person = this.personOf(user);
        // An admin whom the node has appointed cannot be demoted or removed, since the node would revert that.
        const isProtected = appointed.has(user) && !person.outside;
        const power = own !== NO_RANK && user !== this.session.self && own < rank(user) && !isProtected;
        const added = required(
          membershipsOf(state, user)
            .filter(one => one.until === undefined)
            .at(-1),
          'membership',
        );
        return {
          person,
          role,
          ...(role === 'admin' && { rank: rank(user) }),
          since: Number(memberSince(state, user) >> 16n),
          addedBy: this.people.at(added.addedBy).value,
          ...(returned.has(user) && { hasReturned: true }),
          can: { remove: power, changeRole: power, undo: power && role === 'admin' },
        };
      })
      .sort((a, b) => (a.rank ?? NO_RANK) - (b.rank ?? NO_RANK) || a.since - b.since);
  });

  /** The people whose names are needed: the first members, and those in the latest events, who may have left since. */
  readonly named: ReadonlySignal<readonly Address[]> = computed(() => {
    const state = this.state.value;
    if (!state) return [];
    const members = [...membersOf(state).keys()].slice(0, MAX_NAMED);
    const latest = state.memberships.slice(-MAX_NAMED).flatMap(({ user, addedBy }) => [user, addedBy]);
    const changed = this.accessChanges.value.slice(-MAX_NAMED).map(({ user }) => user);
    return [...new Set([...members, ...latest, ...changed])];
  });

  readonly replacements: ReadonlySignal<readonly Replacement[]> = computed(() => {
    const state = this.state.value;
    return state?.admins.includes(this.session.self) ? this.newAccountsIn(state) : [];
  });

  readonly withoutAdmin: Chat['withoutAdmin'] = computed(() => {
    const state = this.state.value;
    if (!state || !this.session.store.tables.chat.get(this.chat)?.role) return undefined;
    if (hasAdminLeft(this.session.store, state, admin => !this.personOf(admin).outside)) return undefined;
    const isAwaited = (admin: Address): boolean => !!this.successors.of(this.successors.chain(admin).at(-1) ?? admin);
    const awaited = state.admins.filter(isAwaited).map(admin => this.people.show(admin));
    return { newAccounts: this.newAccountsIn(state), awaited };
  });

  readonly housekeeping: Chat['housekeeping'] = computed(() => {
    const chat = this.session.store.tables.chat.get(this.chat);
    if (chat?.role !== 'admin') return {};
    const senior = chat.isSeniorTrusted ? undefined : chat.departedSenior;
    return { isOverdue: chat.isHousekeepingOverdue, departedSenior: senior ? this.people.at(senior).value : undefined };
  });

  private readonly pictureLines = computed(() => pictureChanges(this.titles.value));

  /** The ops of the first download, and those that have taken effect since. */
  private readonly opEvents = computed<readonly OpEvent[]>(() => {
    const state = this.state.value;
    if (!state) return [];
    const receipts = required(this.stored.value, 'group').log?.receipts ?? {};
    const logged = Object.entries(receipts).flatMap(([id, receipt]) => {
      const op = this.byId.value.get(id);
      // A join or removal stays in the timeline even if its op becomes unauthorized, since it has affected who could
      // read.
      const changedReaders = op && isAboutMember(op) && receipt.wasMember === (op.op === 'remove');
      return op && (changedReaders || hasEffect(state, op)) ? { op, ...receipt } : [];
    });
    return [
      ...this.firstDownload(
        state,
        this.ops.value.filter(({ op_id }) => !receipts[op_id]),
      ),
      ...logged,
    ];
  });

  private readonly accessChanges = computed<readonly AccessChange[]>(() => {
    const [stored, state] = [this.stored.value, this.state.value];
    if (!stored || !state) return [];
    const admissions = admissionsOf(stored, state, this.roster.value?.log?.access ?? []);
    return [...(stored.log?.access ?? []), ...admissions, ...this.departures.value].filter(
      ({ user }) => !isOwn(this.session, user),
    );
  });

  /** A closed group has no op for a member's leave of the network, so its notice comes from the roster. */
  private readonly departures = computed<readonly AccessChange[]>(() => {
    const roster = resolved(this.roster.value?.ops ?? []);
    if (!roster || this.state.value?.listed) return [];
    const joined = timeOf(this.session.store.tables.chat.at(this.chat).peek()?.joined ?? '0');
    return this.departed.value.flatMap(({ person: { address: user } }) => {
      const time = Math.min(timeOf(String(removedAt(roster, user))), this.session.env.now());
      return time > joined ? { user, hasAccess: false, received: time, shown: time } : [];
    });
  });

  constructor(
    private readonly session: Session,
    private readonly people: People,
    private readonly groups: Groups,
    private readonly successors: Successors,
    private readonly chat: ChatId,
  ) {}

  /** Returns a member. A key that a lock-out has named stands for its owner, although it is not in the network yet. */
  private personOf(member: Address): Person {
    const person = this.people.at(member).value;
    const old = person.outside && this.successors.lockedKeyNaming(member);
    if (!old) return person;
    const { name } = this.people.show(old);
    return this.successors.awaitsLink(old) ? { address: member, name } : { ...person, name };
  }

  /** `outside` would hide readers: a key that the roster does not know gets chat keys in a closed group. */
  private hasDeparted({ address }: Person): boolean {
    return hasDeparted(this.session.store, address);
  }

  /** Tells somebody's own leave of the network from any other loss of access. */
  private departureOf(user: Address): 'left' | 'lost_access' {
    const roster = resolved(this.roster.value?.ops ?? []);
    const removed = roster && removedAt(roster, user);
    const ended = roster && membershipsOf(roster, user).find(({ until }) => until === removed);
    return ended?.endedBy?.author === user && !this.successors.of(user) ? 'left' : 'lost_access';
  }

  /** Whether a notice is about a deleted account. What that account did to others is still shown. */
  private isAboutDeleted({ author, content }: Message): boolean {
    if (content.type === 'new_account') return !!author.deleted;
    if (content.type !== 'member' || content.change === 'created') return false;
    const subject = content.change === 'joined' ? author : (content.whom ?? author);
    return !!subject.deleted && this.hasDeparted(subject);
  }

  /** Whether a lock-out has named a key, but its owner has returned with another one. */
  private isSuperseded(key: Address): boolean {
    const old = this.successors.lockedKeyNaming(key);
    return !!old && !!this.successors.of(old)?.next && !!this.people.at(key).value.outside;
  }

  private newAccountsIn(state: GroupState): Replacement[] {
    const person = (address: Address) => this.people.at(address).value;
    return vacanciesIn(state, this.ops.value, this.successors)
      .filter(({ next }) => !person(next).outside)
      .map(({ old, next, role, confirmedBy }) => ({
        before: this.people.show(old),
        now: person(next),
        ...(role === 'admin' && { becomesAdmin: true }),
        ...(confirmedBy && { confirmedBy: person(confirmedBy) }),
      }));
  }

  /** Returns the network admins whom a listed group's node has appointed, by ops whose only parent is the create. */
  private networkAdminsIn({ listed, create, memberships }: GroupState): Set<Address> {
    const byNode = listed
      ? this.ops.value.filter(op => op.author === create.author && op.prev?.join() === create.op_id)
      : [];
    const adds = new Set(byNode.map(({ op_id }) => op_id));
    return new Set(
      memberships.filter(({ add, until }) => adds.has(add) && until === undefined).map(({ user }) => user),
    );
  }

  /**
   * Orders the ops of the initial download by timestamp, since they have no arrival times. Changes of members and pins
   * from before the user joined are omitted.
   */
  private firstDownload(state: GroupState, ops: readonly Op[]): OpEvent[] {
    const keys = [this.session.self, ...this.successors.former.value];
    const [first = 0n] = keys
      .flatMap(key => membershipsOf(state, key).map(({ from }) => from))
      .sort((a, b) => Number(a - b));
    const isBeforeUser = ({ op, target, hlc }: Op): boolean =>
      ['add', 'remove', 'configure'].includes(op) && BigInt(hlc) < first && !keys.includes(target);
    // A backdated add that arrived later must not change these notices.
    const ids = new Set(ops.map(({ op_id }) => op_id));
    const wasMember = ({ target, hlc }: Op): boolean =>
      membershipsOf(state, target).some(
        ({ add, from, until }) => ids.has(add) && from < BigInt(hlc) && (until === undefined || BigInt(hlc) <= until),
      );
    const banned = bannedJoins(state, this.ops.value);
    const founding = membershipsOf(state, founderOf(state) ?? '');
    const isFounding = (op: Op): boolean =>
      isByNode(op, state) &&
      op.op === 'add' &&
      op.target === founderOf(state) &&
      founding.every(({ from }) => from >= BigInt(op.hlc));
    return ops
      .filter(op => hasEffect(state, op) && !isBeforeUser(op) && !isFounding(op) && !banned.has(op.op_id))
      .sort((a, b) => compareHlc(a.hlc, b.hlc))
      .map(op => ({
        op,
        shown: timeOf(op.hlc),
        wasMember: wasMember(op),
      }));
  }

  /** The group's events from a message on; all events if the window includes the beginning. */
  events(from: string | undefined, isBeginning: boolean, until: string | undefined): Message[] {
    const state = this.state.value;
    if (!state) return [];
    const [first, last] = [isBeginning ? 0 : timeOf(from ?? '0'), until === undefined ? Infinity : timeOf(until)];
    const isInWindow = ({ shown }: { shown: Time }): boolean => first <= shown && shown <= last;
    return [
      ...this.opEvents.value.filter(isInWindow).flatMap(event => this.show(event, state)),
      ...this.accessChanges.value.filter(isInWindow).map(({ user, hasAccess, shown }) => {
        const change = hasAccess ? 'gained_access' : this.departureOf(user);
        return this.line(`${change}-${user}-${shown}`, user, shown, { type: 'member', change });
      }),
    ].filter(notice => !this.isAboutDeleted(notice));
  }

  private line(id: string, actor: Address, time: Time, content: Content): Message {
    return {
      id,
      author: this.people.at(actor).value,
      own: isOwn(this.session, actor),
      time,
      content,
      encrypted: false,
    };
  }

  /**
   * Whether an op is a node's routine maintenance of its listed group. Only its create and its changes of readers get a
   * notice.
   */
  private isHousekeeping({ op: { op, target, author }, wasMember }: OpEvent, state: GroupState): boolean {
    if (op === 'create') return founderOf(state) === undefined;
    if (op === 'add') return wasMember || target === author;
    if (op !== 'remove' || !wasMember || isOwn(this.session, target)) return true;
    // The join of the successor key gets the notice instead.
    return this.successors
      .chain(target)
      .slice(1)
      .some(key => state.byUser.has(key));
  }

  private show(event: OpEvent, state: GroupState): Message[] {
    const { op, shown, wasMember } = event;
    if (isLimited(op.role) || op.op === 'purge' || isUndated(op)) return [];
    if (op.op === 'set_title' && !op.terms && isUndated(state.create) && op.prev?.join() === state.create.op_id)
      return this.keepsTitle(op) ? [] : [this.line(op.op_id, op.author, shown, { type: 'member', change: 'created' })];
    if (isByNode(op, state) && this.isHousekeeping(event, state)) return [];
    if (isByNode(op, state) && op.op === 'remove')
      return [
        this.line(op.op_id, op.target, shown, {
          type: 'member',
          change: this.successors.of(op.target) ? 'locked' : this.departureOf(op.target),
        }),
      ];
    if (op.op === 'configure') return this.configured(event);
    if (this.isSuperseded(op.target)) return [];
    if (op.op === 'remove' && this.mayBeReplaced(op.target) && this.isHandedOver(op, state)) return [];
    if (op.op === 'remove' && hasLeftForSuccessor(state, this.ops.value, this.successors, op))
      return [
        this.line(
          op.op_id,
          op.author,
          shown,
          required(this.successors.of(op.author), 'succession').next ? { type: 'new_account' } : LOCKED,
        ),
      ];
    // The leave that follows gets the notice.
    if (op.op === 'add' && this.successors.lockedKeyNaming(op.target) === op.author) return [];
    // Hide a duplicate join: a device rejoins when its join is lost, and the first join may be re-uploaded later.
    // Two admins may also add the same person at once, which demotes nobody.
    if (op.op === 'add' && wasMember && op.role === 'member' && !isDemotion(state, op)) return [];
    const [seconds, isOn] = [timerIn(op), historyIn(op)];
    const settings: Content[] = [];
    // A new group announces only a timer.
    if (seconds !== undefined && (seconds || op.op !== 'create')) settings.push({ type: 'timer', seconds });
    if (isOn !== undefined && op.op !== 'create') settings.push({ type: 'history', isOn });
    const line = this.lineOf(event, state);
    const lines = settings.map(content => ({ ...line, id: `${content.type}-${op.op_id}`, content }));
    return settings.length > 0 && this.keepsTitle(op) ? lines : [line, ...lines];
  }

  /** Returns the notices of a `configure` op. One without terms only references other ops, and has none. */
  private configured({ op, shown }: OpEvent): Message[] {
    const types = [
      ...(descriptionIn(op) === undefined ? [] : ['description' as const]),
      ...(pinsIn(op) ? ['pins' as const] : []),
    ];
    return types.map(type => this.line(`${type}-${op.op_id}`, op.author, shown, { type }));
  }

  private mayBeReplaced(key: Address): boolean {
    return this.successors.of(key) !== undefined || this.successors.former.value.includes(key);
  }

  /** Whether an op only removes a key that a successor has replaced. The successor's add gets the notice. */
  private isHandedOver(removal: Op, state: GroupState): boolean {
    const { target, author } = removal;
    const isLast = author === target && lastLeave(state, this.ops.value, target) === removal;
    if (isLast && target !== this.session.self && isOwn(this.session, target)) return true;
    const later = this.successors.chain(target).slice(1);
    return later.some(one =>
      membershipsOf(state, one).some(({ addedBy }) => isLast || (addedBy === author && author !== target)),
    );
  }

  /** Returns the old key that an add's target replaces. */
  private replacedBy({ op: { op, target }, shown, wasMember }: OpEvent, state: GroupState): Address | undefined {
    if (op !== 'add' || wasMember) return undefined;
    const { replaced } = this.successors;
    const old = replaced.value.findLast(key => state.byUser.has(key) && this.successors.chain(key).indexOf(target) > 0);
    const isEarlierAdd = (one: OpEvent): boolean =>
      one.op.op === 'add' && one.op.target === target && one.shown < shown;
    return old && !this.opEvents.value.some(isEarlierAdd) ? old : undefined;
  }

  /** Whether a `set_title` op only repeats the title, as it does when another setting changes. */
  private keepsTitle({ op, title, hlc }: Op): boolean {
    if (op !== 'set_title') return false;
    return this.titles.value.findLast(one => compareHlc(one.hlc, hlc) < 0)?.title === title;
  }

  /** Returns the creator of the invite link that has signed a join, even if the join is now unauthorized. */
  private linkCreatorOf({ op, author, prev = [] }: Op): Address | undefined {
    const [link] = op === 'add' && prev.length === 1 ? prev.map(id => this.byId.value.get(id)) : [];
    return link?.role === 'invitation' && link.target === author ? link.author : undefined;
  }

  private lineOf(event: OpEvent, state: GroupState): Message {
    const { op, shown } = event;
    const old = this.replacedBy(event, state);
    const inviter = isByNode(op, state) && op.op === 'add' ? op.author : this.linkCreatorOf(op);
    const addedBy = state.listed && inviter === state.create.author ? op.target : inviter;
    // A listed group has no inviter, since people join it by themselves.
    const by = addedBy ?? op.author;
    const whom = by === op.target || op.author === old ? undefined : this.people.at(by).value;
    const content: Content = old
      ? { type: 'new_account', ...(whom && { addedBy: whom }) }
      : addedBy
        ? { type: 'member', change: 'joined', ...(whom && { whom }) }
        : this.contentOf(op, event.wasMember);
    const actor = addedBy || old ? op.target : isByNode(op, state) ? required(founderOf(state), 'founder') : op.author;
    return this.line(op.op_id, actor, shown, content);
  }

  private contentOf({ op, op_id, author, target, role, title }: Op, wasMember: boolean): Content {
    if (op === 'set_title') return this.pictureLines.value.get(op_id) ?? { type: 'title', title: clean(title ?? '') };
    if (op === 'create') return { type: 'member', change: 'created' };
    const himself = author === target;
    const whom = himself ? {} : { whom: this.personOf(target) };
    if (op === 'remove') return { type: 'member', change: himself ? 'left' : 'removed', ...whom };
    if (!wasMember) return { type: 'member', change: 'added', ...whom };
    return { type: 'member', change: role === 'admin' ? 'made_admin' : 'made_member', ...whom };
  }
}

/** A hosting application's create has no date and no title. The op that gives the first title gets its notice. */
const isUndated = ({ op, ts }: Op): boolean => op === 'create' && ts === 0;

const isDemotion = (state: GroupState, { op_id, target }: Op): boolean =>
  membershipsOf(state, target).some(({ role, endedBy }) => role === 'admin' && endedBy?.op_id === op_id);

/** The member who has asked the node for a listed group. The first group of a network has none. */
const founderOf = ({ create }: GroupState): Address | undefined => addressIn(create, Term.inviter);
