/** Events in words. */
import { DAY, MINUTE } from '../../../engine/base/time';
import type { CalendarEvent, NewEvent, Schedule } from '../../../engine/features/events/format';
import { addWeeks } from '../../../engine/features/events/occurrences';
import { currentTime } from '../../shared/environment';
import { language, locale, t } from '../../shared/texts';
import { clock, date, isSameDay, midnight } from '../../shared/time';

function format({ start, minutes }: Schedule, timeZoneName?: 'short'): string {
  const isThisYear = new Date(start).getFullYear() === new Date().getFullYear();
  const day = { weekday: 'short', day: 'numeric', month: 'short', year: isThisYear ? undefined : 'numeric' } as const;
  const formatter = new Intl.DateTimeFormat(locale.value, { ...day, hour: 'numeric', minute: '2-digit', timeZoneName });
  return formatter.formatRange(start, start + minutes * MINUTE);
}

export const localTime = (schedule: Schedule): string => format(schedule);

const timeWithZone = (schedule: Schedule): string => format(schedule, 'short');

/** Whether the user's clock differs from that of an event's time zone. */
function isInOtherZone({ zone }: CalendarEvent, { start }: Schedule): boolean {
  try {
    return new Date(start).toLocaleString('en', { timeZone: zone }) !== new Date(start).toLocaleString('en');
  } catch (e) {
    if (e instanceof RangeError) return true;
    throw e;
  }
}

/** A time for a notice or a reminder. It names the user's time zone only if that is not the event's. */
export const timeToSend = (event: CalendarEvent, schedule: Schedule): string =>
  isInOtherZone(event, schedule) ? timeWithZone(schedule) : localTime(schedule);

/** A time in the coming week, such as "Tomorrow, 18:00". */
export function nearTime(start: number): string {
  if (isSameDay(start, currentTime())) return t('event.today', { time: clock(start) });
  const isTomorrow = Math.round((midnight(start) - midnight(currentTime())) / DAY) === 1;
  return isTomorrow ? t('event.tomorrow', { time: clock(start) }) : localTime({ start, minutes: 0, place: '' });
}

export const listOf = (names: readonly string[]): string => new Intl.ListFormat(language.value).format(names);

export const weeklyUntil = (last: number): string => t('event.weeklyUntil', { date: date(last) });

/** The line that tells clients without events when one takes place. */
export function describeNew(event: NewEvent): string {
  const { start, count, zone } = event;
  return count > 1 ? `${timeWithZone(event)} · ${weeklyUntil(addWeeks(start, count - 1, zone))}` : timeWithZone(event);
}

/** Joins the lines of a text to send, without the bidi isolates that translation puts around values. */
export const joinLines = (...lines: (string | false)[]): string =>
  lines
    .filter(Boolean)
    .join('\n')
    .replace(/[\u2066-\u2069]/g, '');

/** Begins the notice of a cancellation, in any language. */
export const CANCELLED_MARK = '❌';
