/** Durations in milliseconds. */

export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

/** Limits a number of days that a node has named to a century, so that adding them to a time still gives a date. */
export const clampDays = (days: number): number => Math.max(0, Math.min(days, 36_500));
