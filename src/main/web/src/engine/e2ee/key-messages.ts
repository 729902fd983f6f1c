/** Messages that request and share the keys of earlier messages. Keys are shared only if their holder agrees. */
import type { Time } from '../../model';
import { concat, hex, Malformed, Reader, uint } from '../bytes';
import type { MessageKey } from './sealed';

/** The type of a message that has the keys of earlier ones. */
export const GIVES_KEYS = 2;
/** The type of a message that asks for them. */
export const ASKS_FOR_KEYS = 3;

const KEY_BYTES = 32;
/** The largest possible time of a stamp. */
export const LATEST = 2 ** 47 - 1;

/** A range of stamp times in Unix milliseconds, both ends inclusive. */
export interface Period {
  readonly from: Time;
  readonly to: Time;
}

export const encodePeriod = ({ from, to }: Period): Uint8Array => concat(uint(from, 8), uint(to, 8));

export function parsePeriod(control: Uint8Array): Period {
  const reader = new Reader(control);
  const [from, to] = [reader.take(8), reader.take(8)].map(time => Number(BigInt(`0x${hex(time)}`)));
  if (reader.left > 0 || from! > to! || to! > LATEST) throw new Malformed('not a period');
  return { from: from!, to: to! };
}

export const splitKeys = (control: Uint8Array): MessageKey[] =>
  Array.from({ length: Math.floor(control.length / KEY_BYTES) }, (_, i) =>
    control.slice(i * KEY_BYTES, (i + 1) * KEY_BYTES),
  );
