/** The wire format of a poll: a text with the question and numbered options, and one or two items. */
import type { Answer, Time } from '../../../model';
import { base64, concat, hex, Reader, uint, unbase64, utf8 } from '../../base/bytes';
import type { TextFormat } from '../../protocol/format';
import { encodeItem, findItem, NOTHING } from '../../protocol/items';
import { hash, LATEST } from '../../protocol/records';

declare module '../../../model/features' {
  interface ResponseNames {
    readonly vote: typeof VOTE;
  }
}

export interface Poll {
  /** The question. Like each option, it is one line of 1 to 600 bytes. */
  readonly question: string;
  /** The 2 to 12 options. For an event they mean yes, maybe and no, whatever their text. */
  readonly options: readonly string[];
  /** Whether the poll is multiple-choice. */
  readonly several: boolean;
  readonly event?: PollEvent;
}

export interface PollEvent {
  readonly start: Time;
  /** The event's duration; 0 if it is open-ended. */
  readonly minutes: number;
}

const Item = { poll: 11, event: 12 } as const;
/** The response kind. Its sub-key is empty, and its payload a bit mask of the chosen options. */
const VOTE = 0;
const MASK_BYTES = 2;

export const MAX_OPTIONS = 12;
/** The maximum length of the question and of each option. */
const MAX_LINE_BYTES = 600;
/** The maximum duration of an event: one year. */
export const MAX_EVENT_MINUTES = 525_600;
/** An event's options are yes, maybe and no. */
const EVENT_OPTIONS = 3;

const numberOf = (option: number): string => `${option + 1}. `;

/** Renders a poll as text, which is also the fallback for clients without poll support. */
export const pollText = ({ question, options }: Poll): string =>
  [question, ...options.map((option, index) => numberOf(index) + option)].join('\n');

const encodeEvent = ({ start, minutes }: PollEvent): Uint8Array => concat(uint(start, 8), uint(minutes, 4));

/** Hashes a poll's content. A vote is valid only if it carries this hash. */
export function hashOfPoll(poll: Poll): string {
  const form = poll.event ? concat(uint(2, 1), encodeEvent(poll.event)) : uint(Number(poll.several), 1);
  return hex(hash('parley/poll/1', form, utf8(pollText(poll))));
}

const encodePoll = ({ several, event }: Poll): Uint8Array =>
  concat(encodeItem(Item.poll, uint(Number(several), 1)), event ? encodeItem(Item.event, encodeEvent(event)) : NOTHING);

/** Decodes a poll; undefined if the message is not a well-formed poll. */
function decodePoll(text: string, control: Uint8Array): Poll | undefined {
  const several = findItem(control, Item.poll, 1)?.[0];
  if (several !== 0 && several !== 1) return undefined;
  const [question = '', ...lines] = text.split('\n', MAX_OPTIONS + 2);
  const options = lines.map((line, index) =>
    line.startsWith(numberOf(index)) ? line.slice(numberOf(index).length) : '',
  );
  const fits = (words: string): boolean => words !== '' && utf8(words).length <= MAX_LINE_BYTES;
  if (options.length < 2 || options.length > MAX_OPTIONS || ![question, ...options].every(fits)) return undefined;
  const event = !several && options.length === EVENT_OPTIONS && decodeEvent(control);
  return { question, options, several: several === 1, ...(event && { event }) };
}

function decodeEvent(control: Uint8Array): PollEvent | undefined {
  const value = findItem(control, Item.event, 12);
  if (!value) return undefined;
  const reader = new Reader(value);
  const [high, start, minutes] = [reader.uint(2), reader.uint(6), reader.uint(4)];
  return high > 0 || start > LATEST || minutes > MAX_EVENT_MINUTES ? undefined : { start, minutes };
}

/** The indexes of the options that a vote chooses. */
export const optionsIn = (mask: number): number[] => [...Array(16).keys()].filter(option => mask & (1 << option));

const maskOf = (options: readonly number[]): number => options.reduce((mask, one) => mask | (1 << one), 0);

/** Builds a vote. One without options withdraws the earlier vote. */
export const voteFor = (options: readonly number[]): Answer => ({
  kind: VOTE,
  subKey: '',
  payload: hex(uint(maskOf(options), MASK_BYTES)),
});

export const chosenIn = ({ payload }: Answer): number[] => optionsIn(parseInt(payload, 16));

function allows({ options, several }: Poll, vote: Answer): boolean {
  if (vote.subKey !== '' || vote.payload.length !== 2 * MASK_BYTES) return false;
  const chosen = chosenIn(vote);
  return chosen.every(option => option in options) && (several || chosen.length <= 1);
}

export const pollFormat: TextFormat<Poll> = {
  decode: ({ text, extensions, files }) =>
    extensions && !files?.length ? decodePoll(text, unbase64(extensions)) : undefined,
  encode: poll => ({ text: pollText(poll), extensions: base64(encodePoll(poll)) }),
  preview: ({ question, event }) => `${event ? '📅' : '📊'} ${question}`,
  // Polls are not editable, since an edit could change what people have voted for.
  isEditable: false,
  responses: { kind: VOTE, name: 'vote', hash: hashOfPoll, allows },
};
