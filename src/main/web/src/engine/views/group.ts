/** Members and events of the open group. */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { Address, Chat, ChatId, Content, Member, Message, Replacement } from '../../model';
import { lastLeave, vacanciesIn } from '../features/succession/groups';
import type { Successors } from '../features/succession/successors';
import { timerIn } from '../protocol/conversation/chat-timer';
import { type GroupState, membershipsOf, memberSince, membersOf, type Op } from '../protocol/group';
import { descriptionIn, pinsIn } from '../protocol/group-info';
import { clean } from '../protocol/names';
import { pictureChanges } from '../protocol/profile-picture';
import { compareHlc, isLimited, timeOf } from '../protocol/records';
import { resolved } from '../protocol/rules/resolve';
import { addressIn, historyIn, Term } from '../protocol/terms';
import type { Groups } from '../sync/groups';
import type { People } from '../sync/people';
import { isOwn, type Session } from '../sync/session';

/** For how many members, and of how many of the latest events, the names are fetched. */
const MAX_NAMED = 256;
const NO_RANK = Number.MAX_SAFE_INTEGER;

export class GroupView {
  private readonly ops = computed(() => this.session.store.tables.group.get(this.chat)?.ops ?? []);
  private readonly state = computed(() => resolved(this.ops.value));
  /** The ops that count and have a title, oldest first. */
  private readonly titles = computed(() =>
    this.ops.value
      .filter(({ op, op_id }) => (op === 'create' || op === 'set_title') && this.state.value?.counting.has(op_id))
      .sort((a, b) => compareHlc(a.hlc, b.hlc)),
  );

  readonly isTooLarge = computed(() => this.groups.isTooLarge(this.ops.value));

  readonly description = computed(() => this.state.value?.description ?? '');
  readonly pins = computed(() => this.state.value?.pins ?? []);

  readonly members: ReadonlySignal<readonly Member[]> = computed(() => {
    const state = this.state.value;
    if (!state) return [];
    const ranks = new Map(state.admins.map((admin, i) => [admin, i + 1]));
    const rank = (user: Address): number => ranks.get(user) ?? NO_RANK;
    const own = rank(this.session.self);
    const appointed = this.networkAdminsIn(state);
    return [...membersOf(state)]
      .map(([user, role]): Member => {
        const person = this.people.at(user).value;
        // The node would undo it.
        const isProtected = appointed.has(user) && !person.outside;
        const power = own !== NO_RANK && user !== this.session.self && own < rank(user) && !isProtected;
        const added = membershipsOf(state, user)
          .filter(one => one.until === undefined)
          .at(-1)!;
        return {
          person,
          role,
          ...(role === 'admin' && { rank: rank(user) }),
          since: Number(memberSince(state, user) >> 16n),
          addedBy: this.people.at(added.addedBy).value,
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
    return [...new Set([...members, ...latest])];
  });

  readonly replacements: ReadonlySignal<readonly Replacement[]> = computed(() => {
    const state = this.state.value;
    return state?.admins.includes(this.session.self) ? this.newAccountsIn(state) : [];
  });

  readonly withoutAdmin: Chat['withoutAdmin'] = computed(() => {
    const state = this.state.value;
    if (!state || !this.session.store.tables.chat.get(this.chat)?.role) return undefined;
    const hasAdmin = state.admins.some(admin => !this.people.at(admin).value.outside);
    return hasAdmin || (state.listed && this.hasNode(state)) ? undefined : { newAccounts: this.newAccountsIn(state) };
  });

  readonly housekeeping: Chat['housekeeping'] = computed(() => {
    const chat = this.session.store.tables.chat.get(this.chat);
    if (chat?.role !== 'admin') return {};
    const senior = chat.isSeniorTrusted ? undefined : chat.departedSenior;
    return { isOverdue: chat.isHousekeepingOverdue, departedSenior: senior ? this.people.at(senior).value : undefined };
  });

  private readonly pictureLines = computed(() => pictureChanges(this.titles.value));

  constructor(
    private readonly session: Session,
    private readonly people: People,
    private readonly groups: Groups,
    private readonly successors: Successors,
    private readonly chat: ChatId,
  ) {}

  private newAccountsIn(state: GroupState): Replacement[] {
    const person = (address: Address) => this.people.at(address).value;
    return vacanciesIn(state, this.ops.value, this.successors)
      .filter(({ next }) => !person(next).outside)
      .map(({ old, next, confirmedBy }) => ({
        before: person(old),
        now: person(next),
        ...(confirmedBy && { confirmedBy: person(confirmedBy) }),
      }));
  }

  /** Whether the node that has created a listed group is still in the network, as far as this device knows. */
  private hasNode({ create }: GroupState): boolean {
    const { group, network } = this.session.store.tables;
    const ops = group.get(network.get('current')?.roster?.id ?? '')?.ops;
    const roster = ops && resolved(ops);
    return (
      roster?.grants.some(
        ({ user, role, until }) => user === create.author && role === 'node' && until === undefined,
      ) ?? true
    );
  }

  /** In a listed group, the node appoints the admins of the network by ops that name only the create. */
  private networkAdminsIn({ listed, create, memberships }: GroupState): Set<Address> {
    const byNode = listed
      ? this.ops.value.filter(op => op.author === create.author && op.prev?.join() === create.op_id)
      : [];
    const adds = new Set(byNode.map(({ op_id }) => op_id));
    return new Set(
      memberships.filter(({ add, until }) => adds.has(add) && until === undefined).map(({ user }) => user),
    );
  }

  /** Whether an op changed the members or the pins before the user first came in. A newcomer need not read that. */
  private isBeforeUser(state: GroupState): (op: Op) => boolean {
    const keys = [this.session.self, ...this.successors.former.value];
    const [first = 0n] = keys
      .flatMap(key => membershipsOf(state, key).map(({ from }) => from))
      .sort((a, b) => Number(a - b));
    return ({ op, target, hlc }) =>
      ['add', 'remove', 'configure'].includes(op) && BigInt(hlc) < first && !keys.includes(target);
  }

  /** The group's events from a message on; all events if the window includes the beginning. */
  events(from: string | undefined, isBeginning: boolean, until: string | undefined): Message[] {
    const state = this.state.value;
    if (!state) return [];
    const since = isBeginning ? '0' : (from ?? '0');
    const isBeforeUser = this.isBeforeUser(state);
    return this.ops.value
      .filter(({ op, op_id }) => state.counting.has(op_id) || (op === 'remove' && state.ends.has(op_id)))
      .filter(op => compareHlc(op.hlc, since) >= 0 && !isBeforeUser(op))
      .filter(op => until === undefined || compareHlc(op.hlc, until) <= 0)
      .flatMap(op => this.show(op, state));
  }

  private show(op: Op, state: GroupState): Message[] {
    if (isLimited(op.role) || op.op === 'purge') return [];
    if (isByNode(op, state) && !isNews(op, state)) return [];
    if (op.op === 'configure') return this.configured(op);
    if (op.op === 'remove' && this.mayBeReplaced(op.target) && this.isHandedOver(op, state)) return [];
    // A device that has found its join lost joins again, and then the first join comes back too.
    if (linkJoinOf(op, state) && wasMember(op, state)) return [];
    const [seconds, isOn] = [timerIn(op), historyIn(op)];
    const settings: Content[] = [];
    // A new group says only what is on.
    if (op.op === 'create' ? seconds : seconds !== undefined) settings.push({ type: 'timer', seconds: seconds! });
    if (op.op === 'create' ? isOn : isOn !== undefined) settings.push({ type: 'history', isOn: isOn! });
    const line = this.lineOf(op, state);
    const lines = settings.map(content => ({ ...line, id: `${content.type}-${op.op_id}`, content }));
    return settings.length > 0 && this.keepsTitle(op) ? lines : [line, ...lines];
  }

  /** A configure without terms only names other ops, and has no line. */
  private configured(op: Op): Message[] {
    const types = [
      ...(descriptionIn(op) === undefined ? [] : ['description' as const]),
      ...(pinsIn(op) ? ['pins' as const] : []),
    ];
    return types.map(type => ({
      id: `${type}-${op.op_id}`,
      author: this.people.at(op.author).value,
      own: isOwn(this.session, op.author),
      time: timeOf(op.hlc),
      content: { type },
      encrypted: false,
    }));
  }

  private mayBeReplaced(key: Address): boolean {
    return this.successors.of(key) !== undefined || this.successors.former.value.includes(key);
  }

  /** Whether an op only takes out a key whose place a new key has taken. The add of that key has the line. */
  private isHandedOver(removal: Op, state: GroupState): boolean {
    const { target, author } = removal;
    const isLast = author === target && lastLeave(state, this.ops.value, target) === removal;
    if (isLast && target !== this.session.self && isOwn(this.session, target)) return true;
    const later = this.successors.chain(target).slice(1);
    return later.some(one =>
      membershipsOf(state, one).some(({ addedBy }) => isLast || (addedBy === author && author !== target)),
    );
  }

  /** The key in whose place an op has put its target. */
  private replacedBy({ op, hlc, target }: Op, state: GroupState): Address | undefined {
    if (op !== 'add' || membershipsOf(state, target).some(({ from }) => from < BigInt(hlc))) return undefined;
    const { replaced } = this.successors;
    return replaced.value.findLast(old => state.byUser.has(old) && this.successors.chain(old).indexOf(target) > 0);
  }

  /** An op that changes a setting repeats the title. */
  private keepsTitle({ op, title, hlc }: Op): boolean {
    if (op !== 'set_title') return false;
    return this.titles.value.findLast(one => compareHlc(one.hlc, hlc) < 0)?.title === title;
  }

  private lineOf(op: Op, state: GroupState): Message {
    const old = this.replacedBy(op, state);
    const addedBy = isByNode(op, state) && op.op === 'add' ? op.target : linkJoinOf(op, state)?.addedBy;
    // Nobody lets people into a listed group: they come by themselves.
    const by = addedBy ?? op.author;
    const whom = by === op.target || op.author === old ? undefined : this.people.at(by).value;
    const content: Content = old
      ? { type: 'new_account', ...(whom && { addedBy: whom }) }
      : addedBy
        ? { type: 'member', change: 'joined', ...(whom && { whom }) }
        : this.contentOf(op, state);
    const actor = addedBy || old ? op.target : isByNode(op, state) ? founderOf(state)! : op.author;
    const author = this.people.at(actor).value;
    return { id: op.op_id, author, own: isOwn(this.session, actor), time: timeOf(op.hlc), content, encrypted: false };
  }

  private contentOf({ op, op_id, author, target, role, title, hlc }: Op, state: GroupState): Content {
    if (op === 'set_title') return this.pictureLines.value.get(op_id) ?? { type: 'title', title: clean(title ?? '') };
    if (op === 'create') return { type: 'member', change: 'created' };
    const himself = author === target;
    const whom = himself ? {} : { whom: this.people.at(target).value };
    if (op === 'remove') return { type: 'member', change: himself ? 'left' : 'removed', ...whom };
    if (!wasMember({ target, hlc }, state)) return { type: 'member', change: 'added', ...whom };
    return { type: 'member', change: role === 'admin' ? 'made_admin' : 'made_member', ...whom };
  }
}

const isByNode = (op: Op, { listed, create }: GroupState): boolean => listed && op.author === create.author;

/** The member who has asked the node for a listed group. The first group of a network has none. */
const founderOf = ({ create }: GroupState): Address | undefined => addressIn(create, Term.inviter);

/** Of a node's ops in its listed group, only the create and the add of somebody new get a line. */
function isNews(op: Op, state: GroupState): boolean {
  const founder = founderOf(state);
  if (op.op === 'create') return founder !== undefined;
  const adds = membershipsOf(state, op.target);
  const isFounding = op.target === founder && adds.length > 0 && adds.every(({ from }) => from >= BigInt(op.hlc));
  return op.op === 'add' && adds.length > 0 && !isFounding && !wasMember(op, state);
}

const linkJoinOf = (op: Op, state: GroupState) =>
  membershipsOf(state, op.target).find(({ add, byLink }) => byLink && add === op.op_id);

/** Whether the target of an op was a member already. */
function wasMember({ target, hlc }: Pick<Op, 'target' | 'hlc'>, state: GroupState): boolean {
  const time = BigInt(hlc);
  return membershipsOf(state, target).some(one => one.from < time && (one.until === undefined || one.until >= time));
}
