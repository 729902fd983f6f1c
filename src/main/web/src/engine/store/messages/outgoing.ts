/** Messages in the outbox, as the rules see them. */
import type { Address, ChatId, Draft, Time } from '../../../model';
import { hex } from '../../base/bytes';
import { ALL, type Content, DELETE, EDIT, type Markup, REACTION, TEXT, TIMER } from '../../protocol/content';
import { dialogTimer } from '../../protocol/conversation/chat-timer';
import type { Posted } from '../../protocol/conversation/posted';
import type { Environment } from '../../base/environment';
import { type FileItem, oldItem } from '../../protocol/files/item';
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

export const filesToSend = ({ files, file }: Pick<Outgoing, 'files' | 'file'>): readonly FileItem[] | undefined =>
  files ?? (file && [oldItem(file)]);

export const bytesToSend = (outgoing: Outgoing): number =>
  (filesToSend(outgoing) ?? []).reduce((sum, { size }) => sum + size, 0);

/** Whether the files of a message have their keys and ids. */
export const isEncrypted = ({ files }: Outgoing): boolean => files !== undefined && files.every(({ id }) => id);

/** Whether a message must wait for its files to reach the node. */
export const needsUpload = (outgoing: Outgoing): boolean =>
  filesToSend(outgoing) !== undefined && !outgoing.uploaded && !(outgoing.file && outgoing.signed);

/** Undefined for the types that have their bytes in `control`. */
export function contentToSend({ type, text, markup, targets = [], timer, ...more }: Outgoing): Content | undefined {
  switch (type) {
    case TEXT:
      return {
        type,
        text,
        ...markup,
        replyTo: more.replyTo,
        files: filesToSend(more),
        forwarded: more.forwarded,
        timer,
      };
    case REACTION:
      return { type, target: targets[0]!, emoji: text };
    case EDIT:
      return { type, target: targets[0]!, text, ...markup };
    case DELETE:
      return { type, targets };
    case TIMER:
      return { type, seconds: timer ?? 0 };
    default:
      return undefined;
  }
}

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
