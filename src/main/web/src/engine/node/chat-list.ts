/**
 * Reads the node's list of conversations. Previews are verified like all messages; the counts are the node's claims.
 */
import type { ChatId } from '../../model';
import { type Chats, isShown, newChat, previewOf, withReadings } from '../chats';
import { isSealed } from '../e2ee/sealed';
import type { History } from '../history';
import type { Opener } from '../e2ee/opener';
import { isTemporary } from '../outbox';
import { pacer } from '../pace';
import type { People } from '../people';
import type { Reader } from '../reader';
import { compareHlc, dialogId, pathOf, timeOf } from '../records';
import type { Session } from '../session';
import type { Edit } from '../store/database';
import type { Chat, Preview } from '../store/documents';
import { controlOf, isAddress, isHlc, require, type WireConversation, type WireMessage } from '../wire';

/** The newest messages of the latest conversations are prefetched for offline use. Each costs a signature check. */
const PREFETCHED_CHATS = 10;
const PREFETCHED_MESSAGES = 20;

interface ConversationsPage {
  readonly conversations: readonly WireConversation[];
  readonly next: string | null;
}

/** Handles the failure of one chat. */
type Skip = (e: unknown) => undefined;

const later = (a: string, b: string): string => (compareHlc(a, b) < 0 ? b : a);

/** Replaces the preview, unless a newer message has arrived meanwhile. */
const withLast = (chat: Chat, last: Preview | undefined): Chat =>
  last && isShown(last) && compareHlc(chat.last?.hlc ?? '0', last.hlc) <= 0
    ? { ...chat, last, time: timeOf(last.hlc) }
    : chat;

/** Adopts the counts and positions of the node's list, except where this device is ahead. */
function withListed(chat: Chat, listed: WireConversation): Chat {
  const hasReadMore = compareHlc(chat.position, listed.read_position) > 0;
  const hasNewer = compareHlc(chat.last?.hlc ?? '0', listed.last_hlc ?? '0') > 0;
  const changed = {
    ...chat,
    accepted: chat.accepted || listed.accepted,
    position: later(chat.position, listed.read_position),
    ...(!hasReadMore && {
      unread: Math.max(listed.unread, hasNewer ? chat.unread : 0),
      unreadCapped: listed.unread_capped,
    }),
  };
  return chat.peer && listed.peer_read ? withReadings(changed, new Map([[chat.peer, listed.peer_read]])) : changed;
}

export class ChatList {
  constructor(
    private readonly session: Session,
    private readonly chats: Chats,
    private readonly people: People,
    private readonly history: History,
    private readonly reader: Reader,
    private readonly opener: Opener,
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
    let failure: unknown;
    const skip = (e: unknown): undefined => {
      if (e instanceof DOMException) throw e; // The device's storage has failed.
      if (isTemporary(e)) failure = e;
    };
    for await (const page of this.pages()) {
      await this.store(page.conversations, skip);
      const stored = page.conversations.flatMap(({ chat_id: id }) => this.table.at(id).peek() ?? []);
      recent.push(
        ...page.conversations
          .filter(({ chat_id: id }) => this.table.at(id).peek()?.last)
          .slice(0, PREFETCHED_CHATS - recent.length),
      );
      // Events of identities may have been missed, so none counts as fresh.
      await this.people
        .askAll(
          stored.flatMap(({ peer, last }) => peer ?? last?.author ?? []),
          0,
        )
        .catch(e => skip(e) ?? (failure ??= e));
    }
    for (const listed of recent) await this.prefetch(listed).catch(skip);
    if (failure) throw failure;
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

  /** Stores a page of the node's list, in one transaction. */
  private async store(page: readonly WireConversation[], skip: Skip): Promise<void> {
    const edits = new Map<ChatId, Edit<'chat'>>();
    const pause = pacer();
    for (const listed of page) {
      const edit = await this.editFor(listed, skip).catch(skip);
      if (edit) edits.set(listed.chat_id, edit);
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
    const isKnown = known?.hlc === listed.last_hlc && known?.closed !== 'waiting';
    const newest = listed.last_hlc && !isKnown ? await this.newest(about, listed.last).catch(skip) : undefined;
    return old => withListed(withLast(old ?? newChat(id, about), newest), listed);
  }

  /** Gets the preview of a chat whose earlier messages came in no event. */
  async fetchLast(chat: Chat): Promise<void> {
    const newest = await this.newest(chat, undefined);
    await this.table.change(chat.id, old => old && withLast(old, newest));
  }

  /** Verifies and decrypts the newest message of a chat. It is fetched unless the list had it. */
  private async newest(
    chat: Pick<Chat, 'id' | 'kind' | 'peer'>,
    listed: WireMessage | undefined,
  ): Promise<Preview | undefined> {
    const wires = listed
      ? [listed]
      : (await this.session.api.get<{ messages: WireMessage[] }>(`${pathOf(chat)}/messages?limit=1`)).messages;
    const [last] = await this.reader.verify(chat.id, chat.kind, wires.slice(0, 1));
    return last && this.preview(chat.id, chat.kind === 'dm', last);
  }

  private async preview(id: ChatId, dialog: boolean, last: WireMessage): Promise<Preview> {
    const { msg_id, author, ts, hlc, msg_type: type, text, control = '' } = last;
    if (!isSealed(text, controlOf(last)))
      return previewOf({ id: msg_id, author, ts, hlc, type, text, control, encrypted: false });
    const message = { id: msg_id, author, ts, hlc, type, text, control, encrypted: true, closed: 'waiting' } as const;
    const context = { chat: id, author, dialog };
    const opened = this.opener.preview(context, message);
    if (opened.closed !== 'waiting') return previewOf(opened);
    // The key is in an earlier message.
    await this.opener.keyOf(context, controlOf(last)).catch(() => undefined);
    return previewOf(this.opener.preview(context, message));
  }
}
