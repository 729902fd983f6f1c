/**
 * Expands an event into its occurrences. Each has a last-write-wins register for each type of change, so that moving a
 * series neither revives a cancelled date nor resets its place. Everything here is pure.
 */
import * as ZonedDateTime from 'temporal-polyfill/fns/ZonedDateTime';
import type { CountedResponse, Time } from '../../../model';
import { required } from '../../base/errors';
import { DAY, HOUR } from '../../base/time';
import { answersOf, type DateAnswers, type Given } from './answers';
import { type CalendarEvent, decodeResponse, endOf, type EventChange, type Schedule } from './format';

/** An answer no longer counts if its occurrence is moved this far. */
export const ANSWER_TOLERANCE_MS = 12 * HOUR;

export interface Occurrence extends Schedule, DateAnswers {
  readonly index: number;
  readonly isCancelled: boolean;
  /** Why the occurrence is cancelled; empty if no reason was given. */
  readonly reason: string;
  /** Whether the time or the place was changed at this occurrence, rather than at an earlier one of its series. */
  readonly isMoved: boolean;
  /** The changes that determine the time, the place and the status, oldest first. */
  readonly changes: readonly CountedResponse[];
  /** When people were last reminded of the current time. */
  readonly remindedAt: Time | undefined;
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

type WithResponse<T> = T & { readonly response: CountedResponse };

/** The winning responses for one occurrence. */
interface Registers {
  readonly latest: { [Change in EventChange as Change['type']]?: WithResponse<Change> };
  /** Oldest first. */
  readonly given: Given[];
}

/** @param responses the responses that count, oldest first */
export function occurrencesOf(event: CalendarEvent, responses: readonly CountedResponse[] = []): Occurrence[] {
  const all = Array.from({ length: event.count }, (): Registers => ({ latest: {}, given: [] }));
  for (const response of responses) {
    const value = required(decodeResponse(event, response), 'response');
    if (value.type === 'rsvp') {
      const { author, own } = response;
      const { index, names, choice, start } = value;
      const { given } = required(all[index], 'occurrence');
      given.push(...names.map(name => ({ author, own, name, choice, start })));
    } else if ('andFollowing' in value) {
      for (const { latest } of all.slice(value.index, value.andFollowing ? undefined : value.index + 1))
        Object.assign(latest, { [value.type]: { ...value, response } });
    }
  }
  return all.map((registers, index) => occurrenceOf(event, index, registers));
}

function occurrenceOf(event: CalendarEvent, index: number, { latest, given }: Registers): Occurrence {
  const { move, cancel, relocate, remind } = latest;
  const start = addWeeks((move ?? event).start, index - (move?.index ?? 0), event.zone);
  return {
    index,
    start,
    minutes: (move ?? event).minutes,
    place: (relocate ?? event).place,
    isCancelled: cancel?.isCancelled ?? false,
    reason: (cancel?.isCancelled && cancel.reason) || '',
    isMoved: move?.index === index || relocate?.index === index,
    changes: [move, cancel, relocate].flatMap(one => one?.response ?? []).sort((a, b) => a.time - b.time),
    remindedAt: remind && remind.response.time > (move?.response.time ?? 0) ? remind.response.time : undefined,
    ...answersOf(given, one => Math.abs(one.start - start) < ANSWER_TOLERANCE_MS),
  };
}

/** Whether an occurrence takes place, and is not over. */
export const isOpen = (occurrence: Occurrence, now: Time): boolean =>
  !occurrence.isCancelled && !isOver(occurrence, now);

export const isOver = (period: Schedule, now: Time): boolean => endOf(period) <= now;

export const byStart = (a: Occurrence, b: Occurrence): number => a.start - b.start || a.index - b.index;

/** Returns the first occurrence that is not over, or else the last one. */
export function nextOf(occurrences: readonly Occurrence[], now: Time): Occurrence {
  const sorted = [...occurrences].sort(byStart);
  return sorted.find(one => !isOver(one, now)) ?? required(sorted.at(-1), 'occurrence');
}
