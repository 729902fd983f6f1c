import { computed, type Signal, signal } from '@preact/signals';
import { fold } from '../../fold';
import type { ChatId, Conversation, Found, Person, SearchFilter } from '../../model';
import type { Contacts } from './contacts';
import type { Conversations } from './conversations';
import type { Progress } from './progress';
import type { MessageSearchParts } from './search-messages';

const DEBOUNCE_MS = 150;

/** Whether a name contains all words of a query, in any order. */
const isIn = (name: string, wanted: string): boolean => wanted.split(/\s+/).every(part => fold(name).includes(part));

export interface SearchParts extends MessageSearchParts {
  readonly conversations: Conversations;
  readonly contacts: Contacts;
  readonly progress: Progress;
}

/** Searches the data on this device, the latest conversations first. */
export class Search {
  readonly found: Signal<Found | undefined> = signal(undefined);
  private run = 0;
  private stop = (): void => undefined;

  /** @param only searches the messages of this chat alone */
  constructor(
    private readonly parts: () => SearchParts | undefined,
    private readonly only?: ChatId,
  ) {}

  private among({ conversations }: SearchParts, { chat }: SearchFilter): Conversation[] {
    if (this.only) return [conversations.at(this.only).peek()];
    return [...conversations.accepted.peek(), ...conversations.requests.peek()].filter(
      ({ id }) => !chat || id === chat.id,
    );
  }

  search(text: string, filter: SearchFilter = {}): void {
    this.stop();
    const parts = this.parts();
    const wanted = fold(text.trim());
    if ((wanted || filter.author || filter.chat || filter.mentions) && parts) {
      // Searches again when a chat is deleted or restored, when its chats are fetched, and when a contact turns up.
      const named = () => parts.contacts.all.value.filter(({ name }) => wanted && isIn(name, wanted)).length;
      const isFetched = () => !parts.progress.of(this.among(parts, filter).map(({ id }) => id));
      const mark = computed(() => `${parts.conversations.deletionMark.value} ${isFetched()} ${named()}`);
      this.stop = mark.subscribe(() => this.start(parts, text, wanted, filter));
    } else {
      this.run++;
      this.found.value = undefined;
    }
  }

  private start(parts: SearchParts, text: string, wanted: string, filter: SearchFilter): void {
    const run = ++this.run;
    const onlyMessages = this.only || filter.author || filter.chat || filter.mentions;
    // Match addresses only for queries that start with `0x`, since short words such as "ada" occur in many.
    const matches = ({ name, address }: Person): boolean =>
      isIn(name, wanted) || (wanted.startsWith('0x') && address.startsWith(wanted));
    const conversations = (onlyMessages ? [] : this.among(parts, filter)).filter(({ title, peer }) =>
      peer ? matches(peer) : isIn(title, wanted),
    );
    const listed = new Set(conversations.map(({ peer }) => peer?.address));
    const people = onlyMessages
      ? []
      : parts.contacts.all.peek().filter(one => !listed.has(one.address) && matches(one));
    const unfetched = parts.progress.of(this.among(parts, filter).map(({ id }) => id));
    this.found.value = { text, filter, searching: true, conversations, people, messages: [], unfetched };
    const isCurrent = (): boolean => run === this.run;
    parts.session.env.after(DEBOUNCE_MS, () => {
      if (!isCurrent()) return;
      parts.session.background(
        import('./search-messages').then(part =>
          part.searchMessages(parts, this.among(parts, filter), this.found, isCurrent),
        ),
      );
    });
  }
}
