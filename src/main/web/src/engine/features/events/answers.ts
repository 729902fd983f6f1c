/** Merges the members' answers for one date, in which several may name the same child. Everything here is pure. */
import type { Address } from '../../../model';
import { clean } from '../../protocol/names';
import { AUTHOR, type Choice, CHOICES, type Choices, MAX_OTHERS, othersIn, type Party } from './format';

/** One person in a tally: a member, or somebody whom members answer for. */
export interface Counted {
  /** `AUTHOR` for a member. */
  readonly name: string;
  /** Those who answer for this person. The last one's choice counts. */
  readonly authors: readonly Address[];
}

export type Tally = Readonly<Record<Choice, readonly Counted[]>>;

export interface DateAnswers {
  readonly answers: Tally;
  /** The user's own answer; empty if there is none. */
  readonly ownChoices: Choices;
}

const normalized = (name: string): string => clean(name).normalize('NFC').toLowerCase();

export const isSameName = (a: string, b: string): boolean => normalized(a) === normalized(b);

/** Identifies a person in a tally. Equal names are one person, whoever answers for them. */
export const identityOf = (name: string, author: Address): string =>
  name === AUTHOR ? author : `name ${normalized(name)}`;

/** Merges the entries that are about one person. Each keeps the other fields of its last entry. */
export function mergeByIdentity<T extends { name: string; author: Address }>(entries: readonly T[]): (T & Counted)[] {
  const merged = new Map<string, T & Counted>();
  for (const entry of entries) {
    const identity = identityOf(entry.name, entry.author);
    const earlier = merged.get(identity)?.authors.filter(author => author !== entry.author) ?? [];
    merged.set(identity, { ...entry, authors: [...earlier, entry.author] });
  }
  return [...merged.values()];
}

/** @param answers each member's answer, oldest first */
export function tallyOf(answers: readonly { author: Address; choices: Choices }[]): Tally {
  const given = answers.flatMap(({ author, choices }) =>
    [...choices].flatMap(([name, choice]) => (choice ? { name, author, choice } : [])),
  );
  const tally: Record<Choice, Counted[]> = { yes: [], maybe: [], no: [] };
  for (const { name, authors, choice } of mergeByIdentity(given)) tally[choice].push({ name, authors });
  return tally;
}

/** The choices that count for the user's party, and for anybody else whom the user's answer for this date names. */
export function choicesFor(party: Party | undefined, { answers, ownChoices }: DateAnswers): Choices {
  const answered = [...ownChoices].flatMap(([name, choice]) => (choice ? name : []));
  const all = new Set([...(party ?? [AUTHOR]), ...answered]);
  const countedFor = (name: string): Choice | undefined =>
    CHOICES.find(choice => answers[choice].some(one => one.name !== AUTHOR && isSameName(one.name, name)));
  const choices = new Map(all.has(AUTHOR) ? [[AUTHOR, ownChoices.get(AUTHOR)]] : []);
  for (const name of othersIn(all).slice(0, MAX_OTHERS)) choices.set(name, countedFor(name));
  return choices;
}

/**
 * The answer for a party that changes nothing. It repeats the choices that count, since it will be the latest for each
 * name, and leaves open what only others have answered.
 */
export function unchangedAnswer(party: Party, date: DateAnswers): Map<string, Choice | undefined> {
  const counted = choicesFor(party, date);
  return new Map(party.map(name => [name, date.ownChoices.get(name) && counted.get(name)]));
}

export const isComplete = (choices: Choices): boolean => [...choices.values()].every(Boolean);
