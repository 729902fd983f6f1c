import type { ChatId, Chats, Deletion, Time } from '../../model';
import type { Chat } from '../store/documents';
import type { User } from '../user';

/** The user's actions on the list of conversations. */
export class ChatActions implements Chats {
  constructor(private readonly user: () => User | undefined) {}

  pin(id: ChatId, pinned: boolean): void {
    this.change(id, old => (pinned ? { pinned: old.pinned ?? Date.now(), archived: false } : { pinned: undefined }));
  }

  archive(id: ChatId, archived: boolean): void {
    this.change(id, () => ({ archived, ...(archived && { pinned: undefined }) }));
  }

  mute(id: ChatId, until: Time): void {
    this.change(id, () => ({ muted: until === Infinity || until }));
  }

  markRead(id: ChatId): void {
    const { session, chats } = this.user()!;
    const last = session.store.tables.chat.at(id).peek()?.last;
    const tell = session.store.tables.settings.at('settings').peek()?.tellReads ?? true;
    if (last) session.background(chats.moveTo(id, last.hlc, tell).then(() => chats.sendReadReceipts()));
  }

  delete(id: ChatId): Deletion {
    this.change(id, old => ({ deleted: old.last?.hlc ?? '0' }));
    return { undo: () => this.change(id, () => ({ deleted: undefined })), commit: async () => undefined };
  }

  private change(id: ChatId, edit: (old: Chat) => Partial<Chat>): void {
    const { session } = this.user()!;
    session.background(session.store.tables.chat.change(id, old => old && { ...old, ...edit(old) }));
  }
}
