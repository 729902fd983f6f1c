/** A position or duration as players show it: 0:07, 12:30, 1:02:03. */
export function playTime(seconds: number): string {
  const whole = Math.floor(seconds);
  const two = (part: number): string => `${Math.floor(part) % 60}`.padStart(2, '0');
  const minutes = whole < 3600 ? Math.floor(whole / 60) : `${Math.floor(whole / 3600)}:${two(whole / 60)}`;
  return `${minutes}:${two(whole)}`;
}

/** Formats a duration as at least 0:01. */
export const playLength = (seconds: number): string => playTime(Math.max(1, seconds));
