/** The list of conversations, with their details, newest messages and read positions. */
import type { Address, ChatId, Time } from '../../model';
import { type Cancel, sleep } from '../base/environment';
import { Queue } from '../base/queue';
import { DAY, MINUTE } from '../base/time';
import {
  entryOf,
  type GroupState,
  membershipsOf,
  memberSince,
  membersOf,
  type Op,
  removedAt,
  roleOf,
} from '../protocol/group';
import { clean } from '../protocol/names';
import { pictureOfOp, pictureUrl } from '../protocol/profile-picture';
import { compareHlc, dialogId, hlcAt, isLimited, laterHlc, pathOf, readContent, timeOf } from '../protocol/records';
import { resolved } from '../protocol/rules/resolve';
import { isAddress, isHash, isHlc, require, type WireRead, type WireReading } from '../protocol/wire';
import { accepts, backInList, IN_TRANSIT_MS, publishablePosition, withRecheck } from '../store/chat-state';
import type { OpCounts } from '../store/chat/group';
import type { Chat } from '../store/documents';
import type { Messages } from '../store/messages/messages';
import type { Groups } from './groups';
import { ApiError } from './node/api';
import { isRetryable } from './node/problems';
import { Recipients } from './recipients';
import { isFormerDialog, type Session } from './session';

/** The maximum number of read positions stored per group (the highest ones). */
export const MAX_READINGS = 256;
const MEMBERS_PAGE = 500;
/** The minimum interval between two read receipts for a chat. */
export const RECEIPT_INTERVAL_MS = 3_000;
const HELD_RECEIPT_CHECK_MS = MINUTE;

interface MembersPage {
  readonly members: readonly { readonly address: Address; readonly read?: WireReading }[];
  readonly next: Address | null;
}

export const newChat = (id: ChatId, about: Pick<Chat, 'kind' | 'peer'>, now: Time): Chat => ({
  id,
  ...about,
  title: '',
  accepted: false,
  time: now,
  unread: 0,
  position: '0',
  reads: {},
  muted: false,
  draft: '',
});

export function withReadings(chat: Chat, readings: ReadonlyMap<Address, WireReading>, max = MAX_READINGS): Chat {
  const incoming = [...readings].filter(
    ([reader, { position, ts }]) =>
      isAddress(reader) &&
      isHlc(position) &&
      Number.isSafeInteger(ts) &&
      compareHlc(chat.reads[reader]?.position ?? '0', position) < 0,
  );
  if (incoming.length === 0) return chat;
  const reads = Object.entries({
    ...chat.reads,
    ...Object.fromEntries(incoming.map(([reader, { position, ts }]) => [reader, { position, time: ts }])),
  });
  if (reads.length > max) reads.sort(([, a], [, b]) => compareHlc(b.position, a.position));
  return { ...chat, reads: Object.fromEntries(reads.slice(0, max)) };
}

/** Whether the members of a chat are contacts of the user. */
export const makesContacts = ({ kind, accepted, role }: Chat): boolean =>
  kind === 'group' && accepted && role !== undefined;

/**
 * Updates the user's role, and when and by whom the user was added. A former member keeps what was known. A user who is
 * added again has to accept the group again.
 */
export function withMembership(chat: Chat, state: GroupState, self: Address, now: Time): Chat {
  const role = roleOf(state, self);
  if (!role) return { ...chat, role };
  const joined = String(memberSince(state, self));
  const { addedBy, byLink } = entryOf(state, self);
  const removed = String(removedAt(state, self));
  const earliest = laterHlc(joined, removed);
  // The membership of the user's former key carries over.
  if (chat.handover && removed === '0' && (chat.role || chat.handover === 'waiting'))
    return { ...chat, role, handover: 'done', joined: chat.joined ?? joined, addedBy, byLink: byLink || undefined };
  // An undo can erase an earlier membership from the ops, so a departure that this device has seen counts too.
  const isAgain =
    (chat.joined !== undefined && !chat.role) || (removed !== '0' && compareHlc(earliest, chat.rejoined ?? '0') > 0);
  const isNew = isAgain || !chat.role || (chat.joined !== undefined && chat.joined !== joined);
  return {
    ...(chat.unlisted && isNew ? backInList(chat, now) : chat),
    role,
    joined,
    // A node with a fast clock dates an add after the texts that follow it.
    ...(isNew && { joinReceived: timeOf(joined) > now ? hlcAt(now) : undefined }),
    addedBy,
    byLink: byLink || undefined,
    accepted: (chat.accepted && !isAgain) || addedBy === self,
    // The old read position can be in the future, if a sender's HLC timestamp was.
    ...(isAgain && {
      rejoined: laterHlc(earliest, String(BigInt(chat.position) + 1n)),
      untold: false,
      isHandBackDue: true,
    }),
  };
}

/** Clears the user's role, after the node has reported that the user is not a member. */
export const withoutRole = (chat: Chat): Chat => ({ ...chat, role: undefined, joinLost: undefined });

/**
 * Whether new ops may make the node list messages that it has hidden before. That is not so for the usual case: the first
 * add of somebody else, which arrives on time.
 */
function revealsMessages(state: GroupState, ops: readonly Op[], known: OpCounts, self: Address, now: Time): boolean {
  const incoming = ops.slice(known.all).filter(({ op_id }) => state.authorized.has(op_id));
  if (state.authorized.size !== known.counting + incoming.length) return true;
  const added = new Set(ops.slice(0, known.all).flatMap(({ op, target }) => (op === 'add' ? target : [])));
  return incoming.some(({ op, role, target, hlc }) => {
    if (op !== 'add' || isLimited(role)) return false;
    return target === self || added.has(target) || now - timeOf(hlc) > IN_TRANSIT_MS;
  });
}

/** Derives a chat document's group fields from the group's ops. */
function withOps(chat: Chat, state: GroupState, ops: readonly Op[], self: Address, now: Time): Chat {
  // The texts of a former key's time can have been deleted before the new key has joined.
  const formerJoins = chat.handover && chat.joined ? [chat.joined] : [];
  // Ignore join timestamps in the future. The margin covers other clock skew.
  const joins = [...formerJoins, ...membershipsOf(state, self).map(({ from }) => String(from))]
    .map(timeOf)
    .map(time => (time > now + IN_TRANSIT_MS ? 0 : time - DAY));
  const { derivedFrom, joinLost, synced } = chat;
  const isRecheckDue = joinLost || (derivedFrom ? revealsMessages(state, ops, derivedFrom, self, now) : synced);
  const next = {
    ...(isRecheckDue ? withRecheck(chat) : chat),
    title: clean(state.title),
    picture: pictureUrl(pictureOfOp(state.titled)),
    listed: state.listed || undefined,
    resignations:
      state.memberships.filter(one => one.role === 'admin' && one.endedBy?.author === one.user).length || undefined,
    timer: state.timer || undefined,
    history: state.history || undefined,
    readableFrom: state.history || joins.length === 0 ? undefined : Math.min(...joins),
    derivedFrom: { all: ops.length, counting: state.authorized.size },
    lastOp: ops.reduce((latest, { ts }) => Math.max(latest, ts), 0),
    joinLost: undefined,
  };
  return withMembership(next, state, self, now);
}

export class Chats {
  private readonly sendingReceipts = new Queue();
  /** The chats whose read receipts are currently throttled. */
  private readonly paused = new Set<ChatId>();
  private cancelRetry: Cancel | undefined;

  constructor(
    private readonly session: Session,
    private readonly groups: Groups,
    private readonly messages: Messages,
    private readonly end: AbortSignal,
  ) {
    end.addEventListener('abort', () => this.cancelRetry?.());
  }

  private get table() {
    return this.session.store.tables.chat;
  }

  /** Returns the dialog with a person, and creates it if necessary. */
  async dialog(peer: Address): Promise<Chat> {
    require(isAddress(peer), 'address');
    const id = dialogId(this.session.self, peer);
    const create = (old?: Chat): Chat => old ?? newChat(id, { kind: 'dm', peer }, this.session.env.now());
    return this.table.at(id).peek() ?? (await this.table.change(id, create));
  }

  /** Updates a group from its ops; undefined if the group is unknown and has no ops. */
  async group(id: ChatId): Promise<Chat | undefined> {
    require(isHash(id), 'ids');
    const { self, env, store } = this.session;
    if (id === store.tables.network.at('current').peek()?.roster?.id) return undefined;
    await this.groups.state(id);
    const { ops = [] } = store.tables.group.at(id).peek() ?? {};
    const state = resolved(ops);
    if (!state) return this.tooLarge(id, ops);
    const { kind } = state.create;
    const { access = 'private' } = store.tables.network.at('current').peek() ?? {};
    // A listed group is never a chat request. Ignore it outside a private network, where a stranger could abuse that.
    if (kind === 'network' || (state.listed && access !== 'private')) return undefined;
    const derive = (old: Chat): Chat => withOps(old, state, ops, self, env.clock.earliestNow());
    const known = this.table.at(id).peek();
    if (!known) await this.table.change(id, old => derive(old ?? newChat(id, { kind }, env.now())));
    // A concurrent run may have derived the chat from more ops meanwhile.
    else if (JSON.stringify(derive(known)) !== JSON.stringify(known))
      await this.messages.rederive(id, old => (store.tables.group.at(id).peek()?.ops === ops ? derive(old) : old));
    // Start over if the ops have changed: the caller needs a current result, and the concurrent run may be unfinished.
    if ((store.tables.group.at(id).peek()?.ops ?? ops) !== ops) return this.group(id);
    await this.storeMembers(this.table.peekRequired(id), state);
    return this.table.at(id).peek();
  }

  /**
   * Applies the node's claim that the user is not a member, unless ops have arrived since the request.
   * @param isRemoved false if the node has no record of the membership
   */
  async refused({ id, derivedFrom }: Chat, isRemoved: boolean): Promise<void> {
    const isOut = isRemoved && (await this.groups.confirmRemoval(id));
    await this.table.change(id, old => {
      if (!old?.role || old.derivedFrom?.all !== derivedFrom?.all) return old;
      return isOut ? withoutRole(old) : { ...old, joinLost: true };
    });
  }

  private async storeMembers(chat: Chat, state: GroupState): Promise<void> {
    const { members } = this.session.store.tables;
    const now = makesContacts(chat) ? [...membersOf(state).keys()] : undefined;
    if (members.at(chat.id).peek()?.join() !== now?.join()) await members.change(chat.id, () => now);
  }

  /** Lists a group that is too large to resolve, so that the user can learn why it shows nothing, and can leave it. */
  private async tooLarge(id: ChatId, ops: readonly Op[]): Promise<Chat | undefined> {
    const create = ops.find(({ op }) => op === 'create');
    if (!create || create.kind === 'network') return this.table.at(id).peek();
    const chat = newChat(id, { kind: create.kind }, this.session.env.now());
    return this.table.change(id, old =>
      old ? { ...old, derivedFrom: undefined } : { ...chat, title: clean(create.title ?? ''), role: 'member' },
    );
  }

  /** Applies a read position of another person, or of the user on another device. */
  async read({ chat_id: id, author, position, hlc }: WireRead): Promise<void> {
    require(isHash(id) && isHlc(position) && isHlc(hlc), 'fields');
    if (author !== this.session.self) return this.readBy(id, new Map([[author, { position, ts: timeOf(hlc) }]]));
    await this.accept(id, position);
    const chat = this.table.at(id).peek();
    if (chat && compareHlc(position, chat.untold ? (chat.told ?? '0') : chat.position) > 0)
      await this.messages.rederive(id, old => ({
        ...old,
        position: laterHlc(old.position, position),
        told: laterHlc(old.told ?? '0', position),
      }));
  }

  /**
   * Marks a chat as accepted on this device.
   * @param hlc the timestamp of the op or read mark that implies acceptance; absent if the user accepts it just now
   */
  async accept(id: ChatId, hlc?: string): Promise<void> {
    if (this.table.at(id).peek()?.accepted === false)
      await this.table.change(id, old => (old && (!hlc || accepts(old, hlc)) ? { ...old, accepted: true } : old));
  }

  private async readBy(id: ChatId, readings: ReadonlyMap<Address, WireReading>): Promise<void> {
    const chat = this.table.at(id).peek();
    // Most polls bring nothing to store.
    if (!chat || JSON.stringify(withReadings(chat, readings).reads) === JSON.stringify(chat.reads)) return;
    const isAwaited = !chat.peer && chat.last?.author === this.session.self;
    const state = isAwaited && resolved((await this.session.store.tables.group.read(id))?.ops ?? []);
    await this.table.change(id, old => {
      const next = old && withReadings(old, readings);
      return next && state ? new Recipients(this.session, state).withReadByAll(next) : next;
    });
  }

  /**
   * Fetches the read marks of a group's members. Events cover only those whose position is at one of the user's
   * messages.
   */
  async fetchReadMarks(id: ChatId): Promise<ReadonlyMap<Address, WireReading>> {
    const { api, self, store } = this.session;
    const readings = new Map<Address, WireReading>();
    // Bound the pagination by the number of ops, since each member has at least one.
    const pages = Math.ceil((store.tables.group.at(id).peek()?.ops.length ?? 1) / MEMBERS_PAGE);
    for (let page = 0, after = ''; page < pages; page++) {
      const { members, next } = await api.get<MembersPage>(`/groups/${id}/members?limit=${MEMBERS_PAGE}${after}`);
      require(Array.isArray(members), 'a list of members');
      for (const { address, read } of members.slice(0, MEMBERS_PAGE))
        if (read && address !== self) readings.set(address, read);
      if (!isAddress(next)) break;
      after = `&after=${next}`;
    }
    await this.readBy(id, readings);
    return readings;
  }

  /** Advances the read position, after the user has read on this device. */
  async moveTo(id: ChatId, position: string, sendsReceipt = this.sendsReadReceipts): Promise<void> {
    const chat = this.table.at(id).peek();
    if (chat && compareHlc(chat.position, position) < 0) await this.messages.readUpTo(id, position, sendsReceipt);
  }

  get sendsReadReceipts(): boolean {
    return this.session.store.tables.settings.at('settings').peek()?.tellReads ?? true;
  }

  /** Sends the pending read positions of accepted conversations to the node, one run at a time. */
  sendReadReceipts(): Promise<void> {
    return this.sendingReceipts.run(() => this.sendDueReceipts());
  }

  private async sendDueReceipts(): Promise<void> {
    const { api } = this.session;
    for (const id of this.table.ids.peek()) {
      const chat = this.table.at(id).peek();
      if (!chat?.untold || !chat.accepted || this.paused.has(id) || isFormerDialog(chat, this.session)) continue;
      if (!chat.peer && (!chat.role || chat.joinLost)) continue;
      const position = publishablePosition(chat, api.env.clock.confirmedNow());
      if (position !== chat.position) this.retryHeldReceipts();
      if (position !== chat.position && compareHlc(position, chat.told ?? '0') <= 0) continue;
      const path = `${pathOf(chat)}/messages/read`;
      const write = await api.prepare('POST', path, { position }, 'read', readContent(id, position));
      // A chat that the node refuses must not hold up the others.
      await api.write(write).catch(e => (e instanceof ApiError && !isRetryable(e) ? undefined : Promise.reject(e)));
      await this.table.change(id, old => old && { ...old, untold: old.position !== position, told: position });
      this.session.loop(this.pauseReceipts(id));
    }
  }

  /** Checks again later, since a hold also ends when its time is up or its text is deleted. */
  private retryHeldReceipts(): void {
    this.cancelRetry?.();
    this.cancelRetry = this.session.env.after(HELD_RECEIPT_CHECK_MS, () => {
      if (!this.end.aborted) this.session.background(this.sendReadReceipts());
    });
  }

  private async pauseReceipts(id: ChatId): Promise<void> {
    this.paused.add(id);
    await sleep(this.session.env, RECEIPT_INTERVAL_MS, this.end);
    this.paused.delete(id);
    if (!this.end.aborted && this.table.at(id).peek()?.untold) this.session.background(this.sendReadReceipts());
  }
}
