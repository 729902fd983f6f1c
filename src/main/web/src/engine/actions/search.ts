import { type Signal, signal } from '@preact/signals';
import { fold } from '../../fold';
import type { ChatId, Conversation, Found } from '../../model';
import type { User } from '../user';

const PAUSE_MS = 150;

/** Searches the data on this device, the latest conversations first. */
export class Search {
  readonly found: Signal<Found | undefined> = signal(undefined);
  private run = 0;

  /** @param only searches the messages of this chat alone */
  constructor(
    private readonly user: () => User | undefined,
    private readonly only?: ChatId,
  ) {}

  private among({ conversations }: User): Conversation[] {
    return this.only
      ? [conversations.at(this.only).peek()]
      : [...conversations.accepted.peek(), ...conversations.requests.peek()];
  }

  search(text: string): void {
    const run = ++this.run;
    const wanted = fold(text.trim());
    const user = this.user();
    if (!wanted || !user) {
      this.found.value = undefined;
      return;
    }
    const conversations = (this.only ? [] : this.among(user)).filter(({ title, peer }) =>
      fold(`${title} ${peer?.name ?? ''} ${peer?.address ?? ''}`).includes(wanted),
    );
    const listed = new Set(conversations.map(({ peer }) => peer?.address));
    const people = (this.only ? [] : user.contacts.all.peek()).filter(
      ({ name, address }) => !listed.has(address) && fold(name).includes(wanted),
    );
    this.found.value = { text, searching: true, conversations, people, messages: [] };
    const isCurrent = (): boolean => run === this.run;
    setTimeout(() => {
      if (!isCurrent()) return;
      user.session.background(
        import('./search-messages').then(part =>
          part.searchMessages(user, this.among(user), wanted, this.found, isCurrent),
        ),
      );
    }, PAUSE_MS);
  }
}
