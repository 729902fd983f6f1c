import { DAY, HOUR, MINUTE } from '../../../../engine/base/time';
import { currentTime } from '../../../shared/environment';
import { locale } from '../../../shared/texts';
import { clock, date, isSameDay } from '../../../shared/time';

const SECOND = 1_000;

/** The time units, largest first. A duration is shown in the first unit that it reaches. */
const TIMES = [
  ['year', 365 * DAY],
  ['month', 30 * DAY],
  ['day', DAY],
  ['hour', HOUR],
  ['minute', MINUTE],
  ['second', SECOND],
] as const;

const SIZES = ['byte', 'kilobyte', 'megabyte', 'gigabyte', 'terabyte', 'petabyte'] as const;

const timeUnit = (ms: number) => TIMES.find(([, length]) => ms >= length);

function withUnit(value: number, unit: string, unitDisplay: 'short' | 'long' = 'short'): string {
  const maximumFractionDigits = value < 10 && unitDisplay === 'short' ? 1 : 0;
  return new Intl.NumberFormat(locale.value, { style: 'unit', unit, unitDisplay, maximumFractionDigits }).format(value);
}

export const milliseconds = (ms: number): string => (ms < SECOND ? withUnit(ms, 'millisecond') : duration(ms));

/** Formats a duration in whole units: 4 minutes, 7 months. */
export function duration(ms: number): string {
  const [unit, length] = timeUnit(ms) ?? ['second', SECOND];
  return withUnit(Math.round(ms / length), unit, 'long');
}

export function ago(ms: number): string {
  const [unit, length] = timeUnit(ms) ?? ['second', SECOND];
  return new Intl.RelativeTimeFormat(locale.value, { numeric: 'auto' }).format(-Math.round(ms / length), unit);
}

export function bytes(size: number): string {
  const step = Math.min(SIZES.length - 1, Math.floor(Math.log10(Math.max(1, size)) / 3));
  return withUnit(size / 1000 ** step, SIZES[step]!, step === 0 ? 'long' : 'short');
}

/** Formats a time as the time of day if it is today, and otherwise as the date. */
export const moment = (time: number): string => (isSameDay(time, currentTime()) ? clock(time) : date(time));
