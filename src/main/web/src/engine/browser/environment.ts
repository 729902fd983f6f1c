/** The only part of the engine that uses the browser's clocks, timers and randomness. */
import { randomBytes } from '@noble/hashes/utils.js';
import type { Environment } from '../environment';

export const browserEnvironment: Environment = {
  now: () => Date.now(),
  monotonic: () => performance.now(),
  after(ms, run) {
    const timer = setTimeout(run, ms);
    return () => clearTimeout(timer);
  },
  every(ms, run) {
    const timer = setInterval(run, ms);
    return () => clearInterval(timer);
  },
  random: randomBytes,
};
