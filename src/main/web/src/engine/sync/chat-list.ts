/** Fetches the node's chat list after events were missed, to discover new chats and their previews. */
import { computed, signal } from '@preact/signals';
import type { Address, ChatId } from '../../model';
import { within, withJitter } from '../base/environment';
import { reportOrRethrow, tolerate } from '../base/errors';
import { forEachConcurrently } from '../base/lists';
import { MINUTE } from '../base/time';
import { retryWhileDue } from '../base/retry';
import { compareHlc, dialogId, laterHlc, timeOf } from '../protocol/records';
import { isAddress, isHash, isHlc, type WireConversation } from '../protocol/wire';
import { accepts, unreadAfter } from '../store/chat-state';
import type { Edit } from '../store/database';
import type { Chat } from '../store/documents';
import { type Chats, newChat, withReadings } from './chats';
import type { GrantReader } from './e2ee/grant-reader';
import type { Groups } from './groups';
import { floorOf, isComplete } from './history-state';
import type { Ingest } from './ingest';
import { ApiError } from './node/api';
import { conversationPages, type ConversationsPage } from './node/conversations';
import { isTemporary, problemOf } from './node/problems';
import type { People } from './people';
import type { Roster } from './roster';
import type { Session } from './session';
import type { StatusBoard } from './status';

const INITIAL_BACKOFF_MS = 1_000;
const MAX_BACKOFF_MS = 2 * MINUTE;

/** How many chats are processed concurrently. Most need a request for their ops or keys. */
const AT_ONCE = 32;

/** How long previews have priority over the backfill. The limit keeps a slow chat from blocking the others. */
const HEAD_START_MS = 3_000;

export class ChatList {
  /** Whether other messages should wait for the previews. */
  readonly isBusy = signal(false);
  private pauseMs = INITIAL_BACKOFF_MS;

  constructor(
    private readonly session: Session,
    private readonly people: People,
    private readonly roster: Roster,
    private readonly groups: Groups,
    private readonly chats: Chats,
    private readonly ingest: Ingest,
    private readonly grants: GrantReader,
  ) {}

  private get tables() {
    return this.session.store.tables;
  }

  /** Returns the authors of groups' previews whom this device does not know, such as former members. Reactive. */
  unknownAuthors(): Address[] {
    const { chat, person } = this.tables;
    return chat.all().flatMap(({ peer, last }) => (last && !peer && !person.at(last.author).peek() ? last.author : []));
  }

  /** Fetches the chat list whenever it is stale. Returns a stop function. */
  start(board: StatusBoard): () => void {
    const { env } = this.session;
    const isDue = computed(() => board.isListening.value && !this.tables.node.get('current')?.listed);
    return retryWhileDue(this.session, isDue, async () => {
      const epoch = this.session.store.epoch.peek();
      try {
        await this.read();
        await this.tables.node.change('current', old => (old && old.epoch === epoch ? { ...old, listed: true } : old));
        board.report('list', undefined);
        this.pauseMs = INITIAL_BACKOFF_MS;
        return true;
      } catch (e) {
        board.report('list', problemOf(env, e));
        this.pauseMs = Math.min(MAX_BACKOFF_MS, Math.max(2 * this.pauseMs, e instanceof ApiError ? e.retryAfterMs : 0));
        return withJitter(this.pauseMs, env.random);
      }
    });
  }

  /** Fetches the chat list. A failure in one chat does not stop the others; a retryable one is thrown at the end. */
  private async read(): Promise<void> {
    const unlisted = new Set(this.tables.chat.ids.peek());
    const known = this.tables.person.ids.peek().filter(one => one !== this.session.self);
    let failure: unknown;
    const skip = (e: unknown): void => {
      reportOrRethrow(this.session.env, e);
      if (isTemporary(e)) failure = e;
    };
    const retry = (e: unknown): void => {
      skip(e);
      failure ??= e;
    };
    const name = (people: readonly (Address | undefined)[]): Promise<unknown> =>
      this.people.askAll(people.filter(isAddress).filter(one => !this.tables.person.at(one).peek())).catch(retry);
    const roster = this.roster.refresh().catch(skip);
    this.session.background(roster);
    for await (const { conversations } of this.pages()) {
      const listed = conversations.filter(one => this.isWellFormed(one));

      const named = name(listed.map(({ peer, last }) => peer ?? last?.author));
      const taken = this.createDialogs(listed).then(() =>
        forEachConcurrently(listed, AT_ONCE, one => this.take(one).catch(skip)),
      );
      await Promise.all([named, this.withPriority(taken)]);
      const chats = listed.flatMap(({ chat_id: id }) => this.tables.chat.at(id).peek() ?? []);
      chats.forEach(({ id }) => unlisted.delete(id));
      await name(chats.flatMap(({ peer, last, addedBy }) => (peer ? [] : [last?.author, addedBy])));
    }
    await this.resendReadMarks(unlisted);
    // Events of identities may have been missed too.
    await this.people.refresh(known).catch(retry);
    await roster;
    if (failure) throw failure;
  }

  private async withPriority(work: Promise<unknown>): Promise<void> {
    this.isBusy.value = true;
    await within(this.session.env, HEAD_START_MS, work).finally(() => (this.isBusy.value = false));
    await work;
  }

  /**
   * All pages of the list. If there are several, the accepted conversations come first, so that strangers cannot delay
   * them.
   */
  private async *pages(): AsyncGenerator<ConversationsPage> {
    const { api } = this.session;
    const first: ConversationsPage = (await conversationPages(api).next()).value;
    if (first.next === null) return yield first;
    yield* conversationPages(api, 'accepted');
    yield* conversationPages(api, 'requests');
  }

  private isWellFormed({ chat_id: id, kind, peer, read_position, last_hlc = '0', unread }: WireConversation): boolean {
    const isChat = kind === 'dm' ? isAddress(peer) && dialogId(this.session.self, peer) === id : isHash(id) && !peer;
    return isChat && isHlc(read_position) && isHlc(last_hlc) && Number.isSafeInteger(unread);
  }

  private async createDialogs(listed: readonly WireConversation[]): Promise<void> {
    const incoming = listed.filter(({ chat_id: id, peer }) => peer && !this.tables.chat.at(id).peek());
    const create = ({ chat_id: id, peer }: WireConversation): [ChatId, Edit<'chat'>] => [
      id,
      old => old ?? newChat(id, { kind: 'dm', peer }, this.session.env.now()),
    ];
    if (incoming.length > 0) await this.tables.chat.changeAll(new Map(incoming.map(create)));
  }

  private async take(listed: WireConversation): Promise<void> {
    const { chat_id: id, kind, peer, last } = listed;
    const stored = () => this.tables.chat.at(id).peek();
    if (!peer && (!stored()?.role || stored()?.joinLost)) {
      // Fetch the newest key grant in parallel, since the preview most likely needs its key.
      const keys = last && this.grants.readPage({ id, kind }, { limit: 1 }).catch(tolerate(this.session.env));
      await Promise.all([this.groups.refresh(id), keys]);
    }
    const chat = stored();
    if (!chat) return;
    const isKnown = !last || last.msg_id === chat.last?.id;
    if (isKnown && JSON.stringify(this.withListed(chat, listed)) === JSON.stringify(chat)) return;
    await this.ingest.take(id, isKnown ? [] : [last], { edit: old => this.withListed(old, listed) });
  }

  /** Merges the read positions from the node's list. If the node's is older, the local one is sent again. */
  private withListed(chat: Chat, listed: WireConversation): Chat {
    const { read_position: position, last_hlc: upTo = '0', unread: count, unread_capped: isCapped } = listed;
    const isAhead = compareHlc(chat.position, position) > 0;
    const next = {
      ...chat,
      accepted: chat.accepted || (listed.accepted && accepts(chat, position)),
      position: laterHlc(chat.position, position),
      ...(isAhead && this.chats.sendsReadReceipts && { untold: true, told: position }),
    };
    // The node does not know what was read or deleted on this device.
    const after = unreadAfter(next);
    const counts = count > 0 && !isAhead && !chat.deleted && !isComplete(this.session, next, timeOf(after));
    const counted = { ...next, listedUnread: counts ? { count, isCapped: isCapped === true, after, upTo } : undefined };
    return chat.peer && listed.peer_read ? withReadings(counted, new Map([[chat.peer, listed.peer_read]])) : counted;
  }

  /** Resends the read marks of chats that the node does not list, since it has lost those too. */
  private async resendReadMarks(ids: ReadonlySet<ChatId>): Promise<void> {
    const isLost = (chat: Chat): boolean =>
      chat.position !== '0' && timeOf(chat.position) >= floorOf(this.session, chat);
    const lost = [...ids].filter(id => this.chats.sendsReadReceipts && isLost(this.tables.chat.peekRequired(id)));
    if (lost.length > 0)
      await this.tables.chat.changeAll(
        new Map(lost.map(id => [id, old => old && { ...old, untold: true, told: '0' }])),
      );
  }
}
