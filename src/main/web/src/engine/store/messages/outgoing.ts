/** Messages in the outbox, as the rules see them. */
import type { Address, ChatId, Draft, RefusedChange, Time } from '../../../model';
import { hex } from '../../base/bytes';
import type { Environment } from '../../base/environment';
import { type Content, DELETE, EDIT, REACTION, TEXT, TIMER, VOTE } from '../../protocol/content';
import { dialogTimer } from '../../protocol/conversation/chat-timer';
import type { Posted } from '../../protocol/conversation/posted';
import { encryptedFiles } from '../../protocol/files/item';
import { ALL, type Markup } from '../../protocol/items';
import { hlcAt } from '../../protocol/records';
import type { Chat, Outgoing } from '../documents';

export const newOutgoing = (env: Environment, chat: ChatId, fields: Partial<Outgoing>): Outgoing => ({
  id: hex(env.random(32)),
  chat,
  type: TEXT,
  text: '',
  control: '',
  time: env.now(),
  ...fields,
});

export const markupOf = ({ markdown, mentions }: Pick<Draft, 'markdown' | 'mentions'>): Markup => ({
  markdown,
  mentions: mentions?.map(({ start, end, address = ALL }) => ({ start, end, user: address })),
});

export const bytesToSend = (outgoing: Outgoing): number =>
  encryptedFiles(outgoing.files ?? []).reduce((sum, { size }) => sum + size, 0);

/** Whether the files of a message have their keys and ids. */
export const isEncrypted = ({ files }: Outgoing): boolean => files !== undefined && files.every(({ id }) => id);

/** Whether a message must wait for its files to reach the node. */
export const needsUpload = (outgoing: Outgoing): boolean => outgoing.files !== undefined && !outgoing.uploaded;

interface Sending<C> {
  content(outgoing: Outgoing): C;
  /** What the chat says if the node refuses it; undefined if the failure can show at a message. */
  readonly refusedAs: RefusedChange['change'] | undefined;
}

const SENDING: { readonly [C in Content as C['type']]: Sending<C> } = {
  [TEXT]: {
    content: ({ text, markup, replyTo, forwarded, timer, files, poll }) => ({
      type: TEXT,
      text,
      ...markup,
      replyTo,
      files,
      forwarded,
      timer,
      poll,
    }),
    refusedAs: undefined,
  },
  [REACTION]: {
    content: ({ text, targets = [] }) => ({ type: REACTION, target: targets[0]!, emoji: text }),
    refusedAs: 'reaction',
  },
  [VOTE]: {
    content: ({ options = [], pollHash = '', targets = [] }) => ({
      type: VOTE,
      target: targets[0]!,
      options,
      pollHash,
    }),
    refusedAs: 'vote',
  },
  [EDIT]: {
    content: ({ text, markup, targets = [] }) => ({ type: EDIT, target: targets[0]!, text, ...markup }),
    refusedAs: undefined,
  },
  [DELETE]: { content: ({ targets = [] }) => ({ type: DELETE, targets }), refusedAs: undefined },
  [TIMER]: { content: ({ timer = 0 }) => ({ type: TIMER, seconds: timer }), refusedAs: 'timer' },
};

/** Undefined for the types that have their bytes in `control`. */
export const sendingOf = (type: number): Sending<Content> | undefined => SENDING[type as Content['type']];

export const contentToSend = (outgoing: Outgoing): Content | undefined => sendingOf(outgoing.type)?.content(outgoing);

/** After any time that somebody has signed. */
const UNSIGNED = 2 ** 48;

/**
 * It will be signed later than all that it replaces, and its timer does not run yet.
 * @param place its position in the outbox
 */
export const postedToBe = (outgoing: Outgoing, author: Address, now: Time, place = 0): Posted => ({
  id: outgoing.id,
  author,
  ts: UNSIGNED + place,
  hlc: hlcAt(now),
  type: outgoing.type,
  encrypted: true,
  content: contentToSend(outgoing),
});

export const isUnsigned = (ts: number): boolean => ts >= UNSIGNED;

/** The timer of a chat in seconds, without what waits in the outbox. */
export const timerOf = ({ peer, timer = 0, timers }: Chat, now: Time): number =>
  peer && timers ? dialogTimer(timers, now) : timer;
