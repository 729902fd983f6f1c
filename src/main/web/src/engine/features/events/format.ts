/** The wire formats of an event, of the responses to it, and of a reminder. */
import type { Answer, ChatId, MessageId, Time } from '../../../model';
import { base64, concat, fromUtf8, hex, Malformed, Reader, uint, unbase64, unhex, utf8 } from '../../base/bytes';
import type { TextFormat } from '../../protocol/format';
import { encodeItem, findItem, findItems } from '../../protocol/items';
import { hash, LATEST } from '../../protocol/records';

declare module '../../../model/features' {
  interface ResponseNames {
    readonly rsvp: typeof Kind.rsvp;
    readonly eventChange: typeof Kind.move | typeof Kind.cancel;
  }
}

export interface Schedule {
  readonly start: Time;
  /** The duration; 0 if the event is open-ended. */
  readonly minutes: number;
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
  (({ readonly type: 'move' } & Schedule) | { readonly type: 'cancel'; readonly isCancelled: boolean });

/** A private text that asks its reader to answer for one occurrence. */
export interface Reminder {
  readonly text: string;
  readonly chat: ChatId;
  readonly event: MessageId;
  readonly index: number;
}

const Item = { poll: 11, pollDate: 12, event: 15, reminder: 16 } as const;
const Kind = { vote: 0, rsvp: 1, move: 2, cancel: 3 } as const;

/** A series spans at most a year, which is how long nodes keep its message by default. */
export const MAX_OCCURRENCES = 53;
export const MAX_MINUTES = 525_600;
/** A place must fit into the payload of a move. */
export const MAX_PLACE_BYTES = 204;
const MAX_LINE_BYTES = 600;
const REMINDER_BYTES = 65;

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
const encodePeriod = ({ start, minutes }: Schedule): Uint8Array => concat(uint(start, 8), uint(minutes, 4));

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

export const encodeChange = (change: EventChange): Answer => ({
  kind: Kind[change.type],
  subKey: hex(Uint8Array.of(change.index, Number(change.andFollowing))),
  payload: hex(
    change.type === 'move' ? concat(encodePeriod(change), utf8(change.place)) : uint(Number(change.isCancelled), 1),
  ),
});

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
        return {
          type: 'move',
          ...readScope(key),
          ...readPeriod(value),
          place: fromUtf8(value.take(Math.min(value.left, MAX_PLACE_BYTES))),
        };
      case Kind.cancel:
        return { type: 'cancel', ...readScope(key), isCancelled: readFlag(value) };
      default:
        return undefined;
    }
  };
  return parse(unhex(subKey), key => parse(unhex(payload), value => read(key, value)));
}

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
      [Kind.move]: { name: 'eventChange', isAmendment: true },
      [Kind.cancel]: { name: 'eventChange', isAmendment: true },
    },
    hash: hashOfEvent,
    allows: (event, answer) => decodeResponse(event, answer) !== undefined,
  },
};

export const reminderFormat: TextFormat<Reminder> = {
  decode({ text, extensions, files }) {
    const value =
      extensions && !files?.length ? findItem(unbase64(extensions), Item.reminder, REMINDER_BYTES) : undefined;
    return (
      value &&
      parse(value, reader => ({ text, chat: hex(reader.take(32)), event: hex(reader.take(32)), index: reader.uint(1) }))
    );
  },
  encode: ({ text, chat, event, index }) => ({
    text,
    extensions: base64(encodeItem(Item.reminder, concat(unhex(chat), unhex(event), uint(index, 1)))),
  }),
  preview: ({ text }) => text,
  isEditable: false,
};
