/** The only part of the engine that uses the browser's clocks, timers and randomness. */
import { randomBytes } from '@noble/hashes/utils.js';
import { type ErrorSummary, summaryOf } from '../../diagnostics';
import type { Environment } from '../environment';

/** @param keep gets what the diagnostics may say about a reported error */
export const browserEnvironment = (keep: (summary: ErrorSummary) => void): Environment => ({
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
  report(error) {
    console.error('Unexpected error:', error);
    keep(summaryOf(error));
  },
});
