/** The part of an event's current state that the user may publish, and the records that already contain it. All pure. */
import type { Time } from '../../../model';
import { hex } from '../../base/bytes';
import { required } from '../../base/errors';
import { append } from '../../base/lists';
import { contentIn, type Publication, PUBLICATION, TEXT } from '../../protocol/content';
import { type ChatFacts, mayAmend, mayRespond, NOW } from '../../protocol/conversation/chat-facts';
import { textPublishedBy } from '../../protocol/conversation/publications';
import { stableIdOf } from '../../protocol/conversation/repeats';
import {
  countedResponseOf,
  type PostedResponse,
  responsesAndCopies,
  validResponses,
} from '../../protocol/conversation/responses';
import { encodePublishedResponse, type PublishedResponse, type PublishedText } from '../../protocol/publication';
import { hlcAt } from '../../protocol/records';
import type { Message } from '../../store/documents';
import { postedOf, viewOf } from '../../store/messages/stored';
import { decodeResponse, encodeAnswerCounts, eventFormat, latestEdits } from './format';
import { isOver, occurrencesOf } from './occurrences';

/** The room for responses in one message, beside the longest event. */
const MAX_RESPONSE_BYTES = 39_000;

/** A record that contains a part of an event's state: the original, or a publication. */
export type Source = Pick<Message, 'id' | 'author' | 'ts' | 'keyId'>;

export interface Snapshot {
  /** More than one only if the state exceeds the size of a message. */
  readonly publications: readonly Publication[];
  /** The sources of each part of the state. */
  readonly sources: readonly (readonly Source[])[];
  /** When the newest record with the event's text was signed. A delete of the event would be newer. */
  readonly lastPosted: Time;
}

/**
 * Takes the event and its effective amendments if the user organizes it, and the user's answers for the coming dates.
 * Returns undefined if there is nothing to publish. What is dated after `now` must wait, since readers would ignore it.
 * @param countsId a random id for the counts of the answers
 */
export function snapshotOf(message: Message, facts: ChatFacts, now: Time, countsId: string): Snapshot | undefined {
  const { content, question, disappearsAt } = viewOf(message, facts, now);
  const event = content?.type === TEXT ? eventFormat.decode(content) : undefined;
  if (!event?.isPublishable || !question || disappearsAt || message.ts > now || !mayRespond(facts, facts.self, NOW))
    return undefined;
  const [text, changes] = [postedOf(message), message.changes ?? []];
  const valid = validResponses(text, question, changes, facts).filter(({ ts }) => ts <= now);
  const counted = valid.map(one => ({ ...countedResponseOf(one, facts), published: asPublished(one) }));
  const occurrences = occurrencesOf(event, counted, !!message.publication);
  const coming = new Set(occurrences.flatMap(one => (isOver(one, now) ? [] : one.index)));
  if (coming.size === 0) return undefined;

  const original = mayAmend(facts, { author: facts.self, hlc: NOW }, text) ? originalOf(message) : undefined;
  const amendments = new Set(original && [...occurrences.flatMap(one => one.changes), ...latestEdits(counted)]);
  const responses = counted.flatMap(one => {
    const answer = one.own ? decodeResponse(event, one) : undefined;
    return amendments.has(one) || (answer?.type === 'rsvp' && coming.has(answer.index)) ? one.published : [];
  });
  if (!original && responses.length === 0) return undefined;

  const sourcesByResponse = new Map<string, Source[]>();
  const ids = new Set(responses.map(({ id }) => id));
  for (const one of responsesAndCopies(text, changes, facts))
    if (ids.has(one.id) && one.content.hash === question.hash)
      append(sourcesByResponse, fingerprintOf(asPublished(one)), one.publication ?? one);
  const textSources = [
    ...(message.publication ? [] : [message]),
    ...changes.filter(one => textPublishedBy(one, facts)?.text === message.text),
  ];
  const counts = occurrences.map(
    ({ answers, missingAnswers }) => Object.values(answers).flat().length + missingAnswers,
  );
  const answerCounts = { id: countsId, author: facts.self, ts: now, hlc: hlcAt(now), ...encodeAnswerCounts(counts) };
  return {
    publications: splitBySize(original ? [...responses, answerCounts] : responses).map(some => ({
      type: PUBLICATION,
      target: message.id,
      original,
      hash: question.hash,
      responses: some,
    })),
    sources: [
      ...(original ? [textSources] : []),
      ...responses.map(one => required(sourcesByResponse.get(fingerprintOf(one)), 'source')),
    ],
    lastPosted: Math.max(message.ts, ...textSources.map(({ ts }) => ts)),
  };
}

/** Returns an event as it was first posted, without the message that it has replied to. */
function originalOf(message: Message): PublishedText | undefined {
  const content = contentIn(message);
  if (content?.type !== TEXT) return undefined;
  const { digest, ts } = stableIdOf(message) === message.id ? message : required(content.repeats, 'attempt');
  const event = eventFormat.encode(required(eventFormat.decode(content), 'event'));
  return digest ? { author: message.author, ts, digest, ...event } : undefined;
}

function asPublished({ id, author, ts, hlc, content }: PostedResponse): PublishedResponse {
  const { kind, subKey, payload, text } = content;
  return { id, author, ts, hlc, kind, subKey, payload, text };
}

/** Omits the HLC timestamp, which a re-upload can change. */
const fingerprintOf = (response: PublishedResponse): string => hex(encodePublishedResponse({ ...response, hlc: '0' }));

function splitBySize(responses: readonly PublishedResponse[]): PublishedResponse[][] {
  const parts: PublishedResponse[][] = [];
  let room = 0;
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
