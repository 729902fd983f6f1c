/** Adapts outbox entries to the conversation rules. */
import type { Address, ChatId, Draft, MessageId, RefusedChange, Time } from '../../../model';
import { hex } from '../../base/bytes';
import type { Environment } from '../../base/environment';
import {
  type Content,
  MOVED,
  REACTION,
  RESPONSE,
  RESTORE,
  targetsOf,
  TEXT,
  type Text,
  TIMER,
} from '../../protocol/content';
import { dialogTimer } from '../../protocol/conversation/chat-timer';
import type { Posted } from '../../protocol/conversation/posted';
import { responseKind } from '../../protocol/extensions';
import { encryptedFiles } from '../../protocol/files/item';
import { ALL, type Markup } from '../../protocol/items';
import { hlcAt } from '../../protocol/records';
import type { Chat, Outgoing } from '../documents';

export const newOutgoing = (env: Environment, chat: ChatId, content: Outgoing['content']): Outgoing => ({
  id: hex(env.random(32)),
  chat,
  content,
  time: env.now(),
});

export const markupOf = ({ markdown, mentions }: Pick<Draft, 'markdown' | 'mentions'>): Markup => ({
  markdown,
  mentions: mentions?.map(({ start, end, address = ALL }) => ({ start, end, user: address })),
});

export const filesToSend = ({ content }: Outgoing): Text['files'] =>
  content.type === TEXT ? content.files : undefined;

export const withFiles = (outgoing: Outgoing, files: Text['files']): Outgoing =>
  outgoing.content.type === TEXT ? { ...outgoing, content: { ...outgoing.content, files } } : outgoing;

export const bytesToSend = (outgoing: Outgoing): number =>
  encryptedFiles(filesToSend(outgoing) ?? []).reduce((sum, { size }) => sum + size, 0);

/** Whether the files of a message have their keys and ids. */
export const isEncrypted = (outgoing: Outgoing): boolean => filesToSend(outgoing)?.every(({ id }) => id) ?? false;

/** Whether a message must wait for its files to reach the node. */
export const needsUpload = (outgoing: Outgoing): boolean => filesToSend(outgoing) !== undefined && !outgoing.uploaded;

export const contentToSend = ({ content }: Pick<Outgoing, 'content'>): Content | undefined =>
  content.type === MOVED ? undefined : content;

/** The ids of the messages that an outbox entry changes. */
export const changedBy = (outgoing: Outgoing): readonly MessageId[] => targetsOf(contentToSend(outgoing));

/** The ids of the messages that an outbox entry changes or replies to. */
export function referencesOf(outgoing: Outgoing): readonly MessageId[] {
  const { content } = outgoing;
  return content.type === TEXT && content.replyTo ? [content.replyTo] : changedBy(outgoing);
}

export function mapReferences(outgoing: Outgoing, map: (id: MessageId) => MessageId): Outgoing {
  const { content } = outgoing;
  if ('targets' in content) return { ...outgoing, content: { ...content, targets: content.targets.map(map) } };
  if ('target' in content) return { ...outgoing, content: { ...content, target: map(content.target) } };
  if (content.type !== TEXT || !content.replyTo) return outgoing;
  return { ...outgoing, content: { ...content, replyTo: map(content.replyTo) } };
}

/**
 * The kind of change to report if the node rejects an entry; undefined if the failure is shown on a message instead.
 */
export function refusedAs({ content }: Outgoing): RefusedChange['change'] | undefined {
  if (content.type === RESPONSE) return responseKind(content.kind)?.name ?? 'reaction';
  if (content.type === RESTORE) return 'restore';
  return content.type === REACTION ? 'reaction' : content.type === TIMER ? 'timer' : undefined;
}

/** A placeholder time for unsigned messages, which sorts after every signed time. */
const UNSIGNED = 2 ** 48;

/**
 * Presents an outbox entry as a posted message, for optimistic display. It supersedes all signed changes, and its timer
 * has not started.
 * @param place its position in the outbox
 */
export const postedToBe = (outgoing: Outgoing, author: Address, now: Time, place = 0): Posted => ({
  id: outgoing.id,
  author,
  ts: UNSIGNED + place,
  hlc: hlcAt(now),
  type: outgoing.content.type,
  encrypted: true,
  content: contentToSend(outgoing),
});

export const isUnsigned = (ts: number): boolean => ts >= UNSIGNED;

/** The timer of a chat in seconds, without what waits in the outbox. */
export const timerOf = ({ peer, timer = 0, timers }: Chat, now: Time): number =>
  peer && timers ? dialogTimer(timers, now) : timer;
