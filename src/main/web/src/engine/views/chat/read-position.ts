import type { MessageId } from '../../../model';
import { required } from '../../base/errors';
import { computedList } from '../../base/signals';
import { orderAfter } from '../../protocol/cursors';
import { compareHlc } from '../../protocol/records';
import { isOfShownType, isUnread, unreadAfter, unreadMentions, unreadOf } from '../../store/chat-state';
import type { Chat as StoredChat, Message as Stored } from '../../store/documents';
import { idOf } from '../../store/messages/stored';
import { isOwn } from '../../store/persons';
import { isUnreadUnknown, withShown } from '../../sync/history-state';
import { FIRST_STEP, STEP } from '../window';
import type { ChatScope, Parts } from './scope';

/** The number of new messages that fit on any screen. If more arrive at once, they get an unread divider. */
const FEW = 3;

/** Tracks what the user has read, and navigates to unread messages. */
export class ReadPosition {
  firstUnread?: MessageId;

  readonly unseen = computedList(() =>
    [...(this.scope.get().late ?? [])].sort((a, b) => compareHlc(a.hlc, b.hlc)).map(({ id }) => id),
  );

  constructor(
    private readonly scope: ChatScope,
    private readonly parts: Pick<Parts, 'chats' | 'contents' | 'messages' | 'session'>,
  ) {}

  /** Shows the newest messages, or the first unread ones if they are not among them. */
  async start(): Promise<void> {
    const { session } = this.parts;
    const chat = this.scope.peek();
    if (unreadOf(chat) === 0) return this.scope.window.showNewest(FIRST_STEP);
    const read = orderAfter(unreadAfter(chat));
    const mayLackSome = unreadOf(chat) > chat.unread || isUnreadUnknown(session, chat);
    if (unreadOf(chat) >= STEP || mayLackSome) await this.scope.window.fetchBackTo(read);
    const after = await session.store.db.messagesAfter(this.scope.number, read, 2 * STEP);
    const first = after.find(message => !isOwn(session, message.author) && this.isShown(message));
    // Show no unread divider above the first message of a short dialog. A group starts with its notices.
    const isFirstOfDialog = chat.position === '0' && chat.peer && after[0]?.author !== session.self;
    const isFarBack = after.length > STEP;
    if (first && (isFarBack || !isFirstOfDialog)) this.firstUnread = idOf(first);
    if (first && isFarBack) await this.scope.window.show(first.id);
    else await this.scope.window.showNewest(Math.max(FIRST_STEP, after.length + FEW));
  }

  /** If many messages arrive at once, marks the first as the first unread one, as when opening the chat. */
  appended(messages: readonly Stored[]): void {
    const chat = this.scope.peek();
    const isNew = (message: Stored): boolean =>
      isUnread(chat, message, this.parts.messages.facts(chat.id)) && this.isShown(message);
    if (messages.filter(isNew).length > FEW)
      this.firstUnread = idOf(this.scope.window.messages.peek().find(isNew) ?? required(messages[0], 'message'));
  }

  private isShown(message: Stored): boolean {
    return this.parts.contents.view(this.scope.id, message) !== undefined;
  }

  async showMention(): Promise<MessageId | undefined> {
    const [first] = unreadMentions(this.scope.peek());
    if (!first) return undefined;
    const before = orderAfter(`${BigInt(first.hlc) - 1n}`);
    const near = await this.parts.session.store.db.messagesAfter(this.scope.number, before, STEP);
    const message = near.find(({ hlc, author }) => hlc === first.hlc && author === first.author);
    if (message) await this.scope.window.show(message.id);
    return message && idOf(message);
  }

  markRead(id: MessageId): void {
    const { session, chats } = this.parts;
    const chat = this.scope.peek();
    const { position } = chat;
    // The row may be an event, such as a join. The read position can only be at a message.
    const rows = this.scope.view.messages.peek().map(row => row.id);
    const upToRow = new Set(rows.slice(0, rows.indexOf(id) + 1));
    const messages = this.scope.window.messages.peek();
    const seen = messages.slice(0, messages.findLastIndex(one => upToRow.has(idOf(one))) + 1);
    // The read position advances over the user's own messages only if hidden messages are counted as unread.
    const incoming = seen.filter(
      one => one.author !== session.self && isOfShownType(one) && compareHlc(one.hlc, position) > 0,
    );
    const message = incoming.at(-1) ?? (unreadOf(chat) > 0 ? seen.at(-1) : undefined);
    const newest = seen.at(-1);
    if (!newest) return;
    if (chat.markedUnread) session.background(this.scope.change(old => ({ ...old, markedUnread: false })));
    const shown = (old: StoredChat): StoredChat => withShown(session, old, newest.hlc);
    if (shown(chat) !== chat) session.background(this.scope.change(old => shown(old)));
    // The read position would pass messages that the user does not know to exist.
    if (!isUnreadUnknown(session, chat))
      session.background(chats.moveTo(this.scope.id, message?.hlc ?? position).then(() => chats.sendReadReceipts()));
    this.markSeen([id]);
  }

  markSeen(ids: readonly MessageId[]): void {
    if (!this.unseen.peek().some(id => ids.includes(id))) return;
    const { session, chats } = this.parts;
    const marked = this.scope.change(old => ({ ...old, late: old.late?.filter(({ id }) => !ids.includes(id)) }));
    session.background(marked.then(() => chats.sendReadReceipts()));
  }
}
