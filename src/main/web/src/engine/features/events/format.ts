/** The wire formats of an event, of the responses to it, and of a link to one of its occurrences. */
import type { Answer, ChatId, Extensions, MessageId, Time } from '../../../model';
import { base64, concat, fromUtf8, hex, Malformed, Reader, uint, unbase64, unhex, utf8 } from '../../base/bytes';
import type { ExtendedText, TextFormat } from '../../protocol/format';
import { encodeItem, findItem, findItems, NOTHING } from '../../protocol/items';
import { hash, LATEST } from '../../protocol/records';

declare module '../../../model/features' {
  interface ResponseNames {
    readonly rsvp: typeof Kind.rsvp;
    readonly eventChange: (typeof Kind)[EventChange['type']];
  }
}

export interface Period {
  readonly start: Time;
  /** The duration; 0 if the event is open-ended. */
  readonly minutes: number;
}

export interface Schedule extends Period {
  readonly place: string;
}

export interface NewEvent extends Schedule {
  readonly title: string;
  /** The number of weekly occurrences; 1 if the event does not repeat. */
  readonly count: number;
  /** The IANA time zone in which all occurrences have the same wall-clock time. */
  readonly zone: string;
}

/** An event as it was first posted. Responses move and cancel its occurrences. */
export interface CalendarEvent extends NewEvent {
  /** The text of the message, which clients without this feature show. */
  readonly text: string;
  /** Whether the event is encoded as a poll with a date, as 1.0.0-rc.1 and the Java client write it. */
  readonly isPoll?: true;
}

export const CHOICES = ['yes', 'maybe', 'no'] as const;
export type Choice = (typeof CHOICES)[number];

export interface Rsvp {
  readonly type: 'rsvp';
  readonly index: number;
  /** Undefined withdraws the answer. */
  readonly choice: Choice | undefined;
  /** The start that the user has seen when answering. */
  readonly start: Time;
}

/** The occurrences that a change applies to. */
export interface Scope {
  readonly index: number;
  readonly andFollowing: boolean;
}

export type EventChange = Scope &
  (
    | ({ readonly type: 'move' } & Period)
    | { readonly type: 'cancel'; readonly isCancelled: boolean }
    | { readonly type: 'relocate'; readonly place: string }
    | { readonly type: 'remind' }
  );

/** The occurrence that a notice or a reminder is about. */
export interface EventLink {
  readonly chat: ChatId;
  readonly event: MessageId;
  readonly index: number;
}

const Item = { poll: 11, pollDate: 12, event: 15, link: 16 } as const;
const Kind = { vote: 0, rsvp: 1, move: 2, cancel: 3, relocate: 4, remind: 5 } as const;

/** A series spans at most a year, which is how long nodes keep its message by default. */
export const MAX_OCCURRENCES = 53;
export const MAX_MINUTES = 525_600;
/** A place must fit into the payload of a response. */
export const MAX_PLACE_BYTES = 204;
const MAX_LINE_BYTES = 600;
const LINK_BYTES = 65;

const EVENT_TEXT = /^📅 ([^\n]+)\n([^\n]+)(?:\n([^\n]+))?$/;
const POLL_TEXT = /^([^\n]+)\n1\. ([^\n]+)\n2\. ([^\n]+)\n3\. ([^\n]+)$/;
const ZONE = /^[A-Za-z][\w+/-]{0,63}$/;

/** @param when the schedule in words, for clients that show only the text */
export const withText = (event: NewEvent, when: string): CalendarEvent => ({
  ...event,
  text: [`📅 ${event.title}`, when, event.place].filter(Boolean).join('\n'),
});

/** Returns undefined if `read` finds the bytes malformed, or leaves some over. */
function parse<T>(bytes: Uint8Array, read: (reader: Reader) => T): T | undefined {
  try {
    const reader = new Reader(bytes);
    const value = read(reader);
    return reader.left === 0 ? value : undefined;
  } catch (e) {
    if (e instanceof Malformed) return undefined;
    throw e;
  }
}

function readNumber(reader: Reader, bytes: number, max: number): number {
  const value = reader.uint(bytes);
  if (value > max) throw new Malformed('out of range');
  return value;
}

const readFlag = (reader: Reader): boolean => readNumber(reader, 1, 1) === 1;
const readTime = (reader: Reader): Time => readNumber(reader, 2, 0) + readNumber(reader, 6, LATEST);
const readPeriod = (reader: Reader) => ({ start: readTime(reader), minutes: readNumber(reader, 4, MAX_MINUTES) });
const encodePeriod = ({ start, minutes }: Period): Uint8Array => concat(uint(start, 8), uint(minutes, 4));

/** Returns the lines that a pattern captures; none if it does not match, or a line is too long. */
function linesOf(text: string, pattern: RegExp): string[] {
  const lines = pattern.exec(text)?.slice(1).filter(Boolean) ?? [];
  return lines.every(line => utf8(line).length <= MAX_LINE_BYTES) ? lines : [];
}

function decodeEvent(text: string, control: Uint8Array): CalendarEvent | undefined {
  const [value] = findItems(control, Item.event, 1);
  const [title, , place = ''] = linesOf(text, EVENT_TEXT);
  if (!value || !title || utf8(place).length > MAX_PLACE_BYTES) return undefined;
  const fields = parse(value, reader => ({
    ...readPeriod(reader),
    count: readNumber(reader, 1, MAX_OCCURRENCES),
    zone: fromUtf8(reader.rest()),
  }));
  return fields && fields.count > 0 && ZONE.test(fields.zone) ? { ...fields, title, place, text } : undefined;
}

function decodeDatedPoll(text: string, control: Uint8Array): CalendarEvent | undefined {
  const value = findItem(control, Item.pollDate, 12);
  const [title] = linesOf(text, POLL_TEXT);
  if (!value || !title || findItem(control, Item.poll, 1)?.[0] !== 0) return undefined;
  const period = parse(value, readPeriod);
  return period && { ...period, title, place: '', count: 1, zone: 'UTC', text, isPoll: true };
}

const encodeItems = (event: CalendarEvent): Uint8Array =>
  event.isPoll
    ? concat(encodeItem(Item.poll, uint(0, 1)), encodeItem(Item.pollDate, encodePeriod(event)))
    : encodeItem(Item.event, concat(encodePeriod(event), uint(event.count, 1), utf8(event.zone)));

const hashOfEvent = (event: CalendarEvent): string =>
  hex(
    event.isPoll
      ? hash('parley/poll/1', uint(2, 1), encodePeriod(event), utf8(event.text))
      : hash('parley/event/1', encodeItems(event), utf8(event.text)),
  );

/** One bit for each choice, as in a vote. */
const maskOf = (choice: Choice | undefined): number => (choice ? 1 << CHOICES.indexOf(choice) : 0);

function readChoice(reader: Reader): Choice | undefined {
  const mask = reader.uint(2);
  const choice = CHOICES.find(one => maskOf(one) === mask);
  if (mask !== maskOf(choice)) throw new Malformed('not a choice');
  return choice;
}

export function encodeRsvp(
  event: CalendarEvent,
  { index, start }: Pick<Rsvp, 'index' | 'start'>,
  choice: Choice | undefined,
): Answer {
  const mask = uint(maskOf(choice), 2);
  // The author of a dated poll may count only votes.
  if (event.isPoll && start === event.start) return { kind: Kind.vote, subKey: '', payload: hex(mask) };
  return { kind: Kind.rsvp, subKey: hex(uint(index, 1)), payload: hex(concat(mask, uint(start, 8))) };
}

function payloadOf(change: EventChange): Uint8Array {
  switch (change.type) {
    case 'move':
      return encodePeriod(change);
    case 'cancel':
      return uint(Number(change.isCancelled), 1);
    case 'relocate':
      return utf8(change.place);
    case 'remind':
      return NOTHING;
  }
}

export const encodeChange = (change: EventChange): Answer => ({
  kind: Kind[change.type],
  subKey: hex(Uint8Array.of(change.index, Number(change.andFollowing))),
  payload: hex(payloadOf(change)),
});

const readPlace = (reader: Reader): string => fromUtf8(reader.take(Math.min(reader.left, MAX_PLACE_BYTES)));

/** Returns undefined if the response is malformed, or names an occurrence that the event does not have. */
export function decodeResponse(
  event: CalendarEvent,
  { kind, subKey, payload }: Answer,
): Rsvp | EventChange | undefined {
  const readIndex = (key: Reader): number => readNumber(key, 1, event.count - 1);
  const readScope = (key: Reader): Scope => ({ index: readIndex(key), andFollowing: readFlag(key) });
  const read = (key: Reader, value: Reader): Rsvp | EventChange | undefined => {
    switch (kind) {
      case Kind.vote:
        return event.isPoll && { type: 'rsvp', index: 0, choice: readChoice(value), start: event.start };
      case Kind.rsvp:
        return { type: 'rsvp', index: readIndex(key), choice: readChoice(value), start: readTime(value) };
      case Kind.move:
        return { type: 'move', ...readScope(key), ...readPeriod(value) };
      case Kind.cancel:
        return { type: 'cancel', ...readScope(key), isCancelled: readFlag(value) };
      case Kind.relocate:
        return { type: 'relocate', ...readScope(key), place: readPlace(value) };
      case Kind.remind:
        return { type: 'remind', ...readScope(key) };
      default:
        return undefined;
    }
  };
  return parse(unhex(subKey), key => parse(unhex(payload), value => read(key, value)));
}

const CHANGE = { name: 'eventChange', isAmendment: true } as const;

export const eventFormat: TextFormat<CalendarEvent> = {
  decode({ text, extensions, files }) {
    if (!extensions || files?.length) return undefined;
    const control = unbase64(extensions);
    return decodeDatedPoll(text, control) ?? decodeEvent(text, control);
  },
  encode: event => ({ text: event.text, extensions: base64(encodeItems(event)) }),
  preview: ({ title }) => `📅 ${title}`,
  isEditable: false,
  responses: {
    kinds: {
      [Kind.rsvp]: { name: 'rsvp' },
      [Kind.move]: CHANGE,
      [Kind.cancel]: CHANGE,
      [Kind.relocate]: CHANGE,
      [Kind.remind]: CHANGE,
    },
    hash: hashOfEvent,
    allows: (event, answer) => decodeResponse(event, answer) !== undefined,
  },
};

export const encodeLink = ({ chat, event, index }: EventLink): Extensions =>
  base64(encodeItem(Item.link, concat(unhex(chat), unhex(event), uint(index, 1))));

export function decodeLink({ extensions = '' }: ExtendedText): EventLink | undefined {
  const value = findItem(unbase64(extensions), Item.link, LINK_BYTES);
  return (
    value &&
    parse(value, reader => ({ chat: hex(reader.take(32)), event: hex(reader.take(32)), index: reader.uint(1) }))
  );
}
