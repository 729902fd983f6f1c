/**
 * Reads the node's list of conversations. Previews are verified like all messages; the counts are the node's claims.
 */
import type { ChatId, MessageId, Time } from '../../model';
import { withMissed } from '../backfill/backlog';
import { reportIfUnexpected, tolerate } from '../base/errors';
import { pacer } from '../base/pace';
import { TEXT } from '../protocol/content';
import { compareHlc, dialogId, laterHlc, pathOf, timeOf } from '../protocol/records';
import { isAddress, isHlc, require, type WireConversation, type WireMessage } from '../protocol/wire';
import { accepts, backInList, isBeforeJoining, isDeleted, isShown, isUnread, unreadAfter } from '../store/chat-state';
import { type Edit, orderAfter } from '../store/database';
import type { Chat, Message, NodeState, Preview } from '../store/documents';
import type { Messages } from '../store/messages/messages';
import { type Chats, newChat, withReadings } from './chats';
import type { GrantReader } from './e2ee/grant-reader';
import type { History } from './history';
import { ApiError } from './node/api';
import { isTemporary } from './node/problems';
import type { People } from './people';
import type { Reader } from './reader';
import type { Session } from './session';

/** The newest messages of the latest conversations are prefetched for offline use. Each costs a signature check. */
const PREFETCHED_CHATS = 10;
const PREFETCHED_MESSAGES = 20;
/** The most messages that are fetched to count the unread ones of a chat, or to find one that is not hidden. */
const MAX_COUNTED = 100;
/** How many texts to fetch, step by step, to find one for the preview. */
const LOOKUP_STEPS = [2, 20, 100];

interface ConversationsPage {
  readonly conversations: readonly WireConversation[];
  readonly next: string | null;
}

/** Handles the failure of one chat. */
type Skip = (e: unknown) => undefined;

type Count = Pick<Chat, 'unread' | 'unreadCapped'>;

/** Replaces the preview, unless it is deleted or a newer message has arrived meanwhile. */
function withLast(chat: Chat, last: Preview | undefined, now: Time): Chat {
  if (!last || !isShown(last) || isDeleted(chat, last)) return chat;
  const order = compareHlc(last.hlc, chat.last?.hlc ?? '0');
  if (order < 0) return chat;
  return {
    ...(order > 0 && !isBeforeJoining(chat, last) ? backInList(chat, now, last.hlc) : chat),
    last,
    time: timeOf(last.hlc),
  };
}

/** Adopts the positions of the node's list and a count of unread messages, except where this device is ahead. */
function withListed(chat: Chat, listed: WireConversation, count: Count | undefined): Chat {
  const hasNewer = compareHlc(chat.last?.hlc ?? '0', listed.last_hlc ?? '0') > 0;
  const changed = {
    ...chat,
    accepted: chat.accepted || (listed.accepted && accepts(chat, listed.read_position)),
    position: laterHlc(chat.position, listed.read_position),
    ...(count && { ...count, unread: Math.max(count.unread, hasNewer ? chat.unread : 0) }),
    ...(count?.unread && { unlisted: false }),
  };
  return chat.peer && listed.peer_read ? withReadings(changed, new Map([[chat.peer, listed.peer_read]])) : changed;
}

export class ChatList {
  /** The chats whose preview must come from their history, with the hlc of their newest message. */
  private readonly lookups = new Map<ChatId, string>();

  constructor(
    private readonly session: Session,
    private readonly chats: Chats,
    private readonly people: People,
    private readonly history: History,
    private readonly reader: Reader,
    private readonly grants: GrantReader,
    private readonly messages: Messages,
  ) {}

  private get table() {
    return this.session.store.tables.chat;
  }

  /**
   * Fetches all conversations, their people, and the newest messages of the latest ones. A failure in one chat stops no
   * other. The read fails at the end if an identity was invalid, or if something may succeed on a retry.
   */
  async read(): Promise<void> {
    const recent: WireConversation[] = [];
    const missing = new Set(this.table.ids.peek().filter(id => this.table.at(id).peek()!.role));
    const known = new Set(this.table.ids.peek().filter(id => this.table.at(id).peek()!.last));
    const node = this.session.store.tables.node.at('current').peek()!;
    const { missedAfter } = node;
    const active: ChatId[] = [];
    let failure: unknown;
    const skip = (e: unknown): undefined => {
      if (e instanceof DOMException) throw e; // The device's storage has failed.
      reportIfUnexpected(this.session.env, e);
      if (isTemporary(e)) failure = e;
    };
    for await (const page of this.pages()) {
      await this.store(page.conversations, node, skip);
      page.conversations.forEach(({ chat_id: id }) => missing.delete(id));
      for (const { chat_id: id, last_hlc: last = '0' } of page.conversations)
        if (missedAfter && known.has(id) && compareHlc(last, missedAfter) > 0) active.push(id);
      const stored = page.conversations.flatMap(({ chat_id: id }) => this.table.at(id).peek() ?? []);
      recent.push(
        ...page.conversations
          .filter(({ chat_id: id }) => this.table.at(id).peek()?.last || this.lookups.has(id))
          // Most of the user's own dialog is the map of the devices, which is read anyway.
          .filter(({ peer }) => peer !== this.session.self)
          .slice(0, PREFETCHED_CHATS - recent.length),
      );
      // Events of identities may have been missed, so none counts as fresh.
      await this.people
        .askAll(
          stored.flatMap(({ peer, last, addedBy }) => peer ?? [last?.author ?? [], addedBy ?? []].flat()),
          0,
        )
        .catch(e => skip(e) ?? (failure ??= e));
    }
    for (const listed of recent) await this.prefetch(listed).catch(skip);
    for (const [id, hlc] of this.lookups) await this.lookUp(id, hlc).catch(skip);
    for (const chat of active.map(id => this.table.at(id).peek()!)) {
      // The backfill fetches all of the others.
      if (!chat.accepted || (chat.peer && this.people.isBlocked(chat.peer)))
        await this.history.fetchMissedChanges(chat, missedAfter!).catch(skip);
    }
    for (const id of missing) await this.checkMembership(id).catch(skip);
    if (failure) throw failure;
  }

  /** Asks about a group that is not in the node's list: the event that removed the user may have been missed. */
  private async checkMembership(id: ChatId): Promise<void> {
    try {
      await this.session.api.get(`/groups/${id}/members?limit=1`);
    } catch (e) {
      if (!(e instanceof ApiError && e.code === 'not_member')) throw e;
      await this.table.change(id, old => old && { ...old, role: undefined });
    }
  }

  /**
   * All pages of the list. If there are several, the accepted conversations come first, so that strangers cannot delay
   * them.
   */
  private async *pages(): AsyncGenerator<ConversationsPage> {
    const get = (query: string) => this.session.api.get<ConversationsPage>(`/conversations?limit=100${query}`);
    const first = await get('');
    if (first.next === null) return yield first;
    for (const only of ['accepted', 'requests']) {
      for (let next: string | null = ''; next !== null;) {
        const page: ConversationsPage = await get(`&only=${only}${next && `&after=${next}`}`);
        yield page;
        next = page.next;
      }
    }
  }

  private async prefetch({ chat_id: id, last_hlc: last = '0' }: WireConversation): Promise<void> {
    const added = await this.history.prefetch(id, PREFETCHED_MESSAGES);
    // These were sent after the list was read. Their events will find them stored already, and will change nothing.
    const newer = added.filter(({ hlc }) => compareHlc(hlc, last) > 0);
    if (newer.length > 0) await this.chats.received(id, newer, true);
  }

  /** Makes the newest message that is shown the preview. Later ones than `hlc` are left to their events. */
  private async lookUp(id: ChatId, hlc: string): Promise<void> {
    const { db } = this.session.store;
    const chat = (): Chat => this.table.at(id).peek()!;
    let found: Message | undefined;
    for (let step = 0; ; step++) {
      const stored = await db.messagesBefore(this.table.numberOf(id)!, orderAfter(hlc), MAX_COUNTED);
      found = stored.findLast(one => isShown(one) && !this.isHidden(chat(), one));
      if (step === LOOKUP_STEPS.length || this.history.isCompleteAfter(chat(), found?.hlc ?? '0')) break;
      await this.history.fetchEarlier(id, LOOKUP_STEPS[step]);
    }
    if (!found) return;
    await this.messages.changeChat(id, old =>
      withLast(old, this.messages.previewOf(id, found), this.session.env.now()),
    );
    if (!chat().peer) await this.people.askAll([found.author]);
  }

  /** Stores a page of the node's list, in one transaction. */
  private async store(page: readonly WireConversation[], { era, missedAfter }: NodeState, skip: Skip): Promise<void> {
    const edits = new Map<ChatId, Edit<'chat'>>();
    const pause = pacer(this.session.env);
    for (const listed of page) {
      const edit = await this.editFor(listed, skip).catch(skip);
      if (edit) edits.set(listed.chat_id, old => withMissed(edit(old)!, era, listed.last_hlc, missedAfter));
      await pause();
    }
    await this.table.changeAll(edits);
  }

  /**
   * How a line of the list changes its chat; undefined if there is no such chat. A known preview is not verified again.
   */
  private async editFor(listed: WireConversation, skip: Skip): Promise<Edit<'chat'> | undefined> {
    const { chat_id: id, kind, peer } = listed;
    require(isHlc(listed.read_position) &&
      isHlc(listed.last_hlc ?? '0') &&
      Number.isSafeInteger(listed.unread), 'fields');
    const about =
      kind === 'dm'
        ? isAddress(peer) && dialogId(this.session.self, peer) === id && { id, kind, peer }
        : await this.chats.group(id);
    if (!about) return undefined;
    const known = this.table.at(id).peek()?.last;
    const isKnown = known?.hlc === listed.last_hlc;
    const newest = listed.last_hlc && !isKnown ? await this.newest(about, listed.last).catch(skip) : undefined;
    const counted = this.table.at(id).peek() ?? newChat(id, about, this.session.env.now());
    const count = await this.count(counted, listed).catch(skip);
    return old => {
      const chat = old ?? counted;
      const isCountCurrent = unreadAfter(chat) === unreadAfter(counted) && chat.deleted?.time === counted.deleted?.time;
      return withListed(withLast(chat, newest, this.session.env.now()), listed, isCountCurrent ? count : undefined);
    };
  }

  /** A group hides the messages of blocked people. A dialog with one is hidden as a whole. */
  private isHidden({ kind }: Pick<Chat, 'kind'>, { author }: Pick<Message, 'author'>): boolean {
    return kind !== 'dm' && this.people.isBlocked(author);
  }

  private get blocksAnybody(): boolean {
    return this.session.store.tables.person.ids.peek().some(address => this.people.isBlocked(address));
  }

  /** The number of unread messages. The node does not know what was deleted, read or blocked on this device. */
  private async count(chat: Chat, listed: WireConversation): Promise<Count> {
    const isAhead = chat.deleted !== undefined || compareHlc(chat.position, listed.read_position) > 0;
    if (listed.unread === 0 || !(isAhead || (!chat.peer && this.blocksAnybody)))
      return { unread: listed.unread, unreadCapped: listed.unread_capped };
    const after = laterHlc(unreadAfter(chat), listed.read_position);
    if (compareHlc(listed.last_hlc ?? '0', after) <= 0) return { unread: 0, unreadCapped: false };
    const { messages, next } = await this.session.api.get<{ messages: WireMessage[]; next?: string | null }>(
      `${pathOf(chat)}/messages?limit=${MAX_COUNTED}&from_ts=${timeOf(after)}`,
    );
    const unread = messages
      .filter(wire => !this.isHidden(chat, wire))
      .filter(({ author, hlc, msg_type: type }) =>
        isUnread({ ...chat, position: after }, { author, hlc, type }, this.session.self),
      ).length;
    return { unread, unreadCapped: unread > 0 && Boolean(next) };
  }

  /** Gets the preview of a chat whose earlier messages came in no event. */
  async fetchLast(chat: Chat): Promise<void> {
    const newest = await this.newest(chat, undefined);
    await this.messages.changeChat(chat.id, old => withLast(old, newest, this.session.env.now()));
    if (this.lookups.has(chat.id)) await this.lookUp(chat.id, this.lookups.get(chat.id)!);
  }

  /**
   * Verifies and decrypts the newest message of a chat that is not hidden. It is fetched unless the list had it. If it
   * is no text, lacks its key, will disappear or may have changes, the chat is left to `lookUp`.
   */
  private async newest(
    chat: Pick<Chat, 'id' | 'kind' | 'peer'>,
    listed: WireMessage | undefined,
  ): Promise<Preview | undefined> {
    const latest = async (limit: number) =>
      (await this.session.api.get<{ messages: WireMessage[] }>(`${pathOf(chat)}/messages?limit=${limit}`)).messages;
    let wires = listed ? [listed] : await latest(1);
    if (wires[0] && this.isHidden(chat, wires[0]))
      wires = (await latest(MAX_COUNTED)).filter(wire => wire.msg_type === 0 && !this.isHidden(chat, wire));
    let [last] = await this.reader.read(chat, wires.slice(0, 1));
    if (!last) return undefined;
    if (last.closed === 'waiting' && (await this.grants.readPage(chat).catch(tolerate(this.session.env))))
      last = (await this.reader.reopen(chat, [last]))[0]!;
    // A message that waits for its key must be stored, so that it is decrypted when the key comes.
    const preview =
      last.type === TEXT && last.closed !== 'waiting' ? this.messages.previewOf(chat.id, last) : undefined;
    if (preview && !preview.disappears && !(await this.mayHaveChanges(chat.id, last.id))) return preview;
    this.lookups.set(chat.id, last.hlc);
    return undefined;
  }

  private async mayHaveChanges(chat: ChatId, id: MessageId): Promise<boolean> {
    const { db } = this.session.store;
    const number = this.table.numberOf(chat);
    if (number === undefined) return false;
    const stored = await db.message(number, id);
    return stored ? Boolean(stored.changes ?? stored.erased) : (await db.waitingChanges(number, id)).length > 0;
  }
}
