/** Notifies the user of new messages once, however many tabs are open. */
import type { Address, Arrival, ChatId } from '../model';
import type { People } from './people';
import type { Message } from './store/documents';
import type { WriteNotice } from './store/store';
import type { Tabs } from './browser/tabs';
import type { Conversations } from './views/conversations';
import { messageOf } from './views/contents';

/** How long to wait for a visible tab to answer. */
const ANSWER_MS = 150;

const isVisible = (): boolean => globalThis.document?.visibilityState !== 'hidden';

export class Arrivals {
  private seen = (): void => undefined;

  constructor(
    private readonly self: Address,
    private readonly tabs: Tabs<WriteNotice>,
    private readonly people: People,
    private readonly conversations: Conversations,
    private readonly isOpen: (chat: ChatId) => boolean,
    private readonly tell: (arrival: Arrival) => void,
  ) {
    tabs.subscribe(({ arrived, seen }) => {
      if (seen) this.seen();
      if (arrived && isVisible()) {
        tabs.broadcast({ seen: true });
        this.show(arrived.chat, arrived.messages);
      }
    });
  }

  /**
   * Passes new messages from the leader tab to the others. The leader announces them itself if it is visible or no
   * other tab is.
   */
  async announce(chat: ChatId, messages: readonly Message[]): Promise<void> {
    const seenElsewhere = new Promise<boolean>(resolve => {
      this.seen = () => resolve(true);
      setTimeout(() => resolve(false), ANSWER_MS);
    });
    this.tabs.broadcast({ arrived: { chat, messages } });
    if (isVisible() || !(await seenElsewhere)) this.show(chat, messages);
  }

  /** Requests are not announced, and a muted chat only while it is open. */
  private show(id: ChatId, messages: readonly Message[]): void {
    const chat = this.conversations.accepted.peek().find(one => one.id === id);
    if (!chat || (chat.muted && !this.isOpen(id))) return;
    const heard = messages.filter(({ author }) => !this.people.isBlocked(author));
    for (const message of heard) this.tell({ chat, message: messageOf(message, this.people, this.self) });
  }
}
