/**
 * Deduplicates retries. A text that had to be signed again is a repeat, and references its first attempt, which a node
 * may have stored too. Clients show only one of them.
 */
import type { Address, MessageId } from '../../../model';
import { unhex } from '../../base/bytes';
import { contentIn, TEXT } from '../content';
import { knownExtensions } from '../extensions';
import { messageIdOf } from '../records';

/** How many attempts of a text a device remembers. */
export const MAX_ATTEMPTS = 8;

type Stored = Parameters<typeof contentIn>[0] & { readonly id: MessageId; readonly author: Address };

/**
 * Returns the id of a repeat's first attempt. It is derived from the author, so nobody can claim another user's
 * message.
 */
export function firstAttemptOf(message: Stored): MessageId | undefined {
  const content = message.type === TEXT && message.control ? contentIn(message) : undefined;
  const first = content?.type === TEXT ? content.repeats : undefined;
  return first && messageIdOf(message.author, first.ts, unhex(first.digest));
}

/** Returns the id on which all devices agree, even if a text was signed more than once. */
export function stableIdOf(message: Stored & { readonly attempts?: readonly MessageId[] | undefined }): MessageId {
  const first = firstAttemptOf(message);
  return first && message.attempts?.includes(first) ? first : message.id;
}

/**
 * The comparable content of an attempt. It omits unknown items, and the timer and predecessor, which can differ between
 * attempts.
 */
function wordsOf(message: Stored): string {
  const content = contentIn(message);
  const extensions = content?.type === TEXT ? knownExtensions(content) : undefined;
  return JSON.stringify({ ...content, extensions, timer: undefined, previous: undefined, repeats: undefined });
}

/** Whether two readable texts are attempts to send the same message. A repeat is never the first attempt of another. */
export const areDuplicates = (one: Stored, other: Stored): boolean =>
  (firstAttemptOf(one) ?? one.id) === (firstAttemptOf(other) ?? other.id) && wordsOf(one) === wordsOf(other);
