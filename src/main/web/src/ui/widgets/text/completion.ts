/** Finds the members whose name the user is typing after an `@`. */
import { endsInCodeBlock } from '../../../engine/protocol/conversation/markdown';
import { MAX_MENTIONS } from '../../../engine/protocol/items';
import { fold } from '../../../fold';
import type { Address, Chat, Person, Written } from '../../../model';
import { nameOf } from '../../shared/person';
import { ALL } from '../../shared/plain-text';
import { filterPeople } from '../people/filter-people';

export const COMPLETION_LIST = 'completion-list';
export const optionId = (index: number): string => `${COMPLETION_LIST}-${index}`;

const MAX_OPTIONS = 5;
/** The characters that may precede a mention. An `@` inside a word belongs to an e-mail address. */
const BEFORE_AT = /[\s([{"“„«*_~]/;
/** The list closes when more than this was typed after the `@`. */
const TYPED_LENGTH = 64;

/** An option with a `command` is plain text. Any other is a mention: of `person`, or else `@all`. */
export interface Option {
  readonly text: string;
  readonly person?: Person;
  readonly command?: { readonly name: string; readonly description: string };
}

export interface Completion {
  /** The text range that a chosen option replaces: the `@` and the letters after it. */
  readonly start: number;
  readonly end: number;
  readonly options: readonly Option[];
  /** The accessible name of a list that has no mentions. */
  readonly label?: string;
}

/** The index of the `@` at which a new mention would start, or -1. */
function startOfMention({ text, mentions }: Written, caret: number): number {
  const start = text.slice(0, caret).lastIndexOf('@');
  const canStart =
    start >= 0 &&
    caret - start <= TYPED_LENGTH &&
    BEFORE_AT.test(text[start - 1] ?? ' ') &&
    !/^@\s|\n/.test(text.slice(start, caret)) &&
    mentions.length < MAX_MENTIONS &&
    mentions.every(mention => mention.end <= start || mention.start >= caret) &&
    !endsInCodeBlock(text.slice(0, start));
  return canStart ? start : -1;
}

/**
 * The name to insert for a mention. It is sent to others, so it is never the user's private nickname for the person.
 */
const publicNameOf = (person: Person): string =>
  nameOf(person.profileName === undefined ? person : { address: person.address, name: person.profileName });

const isAdmin = (chat: Chat): boolean => chat.conversation.peek().role === 'admin';

export function completionAt(
  chat: Chat,
  me: Address | undefined,
  written: Written,
  end: number,
): Completion | undefined {
  const start = startOfMention(written, end);
  if (start < 0) return undefined;
  const typed = fold(written.text.slice(start + 1, end));
  const others = chat.members.value.map(({ person }) => person).filter(one => one.address !== me && !one.blocked);
  const all = isAdmin(chat) && ALL.startsWith(`@${typed}`) ? [{ text: ALL }] : [];
  const people: Option[] = [];
  for (const person of filterPeople(others, typed)) {
    if (people.length + all.length === MAX_OPTIONS) break;
    if (` ${fold(person.name)}`.includes(` ${typed}`)) people.push({ text: `@${publicNameOf(person)}`, person });
  }
  // List `@all` last unless it was typed in full, so that Enter does not notify everybody by accident.
  const options = `@${typed}` === ALL ? [...all, ...people] : [...people, ...all];
  return options.length > 0 ? { start, end, options } : undefined;
}

/** Turns an admin's typed `@all` into a mention when a space or a comma follows. */
export function withTypedAll(chat: Chat, written: Written, caret: number): Written {
  const end = caret - 1;
  const start = end - ALL.length;
  const isTyped = start >= 0 && written.text.startsWith(ALL, start) && /[\s,:!]/.test(written.text[end]!);
  if (!isTyped || !isAdmin(chat) || startOfMention(written, end) !== start) return written;
  return { ...written, mentions: [...written.mentions, { start, end }].sort((a, b) => a.start - b.start) };
}

/** Whether a member of a group addresses everybody, which notifies nobody. */
export function triesToMentionAll(chat: Chat, { text, mentions }: Written): boolean {
  const { kind, role } = chat.conversation.value;
  if (kind === 'dialog' || role === 'admin') return false;
  return [...text.matchAll(/@(all|here|channel)(?![\p{L}\p{N}])/giu)].some(
    ({ index }) => startOfMention({ text, mentions }, index + 1) === index,
  );
}
