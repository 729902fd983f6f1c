import type { ChatId, Chats as Model, Deletion, ExportWords, Time } from '../../../model';
import { activeUser } from '../../base/errors';
import { archiving } from '../../store/chat-state';
import type { Chat } from '../../store/documents';
import type { Chats } from '../../sync/chats';
import type { ExportParts } from '../archive/chat-export';
import type { Deletions } from '../deletions';

interface ChatParts extends ExportParts {
  readonly chats: Chats;
  readonly deletions: Deletions;
}

/** The user's actions on the chat list. The shared device map replicates them to the user's other devices. */
export class ChatActions implements Model {
  /** Keeps the order of pins that are made in the same millisecond. */
  private lastPin: Time = 0;

  constructor(private readonly parts: () => ChatParts | undefined) {}

  async exportPage(id: ChatId, words: ExportWords): Promise<Blob> {
    return (await import('../archive/chat-export')).exportPage(activeUser(this.parts()), id, words);
  }

  async exportJson(id: ChatId): Promise<Blob> {
    return (await import('../archive/chat-export')).exportJson(activeUser(this.parts()), id);
  }

  has(id: ChatId): boolean {
    return activeUser(this.parts()).session.store.tables.chat.ids.peek().includes(id);
  }

  pin(id: ChatId, pinned: boolean): void {
    const time = (this.lastPin = Math.max(activeUser(this.parts()).session.env.now(), this.lastPin + 1));
    this.change(id, old =>
      pinned ? { pinned: old.pinned ?? time, archived: false, archivedUpTo: undefined } : { pinned: undefined },
    );
  }

  archive(id: ChatId, archived: boolean): void {
    this.change(id, old => (archived ? archiving(old) : { archived, archivedUpTo: undefined }));
  }

  follow(id: ChatId, to: ChatId): void {
    this.change(id, old => ({ ...archiving(old), followed: to }));
  }

  mute(id: ChatId, until: Time): void {
    this.change(id, old => ({
      // JSON has no Infinity.
      muted: until === Infinity || until,
      // Otherwise a new device would archive a chat again that a message has unarchived.
      ...(!old.archived && { archivedUpTo: undefined }),
    }));
  }

  /** Marks a chat as read without accepting it, so an unopened request gets no read receipt. */
  markRead(id: ChatId): void {
    const { session, chats, messages, successors } = activeUser(this.parts());
    for (const earlier of successors.earlier(id).peek()) this.markRead(earlier);
    const marked = chats
      .moveTo(id, session.store.tables.chat.at(id).peek()?.last?.hlc ?? '0')
      .then(() =>
        messages.rederive(id, old => ({ ...old, late: undefined, listedUnread: undefined, markedUnread: false })),
      );
    session.background(marked.then(() => chats.sendReadReceipts()));
  }

  markUnread(id: ChatId): void {
    this.change(id, () => ({ markedUnread: true }));
  }

  delete(id: ChatId): Deletion {
    const { deletions, successors } = activeUser(this.parts());
    const all = [id, ...successors.earlier(id).peek()].map(one => deletions.begin(one));
    return {
      undo: () => all.forEach(one => one.undo()),
      commit: async () => void (await Promise.all(all.map(one => one.commit()))),
    };
  }

  private change(id: ChatId, edit: (old: Chat) => Partial<Chat>): void {
    const { session } = activeUser(this.parts());
    session.background(session.store.tables.chat.change(id, old => old && { ...old, ...edit(old) }));
  }
}
