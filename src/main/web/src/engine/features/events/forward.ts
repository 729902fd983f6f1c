/** A forwarded event is a new one, which begins with the next date of its source and has the current schedule. */
import type { CountedResponse, Time } from '../../../model';
import { required } from '../../base/errors';
import { MINUTE } from '../../base/time';
import type { Forwarded } from '../feature';
import { type CalendarEvent, encodeChange, type EventChange, eventFormat, hashOfEvent, withText } from './format';
import { addWeeks, isOpen, nextOf, type Occurrence, occurrencesOf } from './occurrences';

export const forwardedCopyOf = (event: CalendarEvent, responses: readonly CountedResponse[], now: Time): Forwarded =>
  copyOf(event, occurrencesOf(event, responses), now);

export function copyOf(source: CalendarEvent, all: readonly Occurrence[], now: Time): Forwarded {
  if (all.every(({ changes }) => changes.length === 0)) return { ...eventFormat.encode(source), responses: [] };
  const open = all.filter(one => isOpen(one, now));
  const first = open[0] ?? nextOf(all, now);
  const last = open.at(-1) ?? first;
  const dates = all.slice(first.index, last.index + 1);
  const { start, minutes, place } = first;
  const event = withText({ ...source, start, minutes, place, count: dates.length }, describe(first, last));
  const hash = hashOfEvent(event);
  return {
    ...eventFormat.encode(event),
    responses: changesTo(dates, event.zone).map(one => ({ ...encodeChange(one), hash })),
  };
}

/** Says when an event takes place, for clients that show only its text. The engine has no translations, hence the symbols. */
function describe(first: Occurrence, last: Occurrence): string {
  const day = { year: 'numeric', month: 'short', day: 'numeric' } as const;
  const format = new Intl.DateTimeFormat(undefined, {
    ...day,
    hour: 'numeric',
    minute: '2-digit',
    timeZoneName: 'short',
  });
  const when = format.formatRange(first.start, first.start + first.minutes * MINUTE);
  if (first.isCancelled) return `❌ ${when}`;
  return first === last ? when : `${when} · 🔁 → ${new Intl.DateTimeFormat(undefined, day).format(last.start)}`;
}

/** Returns the changes that turn weekly repeats of the first date into these dates. */
function changesTo(dates: readonly Occurrence[], zone: string): EventChange[] {
  const repeatsTime = (model: Occurrence, date: Occurrence): boolean =>
    date.minutes === model.minutes && date.start === addWeeks(model.start, date.index - model.index, zone);
  return [
    ...deviations(dates, repeatsTime).map(({ date: { start, minutes }, ...scope }): EventChange => ({
      type: 'move',
      ...scope,
      start,
      minutes,
    })),
    ...deviations(dates, (a, b) => a.place === b.place).map(({ date: { place }, ...scope }): EventChange => ({
      type: 'relocate',
      ...scope,
      place,
    })),
    ...dates.flatMap(({ isCancelled, reason }, index): EventChange | [] =>
      isCancelled ? { type: 'cancel', index, andFollowing: false, isCancelled, reason } : [],
    ),
  ];
}

/** Finds the dates that differ from their series. One that the next date repeats becomes the model for the rest. */
function deviations(dates: readonly Occurrence[], repeats: (model: Occurrence, date: Occurrence) => boolean) {
  let model = required(dates[0], 'occurrence');
  return dates.flatMap((date, index) => {
    if (repeats(model, date)) return [];
    const next = dates[index + 1];
    const andFollowing = next !== undefined && repeats(date, next);
    if (andFollowing) model = date;
    return { date, index, andFollowing };
  });
}
