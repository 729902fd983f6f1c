import type { Chat, ChatFile, Message, MessageId } from '../../../model';
import { Cache } from '../../base/cache';
import { orderOf } from '../../protocol/cursors';
import type { Message as Stored } from '../../store/documents';
import { filesToSend } from '../../store/messages/outgoing';
import { idOf } from '../../store/messages/stored';
import type { Written } from '../../store/store';
import type { Listed } from '../attachments';
import type { ChatScope, Parts } from './scope';

/** How many messages with files are remembered outside the window. */
const LISTED = 5_000;

/** Lists and opens the files of a chat. */
export class Gallery {
  /** The results of `photos` and `attachments`, whose files must be loadable outside the message window. */
  private readonly listed = new Cache<MessageId, Stored>(LISTED);

  constructor(
    private readonly scope: ChatScope,
    private readonly parts: Pick<Parts, 'contents' | 'files' | 'session'>,
  ) {}

  /** Updates the listed messages. */
  follow({ changed }: Written): void {
    for (const message of changed) if (this.listed.has(idOf(message))) this.listed.set(idOf(message), message);
  }

  file(id: MessageId, index: number, part?: 'thumbnail'): ChatFile {
    const stored = this.scope.window.messages.peek().find(one => idOf(one) === id) ?? this.listed.get(id);
    return this.parts.files.file(this.scope.id, id, index, stored, part);
  }

  async photos(around: MessageId): Promise<readonly Message[]> {
    const { store } = this.parts.session;
    const { photosAround } = await import('../attachments');
    const pages = store.db.pagesBack(this.scope.number);
    const outgoing = this.scope.view.messages.peek().filter(({ id }) => {
      const entry = store.tables.outgoing.at(id).peek();
      return entry && filesToSend(entry)?.some(({ width, height }) => width && height);
    });
    const anchor = outgoing.some(({ id }) => id === around) ? undefined : around;
    const stored = this.list(await photosAround(pages, anchor, message => this.showsFiles(message)));
    return [...stored, ...outgoing.filter(({ id }) => !stored.some(other => other.id === id))];
  }

  async attachments(kind: Listed, before?: MessageId): ReturnType<Chat['attachments']> {
    const { firstWith } = await import('../attachments');
    const last = before === undefined ? undefined : (this.listed.get(before) ?? (await this.scope.window.find(before)));
    if (before && !last) return { messages: [], more: false };
    const pages = this.parts.session.store.db.pagesBack(this.scope.number, last && orderOf(last));
    const { messages, more } = await firstWith(kind, pages, message => this.showsFiles(message));
    return { messages: this.list(messages), more };
  }

  private showsFiles(message: Stored): boolean {
    return this.parts.contents.view(this.scope.id, message)?.state === 'shown';
  }

  private list(messages: readonly Stored[]): Message[] {
    for (const message of messages) this.listed.set(idOf(message), message);
    return messages.flatMap(message => this.parts.contents.message(this.scope.id, message) ?? []);
  }
}
