/** Durations in milliseconds. */

export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

/** Clamps a number of days from a node to a century, so that date arithmetic cannot overflow. */
export const clampDays = (days: number): number => Math.max(0, Math.min(days, 36_500));
