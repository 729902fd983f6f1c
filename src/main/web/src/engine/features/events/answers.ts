/** Merges the members' answers for one date, in which several may name the same child. Everything here is pure. */
import type { Address, Time } from '../../../model';
import { append } from '../../base/lists';
import { AUTHOR, type Choice, CHOICES, MAX_OTHERS, normalizedName, type Party } from './format';

/** The choice for each of a party, if one is made. */
export type Choices = ReadonlyMap<string, Choice | undefined>;

/** A person, as a member has named her. */
interface Named {
  readonly author: Address;
  readonly name: string;
  /** See {@link Rsvp.isUntagged}. */
  readonly isUntagged?: boolean;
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

/** Whether two entries with one identity are different people, since answers without a tag count each of their names. */
const areNamesakes = (a: Named, b: Named): boolean => a.name !== AUTHOR && !!a.isUntagged && !!b.isUntagged;

/** Merges the entries that are about one person. Each keeps the other fields of its last entry. */
export function mergeByIdentity<T extends Named>(entries: readonly T[]): (T & Counted)[] {
  const merged = new Map<string, (T & Counted)[]>();
  for (const entry of entries) {
    const identity = identityOf(entry.name, entry.author);
    const earlier = merged.get(identity) ?? [];
    const others = new Set(earlier.flatMap(one => (areNamesakes(one, entry) ? [] : one.authors)));
    others.delete(entry.author);
    const namesakes = earlier.filter(one => areNamesakes(one, entry));
    merged.set(identity, [...namesakes, { ...entry, authors: [...others, entry.author] }]);
  }
  return [...merged.values()].flat();
}

/** Keeps each member's latest choice for each person, if it is current, and for no more people than a party has. */
function currentChoices(all: readonly Given[], isCurrent: (one: Given) => boolean): (Given & { choice: Choice })[] {
  const later = new Map<string, Given[]>();
  const othersBy = new Map<Address, number>();
  const newestFirst = [...all].reverse().flatMap(one => {
    const { author, name, choice } = one;
    const key = `${author} ${normalizedName(name)}`;
    const isLatest = (later.get(key) ?? []).every(other => areNamesakes(one, other));
    append(later, key, one);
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
  const countedFor = (name: string): Choice | undefined => {
    const own = ownChoices.get(name);
    if (name === AUTHOR) return own;
    // Among namesakes, the user's own comes first.
    return [own, ...CHOICES].find(choice => choice && answers[choice].some(one => isSameName(one.name, name)));
  };
  const extra = [...ownChoices.keys()].filter(name => !isInParty(party, name));
  return new Map([...party, ...extra].map(name => [name, countedFor(name)]));
}

export const isComplete = (choices: Choices): boolean => [...choices.values()].every(Boolean);
