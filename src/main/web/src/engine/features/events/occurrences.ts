/**
 * Expands an event into its occurrences. Each has a last-write-wins register for each type of change, so that moving a
 * series neither revives a cancelled date nor resets its place. Everything here is pure.
 */
import * as ZonedDateTime from 'temporal-polyfill/fns/ZonedDateTime';
import type { Address, CountedResponse, Time } from '../../../model';
import { required } from '../../base/errors';
import { DAY, HOUR, MINUTE } from '../../base/time';
import { type CalendarEvent, type Choice, decodeResponse, type EventChange, type Rsvp, type Schedule } from './format';

/** An answer no longer counts if its occurrence is moved this far. */
export const ANSWER_TOLERANCE_MS = 12 * HOUR;
/** How long an occurrence without an end stays among the upcoming ones. */
const OPEN_END_MS = 3 * HOUR;

export interface Occurrence extends Schedule {
  readonly index: number;
  readonly isCancelled: boolean;
  /** Whether the time or the place was changed at this occurrence, rather than at an earlier one of its series. */
  readonly isMoved: boolean;
  /** The changes that determine the time, the place and the status, oldest first. */
  readonly changes: readonly CountedResponse[];
  readonly remindedAt: Time | undefined;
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
  readonly latest: { [Change in EventChange as Change['type']]?: Change & { readonly response: CountedResponse } };
  readonly rsvps: Map<Address, Rsvp>;
}

/** @param responses the responses that count, oldest first */
export function occurrencesOf(event: CalendarEvent, responses: readonly CountedResponse[] = []): Occurrence[] {
  const all = Array.from({ length: event.count }, (): Registers => ({ latest: {}, rsvps: new Map() }));
  for (const response of responses) {
    const value = required(decodeResponse(event, response), 'response');
    if (value.type === 'rsvp') {
      required(all[value.index], 'occurrence').rsvps.set(response.author, value);
      continue;
    }
    for (const { latest } of all.slice(value.index, value.andFollowing ? undefined : value.index + 1))
      Object.assign(latest, { [value.type]: { ...value, response } });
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
  const { move, cancel, relocate, remind } = registers.latest;
  const start = addWeeks((move ?? event).start, index - (move?.index ?? 0), event.zone);
  const answers: Record<Choice, Address[]> = { yes: [], maybe: [], no: [] };
  let ownChoice: Choice | undefined;
  for (const [author, rsvp] of registers.rsvps) {
    if (!rsvp.choice || Math.abs(rsvp.start - start) >= ANSWER_TOLERANCE_MS) continue;
    answers[rsvp.choice].push(author);
    if (author === self) ownChoice = rsvp.choice;
  }
  return {
    index,
    start,
    minutes: (move ?? event).minutes,
    place: (relocate ?? event).place,
    isCancelled: cancel?.isCancelled ?? false,
    isMoved: move?.index === index || relocate?.index === index,
    changes: [move, cancel, relocate].flatMap(one => one?.response ?? []).sort((a, b) => a.time - b.time),
    remindedAt: remind?.response.time,
    answers,
    ownChoice,
  };
}

export const isOver = ({ start, minutes }: Schedule, now: Time): boolean =>
  start + (minutes * MINUTE || OPEN_END_MS) <= now;

/** Returns an upper bound for the end of an event's last occurrence, without expanding the series. */
export function endBoundOf(event: CalendarEvent, responses: readonly CountedResponse[] = []): Time {
  const moves = responses.flatMap(response => {
    const change = decodeResponse(event, response);
    return change?.type === 'move' ? change : [];
  });
  const ends = [event, ...moves].map(({ start, minutes }) => start + (minutes * MINUTE || OPEN_END_MS));
  return ends.reduce((a, b) => Math.max(a, b)) + event.count * 7 * DAY;
}

export const byStart = (a: Occurrence, b: Occurrence): number => a.start - b.start || a.index - b.index;

/** Returns the first occurrence that is not over, or else the last one. */
export function nextOf(occurrences: readonly Occurrence[], now: Time): Occurrence {
  const sorted = [...occurrences].sort(byStart);
  return sorted.find(one => !isOver(one, now)) ?? required(sorted.at(-1), 'occurrence');
}
