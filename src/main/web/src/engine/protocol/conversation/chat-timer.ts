/** A chat's timer for disappearing messages, in seconds, which clients attach to each new text. 0 means none. */
import type { Time } from '../../../model';
import { Reader } from '../../base/bytes';
import { TIMER } from '../content';
import type { OpFields } from '../records';
import { readTerms, Term } from '../terms';
import { bySignedTime, type Posted } from './posted';

/** A timer setting signed further in the future is ignored until its time, since nobody could override it. */
const MAX_AHEAD_MS = 10 * 60_000;

/** Returns the message that sets a dialog's current timer. Devices keep it even after it has expired on the nodes. */
export const latestTimer = <T extends Pick<Posted, 'id' | 'ts' | 'content'>>(
  messages: readonly T[],
  now: Time,
): T | undefined =>
  messages
    .filter(({ content, ts }) => content?.type === TIMER && ts <= now + MAX_AHEAD_MS)
    .sort(bySignedTime)
    .at(-1);

export function dialogTimer(messages: readonly Pick<Posted, 'id' | 'ts' | 'content'>[], now: Time): number {
  const content = latestTimer(messages, now)?.content;
  return content?.type === TIMER ? content.seconds : 0;
}

/** Returns the timer that an op sets, assuming that it is authorized; undefined if it sets none. */
export function timerIn({ op, terms }: OpFields): number | undefined {
  if (!terms || (op !== 'create' && op !== 'set_title')) return undefined;
  const value = readTerms(terms).get(Term.timer);
  return value?.length === 4 ? new Reader(value).uint(4) : undefined;
}

/** Computes a group's timer from the admins' authorized ops, given oldest first. */
export const groupTimer = (ops: readonly OpFields[]): number =>
  ops.map(timerIn).findLast(timer => timer !== undefined) ?? 0;
