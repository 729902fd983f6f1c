/** The timer that a client puts on the texts that it sends to a chat, in seconds. 0 means none. */
import type { Time } from '../../../model';
import { Reader } from '../../base/bytes';
import { TIMER } from '../content';
import type { OpFields } from '../records';
import { readTerms, Term } from '../terms';
import { bySignedTime, type Posted } from './posted';

/** A timer that is signed further ahead waits for its time, or nobody could replace it. */
const MAX_AHEAD_MS = 10 * 60_000;

/** The message that sets the timer of a dialog. A device keeps it, also when nodes drop it. */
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

/** The timer that an op sets if it counts; undefined if it sets none. */
export function timerIn({ op, terms }: OpFields): number | undefined {
  if (!terms || (op !== 'create' && op !== 'set_title')) return undefined;
  const value = readTerms(terms).get(Term.timer);
  return value?.length === 4 ? new Reader(value).uint(4) : undefined;
}

/** The timer of a group, from the admins' ops that count, oldest first. `GroupState.timer` has the result. */
export const groupTimer = (ops: readonly OpFields[]): number =>
  ops.map(timerIn).findLast(timer => timer !== undefined) ?? 0;
