/** Merges the members' answers for one date, in which several may name the same child. Everything here is pure. */
import type { Address, Time } from '../../../model';
import { AUTHOR, type Choice, CHOICES, MAX_OTHERS, normalizedName, type Party } from './format';

/** The choice for each of a party, if one is made. */
export type Choices = ReadonlyMap<string, Choice | undefined>;

/** A person, as a member has named her. */
interface Named {
  readonly author: Address;
  readonly name: string;
}

/** A member's choice for one person. */
export interface Given extends Named {
  readonly own: boolean;
  readonly choice: Choice | undefined;
  /** The start that the member has seen. */
  readonly start: Time;
}

/** One person in a tally: a member, or somebody whom members answer for. */
export interface Counted {
  /** `AUTHOR` for a member. */
  readonly name: string;
  /** Those who answer for this person. The last one's choice counts. */
  readonly authors: readonly Address[];
}

export interface DateAnswers {
  readonly answers: Readonly<Record<Choice, readonly Counted[]>>;
  /** The choices that the user has made, whether or not a later one of somebody else counts instead. */
  readonly ownChoices: ReadonlyMap<string, Choice>;
}

export const isSameName = (a: string, b: string): boolean => normalizedName(a) === normalizedName(b);

export const isInParty = (party: Party, name: string): boolean => party.some(one => isSameName(one, name));

/** Identifies a person in a tally. Equal names are one person, whoever answers for them. */
export const identityOf = (name: string, author: Address): string =>
  name === AUTHOR ? author : `name ${normalizedName(name)}`;

/** Merges the entries that are about one person. Each keeps the other fields of its last entry. */
export function mergeByIdentity<T extends Named>(entries: readonly T[]): (T & Counted)[] {
  const merged = new Map<string, T & Counted>();
  for (const entry of entries) {
    const identity = identityOf(entry.name, entry.author);
    const others = merged.get(identity)?.authors.filter(author => author !== entry.author) ?? [];
    merged.set(identity, { ...entry, authors: [...others, entry.author] });
  }
  return [...merged.values()];
}

/** Keeps each member's latest choice for each person, if it is current, and for no more people than a party has. */
function currentChoices(all: readonly Given[], isCurrent: (one: Given) => boolean): (Given & { choice: Choice })[] {
  const seen = new Set<string>();
  const othersBy = new Map<Address, number>();
  const newestFirst = [...all].reverse().flatMap(one => {
    const { author, name, choice } = one;
    const key = `${author} ${normalizedName(name)}`;
    const isLatest = !seen.has(key);
    seen.add(key);
    if (!isLatest || !choice || !isCurrent(one)) return [];
    const others = (othersBy.get(author) ?? 0) + Number(name !== AUTHOR);
    othersBy.set(author, others);
    return name === AUTHOR || others <= MAX_OTHERS ? { ...one, choice } : [];
  });
  return newestFirst.reverse();
}

/** @param all oldest first */
export function answersOf(all: readonly Given[], isCurrent: (one: Given) => boolean): DateAnswers {
  const given = currentChoices(all, isCurrent);
  const answers: Record<Choice, Counted[]> = { yes: [], maybe: [], no: [] };
  for (const { name, authors, choice } of mergeByIdentity(given)) answers[choice].push({ name, authors });
  return { answers, ownChoices: new Map(given.filter(({ own }) => own).map(({ name, choice }) => [name, choice])) };
}

/** The choices that count for the user's party, and for anybody else whom the user has answered for on this date. */
export function choicesFor(party: Party, { answers, ownChoices }: DateAnswers): Choices {
  const countedFor = (name: string): Choice | undefined =>
    name === AUTHOR
      ? ownChoices.get(name)
      : CHOICES.find(choice => answers[choice].some(one => isSameName(one.name, name)));
  const extra = [...ownChoices.keys()].filter(name => !isInParty(party, name));
  return new Map([...party, ...extra].map(name => [name, countedFor(name)]));
}

export const isComplete = (choices: Choices): boolean => [...choices.values()].every(Boolean);
