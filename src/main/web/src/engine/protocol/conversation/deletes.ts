/** Decides which deletes of a text are in force. */
import { DELETE, RESTORE, targetsOf } from '../content';
import { compareHlc, laterHlc, timeOf } from '../records';
import { type ChatFacts, isByAdmin, isPurged } from './chat-facts';
import { mayChange, type Posted } from './posted';
import { counts, isRetiredAt } from './standing';

type Authored = Pick<Posted, 'author' | 'hlc'>;
type Deletable = Pick<Posted, 'id' | 'author' | 'hlc' | 'encrypted'>;

/** Returns the deletes of a text that are authorized, and that no admin has undone. */
export function deletesOf(text: Deletable, changes: readonly Posted[], facts: ChatFacts): Posted[] {
  const ofType = (type: number): Posted[] =>
    changes.filter(({ content }) => content?.type === type && targetsOf(content).includes(text.id));
  const restores = ofType(RESTORE).filter(one => counts('restore', one, facts) && mayRestore(facts, one, text));
  return ofType(DELETE).filter(one => {
    if (!mayChange(one, text) || !counts('delete', one, facts)) return false;
    if (isByAuthor(facts, one, text)) return true;
    // A retired key has no power over later texts, whatever the date of its delete.
    if (!isByAdmin(facts, one, text) || isRetiredAt(facts, one.author, timeOf(text.hlc))) return false;
    return !restores.some(restore => isUndoneBy(restore, one, text, facts));
  });
}

/** Whether a delete or a purge of a text is in force. */
export function isDeletedOrPurged(
  text: Deletable & Pick<Posted, 'ts'>,
  changes: readonly Posted[],
  facts: ChatFacts,
): boolean {
  return isPurged(facts, text) || (changes.length > 0 && deletesOf(text, changes, facts).length > 0);
}

/** Whether a delete is by the key that has written the text, or by one of its successors. */
const isByAuthor = ({ roster }: ChatFacts, { author }: Posted, text: Deletable): boolean =>
  author === text.author || (roster?.people.chain(text.author).includes(author) ?? false);

/** Whether a restore in a listed group is by an admin of the network. The node can appoint the group's own admins. */
const isByNetworkAdmin = ({ group, roster }: ChatFacts, { author, hlc }: Authored, text: Authored): boolean =>
  group?.listed === true && roster?.wasAdmin(author, laterHlc(hlc, text.hlc)) === true;

export const mayRestore = (facts: ChatFacts, restore: Authored, text: Authored): boolean =>
  isByAdmin(facts, restore, text) || isByNetworkAdmin(facts, restore, text);

/**
 * Whether a restore undoes a delete: a thief may have signed the delete, since its key is no longer that of an admin. A
 * key does not undo its own delete, or a thief's restore would take effect at the lock-out.
 */
export function isUndoneBy(restore: Authored, deletion: Posted, text: Deletable, facts: ChatFacts): boolean {
  const { author, content } = deletion;
  if (compareHlc(deletion.hlc, restore.hlc) >= 0 || isByAuthor(facts, deletion, text)) return false;
  if (content?.type === DELETE && content.isCopy) return true;
  // A key that is out of the network can still be listed as the group's admin.
  const isOut = isRetiredAt(facts, author, Infinity) || isPurged(facts, deletion);
  const isOverruled = isOut || isByNetworkAdmin(facts, restore, text);
  return (isOverruled && restore.author !== author) || !isByAdmin(facts, { author, hlc: restore.hlc }, text);
}
