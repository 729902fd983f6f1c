/** Events in words. Texts that are sent name their time zone, since the reader's may differ. */
import { MINUTE } from '../../engine/base/time';
import type { NewEvent, Schedule } from '../../engine/features/events/format';
import { addWeeks } from '../../engine/features/events/occurrences';
import { locale, t } from '../shared/texts';
import { date } from '../shared/time';

function format({ start, minutes }: Schedule, timeZoneName?: 'short'): string {
  const isThisYear = new Date(start).getFullYear() === new Date().getFullYear();
  const day = { weekday: 'short', day: 'numeric', month: 'short', year: isThisYear ? undefined : 'numeric' } as const;
  const formatter = new Intl.DateTimeFormat(locale.value, { ...day, hour: 'numeric', minute: '2-digit', timeZoneName });
  return formatter.formatRange(start, start + minutes * MINUTE);
}

export const localTime = (schedule: Schedule): string => format(schedule);

export const timeWithZone = (schedule: Schedule): string => format(schedule, 'short');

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
