/** The number of bars in an audio attachment's waveform preview. Each has a level from 0 to 255. */

export const BARS = 32;

export const readLevels = (preview: string): number[] => Array.from(atob(preview), level => level.charCodeAt(0));

/** Reduces or stretches levels to one for each bar. */
export function toBars(levels: readonly number[]): number[] {
  return Array.from({ length: BARS }, (_, bar) => {
    const from = Math.floor((bar * levels.length) / BARS);
    const part = levels.slice(from, Math.max(from + 1, Math.floor(((bar + 1) * levels.length) / BARS)));
    return part.reduce((sum, level) => sum + level / part.length, 0);
  });
}

/** Encodes a waveform, normalized to its loudest bar unless the audio is nearly silent. */
export function writeLevels(levels: readonly number[]): string {
  const bars = toBars(levels);
  const loudest = Math.max(64, ...bars);
  return btoa(String.fromCharCode(...bars.map(bar => Math.round((255 * bar) / loudest))));
}
