/** The wire formats of an event, of the responses to it, and of a link to one of its occurrences. */
import type { Answer, ChatId, Extensions, MessageId, Time } from '../../../model';
import { base64, concat, fromUtf8, hex, Malformed, Reader, uint, unbase64, unhex, utf8 } from '../../base/bytes';
import { DAY, HOUR, MINUTE } from '../../base/time';
import type { ExtendedText, TextFormat } from '../../protocol/format';
import { encodeItem, findItem, findItems, NOTHING } from '../../protocol/items';
import { clean } from '../../protocol/names';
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
  readonly description?: string;
  /** The number of weekly occurrences; 1 if the event does not repeat. */
  readonly count: number;
  /** The IANA time zone in which all occurrences have the same wall-clock time. */
  readonly zone: string;
}

/** An event with its first schedule. Responses move and cancel its occurrences. */
export interface CalendarEvent extends NewEvent {
  /** The text of the message, which clients without this feature show. */
  readonly text: string;
}

export const CHOICES = ['yes', 'maybe', 'no'] as const;
export type Choice = (typeof CHOICES)[number];

/** Stands for an answer's author among the names of the people whom she answers for. */
export const AUTHOR = '';

/** The people whom a member answers for: `AUTHOR`, and the names of those who need no account, such as her children. */
export type Party = readonly string[];

/** One choice for one date. */
interface Rsvp {
  readonly type: 'rsvp';
  readonly index: number;
  /** The start that the user has seen when answering. */
  readonly start: Time;
  /** Undefined withdraws the answer. */
  readonly choice: Choice | undefined;
  /** The people whom the choice is for. */
  readonly names: Party;
}

/** Says whom its author answers for. */
interface PartyStatement {
  readonly type: 'party';
  readonly names: Party;
}

/** The occurrences that a change applies to. */
export interface Scope {
  readonly index: number;
  readonly andFollowing: boolean;
}

export type EventChange = Scope &
  (
    | ({ readonly type: 'move' } & Period)
    | { readonly type: 'cancel'; readonly isCancelled: boolean; readonly reason?: string }
    | { readonly type: 'relocate'; readonly place: string }
    | { readonly type: 'remind' }
  );

/** New words for the whole event. */
export interface EventEdit {
  readonly type: 'title' | 'description';
  readonly text: string;
}

type EventResponse = Rsvp | PartyStatement | EventChange | EventEdit;

/** The occurrence that a notice or a reminder is about. */
export interface EventLink {
  readonly chat: ChatId;
  readonly event: MessageId;
  readonly index: number;
}

const Item = { event: 15, link: 16 } as const;
const Kind = {
  rsvp: 1,
  move: 2,
  cancel: 3,
  relocate: 4,
  remind: 5,
  title: 8,
  description: 9,
} as const;

/** A series spans at most a year. */
export const MAX_OCCURRENCES = 53;
export const MAX_MINUTES = 525_600;
/** A place must fit into the payload of a response. */
export const MAX_PLACE_BYTES = 204;
export const MAX_LINE_BYTES = 600;
export const MAX_DESCRIPTION_BYTES = 3_000;
export const MAX_OTHERS = 8;
/** The bit in an answer's mask that leaves its author out. */
const WITHOUT_AUTHOR = 8;
const TAG_BYTES = 8;
const LINK_BYTES = 65;
/** How long an occurrence without an end stays among the upcoming ones. */
const OPEN_END_MS = 3 * HOUR;

const EVENT_TEXT = /^📅 ([^\n]+)\n([^\n]+)(?:\n([^\n]+))?$/;
const ZONE = /^[A-Za-z][\w+/-]{0,63}$/;

/** @param when the schedule in words, for clients that show only the text */
export function withText(event: Omit<CalendarEvent, 'text'>, when: string): CalendarEvent {
  const { title, place, description } = event;
  return { ...event, text: [`📅 ${title}`, when, place, description && `\n${description}`].filter(Boolean).join('\n') };
}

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

const fits = (text: string, bytes: number): boolean => utf8(text).length <= bytes;

/** Returns the title, the time and the place; none if they are malformed or too long. */
function linesOf(text: string): string[] {
  const lines = EVENT_TEXT.exec(text)?.slice(1).filter(Boolean) ?? [];
  return lines.every(line => fits(line, MAX_LINE_BYTES)) ? lines : [];
}

function decodeEvent(text: string, control: Uint8Array): CalendarEvent | undefined {
  const [value] = findItems(control, Item.event, 1);
  const [head = '', description = ''] = text.split(/\n\n(.+)/s);
  const [title, , place = ''] = linesOf(head);
  if (!value || !title || !fits(place, MAX_PLACE_BYTES) || !fits(description, MAX_DESCRIPTION_BYTES)) return undefined;
  const fields = parse(value, reader => ({
    ...readPeriod(reader),
    count: readNumber(reader, 1, MAX_OCCURRENCES),
    zone: fromUtf8(reader.rest()),
  }));
  if (!fields?.count || !ZONE.test(fields.zone)) return undefined;
  return { ...fields, title, place, text, ...(description && { description }) };
}

const encodeItems = (event: CalendarEvent): Uint8Array =>
  encodeItem(Item.event, concat(encodePeriod(event), uint(event.count, 1), utf8(event.zone)));

export const hashOfEvent = (event: CalendarEvent): string =>
  hex(hash('parley/event/1', encodeItems(event), utf8(event.text)));

/** One bit for each choice. */
const maskOf = (choice: Choice | undefined): number => (choice ? 1 << CHOICES.indexOf(choice) : 0);

function readAnswer(reader: Reader, text: string): Pick<Rsvp, 'choice' | 'names'> {
  const mask = reader.uint(2);
  const others = text.split('\n').filter(clean);
  const names = mask & WITHOUT_AUTHOR ? others : [AUTHOR, ...others];
  const choice = CHOICES.find(one => mask & maskOf(one));
  if ((mask & ~WITHOUT_AUTHOR) !== maskOf(choice)) throw new Malformed('not a choice');
  if (others.length > MAX_OTHERS || names.length === 0) throw new Malformed('not a party');
  return { choice, names };
}

export const othersIn = (party: Iterable<string>): string[] => [...party].filter(name => name !== AUTHOR);

/** Names that are equal in this form are one person. */
export const normalizedName = (name: string): string => clean(name).normalize('NFC').toLowerCase();

function encodeAnswer(choice: Choice | undefined, names: Party, subKey: Uint8Array, rest: Uint8Array): Answer {
  const mask = uint(maskOf(choice) | (names.includes(AUTHOR) ? 0 : WITHOUT_AUTHOR), 2);
  const text = othersIn(names).join('\n');
  return { kind: Kind.rsvp, subKey: hex(subKey), payload: hex(concat(mask, rest)), ...(text && { text }) };
}

/** @param name one of a party that has others in it; undefined if the user answers only for herself */
export function encodeRsvp(
  { index, start }: Pick<Rsvp, 'index' | 'start'>,
  choice: Choice | undefined,
  name?: string,
): Answer {
  const tag = name === undefined ? NOTHING : hash('parley/name/1', utf8(normalizedName(name))).slice(0, TAG_BYTES);
  return encodeAnswer(choice, [name ?? AUTHOR], concat(uint(index, 1), tag), uint(start, 8));
}

export const encodeParty = (party: Party): Answer => encodeAnswer(undefined, party, NOTHING, NOTHING);

/** Whether a response that an event accepts names its author's whole party: a statement, or an answer without a tag. */
export const namesParty = ({ kind, subKey }: Answer): boolean => kind === Kind.rsvp && unhex(subKey).length <= 1;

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
  ...(change.type === 'cancel' && change.reason && { text: change.reason }),
});

export const encodeEdit = ({ type, text }: EventEdit): Answer => ({ kind: Kind[type], subKey: '', payload: '', text });

const readPlace = (reader: Reader): string => fromUtf8(reader.take(Math.min(reader.left, MAX_PLACE_BYTES)));

/** The limits for the text of a response, by its kind. The other kinds have no text. */
const MAX_TEXT_BYTES: Readonly<Record<number, number>> = {
  [Kind.rsvp]: MAX_LINE_BYTES,
  [Kind.cancel]: MAX_LINE_BYTES,
  [Kind.title]: MAX_LINE_BYTES,
  [Kind.description]: MAX_DESCRIPTION_BYTES,
};

/** Returns undefined if the response is malformed, or names an occurrence that the event does not have. */
export function decodeResponse(
  event: CalendarEvent,
  { kind, subKey, payload, text = '' }: Answer,
): EventResponse | undefined {
  if (!fits(text, MAX_TEXT_BYTES[kind] ?? 0)) return undefined;
  const readIndex = (key: Reader): number => readNumber(key, 1, event.count - 1);
  const readScope = (key: Reader): Scope => ({ index: readIndex(key), andFollowing: readFlag(key) });
  const read = (key: Reader, value: Reader): EventResponse | undefined => {
    switch (kind) {
      case Kind.rsvp: {
        const answer = readAnswer(value, text);
        if (key.left === 0) return answer.choice ? undefined : { type: 'party', names: answer.names };
        const index = readIndex(key);
        // The tag only keeps the author's answers for different people from replacing each other.
        if (key.left > 0) key.take(TAG_BYTES);
        return { type: 'rsvp', index, ...answer, start: readTime(value) };
      }
      case Kind.move:
        return { type: 'move', ...readScope(key), ...readPeriod(value) };
      case Kind.cancel:
        return { type: 'cancel', ...readScope(key), isCancelled: readFlag(value), ...(text && { reason: text }) };
      case Kind.relocate:
        return { type: 'relocate', ...readScope(key), place: readPlace(value) };
      case Kind.remind:
        return { type: 'remind', ...readScope(key) };
      case Kind.title:
        return text && !text.includes('\n') ? { type: 'title', text } : undefined;
      case Kind.description:
        return { type: 'description', text };
      default:
        return undefined;
    }
  };
  return parse(unhex(subKey), key => parse(unhex(payload), value => read(key, value)));
}

/** Returns the responses that give an event its current title and description, if it was edited. */
export const latestEdits = <T extends Answer>(responses: readonly T[]): T[] =>
  [Kind.title, Kind.description].flatMap(kind => responses.findLast(one => one.kind === kind) ?? []);

export const editTypeOf = ({ kind }: Answer): EventEdit['type'] => (kind === Kind.title ? 'title' : 'description');

function withEdit(event: CalendarEvent, edit: Answer): CalendarEvent {
  const { text = '' } = edit;
  const [, when = ''] = event.text.split('\n');
  return withText({ ...event, [editTypeOf(edit)]: text }, when);
}

const withEdits = (event: CalendarEvent, responses: readonly Answer[]): CalendarEvent =>
  latestEdits(responses).reduce(withEdit, event);

export const endOf = ({ start, minutes }: Period): Time => start + (minutes * MINUTE || OPEN_END_MS);

/** Returns an upper bound for the end of an event's last occurrence, without expanding the series. */
export function endBoundOf(event: CalendarEvent, responses: readonly Answer[] = []): Time {
  const moves = responses.flatMap(response => {
    const change = decodeResponse(event, response);
    return change?.type === 'move' ? change : [];
  });
  const ends = [event, ...moves].map(endOf);
  return ends.reduce((a, b) => Math.max(a, b)) + (event.count - 1) * 7 * DAY + DAY;
}

const CHANGE = { name: 'eventChange', isAmendment: true } as const;

export const eventFormat: TextFormat<CalendarEvent> = {
  decode({ text, extensions, files }) {
    if (!extensions || files?.length) return undefined;
    return decodeEvent(text, unbase64(extensions));
  },
  encode: event => ({ text: event.text, extensions: base64(encodeItems(event)) }),
  preview: ({ title }) => `📅 ${title}`,
  isEditable: false,
  responses: {
    kinds: {
      [Kind.rsvp]: { name: 'rsvp', endsWithDeparture: true },
      [Kind.move]: CHANGE,
      [Kind.cancel]: CHANGE,
      [Kind.relocate]: CHANGE,
      [Kind.remind]: CHANGE,
      [Kind.title]: CHANGE,
      [Kind.description]: CHANGE,
    },
    hash: hashOfEvent,
    allows: (event, answer) => decodeResponse(event, answer) !== undefined,
    amend: withEdits,
  },
};

/** Decodes an event with its current title and description, whoever has changed them. */
export function currentEventOf(text: ExtendedText, responses: readonly Answer[] = []): CalendarEvent | undefined {
  const event = eventFormat.decode(text);
  return event && withEdits(event, responses);
}

export const encodeLink = ({ chat, event, index }: EventLink): Extensions =>
  base64(encodeItem(Item.link, concat(unhex(chat), unhex(event), uint(index, 1))));

export function decodeLink({ extensions = '' }: ExtendedText): EventLink | undefined {
  const value = findItem(unbase64(extensions), Item.link, LINK_BYTES);
  return (
    value &&
    parse(value, reader => ({ chat: hex(reader.take(32)), event: hex(reader.take(32)), index: reader.uint(1) }))
  );
}
