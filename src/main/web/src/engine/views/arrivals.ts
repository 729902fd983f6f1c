/** Notifies the user of new messages once, however many tabs are open. */
import type { Arrival, ChatId, MessageId } from '../../model';
import { DAY } from '../base/time';
import { messageKind } from '../protocol/content';
import { counts } from '../protocol/conversation/standing';
import { isBeforeJoining, isOfShownType } from '../store/chat-state';
import type { Message } from '../store/documents';
import type { Messages } from '../store/messages/messages';
import { addressesUser } from '../store/messages/stored';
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
      isOfShownType(message) && messageKind(message.type).shown === 'yes' && !isBeforeJoining(stored, message);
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
    for (const arrived of messages.filter(one => counts('notification', one, facts))) {
      // Reread the message, which may have been deleted meanwhile.
      const message = (await find(arrived.id)) ?? arrived;
      const view = this.contents.view(id, message);
      if (view?.state !== 'shown') continue;
      const isAddressed = !chat.peer && (await addressesUser(view, facts, find));
      if (!chat.muted || this.isOpen(id) || isAddressed)
        this.tell({ chat, message: this.contents.messageOf(message, view), addressesUser: isAddressed });
    }
  }
}
