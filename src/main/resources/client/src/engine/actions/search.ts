import { type Signal, signal } from '@preact/signals';
import type { ChatId, Conversation, Found, Time } from '../../model';
import { isShown } from '../chats';
import { attachmentIn } from '../content';
import { timeOf } from '../records';
import type { Message } from '../store/documents';
import type { User } from '../user';
import { messageOf } from '../views/contents';

const MAX_MESSAGES = 100;
const PAUSE_MS = 150;

/** Removes case and accents. */
const plain = (text: string): string => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/** The searchable text of a message: its text and its file name. */
const wordsOf = ({ text, control }: Message): string => (control ? `${text} ${attachmentIn(control)?.name ?? ''}` : text);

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
    return this.only ? [conversations.at(this.only).peek()] : [...conversations.accepted.peek(), ...conversations.requests.peek()];
  }

  search(text: string): void {
    const run = ++this.run;
    const wanted = plain(text.trim());
    const user = this.user();
    if (!wanted || !user) {
      this.found.value = undefined;
      return;
    }
    const conversations = (this.only ? [] : this.among(user)).filter(({ title, peer }) => plain(`${title} ${peer?.name ?? ''} ${peer?.address ?? ''}`).includes(wanted));
    this.found.value = { text, searching: true, conversations, messages: [] };
    setTimeout(() => {
      if (run === this.run) user.session.background(this.searchMessages(user, wanted, run));
    }, PAUSE_MS);
  }

  private async searchMessages(user: User, wanted: string, run: number): Promise<void> {
    const { store } = user.session;
    let oldest: Time = Date.now();
    for (const chat of this.among(user)) {
      const number = store.tables.chat.numberOf(chat.id)!;
      for await (const messages of store.db.pagesBack(number)) {
        if (run !== this.run) return;
        oldest = Math.min(oldest, timeOf(messages[0]!.hlc));
        const hits = messages.filter(message => isShown(message) && !message.closed && plain(wordsOf(message)).includes(wanted));
        const { messages: before, ...found } = this.found.peek()!;
        const all = [...before, ...hits.reverse().map(message => ({ chat, message: messageOf(message, user.people, user.session.self) }))];
        if (hits.length > 0) this.found.value = { ...found, messages: all.slice(0, MAX_MESSAGES) };
        if (all.length >= MAX_MESSAGES) break;
      }
    }
    this.found.value = { ...this.found.peek()!, searching: false, since: oldest };
  }
}
