/**
 * Expands an event into its occurrences. Each has two last-write-wins registers, its schedule and its cancellation, so
 * that moving a series does not revive a cancelled date. Everything here is pure.
 */
import * as ZonedDateTime from 'temporal-polyfill/fns/ZonedDateTime';
import type { Address, CountedResponse, Time } from '../../../model';
import { DAY, HOUR, MINUTE } from '../../base/time';
import { type CalendarEvent, type Choice, decodeResponse, type Rsvp, type Schedule } from './format';

/** An answer no longer counts if its occurrence is moved this far. */
export const ANSWER_TOLERANCE_MS = 12 * HOUR;
/** How long an occurrence without an end stays among the upcoming ones. */
const OPEN_END_MS = 3 * HOUR;

export interface Occurrence extends Schedule {
  readonly index: number;
  readonly isCancelled: boolean;
  /** Whether the schedule differs from the one that was first posted. */
  readonly isMoved: boolean;
  /** The latest move or cancellation that applies. */
  readonly lastChange: Pick<CountedResponse, 'author' | 'time'> | undefined;
  /** Who has given each answer. */
  readonly answers: Readonly<Record<Choice, readonly Address[]>>;
  readonly ownChoice: Choice | undefined;
}

/** Adds weeks at the same wall-clock time. A zone that the browser does not know counts as UTC. */
export function addWeeks(start: Time, weeks: number, zone: string): Time {
  if (weeks === 0) return start;
  try {
    return ZonedDateTime.addWeeks(ZonedDateTime.create(BigInt(start) * 1_000_000n, zone), weeks).epochMilliseconds;
  } catch (e) {
    if (e instanceof RangeError) return start + weeks * 7 * DAY;
    throw e;
  }
}

/** The winning responses for one occurrence. */
interface Registers {
  move?: Schedule & { readonly index: number };
  isCancelled: boolean;
  lastChange?: CountedResponse;
  readonly rsvps: Map<Address, Rsvp>;
}

/** @param responses the responses that count, oldest first */
export function occurrencesOf(event: CalendarEvent, responses: readonly CountedResponse[] = []): Occurrence[] {
  const all = Array.from({ length: event.count }, (): Registers => ({ isCancelled: false, rsvps: new Map() }));
  for (const response of responses) {
    const value = decodeResponse(event, response)!;
    if (value.type === 'rsvp') {
      all[value.index]!.rsvps.set(response.author, value);
      continue;
    }
    for (const registers of all.slice(value.index, value.andFollowing ? undefined : value.index + 1)) {
      if (value.type === 'move') registers.move = value;
      else registers.isCancelled = value.isCancelled;
      registers.lastChange = response;
    }
  }
  const self = responses.find(({ own }) => own)?.author;
  return all.map((registers, index) => occurrenceOf(event, index, registers, self));
}

function occurrenceOf(
  event: CalendarEvent,
  index: number,
  registers: Registers,
  self: Address | undefined,
): Occurrence {
  const { move, isCancelled, lastChange, rsvps } = registers;
  const { minutes, place } = move ?? event;
  const original = addWeeks(event.start, index, event.zone);
  const start = move ? addWeeks(move.start, index - move.index, event.zone) : original;
  const isMoved = start !== original || minutes !== event.minutes || place !== event.place;
  const answers: Record<Choice, Address[]> = { yes: [], maybe: [], no: [] };
  let ownChoice: Choice | undefined;
  for (const [author, rsvp] of rsvps) {
    if (!rsvp.choice || Math.abs(rsvp.start - start) >= ANSWER_TOLERANCE_MS) continue;
    answers[rsvp.choice].push(author);
    if (author === self) ownChoice = rsvp.choice;
  }
  return { index, start, minutes, place, isCancelled, isMoved, lastChange, answers, ownChoice };
}

export const isOver = ({ start, minutes }: Schedule, now: Time): boolean =>
  start + (minutes * MINUTE || OPEN_END_MS) <= now;

export const byStart = (a: Occurrence, b: Occurrence): number => a.start - b.start || a.index - b.index;

/** Returns the first occurrence that is not over, or else the last one. */
export function nextOf(occurrences: readonly Occurrence[], now: Time): Occurrence {
  const sorted = [...occurrences].sort(byStart);
  return sorted.find(one => !isOver(one, now)) ?? sorted.at(-1)!;
}
