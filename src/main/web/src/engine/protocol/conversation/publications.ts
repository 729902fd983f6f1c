/** Decides which publications may stand in for a text that a device cannot read. */
import { append } from '../../base/lists';
import { PUBLICATION } from '../content';
import { isPublishable } from '../extensions';
import type { PublishedText } from '../publication';
import { hlcAt } from '../records';
import { type ChatFacts, isAfterRetirement, mayAmend, personOf } from './chat-facts';
import { bySignedTime, type Posted } from './posted';

/** How many of an author's publications of one text a device keeps. The largest state takes three. */
export const MAX_PUBLICATIONS = 4;

export type PublicationHeader = Pick<Posted, 'id' | 'author' | 'ts' | 'hlc'>;

/**
 * Whether a publication is by the text's author or an admin. It outlasts its author's own account deletion, since the
 * text is another person's, but no admin's purge.
 */
export function mayPublish(
  facts: ChatFacts,
  publication: PublicationHeader,
  text: Pick<Posted, 'author' | 'ts'>,
): boolean {
  const purges = facts.roster?.purgesOf(publication) ?? [];
  return (
    facts.group !== undefined &&
    mayAmend(facts, publication, { author: text.author, hlc: hlcAt(text.ts) }) &&
    !isAfterRetirement(facts, publication) &&
    purges.every(({ by }) => by === personOf(facts, publication.author))
  );
}

/** Returns the text in a change, if that is a valid publication with one. */
export function textPublishedBy(change: Posted, facts: ChatFacts): PublishedText | undefined {
  const text = change.content?.type === PUBLICATION ? change.content.original : undefined;
  return text && change.encrypted && isPublishable(text) && mayPublish(facts, change, text) ? text : undefined;
}

/** Drops each author's oldest publications. Those with a valid text count separately, so that none other displaces them. */
export function withinPublicationLimit<T extends Posted>(changes: readonly T[], facts: ChatFacts): readonly T[] {
  const byAuthor = new Map<string, T[]>();
  for (const one of changes)
    if (one.type === PUBLICATION) append(byAuthor, `${one.author} ${!textPublishedBy(one, facts)}`, one);
  const dropped = new Set([...byAuthor.values()].flatMap(all => all.sort(bySignedTime).slice(0, -MAX_PUBLICATIONS)));
  return changes.filter(one => !dropped.has(one));
}
