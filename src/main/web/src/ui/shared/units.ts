import { locale } from './texts';

/** The size of a file, as people read it: 213 kB, 1.2 MB, 5 GB. */
export function bytes(count: number): string {
  const [value, unit] =
    count < 999_500
      ? [Math.ceil(count / 1000), 'kilobyte']
      : count < 999_950_000
        ? [count / 1e6, 'megabyte']
        : [count / 1e9, 'gigabyte'];
  return new Intl.NumberFormat(locale.value, { style: 'unit', unit, maximumFractionDigits: 1 }).format(value);
}

/** A rough length of time: 4 minutes, 3 hours, 100 days. */
export function duration(ms: number): string {
  const minutes = Math.max(1, ms / 60_000);
  const [value, unit] =
    minutes < 120 ? [minutes, 'minute'] : minutes < 48 * 60 ? [minutes / 60, 'hour'] : [minutes / 60 / 24, 'day'];
  return new Intl.NumberFormat(locale.value, { style: 'unit', unit, unitDisplay: 'long' }).format(Math.round(value));
}

const UNITS = [
  [604_800, 'week'],
  [86_400, 'day'],
  [3_600, 'hour'],
  [60, 'minute'],
] as const;

/** A length of time in the largest unit that needs no rounding: 4 weeks, 90 minutes. */
export function exactDuration(seconds: number): string {
  const [length, unit] = UNITS.find(([length]) => seconds % length === 0) ?? [1, 'second'];
  return new Intl.NumberFormat(locale.value, { style: 'unit', unit, unitDisplay: 'long' }).format(seconds / length);
}
