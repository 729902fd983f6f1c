import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { Address, Answer, ChatId, Conversation, Message, MessageId, Time } from '../../../model';
import { aborted } from '../../base/abort';
import { DAY } from '../../base/time';
import { contentIn, RESPONSE, TEXT } from '../../protocol/content';
import { isMember } from '../../protocol/conversation/chat-facts';
import { LAST } from '../../protocol/cursors';
import { timeOf } from '../../protocol/records';
import { backInList, isVisible } from '../../store/chat-state';
import type { Message as Stored, Outgoing } from '../../store/documents';
import { changedBy, newOutgoing } from '../../store/messages/outgoing';
import { idOf } from '../../store/messages/stored';
import type { UserContext } from '../feature';
import type { Call } from './api';
import { callStateOf, isActive, PRESENCE_MS } from './call-state';
import { callFormat, type Invitation } from './format';

/** The limit is per chat, so that a flood of invitations hides no call in another chat. */
const MAX_PER_CHAT = 8;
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
}

const lastActivityOf = ({ ts, changes = [] }: Stored): Time =>
  changes.reduce((last, change) => Math.max(last, change.ts), ts);

/** Reads calls from the stored messages, and writes their invitations and responses to the outbox. */
export class StoredCalls {
  /** The invitations with recent activity, by chat. */
  private readonly recent = signal<ReadonlyMap<ChatId, readonly Stored[]>>(new Map());

  readonly all = computed(() => {
    const { session, messages, conversationOf } = this.context;
    return [...this.recent.value]
      .filter(([chat]) => this.mayCall(conversationOf(chat)))
      .flatMap(([chat, invitations]) =>
        invitations
          .filter(one => isVisible(session.store.tables.chat.get(chat)!, messages.facts(chat), one))
          .flatMap(one => this.storedCall(chat, one) ?? []),
      );
  });

  readonly active = computed(() => this.all.value.filter(isActive));

  constructor(private readonly context: UserContext) {
    const { store, background } = context.session;
    store.onMessages(({ chat, added, changed }) => this.track(chat, [...added, ...changed]));
    for (const chat of store.tables.chat.ids.peek()) background(this.load(chat, PRESENCE_MS));
  }

  /** The node's time, so that a device with a wrong clock rings too. */
  now(): Time {
    const { env, api } = this.context.session;
    return Math.round(env.now() + api.clockErrorMs);
  }

  mayCall({ id, kind, peer, role, purged, newAccount, encryption }: Conversation): boolean {
    if (!this.context.isAccepted(id) || this.context.isOutside.value) return false;
    if (!peer) return kind === 'group' && role !== undefined && !purged;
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
    const state = callStateOf(records, this.now(), user => this.mayTakePart(chatId, user));
    if (state.expiresAt < Infinity) clock.watch(state.expiresAt - session.api.clockErrorMs);
    return { ...state, chat, message, invitation, people: state.present.map(({ user }) => people.at(user).value) };
  }

  private storedCall(chat: ChatId, message: Stored): Call | undefined {
    return this.callOf(chat, this.context.contents.message(chat, message));
  }

  /** Searches a chat for invitations, unless its last message is older than `maxAgeMs`. */
  async load(chat: ChatId, maxAgeMs = DAY): Promise<void> {
    const { db, tables } = this.context.session.store;
    const last = tables.chat.at(chat).peek()?.last;
    if (last && this.now() - timeOf(last.hlc) < maxAgeMs)
      this.track(chat, await db.messagesBefore(tables.chat.numberOf(chat)!, LAST, SEARCHED_MESSAGES));
  }

  private track(chat: ChatId, written: readonly Stored[]): void {
    const known = this.recent.peek().get(chat) ?? [];
    const unchanged = known.filter(({ id }) => !written.some(one => one.id === id));
    const invitations = written.filter(one => this.isRecentInvitation(one));
    if (invitations.length === 0 && unchanged.length === known.length) return;
    const all = [...unchanged, ...invitations].sort((a, b) => lastActivityOf(a) - lastActivityOf(b));
    this.context.session.background(this.context.messages.loadFacts(chat));
    this.recent.value = new Map(this.recent.peek()).set(chat, all.slice(-MAX_PER_CHAT));
  }

  private isRecentInvitation(message: Stored): boolean {
    if (message.closed || this.now() - lastActivityOf(message) > 2 * PRESENCE_MS) return false;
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
      // The call ends with its invitation, which must therefore outlast a short timer.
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
    const stored = await db.message(tables.chat.numberOf(chat.id)!, message.id);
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
      unsent: store.tables.outgoing.at(id),
      call: computed(() => stored.value && this.storedCall(chat, stored.value)),
      respond: (answer, until) => this.respond(chat, stored.peek()?.id ?? id, invitation, answer, until),
    };
  }

  async respond(
    chat: ChatId,
    target: MessageId,
    invitation: Invitation,
    answer: Answer,
    heartbeatUntil?: Time,
  ): Promise<void> {
    const { env, store } = this.context.session;
    const { outgoing } = store.tables;
    // Heartbeats must not pile up while a call outlasts its node.
    const isBacklogged = outgoing.ids.peek().some(id => changedBy(outgoing.at(id).peek()!).includes(target));
    if (heartbeatUntil && isBacklogged) return;
    const entry = newOutgoing(env, chat, {
      type: RESPONSE,
      target,
      ...answer,
      hash: callFormat.responses!.hash(invitation),
    });
    await outgoing.change(entry.id, () => ({ ...entry, heartbeatUntil }));
    await this.context.chats.accept(chat);
  }

  /** Marks an invitation as read, which cancels its push, unless that would mark other messages too. */
  async markRead(call: Call): Promise<void> {
    const { chats, session } = this.context;
    const stored = call.chat.unread === 1 && (await this.find(call));
    if (!stored) return;
    await chats.moveTo(call.chat.id, stored.hlc, chats.sendsReadReceipts);
    session.background(chats.sendReadReceipts());
  }
}
