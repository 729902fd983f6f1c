/** Notifies the user of new messages once, however many tabs are open. */
import type { Arrival, ChatId, MessageId } from '../../model';
import { DAY } from '../base/time';
import { messageKind } from '../protocol/content';
import { isBeforeJoining, isShown, isVisible } from '../store/chat-state';
import type { Message } from '../store/documents';
import type { Messages } from '../store/messages/messages';
import { addressesUser } from '../store/messages/stored';
import type { People } from '../sync/people';
import type { Session } from '../sync/session';
import type { Contents } from './contents';
import type { Conversations } from './conversations';

/** How long to wait for a visible tab to answer. */
const ANSWER_MS = 150;

/** Older messages cause no notification. */
const MAX_AGE_MS = DAY;

const isTabVisible = (): boolean => globalThis.document?.visibilityState !== 'hidden';

export class Arrivals {
  private seen = (): void => undefined;

  constructor(
    private readonly session: Session,
    private readonly messages: Messages,
    private readonly contents: Contents,
    private readonly people: People,
    private readonly conversations: Conversations,
    private readonly isOpen: (chat: ChatId) => boolean,
    private readonly tell: (arrival: Arrival) => void,
  ) {
    const { tabs } = session.store;
    tabs.subscribe(({ arrived, seen }) => {
      if (seen) this.seen();
      if (arrived && isTabVisible()) {
        tabs.broadcast({ seen: true });
        session.background(this.show(arrived.chat, arrived.messages));
      }
    });
  }

  /**
   * Passes new messages from the leader tab to the others. The leader announces them itself if it is visible or no
   * other tab is.
   */
  async announce(chat: ChatId, arrived: readonly Message[]): Promise<void> {
    const stored = this.session.store.tables.chat.peekRequired(chat);
    const isNew = (message: Message): boolean =>
      isShown(message) && messageKind(message.type).shown === 'yes' && !isBeforeJoining(stored, message);
    const messages = arrived.filter(message => isNew(message) && this.session.env.now() - message.ts < MAX_AGE_MS);
    if (messages.length === 0) return;
    const seenElsewhere = new Promise<boolean>(resolve => {
      this.seen = () => resolve(true);
      this.session.env.after(ANSWER_MS, () => resolve(false));
    });
    this.session.store.tabs.broadcast({ arrived: { chat, messages } });
    if (isTabVisible() || !(await seenElsewhere)) await this.show(chat, messages);
  }

  /**
   * Announces new messages, except in chat requests. A muted chat is announced only while open, or in a group for a
   * mention or a reply.
   */
  private async show(id: ChatId, messages: readonly Message[]): Promise<void> {
    const { db, tables } = this.session.store;
    const chat = this.conversations.accepted.peek().find(one => one.id === id);
    const number = tables.chat.numberOf(id);
    if (!chat || number === undefined) return;
    const find = (message: MessageId) => db.message(number, message);
    const facts = await this.messages.loadFacts(id);
    // The thief of a retired key can backdate his texts.
    for (const arrived of messages.filter(({ author }) => !this.people.isBlocked(author) && !facts.retired?.[author])) {
      // Reread the message, which may have been deleted meanwhile.
      const message = (await find(arrived.id)) ?? arrived;
      const view = this.contents.view(id, message);
      const isAddressed = !chat.peer && (await addressesUser(view, facts, find));
      const isHeard = !chat.muted || this.isOpen(id) || isAddressed;
      if (isHeard && view.state === 'shown' && isVisible(tables.chat.peekRequired(id), facts, message))
        this.tell({ chat, message: this.contents.message(id, message, view), addressesUser: isAddressed });
    }
  }
}
