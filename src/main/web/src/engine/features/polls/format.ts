/** The wire format of a poll: a text with the question and numbered options, and one item. */
import type { Answer } from '../../../model';
import { base64, hex, uint, unbase64, utf8 } from '../../base/bytes';
import type { TextFormat } from '../../protocol/format';
import { encodeItem, findItem } from '../../protocol/items';
import { hash } from '../../protocol/records';

declare module '../../../model/features' {
  interface ResponseNames {
    readonly vote: typeof VOTE;
  }
}

export interface Poll {
  /** The question. Like each option, it is one line of 1 to 600 bytes. */
  readonly question: string;
  /** The 2 to 12 options. */
  readonly options: readonly string[];
  /** Whether the poll is multiple-choice. */
  readonly several: boolean;
}

const POLL_ITEM = 11;
/** The response kind. Its sub-key is empty, and its payload a bit mask of the chosen options. */
const VOTE = 0;
const MASK_BYTES = 2;

export const MAX_OPTIONS = 12;
/** The maximum length of the question and of each option. */
const MAX_LINE_BYTES = 600;

const numberOf = (option: number): string => `${option + 1}. `;

/** Renders a poll as text, which is also the fallback for clients without poll support. */
export const pollText = ({ question, options }: Poll): string =>
  [question, ...options.map((option, index) => numberOf(index) + option)].join('\n');

/** Hashes a poll's content. A vote is valid only if it carries this hash. */
export const hashOfPoll = (poll: Poll): string =>
  hex(hash('parley/poll/1', uint(Number(poll.several), 1), utf8(pollText(poll))));

const encodePoll = ({ several }: Poll): Uint8Array => encodeItem(POLL_ITEM, uint(Number(several), 1));

/** Decodes a poll; undefined if the message is not a well-formed poll. */
function decodePoll(text: string, control: Uint8Array): Poll | undefined {
  const several = findItem(control, POLL_ITEM, 1)?.[0];
  if (several !== 0 && several !== 1) return undefined;
  const [question = '', ...lines] = text.split('\n', MAX_OPTIONS + 2);
  const options = lines.map((line, index) =>
    line.startsWith(numberOf(index)) ? line.slice(numberOf(index).length) : '',
  );
  const fits = (words: string): boolean => words !== '' && utf8(words).length <= MAX_LINE_BYTES;
  if (options.length < 2 || options.length > MAX_OPTIONS || ![question, ...options].every(fits)) return undefined;
  return { question, options, several: several === 1 };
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
  if (vote.kind !== VOTE || vote.subKey !== '' || vote.payload.length !== 2 * MASK_BYTES) return false;
  const chosen = chosenIn(vote);
  return chosen.every(option => option in options) && (several || chosen.length <= 1);
}

export const pollFormat: TextFormat<Poll> = {
  decode: ({ text, extensions, files }) =>
    extensions && !files?.length ? decodePoll(text, unbase64(extensions)) : undefined,
  encode: poll => ({ text: pollText(poll), extensions: base64(encodePoll(poll)) }),
  preview: ({ question }) => `📊 ${question}`,
  // Polls are not editable, since an edit could change what people have voted for.
  isEditable: false,
  responses: { kinds: { [VOTE]: { name: 'vote' } }, hash: hashOfPoll, allows },
};
