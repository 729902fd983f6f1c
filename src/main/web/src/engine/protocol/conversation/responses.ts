/** The responses to one text: a last-write-wins register for each person, kind and sub-key. */
import type { Address, CountedResponse, MessageId } from '../../../model';
import { append } from '../../base/lists';
import { type Content, type Response, RESPONSE } from '../content';
import { type Question, responseKind } from '../extensions';
import { laterHlc } from '../records';
import {
  type ChatFacts,
  isByAdmin,
  isHidden,
  isMember,
  isPurged,
  mayRespond,
  mayWrite,
  NOW,
  personOf,
  supersedes,
} from './chat-facts';
import { bySignedTime, mayChange, type Posted } from './posted';

/** The maximum number of responses per author and target. Weekly responses reach it after more than nine years. */
export const MAX_RESPONSES = 512;

export const isAmendment = (content: Content | undefined): boolean =>
  content?.type === RESPONSE && responseKind(content.kind)?.isAmendment === true;

/**
 * An author's responses to one target replace each other if they have the same slot. Each amendment has its own, since
 * an unauthorized one must not replace one that the group relies on.
 */
export const slotOf = (id: MessageId, response: Response): string =>
  isAmendment(response) ? id : `${response.kind} ${response.subKey}`;

/**
 * Drops each author's oldest responses beyond the limit. The result is independent of arrival order, since whatever a
 * dropped response has superseded is older still. Unencrypted responses have a separate limit, since they may be
 * invalid.
 * @param changes the changes of one target, without superseded ones
 */
export function withinResponseLimit<T extends Posted>(changes: readonly T[]): readonly T[] {
  if (changes.length <= MAX_RESPONSES) return changes;
  const byAuthor = new Map<string, T[]>();
  for (const one of changes) if (one.type === RESPONSE) append(byAuthor, `${one.author} ${one.encrypted}`, one);
  const dropped = new Set([...byAuthor.values()].flatMap(all => all.sort(bySignedTime).slice(0, -MAX_RESPONSES)));
  return changes.filter(one => !dropped.has(one));
}

/**
 * Returns the valid responses, oldest first. An invalid response still supersedes the earlier one, so that a device can
 * drop superseded responses before it has their target.
 */
export function responsesTo(
  text: Posted,
  question: Question,
  changes: readonly Posted[],
  facts: ChatFacts,
): CountedResponse[] {
  const latest = new Map<string, Posted>();
  for (const change of changes) {
    const { author, content } = change;
    if (content?.type !== RESPONSE || content.target !== text.id || !mayChange(change, text)) continue;
    const key = `${personOf(facts, author)} ${slotOf(change.id, content)}`;
    if (supersedes(facts, change, latest.get(key))) latest.set(key, change);
  }
  return [...latest.values()].sort(bySignedTime).flatMap(change => {
    const { kind, subKey, payload, hash } = change.content as Response;
    const author = personOf(facts, change.author);
    const response = { kind, subKey, payload, author, own: author === facts.self, time: change.ts };
    const isAuthorized = isAmendment(change.content) ? mayAmend(facts, change, text) : isCounted(facts, change);
    // Check the content hash too: with a false repeat, an author can make the target's id refer to another text.
    return hash === question.hash && question.allows(response) && isAuthorized ? response : [];
  });
}

/** Whether a response is tallied. That of a former member is not, or one who returns with a new key would vote twice. */
function isCounted(facts: ChatFacts, response: Posted): boolean {
  const { author, hlc } = response;
  const person = personOf(facts, author);
  if (isHidden(facts, person) || isPurged(facts, response)) return false;
  const mayVote = (key: Address): boolean => isMember(facts, key) && mayRespond(facts, key, NOW);
  return mayVote(author) || (mayVote(person) && isMember(facts, author, hlc));
}

type Authored = Pick<Posted, 'author' | 'hlc'>;

/**
 * Whether an amendment is by the text's author, or by somebody who was an admin then. It stays in force after its author
 * has left, or was blocked or purged, since the group has relied on it.
 */
export function mayAmend(facts: ChatFacts, change: Authored, text: Authored): boolean {
  if (personOf(facts, change.author) !== personOf(facts, text.author)) return isByAdmin(facts, change, text);
  return mayWrite(facts, change.author, laterHlc(change.hlc, text.hlc));
}
