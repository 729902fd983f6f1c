import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { Address, Answer, ChatId, Conversation, Message, MessageId, Time } from '../../../model';
import { aborted } from '../../base/abort';
import { required } from '../../base/errors';
import { computedFor } from '../../base/signals';
import { DAY } from '../../base/time';
import { contentIn, RESPONSE, TEXT } from '../../protocol/content';
import { isMember } from '../../protocol/conversation/chat-facts';
import { bySignedTime } from '../../protocol/conversation/posted';
import { LAST } from '../../protocol/cursors';
import { timeOf } from '../../protocol/records';
import { backInList } from '../../store/chat-state';
import type { Message as Stored, Outgoing } from '../../store/documents';
import { changedBy, newOutgoing } from '../../store/messages/outgoing';
import { idOf } from '../../store/messages/stored';
import type { UserContext } from '../feature';
import type { Call } from './api';
import { byPrecedence, callStateOf, isActive, PRESENCE_MS } from './call-state';
import { callFormat, type Invitation } from './format';

/** How many of a chat's newest messages are searched. An older invitation turns up with its next heartbeat. */
const SEARCHED_MESSAGES = 30;

/** One call that a session follows, however old its invitation gets. */
export interface CallHandle {
  readonly invitation: Invitation;
  /** The invitation's outbox entry, until it is sent. */
  readonly unsent: ReadonlySignal<Outgoing | undefined>;
  /** Undefined while the invitation is unsent, and after it was deleted. */
  readonly call: ReadonlySignal<Call | undefined>;
  respond(answer: Answer, heartbeatUntil?: Time): Promise<void>;
  /** Signs a response that bypasses the outbox. Returns a function that posts it, even from a closing tab. */
  presign(answer: Answer): Promise<() => void>;
  /** Stops following the call. */
  release(): void;
}

const lastActivityOf = ({ ts, changes = [] }: Stored): Time =>
  changes.reduce((last, change) => Math.max(last, change.ts), ts);

/** Reads calls from the stored messages, and writes their invitations and responses to the outbox. */
export class StoredCalls {
  /** Each author's newest invitation, by chat, if it was recently active or the chat's last message. */
  private readonly recent = signal<ReadonlyMap<ChatId, readonly Stored[]>>(new Map());

  private readonly invitationsIn = computedFor(chat => this.recent.value.get(chat));

  readonly callsIn = computedFor(chat => {
    const invitations = this.invitationsIn(chat).value;
    if (!invitations || !this.mayCall(this.context.conversationOf(chat))) return [];
    return invitations.flatMap(one => this.storedCall(chat, one) ?? []);
  });

  readonly active = computed(() =>
    [...this.recent.value.keys()]
      .flatMap(chat => this.callsIn(chat).value.filter(isActive))
      .sort((a, b) => byPrecedence(a.invitation, b.invitation)),
  );

  constructor(private readonly context: UserContext) {
    const { store, background } = context.session;
    store.onMessages(({ chat, added, changed }) => this.track(chat, [...added, ...changed]));
    for (const chat of store.tables.chat.ids.peek()) background(this.load(chat, PRESENCE_MS));
  }

  mayCall({ id, kind, peer, role, purged, newAccount, encryption, superseded }: Conversation): boolean {
    if (!this.context.isAccepted(id) || this.context.isOutside.value) return false;
    if (!peer) return kind === 'group' && role !== undefined && !purged && !superseded;
    return (
      !peer.isMe && !peer.bot && !newAccount && encryption.state !== 'no_key' && this.mayTakePart(id, peer.address)
    );
  }

  mayTakePart(chat: ChatId, user: Address): boolean {
    const { blocked, outside, replaced } = this.context.people.at(user).value;
    return !blocked && !outside && !replaced && isMember(this.context.messages.facts(chat), user);
  }

  callOf(chatId: ChatId, message: Message): Call | undefined {
    const { content, author, time, responses } = message;
    const invitation = content.type === 'text' && callFormat.decode(content);
    if (!invitation) return undefined;
    const { session, clock, people, conversationOf } = this.context;
    const chat = conversationOf(chatId);
    const records = { invitation, caller: author.address, time, responses, isDialog: chat.kind === 'dialog' };
    const state = callStateOf(records, session.env.now(), user => this.mayTakePart(chatId, user));
    if (state.expiresAt < Infinity) clock.watch(state.expiresAt);
    return { ...state, chat, message, invitation, people: state.present.map(({ user }) => people.at(user).value) };
  }

  private storedCall(chat: ChatId, message: Stored): Call | undefined {
    const shown = this.context.contents.message(chat, message);
    return shown && this.callOf(chat, shown);
  }

  /** Searches a chat for invitations: only its last message, if that is older than `maxAgeMs`. */
  async load(chat: ChatId, maxAgeMs = DAY): Promise<void> {
    const { db, tables } = this.context.session.store;
    const [last, number] = [tables.chat.at(chat).peek()?.last, tables.chat.numberOf(chat)];
    if (number === undefined) return;
    if (last && this.context.session.env.now() - timeOf(last.hlc) < maxAgeMs)
      return this.track(chat, await db.messagesBefore(number, LAST, SEARCHED_MESSAGES));
    const message = last?.extensions && (await db.message(number, last.id));
    if (message) this.track(chat, [message]);
  }

  private track(chat: ChatId, written: readonly Stored[]): void {
    const known = this.recent.peek().get(chat) ?? [];
    const unchanged = known.filter(({ id }) => !written.some(one => one.id === id));
    const invitations = written.filter(one => this.isRecentInvitation(chat, one));
    if (invitations.length === 0 && unchanged.length === known.length) return;
    const byAuthor = new Map([...unchanged, ...invitations].sort(bySignedTime).map(one => [one.author, one]));
    this.context.session.background(this.context.messages.loadFacts(chat));
    this.recent.value = new Map(this.recent.peek()).set(chat, [...byAuthor.values()]);
  }

  private isRecentInvitation(chat: ChatId, message: Stored): boolean {
    const isLast = this.context.session.store.tables.chat.at(chat).peek()?.last?.id === message.id;
    if (message.closed || (!isLast && this.context.session.env.now() - lastActivityOf(message) > 2 * PRESENCE_MS))
      return false;
    const content = contentIn(message);
    return content?.type === TEXT && callFormat.decode(content) !== undefined;
  }

  /** Sends an invitation, and follows its call until `end`. */
  async invite(chat: ChatId, invitation: Invitation, end: AbortSignal): Promise<CallHandle> {
    const { env, store } = this.context.session;
    const { timer } = this.context.conversationOf(chat);
    const outgoing = newOutgoing(env, chat, {
      type: TEXT,
      ...callFormat.encode(invitation),
      // Presences are stored with their invitation, which must therefore outlast a short timer.
      timer: timer && Math.max(timer, DAY / 1000),
    });
    const handle = this.handleOf(chat, outgoing.id, invitation, undefined, end);
    await store.tables.outgoing.change(outgoing.id, () => outgoing);
    await store.tables.chat.change(chat, old => old && { ...backInList(old, env.now()), accepted: true });
    return handle;
  }

  /** Follows somebody's call until `end`. */
  async follow(call: Call, end: AbortSignal): Promise<CallHandle> {
    return this.handleOf(call.chat.id, call.message.id, call.invitation, await this.find(call), end);
  }

  private async find({ chat, message }: Call): Promise<Stored | undefined> {
    const { db, tables } = this.context.session.store;
    const stored = await db.message(tables.chat.requiredNumber(chat.id), message.id);
    const recent = this.recent.peek().get(chat.id) ?? [];
    return recent.find(one => idOf(one) === message.id) ?? stored;
  }

  private handleOf(
    chat: ChatId,
    id: MessageId,
    invitation: Invitation,
    found: Stored | undefined,
    end: AbortSignal,
  ): CallHandle {
    const { store } = this.context.session;
    const stored = signal(found);
    const stop = store.onMessages(({ added, changed }) => {
      stored.value = [...changed, ...added].find(one => idOf(one) === id) ?? stored.peek();
    });
    void aborted(end).then(stop);
    return {
      invitation,
      release: stop,
      unsent: store.tables.outgoing.at(id),
      call: computed(() => stored.value && this.storedCall(chat, stored.value)),
      respond: (answer, until) => this.respond(chat, stored.peek()?.id ?? id, invitation, answer, until),
      presign: answer => this.context.presign(this.responseTo(chat, stored.peek()?.id ?? id, invitation, answer)),
    };
  }

  async respondTo(call: Call, answer: Answer): Promise<void> {
    const stored = await this.find(call);
    if (stored) await this.respond(call.chat.id, stored.id, call.invitation, answer);
  }

  private async respond(
    chat: ChatId,
    target: MessageId,
    invitation: Invitation,
    answer: Answer,
    heartbeatUntil?: Time,
  ): Promise<void> {
    const { outgoing } = this.context.session.store.tables;
    // Heartbeats must not pile up while a call outlasts its node.
    const isBacklogged = outgoing.peekAll().some(one => changedBy(one).includes(target));
    if (heartbeatUntil && isBacklogged) return;
    const entry = this.responseTo(chat, target, invitation, answer);
    await outgoing.change(entry.id, () => ({ ...entry, heartbeatUntil }));
    await this.context.chats.accept(chat);
  }

  private responseTo(chat: ChatId, target: MessageId, invitation: Invitation, answer: Answer): Outgoing {
    const hash = required(callFormat.responses, 'responses').hash(invitation);
    return newOutgoing(this.context.session.env, chat, { type: RESPONSE, target, ...answer, hash });
  }

  /** Marks an invitation as read, which cancels its push, unless that would mark other messages too. */
  async markRead(call: Call): Promise<void> {
    const { chats, session } = this.context;
    const stored = call.chat.unread === 1 && (await this.find(call));
    if (!stored) return;
    await chats.moveTo(call.chat.id, stored.hlc);
    session.background(chats.sendReadReceipts());
  }
}
