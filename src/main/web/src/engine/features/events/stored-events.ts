import { signal } from '@preact/signals';
import type { ChatId, MessageId } from '../../../model';
import { chunks } from '../../base/lists';
import { contentIn, TEXT } from '../../protocol/content';
import type { Message } from '../../store/documents';
import { candidatesIn, messagesAt } from '../../store/search/candidates';
import { EXTENSIONS_FRAGMENT } from '../../store/search/filter';
import type { Store } from '../../store/store';
import { eventFormat } from './format';

const PAGE = 200;

function isEvent(message: Message): boolean {
  const content = message.closed ? undefined : contentIn(message);
  return content?.type === TEXT && eventFormat.decode(content) !== undefined;
}

/** Finds the events of a stored chat with the search index, in pages. */
async function* eventsIn({ db, tables }: Store, chat: ChatId): AsyncGenerator<Message[]> {
  const number = tables.chat.requiredNumber(chat);
  for await (const orders of candidatesIn(db, number, [[[EXTENSIONS_FRAGMENT]]]))
    for (const page of chunks(orders, PAGE)) yield (await messagesAt(db, number, page)).filter(isEvent);
}

/** A cache of the stored messages that are events, which every write keeps current. */
export class StoredEvents {
  readonly byId = signal<ReadonlyMap<MessageId, { readonly chat: ChatId; readonly message: Message }>>(new Map());
  private readonly scans = new Map<ChatId, Promise<void>>();

  constructor(private readonly store: Store) {
    store.onMessages(({ chat, added, changed }) => this.update(chat, [...added, ...changed]));
  }

  /** Loads a chat's events once. Concurrent calls, as from the cards of one screen, share the work. */
  async load(chat: ChatId): Promise<void> {
    if (this.store.tables.chat.numberOf(chat) === undefined) return;
    if (!this.scans.has(chat)) this.scans.set(chat, this.scan(chat));
    await this.scans.get(chat);
  }

  private async scan(chat: ChatId): Promise<void> {
    try {
      for await (const page of eventsIn(this.store, chat)) this.update(chat, page);
    } catch (e) {
      this.scans.delete(chat);
      throw e;
    }
  }

  /** Returns the loaded events of a chat. Reactive. */
  inChat(chat: ChatId): Message[] {
    return [...this.byId.value.values()].flatMap(one => (one.chat === chat ? one.message : []));
  }

  /** Finds a loaded event by any of its ids. Reactive. */
  find(chat: ChatId, id: MessageId): Message | undefined {
    const inChat = this.inChat(chat);
    return inChat.find(one => one.id === id || one.local === id) ?? inChat.find(one => one.attempts?.includes(id));
  }

  private update(chat: ChatId, messages: readonly Message[]): void {
    const relevant = messages.filter(one => this.byId.peek().has(one.id) || isEvent(one));
    if (relevant.length === 0) return;
    const next = new Map(this.byId.peek());
    for (const message of relevant) {
      if (isEvent(message)) next.set(message.id, { chat, message });
      else next.delete(message.id);
    }
    this.byId.value = next;
  }
}
