import { locale } from './texts';

/** The size of a file, as people read it: 213 kB, 1.2 MB. */
export function bytes(count: number): string {
  const [value, unit] = count < 999_500 ? [Math.ceil(count / 1000), 'kilobyte'] : [count / 1_000_000, 'megabyte'];
  return new Intl.NumberFormat(locale.value, { style: 'unit', unit, maximumFractionDigits: 1 }).format(value);
}
