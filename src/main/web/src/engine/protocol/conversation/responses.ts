/** The responses to one text: a last-write-wins register for each person, kind and sub-key. */
import type { Address, CountedResponse, MessageId } from '../../../model';
import { append } from '../../base/lists';
import { type Content, type Publication, PUBLICATION, type Response, RESPONSE, targetsOf } from '../content';
import { type Question, responseKind } from '../extensions';
import {
  type ChatFacts,
  isAfterRetirement,
  isHidden,
  isMember,
  isPurged,
  mayAmend,
  mayRespond,
  NOW,
  personOf,
  supersedes,
} from './chat-facts';
import { bySignedTime, compareIds, mayChange, type Posted } from './posted';

/** The maximum number of responses per author and target. Weekly responses reach it after more than nine years. */
export const MAX_RESPONSES = 512;

export const isAmendment = (content: Content | undefined): boolean =>
  content?.type === RESPONSE && responseKind(content.kind)?.isAmendment === true;

const isPublishedByOrganizers = (response: Response): boolean =>
  isAmendment(response) || responseKind(response.kind)?.isAttestation === true;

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

/** A response, or its copy in a publication. */
export interface PostedResponse extends Posted {
  readonly content: Response;
  readonly publication?: Posted;
}

/**
 * Is equal for a response and its true copies. The id alone is only the publisher's claim, and a re-upload can change
 * the HLC timestamp.
 */
export const fingerprintOf = (
  { id, author, ts }: Pick<Posted, 'id' | 'author' | 'ts'>,
  { hash, kind, subKey, payload, text = '' }: Omit<Response, 'type' | 'target'>,
): string => [id, author, ts, hash, kind, subKey, payload, text].join();

/** The last-write-wins order. Only a false copy has the time and the id of another response. */
const byTimeAndContent = (a: PostedResponse, b: PostedResponse): number =>
  bySignedTime(a, b) || compareIds(fingerprintOf(a, a.content), fingerprintOf(b, b.content));

/** Returns the responses to a text, followed by the copies that their publishers were authorized to make. */
export function responsesAndCopies(text: Posted, changes: readonly Posted[], facts: ChatFacts): PostedResponse[] {
  const relevant = changes.filter(one => targetsOf(one.content).includes(text.id) && mayChange(one, text));
  const publications = relevant.filter(({ type }) => type === PUBLICATION).sort(bySignedTime);
  return [
    ...relevant.filter((one): one is PostedResponse => one.content?.type === RESPONSE),
    ...publications.flatMap(one => copiesIn(one, text, facts)),
  ];
}

/** Whoever may amend a text may publish amendments and attestations. Only a person herself may repeat her answers. */
function copiesIn(publication: Posted, text: Posted, facts: ChatFacts): PostedResponse[] {
  const { target, hash, responses } = publication.content as Publication;
  const isOrganizer = mayAmend(facts, publication, text);
  const isOwn = (key: Address): boolean => (facts.roster?.people.chain(key) ?? [key]).includes(publication.author);
  return (
    responses
      .map(({ id, author, ts, hlc, ...answer }): PostedResponse => {
        const content: Response = { type: RESPONSE, target, hash, ...answer };
        return { id, author, ts, hlc, type: RESPONSE, encrypted: publication.encrypted, content, publication };
      })
      // No node has checked the time of a copy, and one from the future would win against every later response.
      .filter(copy => copy.ts <= publication.ts && !isAfterRetirement(facts, copy))
      .filter(copy => (isPublishedByOrganizers(copy.content) ? isOrganizer : isOwn(copy.author)))
  );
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
  const all = responsesAndCopies(text, changes, facts);
  const hasCopies = all.some(one => one.publication);
  const originals = new Set(
    hasCopies ? all.flatMap(one => (one.publication ? [] : fingerprintOf(one, one.content))) : [],
  );
  const latest = new Map<string, PostedResponse>();
  for (const response of all) {
    const { id, author, hlc, content, publication } = response;
    const fingerprint = publication ? fingerprintOf(response, content) : id;
    if (publication && originals.has(fingerprint)) continue;
    // Copies of an amendment that differ count separately, even if they claim the same id.
    const slot = isAmendment(content) ? `${fingerprint} ${hlc}` : slotOf(id, content);
    const key = `${personOf(facts, author)} ${slot}`;
    if (supersedes(facts, response, latest.get(key))) latest.set(key, response);
  }
  return [...latest.values()].sort(byTimeAndContent).filter(response => {
    const { content } = response;
    const isAuthorized = isAmendment(content) ? mayAmend(facts, response, text) : isCounted(facts, response);
    // Check the content hash too: with a false repeat, an author can make the target's id refer to another text.
    return content.hash === question.hash && question.allows(content) && isAuthorized;
  });
}

/** Attributes the copy of an amendment to its publisher, since this device has verified only her signature. */
export function countedResponseOf(response: PostedResponse, facts: ChatFacts): CountedResponse {
  const { content, publication, ts: time } = response;
  const { kind, subKey, payload, text } = content;
  const author = personOf(facts, (publication && isAmendment(content) ? publication : response).author);
  const own = author === facts.self;
  return {
    kind,
    subKey,
    payload,
    ...(text && { text }),
    author,
    own,
    time,
    ...(publication && { isCopy: true }),
  };
}

/** Whether a response is tallied. That of a former member is not, or one who returns with a new key would vote twice. */
function isCounted(facts: ChatFacts, response: PostedResponse): boolean {
  const { author, hlc, content } = response;
  const person = personOf(facts, author);
  if (isHidden(facts, person) || isPurged(facts, response)) return false;
  if (responseKind(content.kind)?.endsWithDeparture && facts.roster?.hasDeparted(author)) return false;
  const mayVote = (key: Address): boolean => isMember(facts, key) && mayRespond(facts, key, NOW);
  return mayVote(author) || (mayVote(person) && isMember(facts, author, hlc));
}
