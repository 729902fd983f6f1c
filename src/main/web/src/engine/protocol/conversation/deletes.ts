/** Decides which deletes of a text are in force. */
import { DELETE, RESTORE, targetsOf } from '../content';
import { compareHlc } from '../records';
import { type ChatFacts, isAfterRetirement, isByAdmin, isPurged } from './chat-facts';
import { mayChange, type Posted } from './posted';

type Deletable = Pick<Posted, 'id' | 'author' | 'hlc' | 'encrypted'>;

/** Returns the deletes of a text that are authorized, and that no admin has undone. */
export function deletesOf(text: Deletable, changes: readonly Posted[], facts: ChatFacts): Posted[] {
  const ofType = (type: number): Posted[] =>
    changes.filter(({ content }) => content?.type === type && targetsOf(content).includes(text.id));
  const restores = ofType(RESTORE).filter(one => isByAdmin(facts, one, text));
  return ofType(DELETE).filter(one => {
    if (!mayChange(one, text)) return false;
    if (isByAuthor(facts, one, text)) return true;
    // A retired key has no power over later texts, whatever the date of its delete.
    if (!isByAdmin(facts, one, text) || isAfterRetirement(facts, { author: one.author, hlc: text.hlc })) return false;
    return !restores.some(restore => isUndoneBy(restore, one, text, facts));
  });
}

/** Whether a delete or a purge of a text is in force. */
export function isDeletedOrPurged(
  text: Deletable & Pick<Posted, 'ts'>,
  changes: readonly Posted[],
  facts: ChatFacts,
): boolean {
  const unretired = changes.filter(one => !isAfterRetirement(facts, one));
  return isPurged(facts, text) || (unretired.length > 0 && deletesOf(text, unretired, facts).length > 0);
}

/** Whether a delete is by the key that has written the text, or by one of its successors. */
const isByAuthor = ({ roster }: ChatFacts, { author }: Posted, text: Deletable): boolean =>
  author === text.author || (roster?.people.chain(text.author).includes(author) ?? false);

/**
 * Whether a restore undoes a delete: a thief may have signed the delete, since its key is no longer that of an admin. A
 * key does not undo its own delete, or a thief's restore would take effect at the lock-out.
 */
export function isUndoneBy(
  restore: Pick<Posted, 'author' | 'hlc'>,
  deletion: Posted,
  text: Deletable,
  facts: ChatFacts,
): boolean {
  const { author, content } = deletion;
  if (compareHlc(deletion.hlc, restore.hlc) >= 0 || isByAuthor(facts, deletion, text)) return false;
  if (content?.type === DELETE && content.isCopy) return true;
  // A key that is out of the network can still be listed as the group's admin.
  const isOut = facts.retired?.[author] !== undefined || isPurged(facts, deletion);
  return (isOut && restore.author !== author) || !isByAdmin(facts, { author, hlc: restore.hlc }, text);
}
