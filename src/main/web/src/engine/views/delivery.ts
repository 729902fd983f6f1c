/** The delivery state of the user's messages. */
import type { Delivery } from '../../model';
import { timeOf } from '../protocol/records';
import type { Chat, Message, Outgoing } from '../store/documents';
import { bytesToSend } from '../store/messages/outgoing';
import { expiryMs } from '../store/retention';
import type { Status } from '../store/status';
import { covers } from '../sync/recipients';
import type { Session } from '../sync/session';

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

/** The state `read`, if the chat's document alone shows that all recipients have read a sent message. */
export function readingOf(session: Session, chat: Chat, hlc: string): Extract<Delivery, { state: 'read' }> | undefined {
  if (!chat.peer) return chat.readByAll === hlc ? { state: 'read' } : undefined;
  const read = chat.reads[chat.peer];
  if (!read || !covers(read, hlc, expiryMs(session.store))) return undefined;
  // The time of a position says only when the message at that position was read.
  return { state: 'read', ...(read.position === hlc && { time: read.time }) };
}

/** The number of nodes that are known to have a sent message. */
export const nodesWith = (hlc: string, { equal }: Status): number =>
  1 + equal.filter(time => time >= timeOf(hlc)).length;

export const isUndelivered = (
  { undelivered }: Chat,
  { id, attempts = [] }: Pick<Message, 'id' | 'attempts'>,
): boolean => undelivered !== undefined && [id, ...attempts].some(one => undelivered.includes(one));

export const storedOn = (nodes: number): Delivery => (nodes > 1 ? { state: 'on_nodes', nodes } : { state: 'sent' });
