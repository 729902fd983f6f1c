import { computed, signal } from '@preact/signals';
import { DAY } from '../../engine/base/time';
import { currentTime } from './environment';
import { locale, t } from './texts';

const STYLES = {
  clock: { timeStyle: 'short' },
  weekday: { weekday: 'short' },
  longWeekday: { weekday: 'long' },
  day: { day: 'numeric', month: 'short' },
  month: { month: 'long', year: 'numeric' },
  longDay: { day: 'numeric', month: 'long' },
  date: { dateStyle: 'short' },
  longDate: { dateStyle: 'long' },
  exact: { dateStyle: 'full', timeStyle: 'medium' },
} as const satisfies Record<string, Intl.DateTimeFormatOptions>;

type Style = keyof typeof STYLES;

/** The date formatters, cached per language because they are expensive to create. */
const formats = computed(() => {
  const made: Partial<Record<Style, Intl.DateTimeFormat>> = {};
  const language = locale.value;
  return (style: Style) => (made[style] ??= new Intl.DateTimeFormat(language, STYLES[style]));
});

const format = (time: number, style: Style): string => formats.value(style).format(time);

export const midnight = (time: number): number => new Date(time).setHours(0, 0, 0, 0);

/** The start of the current day. It is a signal, so that "Today" becomes "Yesterday" in a tab that stays open. */
const today = signal(midnight(currentTime()));
const updateToday = (): void => void (today.value = midnight(currentTime()));
// The service worker has no document, and shows no dates.
if (globalThis.document) {
  setInterval(updateToday, 60_000);
  // Timers are suspended while a phone sleeps, so also update when the tab becomes visible.
  document.addEventListener('visibilitychange', updateToday);
}

/** Whole days between then and now, as calendars count them. */
const daysAgo = (time: number): number => Math.round((today.value - midnight(time)) / DAY);

const isThisYear = (time: number): boolean => new Date(time).getFullYear() === new Date().getFullYear();

export const clock = (time: number): string => format(time, 'clock');

export const date = (time: number): string => format(time, isThisYear(time) ? 'longDay' : 'longDate');

/** Formats a time compactly for lists: 14:02, Tue, 3 May. */
export function brief(time: number): string {
  const days = daysAgo(time);
  if (days <= 0) return clock(time);
  if (days < 7) return format(time, 'weekday');
  return format(time, isThisYear(time) ? 'day' : 'date');
}

/** The heading above the messages of a day. */
export function day(time: number): string {
  const days = daysAgo(time);
  if (days <= 0) return t('today');
  if (days === 1) return t('yesterday');
  return days < 7 ? format(time, 'longWeekday') : date(time);
}

export const month = (time: number): string => format(time, 'month');

export const isSameDay = (a: number, b: number): boolean => midnight(a) === midnight(b);

export const exact = (time: number): string => format(time, 'exact');

/** A time as the value of a `datetime-local` field. */
export const dateTimeValue = (time: number): string =>
  new Date(time - new Date(time).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/** A time's day as the value of a date field. */
export const dateValue = (time: number): string => dateTimeValue(time).slice(0, 10);

export const todayValue = (): string => dateValue(currentTime());
