/**
 * A text that had to be signed again is a repeat. It names its first attempt, which a node may have stored too, so that
 * readers show only one of them.
 */
import type { Address, MessageId } from '../../../model';
import { unhex } from '../../base/bytes';
import { contentIn, TEXT } from '../content';
import { knownExtensions } from '../extensions';
import { messageIdOf } from '../records';

/** How many attempts of a text a device remembers. */
export const MAX_ATTEMPTS = 8;

type Stored = Parameters<typeof contentIn>[0] & { readonly id: MessageId; readonly author: Address };

/** The id of a repeat's first attempt. It derives from the author, so nobody can name the message of another. */
export function firstAttemptOf(message: Stored): MessageId | undefined {
  const content = message.type === TEXT && message.control ? contentIn(message) : undefined;
  const first = content?.type === TEXT ? content.repeats : undefined;
  return first && messageIdOf(message.author, first.ts, unhex(first.digest));
}

/** The timer and the previous text can change between two attempts. Unknown items are ignored. */
function wordsOf(message: Stored): string {
  const content = contentIn(message);
  const extensions = content?.type === TEXT ? knownExtensions(content) : undefined;
  return JSON.stringify({ ...content, extensions, timer: undefined, previous: undefined, repeats: undefined });
}

/** Whether two readable texts are attempts of one. A repeat is never the first attempt of another. */
export const areDuplicates = (one: Stored, other: Stored): boolean =>
  (firstAttemptOf(one) ?? one.id) === (firstAttemptOf(other) ?? other.id) && wordsOf(one) === wordsOf(other);
