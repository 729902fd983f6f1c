import type { ChatId, Chats, Deletion, Time } from '../../model';
import { laterHlc } from '../records';
import type { Chat } from '../store/documents';
import type { User } from '../user';

/** The user's actions on the list of conversations. They change only this device. */
export class ChatActions implements Chats {
  /** Keeps the order of pins that are made in the same millisecond. */
  private lastPin: Time = 0;

  constructor(private readonly user: () => User | undefined) {}

  pin(id: ChatId, pinned: boolean): void {
    const time = (this.lastPin = Math.max(Date.now(), this.lastPin + 1));
    this.change(id, old => (pinned ? { pinned: old.pinned ?? time, archived: false } : { pinned: undefined }));
  }

  archive(id: ChatId, archived: boolean): void {
    this.change(id, () => ({ archived, ...(archived && { pinned: undefined }) }));
  }

  mute(id: ChatId, until: Time): void {
    // JSON has no Infinity.
    this.change(id, () => ({ muted: until === Infinity || until }));
  }

  /** This does not accept a chat, so one that the user has never opened gets no read receipt. */
  markRead(id: ChatId): void {
    const { session, chats } = this.user()!;
    const marked = session.store.tables.chat.change(id, old => {
      if (!old) return old;
      const position = laterHlc(old.position, old.last?.hlc ?? '0');
      const untold = old.untold || (position !== old.position && chats.tellsReads);
      return { ...old, position, untold, unread: 0, unreadCapped: false };
    });
    session.background(marked.then(() => chats.sendReadReceipts()));
  }

  delete(id: ChatId): Deletion {
    return this.user()!.deletions.begin(id);
  }

  private change(id: ChatId, edit: (old: Chat) => Partial<Chat>): void {
    const { session } = this.user()!;
    session.background(session.store.tables.chat.change(id, old => old && { ...old, ...edit(old) }));
  }
}
