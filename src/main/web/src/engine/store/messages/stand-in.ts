/** A stand-in is the row of a text that this device has only from a publication. The text itself replaces it. */
import type { Address, MessageId } from '../../../model';
import { TEXT } from '../../protocol/content';
import type { ChatFacts } from '../../protocol/conversation/chat-facts';
import { bySignedTime } from '../../protocol/conversation/posted';
import { textPublishedBy } from '../../protocol/conversation/publications';
import { knownExtensions } from '../../protocol/extensions';
import { hlcAt } from '../../protocol/records';
import { isDeleted } from '../chat-state';
import type { Change, Chat, Message } from '../documents';

/** Whether a row gives way to the decrypted message. */
export const isProvisional = ({ closed, publication }: Message): boolean => Boolean(closed ?? publication);

/** Returns whose signature this device has verified for a text's words, and therefore whose name it shows. */
export const signerOf = ({ author, publication }: Message): Address => publication?.author ?? author;

/** Builds a text from the latest valid publication among its changes. */
export function standInFor(
  id: MessageId,
  changes: readonly Change[],
  chat: Chat,
  facts: ChatFacts,
): Message | undefined {
  const latest = [...changes].sort(bySignedTime).findLast(one => textPublishedBy(one, facts));
  const original = latest && textPublishedBy(latest, facts);
  if (!original) return undefined;
  const { author, ts, digest, text } = original;
  // A user who has cleared the chat still gets what is published afterwards.
  const hlc = isDeleted(chat, { author, hlc: hlcAt(ts) }) ? latest.hlc : hlcAt(ts);
  const publication = { id: latest.id, author: latest.author, ts: latest.ts, hlc: latest.hlc };
  const control = knownExtensions(original) ?? '';
  return { id, author, ts, hlc, type: TEXT, text, control, encrypted: true, shared: true, digest, publication };
}
