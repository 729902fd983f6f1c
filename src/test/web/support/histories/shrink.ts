/** Shrinks a failing history by delta debugging: removes ever smaller chunks of steps while the failure remains. */
import type { Step } from './steps';

export interface ShrinkOptions {
  stillFails(steps: readonly Step[]): Promise<boolean>;
  /** Receives each candidate that fails. The last one is the smallest. */
  save(steps: readonly Step[]): void;
  /** Checked before each call of `stillFails`. */
  isTimeUp(): boolean;
}

export interface Shrunk {
  /** `minimal`: the failure went away without any single one of the steps. */
  readonly outcome: 'minimal' | 'timeout' | 'not reproduced';
  /** The smallest candidate that failed, if any did. */
  readonly steps?: readonly Step[];
}

export async function shrink(original: readonly Step[], options: ShrinkOptions): Promise<Shrunk> {
  // A failure that survives settling does not depend on timing, so it shrinks and replays reliably.
  const settled = original.map((step): Step => ({ ...step, wait: 'settle' }));
  for (const candidate of [settled, original]) {
    if (options.isTimeUp()) return { outcome: 'timeout' };
    if (await options.stillFails(candidate)) {
      options.save(candidate);
      return removeChunks(candidate, options);
    }
  }
  return { outcome: 'not reproduced' };
}

async function removeChunks(steps: readonly Step[], { stillFails, save, isTimeUp }: ShrinkOptions): Promise<Shrunk> {
  for (let size = Math.ceil(steps.length / 2); ; size = Math.ceil(size / 2)) {
    const lengthBefore = steps.length;
    // Backwards, because later steps depend on earlier ones.
    for (let end = steps.length; end > 0; end -= size) {
      if (isTimeUp()) return { outcome: 'timeout', steps };
      const candidate = steps.filter((_, index) => index < end - size || index >= end);
      if (await stillFails(candidate)) {
        steps = candidate;
        save(steps);
      }
    }
    if (size <= 1 && steps.length === lengthBefore) return { outcome: 'minimal', steps };
  }
}
