/** The responses to one text: a last-write-wins register for each person, kind and sub-key. */
import type { Address, CountedResponse, MessageId } from '../../../model';
import { append } from '../../base/lists';
import { type Content, type Response, RESPONSE } from '../content';
import { type Question, responseKind } from '../extensions';
import { type ChatFacts, isMember, mayAmend, mayRespond, NOW, personOf, supersedes } from './chat-facts';
import { bySignedTime, mayChange, type Posted } from './posted';
import { counts, type RecordKind } from './standing';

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

interface PostedResponse extends Posted {
  readonly content: Response;
}

/**
 * Returns the valid responses, oldest first. An invalid response still supersedes the earlier one, so that a device can
 * drop superseded responses before it has their target.
 */
export function validResponses(
  text: Posted,
  question: Question,
  changes: readonly Posted[],
  facts: ChatFacts,
): PostedResponse[] {
  const all = changes
    .filter((one): one is PostedResponse => one.content?.type === RESPONSE && one.content.target === text.id)
    .filter(one => mayChange(one, text) && counts(kindOf(one.content), one, facts));
  const latest = new Map<string, PostedResponse>();
  for (const response of all) {
    const key = `${personOf(facts, response.author)} ${slotOf(response.id, response.content)}`;
    if (supersedes(facts, response, latest.get(key))) latest.set(key, response);
  }
  return [...latest.values()].sort(bySignedTime).filter(response => {
    const { content } = response;
    const isAuthorized = isAmendment(content) ? mayAmend(facts, response, text) : isByVoter(facts, response);
    // Check the content hash too: with a false repeat, an author can make the target's id refer to another text.
    return content.hash === question.hash && question.allows(content) && isAuthorized;
  });
}

export function countedResponseOf(response: PostedResponse, facts: ChatFacts): CountedResponse {
  const { kind, subKey, payload, text } = response.content;
  const author = personOf(facts, response.author);
  return { kind, subKey, payload, ...(text && { text }), author, own: author === facts.self, time: response.ts };
}

function kindOf({ kind }: Response): RecordKind {
  const rules = responseKind(kind);
  return rules?.isAmendment ? 'amendment' : rules?.endsWithDeparture ? 'answer' : 'vote';
}

/** A former member's response is not tallied, or one who returns with a new key would vote twice. */
function isByVoter(facts: ChatFacts, { author, hlc }: PostedResponse): boolean {
  const person = personOf(facts, author);
  const mayVote = (key: Address): boolean => isMember(facts, key) && mayRespond(facts, key, NOW);
  return mayVote(author) || (mayVote(person) && isMember(facts, author, hlc));
}
