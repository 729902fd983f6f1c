/** The composer's text, and the tracking of its mentions' positions across edits. */
import { isUsedIn, type MarkedText } from '../../../engine/protocol/conversation/markdown';
import type { Draft, DraftMention, Mention, Written } from '../../../model';

export const NOTHING: Written = { text: '', mentions: [] };

export const toDraft = ({ text, mentions }: Written): Pick<Draft, 'text' | 'markdown' | 'mentions'> => ({
  text,
  ...(isUsedIn(text) && { markdown: true }),
  ...(mentions.length > 0 && { mentions }),
});

/** A message as it was typed, for editing it. */
export const writtenOf = ({ text, mentions = [] }: MarkedText<Mention>): Written => ({
  text,
  mentions: mentions.map(({ start, end, person }) => ({ start, end, ...(person && { address: person.address }) })),
});

const moved = (mention: DraftMention, by: number): DraftMention => ({
  ...mention,
  start: mention.start + by,
  end: mention.end + by,
});

/** Puts each text on a line of its own. */
export const joined = (all: readonly Written[]): Written =>
  all
    .filter(({ text }) => text)
    .reduce((first, { text, mentions }) => {
      const before = first.text && `${first.text}\n`;
      return { text: before + text, mentions: [...first.mentions, ...mentions.map(one => moved(one, before.length))] };
    }, NOTHING);

/**
 * The result of one change in the field, after which the caret is at `caret`. A mention whose own text was changed
 * becomes ordinary text.
 */
export function retyped(old: Written, text: string, caret: number): Written {
  const shorter = Math.min(old.text.length, text.length);
  let [head, tail] = [0, 0];
  // The caret tells which of two equal characters is the new one.
  while (tail < Math.min(shorter, text.length - caret) && old.text.at(-1 - tail) === text.at(-1 - tail)) tail++;
  while (head < shorter - tail && old.text[head] === text[head]) head++;

  const growth = text.length - old.text.length;
  const mentions: DraftMention[] = [];
  // A mention in the replaced part must not be found again in the mentions after it.
  const last = (old.mentions.find(({ start }) => start >= old.text.length - tail)?.start ?? old.text.length) + growth;
  for (const mention of old.mentions) {
    const { start, end } = mention;
    if (end <= head) mentions.push(mention);
    else if (start >= old.text.length - tail) mentions.push(moved(mention, growth));
    else {
      // Search for the mention in the replaced range, since undo, formatting and phone keyboards replace more than they
      // change.
      const from = Math.max(Math.min(start, head), mentions.at(-1)?.end ?? 0);
      const found = text.slice(0, last).indexOf(old.text.slice(start, end), from);
      if (found >= 0 && found < text.length - tail) mentions.push(moved(mention, found - start));
    }
  }
  return { text, mentions };
}
