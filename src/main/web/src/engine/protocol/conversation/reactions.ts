import type { Address } from '../../../model';
import { REACTION } from '../content';
import { type ChatFacts, mayRespond, personOf, supersedes } from './chat-facts';
import { withoutSelectors } from './emoji';
import { bySignedTime, mayChange, type Posted } from './posted';
import { counts } from './standing';

/** How many different emoji are shown. */
export const MAX_EMOJI = 20;

export interface Count {
  readonly emoji: string;
  readonly count: number;
  /** Whether the user has reacted with this emoji. */
  readonly own: boolean;
}

interface Reactor {
  readonly user: Address;
  readonly emoji: string;
  readonly hlc: string;
}

export interface Reactions {
  /** The count per emoji, most used first. Ties go to the emoji that was used first. */
  readonly counts: readonly Count[];
  /** Who reacts with what, oldest first. */
  readonly reactors: readonly Reactor[];
}

export const NO_REACTIONS: Reactions = { counts: [], reactors: [] };

export function reactionsTo(text: Posted, changes: readonly Posted[], facts: ChatFacts): Reactions {
  if (changes.length === 0) return NO_REACTIONS;
  const latest = new Map<Address, Posted & Reactor>();
  for (const change of changes) {
    const { author, hlc, content } = change;
    if (content?.type !== REACTION || content.target !== text.id || !mayChange(change, text)) continue;
    if (!mayRespond(facts, author, hlc) || !counts('reaction', change, facts)) continue;
    const user = personOf(facts, author);
    if (supersedes(facts, change, latest.get(user))) latest.set(user, { ...change, user, emoji: content.emoji });
  }
  const reactors = [...latest.values()]
    .filter(({ emoji }) => emoji)
    .sort(bySignedTime)
    .map(({ user, emoji, hlc }) => ({ user, emoji, hlc }));
  return { counts: count(reactors, facts.self), reactors };
}

function count(reactors: readonly Reactor[], self: Address): Count[] {
  const byEmoji = new Map<string, Count>();
  for (const { user, emoji } of reactors) {
    const key = withoutSelectors(emoji);
    const before = byEmoji.get(key) ?? { emoji, count: 0, own: false };
    byEmoji.set(key, { emoji: before.emoji, count: before.count + 1, own: before.own || user === self });
  }
  const sorted = [...byEmoji.values()].sort((a, b) => b.count - a.count);
  // The user's own reaction must stay visible, so that it can be removed.
  const own = sorted.findIndex(one => one.own);
  if (own >= MAX_EMOJI) sorted.copyWithin(MAX_EMOJI - 1, own, own + 1);
  return sorted.slice(0, MAX_EMOJI);
}
