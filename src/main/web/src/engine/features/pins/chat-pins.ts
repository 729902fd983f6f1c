import { computed, type ReadonlySignal } from '@preact/signals';
import type { MessageId, Quote } from '../../../model';
import type { Pin } from '../../protocol/group-info';
import { IN_TRANSIT_MS } from '../../store/chat-state';
import { floorOf, isComplete } from '../../sync/history-state';
import type { ChatContext } from '../feature';

declare module '../../../model/features' {
  interface ChatFeatures {
    readonly pins: ChatPins;
  }
}

interface PinnedQuote extends Quote {
  /** Set for an admin if the node no longer has the message, so that new devices and newcomers do not get it. */
  readonly hasExpired?: true;
}

interface ChatPins {
  /**
   * The newest pin first, without messages that are gone or undecryptable. One without an author is not on this device
   * yet: `Chat.showQuoted` fetches it.
   */
  readonly all: ReadonlySignal<readonly PinnedQuote[]>;
  /** Pins a sent message for everybody, or unpins it. It needs an admin and a node. A sixth pin replaces the oldest. */
  set(message: MessageId, isPinned: boolean): Promise<void>;
}

export const chatPins = (context: ChatContext): ChatPins => ({
  all: computed(() =>
    (context.messages.facts(context.id).group?.pins ?? []).flatMap(pin => quoteOf(context, pin) ?? []),
  ),
  set: async (id, isPinned) => (await import('./set-pin')).setPin(context, id, isPinned),
});

function quoteOf({ id: chatId, session, quotes }: ChatContext, { id, ts }: Pin): PinnedQuote | undefined {
  const quote = quotes.quote(id);
  const chat = session.store.tables.chat.getRequired(chatId);
  if (quote.author)
    return chat.role === 'admin' && chat.pinCheck?.expired.includes(id) ? { ...quote, hasExpired: true } : quote;
  if (quote.unavailable || !quotes.isLookedUp(id)) return undefined;
  const mayBeOnNode = ts >= floorOf(session, chat) && !isComplete(session, chat, ts - IN_TRANSIT_MS);
  return mayBeOnNode ? quote : undefined;
}
