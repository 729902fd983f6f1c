/** The votes in one poll. */
import type { Address, Poll } from '../../../model';
import { type Vote, VOTE } from '../content';
import { allows, hashOfPoll } from '../poll';
import { type ChatFacts, isHidden, isMember, mayRespond, NOW } from './chat-facts';
import { bySignedTime, mayChange, type Posted } from './posted';

export interface Votes {
  /** For each option, who has chosen it. The oldest vote comes first. */
  readonly byOption: readonly (readonly Address[])[];
  /** The indexes of the options that the reader has chosen. */
  readonly own: readonly number[];
  /** How many people have voted. */
  readonly people: number;
}

/**
 * A vote that the poll does not allow replaces the earlier one too, and chooses nothing. A device keeps only the latest
 * vote of each user, also before it has the poll.
 */
export function votesIn(text: Posted, poll: Poll, changes: readonly Posted[], facts: ChatFacts): Votes {
  const latest = new Map<Address, Posted>();
  for (const change of changes) {
    const { author, content } = change;
    if (content?.type !== VOTE || content.target !== text.id || !mayChange(change, text)) continue;
    const other = latest.get(author);
    if (!other || bySignedTime(change, other) > 0) latest.set(author, change);
  }
  const byOption = poll.options.map((): Address[] => []);
  let own: readonly number[] = [];
  let people = 0;
  // The id is not enough: by a repeat, the author of a poll can give it to another one.
  const expected = hashOfPoll(poll);
  for (const { author, content } of [...latest.values()].sort(bySignedTime)) {
    const { options, pollHash } = content as Vote;
    if (pollHash !== expected || options.length === 0 || !allows(poll, options) || !mayVote(facts, author)) continue;
    for (const option of options) byOption[option]!.push(author);
    if (author === facts.self) own = options;
    people++;
  }
  return { byOption, own, people };
}

/** The vote of a former member does not count: else somebody with a new key would have two. */
const mayVote = (facts: ChatFacts, user: Address): boolean =>
  isMember(facts, user) && mayRespond(facts, user, NOW) && !isHidden(facts, user);
