import type { Address, CountedResponse } from '../../../model';
import { chosenIn, type Poll } from './format';

export interface Tally {
  /** For each option, who has chosen it. The oldest vote comes first. */
  readonly byOption: readonly (readonly Address[])[];
  /** The indexes of the options that the user has chosen. */
  readonly own: readonly number[];
  /** How many people have voted. */
  readonly people: number;
}

export function tally(poll: Poll, responses: readonly CountedResponse[] = []): Tally {
  const votes = responses.map(one => ({ ...one, chosen: chosenIn(one) })).filter(({ chosen }) => chosen.length > 0);
  return {
    byOption: poll.options.map((_, option) => votes.filter(one => one.chosen.includes(option)).map(one => one.author)),
    own: votes.find(({ own }) => own)?.chosen ?? [],
    people: votes.length,
  };
}
