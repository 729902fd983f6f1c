import { signal } from '@preact/signals';
import type { MessageId, Quote, QuoteOutcome, Time } from '../../../model';
import type { QuoteSource } from '../../features/feature';
import { formatPreview } from '../../protocol/extensions';
import { TEXT } from '../../protocol/content';
import { attachmentOf } from '../../protocol/files/item';
import type { Message as Stored } from '../../store/documents';
import { idOf } from '../../store/messages/stored';
import type { Written } from '../../store/store';
import type { ChatScope, Parts } from './scope';

/** Resolves quoted messages, also outside the window, and navigates to them. */
export class Quotes implements QuoteSource {
  /** The quoted messages outside the window; undefined for one that this device does not have. */
  private readonly quotes = signal<ReadonlyMap<MessageId, Stored | undefined>>(new Map());

  constructor(
    private readonly scope: ChatScope,
    private readonly parts: Pick<Parts, 'contents' | 'history' | 'people' | 'session'>,
  ) {}

  /** The quote for a reply; its text is read from disk if the message is not in the window. */
  quote(id: MessageId): Quote {
    const message = this.scope.window.messages.value.find(one => one.id === id) ?? this.quotes.value.get(id);
    if (!message && !this.quotes.value.has(id)) this.parts.session.background(this.fetchQuote(id));
    if (!message) return { id, text: '' };
    const { content, state = 'shown' } = this.parts.contents.view(this.scope.id, message) ?? {};
    if (content?.type !== TEXT) return { id, text: '', unavailable: state === 'shown' ? 'unreadable' : 'deleted' };
    const files = content.files?.map(attachmentOf);
    const text = formatPreview(content) ?? this.parts.contents.withNames(content);
    return { id: idOf(message), author: this.parts.people.at(message.author).value, text, ...(files && { files }) };
  }

  isLookedUp(id: MessageId): boolean {
    return this.quotes.value.has(id);
  }

  private async fetchQuote(id: MessageId): Promise<void> {
    const message = await this.parts.session.store.db.message(this.scope.number, id);
    if (!this.quotes.peek().has(id)) this.quotes.value = new Map(this.quotes.peek()).set(id, message);
  }

  /** Updates the cached quotes after a write. */
  follow({ added, changed }: Written): void {
    const written = new Map(
      [...added, ...changed].flatMap(message =>
        [message.id, ...(message.attempts ?? [])].map(id => [id, message] as const),
      ),
    );
    const quoted = [...written].filter(([id]) => this.quotes.peek().has(id));
    if (quoted.length > 0) this.quotes.value = new Map([...this.quotes.peek(), ...quoted]);
  }

  async showQuoted(id: MessageId, signal: AbortSignal, progress: (reached?: Time) => void): Promise<QuoteOutcome> {
    const isThere = (): boolean =>
      this.scope.view.messages.peek().some(one => one.id === id && one.content.type !== 'closed');
    if (isThere()) return 'shown';
    const { session, history } = this.parts;
    const found =
      (await this.scope.window.find(id)) ??
      (await (await import('../quoted')).fetchQuoted(session, history, this.scope.id, id, signal, progress));
    if (typeof found === 'string') return found;
    if (found.erased?.hasDisappeared) return 'gone';
    if (found.closed || !this.parts.contents.view(this.scope.id, found)) return 'unreadable';
    if (!signal.aborted) await this.scope.window.show(found.id);
    return 'shown';
  }

  recordIdOf(id: MessageId): MessageId | undefined {
    return this.scope.window.messages.peek().find(message => idOf(message) === id)?.id;
  }
}
