/** The part of an event's current state that the user may publish, and the records that already contain it. All pure. */
import type { Address, CountedResponse, Time } from '../../../model';
import { required } from '../../base/errors';
import { append } from '../../base/lists';
import { HOUR } from '../../base/time';
import { contentIn, type Publication, PUBLICATION, TEXT } from '../../protocol/content';
import { type ChatFacts, isMember, mayAmend, mayRespond, NOW } from '../../protocol/conversation/chat-facts';
import { MAX_PUBLICATIONS, textPublishedBy } from '../../protocol/conversation/publications';
import { stableIdOf } from '../../protocol/conversation/repeats';
import {
  countedResponseOf,
  fingerprintOf,
  type PostedResponse,
  responsesAndCopies,
  validResponses,
} from '../../protocol/conversation/responses';
import { encodePublishedResponse, type PublishedResponse, type PublishedText } from '../../protocol/publication';
import { compareHlc } from '../../protocol/records';
import type { Change, Message } from '../../store/documents';
import { postedOf, viewOf } from '../../store/messages/stored';
import { type CalendarEvent, decodeResponse, encodeAttestation, eventFormat, latestEdits } from './format';
import { isOver, occurrencesOf } from './occurrences';

/** The room for responses in one message, beside the longest event. */
const MAX_RESPONSE_BYTES = 39_000;

/** A record that contains a part of an event's state: the original, or a publication. */
export type Source = Pick<Message, 'id' | 'author' | 'ts' | 'hlc' | 'keyId'>;

export interface Snapshot {
  /** More than one only if the state exceeds the size of a message. */
  readonly publications: readonly Publication[];
  /** The sources of each part of the state. */
  readonly sources: readonly (readonly Source[])[];
  /** Only for a member who cannot publish the event: her request for it, and the records that make that needless. */
  readonly request?: { readonly publication: Publication; readonly sources: readonly Source[] } | undefined;
  /** When the newest record with the event's text was signed. A delete of the event would be newer. */
  readonly lastPosted: Time;
}

/**
 * Takes the event and its effective amendments if the user organizes it, and the user's answers for the coming dates.
 * Returns undefined if the event is not published. What is dated after `now` must wait, since readers would ignore it.
 */
export function snapshotOf(message: Message, facts: ChatFacts, now: Time): Snapshot | undefined {
  const { content, question, disappearsAt } = viewOf(message, facts, now);
  const event = content?.type === TEXT ? eventFormat.decode(content) : undefined;
  if (!event?.isPublishable || !question || disappearsAt || !mayRespond(facts, facts.self, NOW)) return undefined;
  const [text, changes] = [postedOf(message), message.changes ?? []];
  const valid = validResponses(text, question, changes, facts).filter(({ ts }) => ts <= now);
  const counted = valid.map(one => ({ ...countedResponseOf(one, facts), published: asPublished(one) }));
  const occurrences = occurrencesOf(event, counted);
  const coming = new Set(occurrences.flatMap(one => (isOver(one, now) ? [] : one.index)));
  if (coming.size === 0) return undefined;

  const original = mayAmend(facts, { author: facts.self, hlc: NOW }, text) ? originalOf(message) : undefined;
  const amendments = new Set(original && [...occurrences.flatMap(one => one.changes), ...latestEdits(counted)]);
  // These include the withdrawn answers, since a member who was away may have the earlier ones.
  const answers = counted.flatMap(one => {
    const answer = decodeResponse(event, one);
    return answer?.type === 'rsvp' && coming.has(answer.index) ? { ...one, index: answer.index } : [];
  });
  const responses = [...counted.filter(one => amendments.has(one)), ...answers.filter(({ own }) => own)].map(
    one => one.published,
  );

  const sourcesOf = indexSources(responsesAndCopies(text, changes, facts), question.hash);
  const sources = responses.map(sourcesOf);
  const byOrganizers = changes.filter(one => textPublishedBy(one, facts));
  const requests = changes.filter(one => isRequest(one) && isMember(facts, one.author));
  if (original) {
    sources.push(sourcesOfText(message, original, facts, now));
    // A member who cannot read an answer needs a later attestation, to know that it is missing.
    for (const { published, time } of answers)
      sources.push([...sourcesOf(published), ...byOrganizers.filter(({ ts }) => ts >= time)]);
    responses.push(...attestationsOf(event, counted, coming));
  }
  const header = { type: PUBLICATION, target: message.id, original, hash: question.hash } as const;
  const ownRequests = requests.filter(({ author }) => author === facts.self);
  return {
    // Readers keep only so many parts. The last ones have attestations, whose loss costs only a notice.
    publications: splitBySize(responses)
      .slice(0, MAX_PUBLICATIONS)
      .map(some => ({ ...header, responses: some })),
    sources: original ? sources.map(ofPart => ofPart.filter(one => isAfterAll(requests, one))) : sources,
    request: original
      ? undefined
      : { publication: { ...header, responses: [] }, sources: [message, ...byOrganizers, ...ownRequests] },
    lastPosted: Math.max(message.ts, ...byOrganizers.map(({ ts }) => ts)),
  };
}

/** An empty publication asks the organizers to publish the event. */
const isRequest = ({ content }: Change): boolean =>
  content.type === PUBLICATION && !content.original && content.responses.length === 0;

const isAfterAll = (others: readonly Source[], { hlc }: Source): boolean =>
  others.every(other => compareHlc(hlc, other.hlc) > 0);

/**
 * Returns an attestation for each person who has answered for a coming date. It has the id and the times of her latest
 * answer, so that the rules for purges and retired keys apply to it, and all organizers publish the same.
 */
function attestationsOf(
  event: CalendarEvent,
  responses: readonly (CountedResponse & { readonly published: PublishedResponse })[],
  coming: ReadonlySet<number>,
): PublishedResponse[] {
  const byPerson = new Map<Address, { latest: PublishedResponse; indexes: readonly number[] }>();
  for (const response of responses) {
    const value = required(decodeResponse(event, response), 'response');
    if (value.type !== 'rsvp' && value.type !== 'attestation') continue;
    const indexes = value.type === 'rsvp' ? [value.index] : value.indexes;
    const earlier = byPerson.get(response.author)?.indexes ?? [];
    byPerson.set(response.author, { latest: response.published, indexes: [...earlier, ...indexes] });
  }
  return [...byPerson.values()]
    .filter(({ indexes }) => indexes.some(index => coming.has(index)))
    .map(({ latest: { id, author, ts, hlc }, indexes }) => ({ id, author, ts, hlc, ...encodeAttestation(indexes) }));
}

/** Returns a lookup of the records that contain a response. */
function indexSources(all: readonly PostedResponse[], hash: string): (response: PublishedResponse) => Source[] {
  const sources = new Map<string, Source[]>();
  for (const one of all) append(sources, fingerprintOf(one, one.content), one.publication ?? one);
  return response => required(sources.get(fingerprintOf(response, { ...response, hash })), 'source');
}

/**
 * Returns the records with an event's text. A newcomer shows the latest publication, so one with other words outdates the
 * earlier records. It does so only after an hour, or two devices that disagree would publish without end.
 */
function sourcesOfText(message: Message, original: PublishedText, facts: ChatFacts, now: Time): Source[] {
  const sources: Source[] = message.publication ? [] : [message];
  let lastFalse = 0;
  for (const change of message.changes ?? []) {
    const published = textPublishedBy(change, facts);
    if (published?.text === original.text && published.extensions === original.extensions) sources.push(change);
    else if (published) lastFalse = Math.max(lastFalse, change.ts);
  }
  return sources.filter(({ ts }) => ts > Math.min(lastFalse, now - HOUR));
}

/** Returns an event as it was first posted, without the message that it has replied to. */
function originalOf(message: Message): PublishedText | undefined {
  const content = message.changes?.find(({ id }) => id === message.publication?.id)?.content ?? contentIn(message);
  if (content?.type === PUBLICATION) return content.original && { ...content.original, extensions: message.control };
  if (content?.type !== TEXT) return undefined;
  const { digest, ts } = stableIdOf(message) === message.id ? message : required(content.repeats, 'attempt');
  const event = eventFormat.encode(required(eventFormat.decode(content), 'event'));
  return digest ? { author: message.author, ts, digest, ...event } : undefined;
}

function asPublished({ id, author, ts, hlc, content }: PostedResponse): PublishedResponse {
  const { kind, subKey, payload, text } = content;
  return { id, author, ts, hlc, kind, subKey, payload, text };
}

/** Returns at least one part, since an event without responses is published too. */
function splitBySize(responses: readonly PublishedResponse[]): PublishedResponse[][] {
  const parts: PublishedResponse[][] = [[]];
  let room = MAX_RESPONSE_BYTES;
  for (const response of responses) {
    const { length } = encodePublishedResponse(response);
    if (length > room) {
      parts.push([]);
      room = MAX_RESPONSE_BYTES;
    }
    required(parts.at(-1), 'part').push(response);
    room -= length;
  }
  return parts;
}
