/** The delivery state of the user's messages. */
import { computed, effect } from '@preact/signals';
import type { Address, Chat as ShownChat, ChatId, Delivery } from '../../model';
import { type GroupState, membershipsOf, roleOf } from '../protocol/group';
import { compareHlc, timeOf } from '../protocol/records';
import type { Reading } from '../store/chat/reading';
import type { Preview } from '../store/chat/summary';
import type { Chat, Message, Outgoing } from '../store/documents';
import { bytesToSend } from '../store/messages/outgoing';
import type { Status } from '../store/status';
import type { Chats } from '../sync/chats';
import type { People } from '../sync/people';
import type { Session } from '../sync/session';

/** How long members get to read a new message before their read marks are fetched. */
const READING_MS = 5_000;

/**
 * The state of a message in the outbox.
 * @param done how many bytes of its files the node has
 */
export function progressOf(outgoing: Outgoing, offline: boolean, done: number): Delivery {
  if (outgoing.problem?.code === 'no_key') return { state: 'waiting', offline, reader: outgoing.problem.person };
  if (outgoing.problem) return { state: 'failed', problem: outgoing.problem };
  const of = bytesToSend(outgoing);
  if (of > 0 && !offline) return { state: 'sending', done, of };
  return { state: 'waiting', offline, ...(done > 0 && { uploaded: done / of }) };
}

/**
 * Who has read a sent message; undefined if nobody is known to have.
 * @param group absent in a dialog, and while the ops are not loaded
 * @param retentionMs how long nodes keep messages
 */
export function readingOf(
  chat: Chat,
  { hlc, encrypted, shared }: Pick<Preview, 'hlc' | 'encrypted' | 'shared'>,
  group: GroupState | undefined,
  people: People,
  retentionMs: number,
): Extract<Delivery, { state: 'read' }> | undefined {
  // A read position also covers messages that its reader cannot decrypt, which must not count as read.
  const canRead = (reader: Address): boolean =>
    !encrypted || !group || shared === true || roleOf(group, reader, BigInt(hlc)) !== undefined;
  // A read position also covers messages that expired before the reader came, which must not count as read.
  const includes = ({ position, time }: Reading): boolean =>
    position === hlc || (compareHlc(position, hlc) > 0 && time <= timeOf(hlc) + retentionMs);
  // A read position at the reader's own join only signals acceptance of the group.
  const hasOnlyJoined = (reader: Address, { position }: Reading): boolean =>
    group !== undefined && membershipsOf(group, reader).some(({ from }) => String(from) === position);
  const reads = Object.entries(chat.reads).filter(
    ([reader, read]) => includes(read) && canRead(reader) && !hasOnlyJoined(reader, read),
  );
  if (reads.length === 0) return undefined;
  const by = reads.map(([reader]) => people.at(reader).value);
  // The time of a position says only when the message at that position was read.
  const isTimeKnown = reads.every(([, { position }]) => position === hlc);
  return { state: 'read', by, ...(isTimeKnown && { time: Math.max(...reads.map(([, read]) => read.time)) }) };
}

/**
 * Fetches an open group's read marks while the user's last message is not shown as read: at once, after missed events,
 * and after each reply, whose author receives the receipts from then on. Returns a stop function.
 */
export function watchReads({ env, store, background }: Session, chats: Chats, id: ChatId, view: ShownChat): () => void {
  const isUnread = computed(() => {
    const { state } = view.messages.value.findLast(({ delivery }) => delivery)?.delivery ?? {};
    return state === 'sent' || state === 'on_nodes';
  });
  const answer = computed(() => {
    const last = view.messages.value.findLast(({ content }) => content.type === 'text');
    return isUnread.value && !last?.own ? last?.id : undefined;
  });
  const ask = (): void => background(chats.fetchReadMarks(id, () => !isUnread.peek()));
  const atOpening = answer.peek();
  const stops = [
    store.epoch.subscribe(ask),
    effect(() => (answer.value && answer.value !== atOpening ? env.after(READING_MS, ask) : undefined)),
  ];
  return () => stops.forEach(stop => stop());
}

/** The number of nodes that are known to have a sent message. */
export const nodesWith = (hlc: string, { equal }: Status): number =>
  1 + equal.filter(time => time >= timeOf(hlc)).length;

export const isUndelivered = (
  { undelivered }: Chat,
  { id, attempts = [] }: Pick<Message, 'id' | 'attempts'>,
): boolean => undelivered !== undefined && [id, ...attempts].some(one => undelivered.includes(one));

export const storedOn = (nodes: number): Delivery => (nodes > 1 ? { state: 'on_nodes', nodes } : { state: 'sent' });
