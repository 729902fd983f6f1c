/** A group's description and its pinned messages: two terms of a configure op. */
import type { MessageId, Time } from '../../model';
import { concat, fromUtf8, hex, Malformed, Reader, uint, unhex } from '../base/bytes';
import { LATEST, type OpFields } from './records';
import { readTerms, Term } from './terms';

export const MAX_DESCRIPTION_BYTES = 500;
export const MAX_PINS = 5;
const PIN_BYTES = 40;

/** A reference to a pinned message. It holds no copy, which would outlive a delete or a timer. */
export interface Pin {
  readonly id: MessageId;
  /** The signed time of the message. */
  readonly ts: Time;
}

const termOf = ({ op, terms }: OpFields, type: number): Uint8Array | undefined =>
  op === 'configure' && terms ? readTerms(terms).get(type) : undefined;

/** Returns the description that an op sets, assuming that it is authorized; undefined if it sets none. */
export function descriptionIn(op: OpFields): string | undefined {
  const value = termOf(op, Term.description);
  try {
    return value && value.length <= MAX_DESCRIPTION_BYTES ? fromUtf8(value) : undefined;
  } catch (e) {
    if (e instanceof Malformed) return undefined;
    throw e;
  }
}

/** Returns the pins that an op sets, newest first; undefined if it sets none. */
export function pinsIn(op: OpFields): Pin[] | undefined {
  const value = termOf(op, Term.pins);
  if (!value || value.length % PIN_BYTES !== 0 || value.length > MAX_PINS * PIN_BYTES) return undefined;
  const pins: Pin[] = [];
  for (const reader = new Reader(value); reader.left > 0;) {
    const [id, high, ts] = [hex(reader.take(32)), reader.uint(2), reader.uint(6)];
    if (high > 0 || ts > LATEST || pins.some(pin => pin.id === id)) return undefined;
    pins.push({ id, ts });
  }
  return pins;
}

export const encodePins = (pins: readonly Pin[]): Uint8Array =>
  concat(...pins.flatMap(({ id, ts }) => [unhex(id), uint(ts, 8)]));
