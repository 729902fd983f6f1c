/** Detects missing messages: each text references its author's previous one. */
import type { MessageId, Time } from '../../../model';
import { TEXT } from '../content';
import type { Previous } from '../items';
import { hlcAt } from '../records';
import { type ChatFacts, isMember, isPurged } from './chat-facts';
import { deletesOf } from './deletes';
import type { MessageView } from './message-view';
import type { Posted } from './posted';

/**
 * Returns the missing predecessor of a message, if any. Clients try to fetch it before reporting a gap.
 * @param has whether a message of this chat is stored, even if undecryptable or erased
 * @param changes the changes that target a message
 */
export function gapBefore(
  message: Pick<Posted, 'author' | 'ts'>,
  { content }: Pick<MessageView, 'content'>,
  has: (id: MessageId) => boolean,
  changes: (id: MessageId) => readonly Posted[],
  facts: ChatFacts,
  now: Time,
): Previous | undefined {
  if (content?.type !== TEXT || !content.previous) return undefined;
  const { previous, timer } = content;
  const hasDisappeared = timer && previous.ts + timer * 1000 <= now;
  if (previous.ts > message.ts || hasDisappeared || has(previous.id)) return undefined;
  if (!isMember(facts, facts.self, hlcAt(previous.ts))) return undefined;
  const missing = { ...previous, author: message.author, hlc: hlcAt(previous.ts), encrypted: false };
  if (isPurged(facts, missing)) return undefined;
  return deletesOf(missing, changes(previous.id), facts).length === 0 ? previous : undefined;
}
