/** An index of the stored messages whose key is missing, so that a new key needs no full scan. */
import type { ChatId, MessageId } from '../../../model';
import { unbase64 } from '../../base/bytes';
import { required } from '../../base/errors';
import type { Session } from '../session';
import { unprocessedIn } from '../unprocessed';
import type { Message } from '../../store/documents';
import { parse } from '../../protocol/e2ee/sealed';

export interface Waiting extends Pick<Message, 'id' | 'author' | 'hlc' | 'closed' | 'shared' | 'until'> {
  readonly keyId: string;
}

function note(index: Map<MessageId, Waiting>, { id, author, hlc, closed, shared, until, control }: Message): void {
  if (closed !== 'waiting') index.delete(id);
  else index.set(id, { id, author, hlc, closed, shared, until, keyId: parse(unbase64(control)).keyId });
}

export class Undecrypted {
  private readonly indexes = new Map<ChatId, Map<MessageId, Waiting>>();
  private readonly loading = new Map<ChatId, Promise<void>>();

  constructor(private readonly session: Session) {
    session.store.onMessages(({ chat, added, changed }) => {
      const index = this.indexes.get(chat);
      if (index) [...added, ...changed].forEach(message => note(index, message));
    });
  }

  /** Returns a chat's messages that wait for a key. Some may have been deleted since. It omits those that have failed. */
  async of(chat: ChatId): Promise<Waiting[]> {
    if (!this.loading.has(chat)) this.loading.set(chat, this.load(chat));
    await this.loading.get(chat);
    const stored = this.session.store.tables.chat.at(chat).peek();
    const failed = new Set(stored && unprocessedIn(this.session, stored));
    return [...required(this.indexes.get(chat), 'index').values()].filter(({ id }) => !failed.has(id));
  }

  private async load(chat: ChatId): Promise<void> {
    const index = new Map<MessageId, Waiting>();
    this.indexes.set(chat, index);
    try {
      for (const message of await this.session.store.undecryptableMessages(chat)) note(index, message);
    } catch (e) {
      this.loading.delete(chat);
      throw e;
    }
  }

  /** Removes decrypted messages from the index. A decrypted change has no row, so no write notification covers it. */
  remove(chat: ChatId, messages: readonly Pick<Message, 'id'>[]): void {
    for (const { id } of messages) this.indexes.get(chat)?.delete(id);
  }
}
