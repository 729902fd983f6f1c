/** The only part of the engine that uses the browser's clocks, timers, randomness and threads. */
import { randomBytes } from '@noble/hashes/utils.js';
import { signal } from '@preact/signals';
import { type ErrorSummary, summaryOf } from '../../diagnostics';
import { clocksOf, type Environment } from '../base/environment';
import { scriptUrl } from './script-urls';

/** @param keep receives the redacted summary of each reported error, for the diagnostics */
export const browserEnvironment = (keep: (summary: ErrorSummary) => void): Environment => ({
  isSelfHosted: globalThis.document?.documentElement.hasAttribute('data-self-hosted'),
  isLoginRequired: signal(false),
  ...clocksOf(
    () => Date.now(),
    () => performance.now(),
  ),
  after(ms, run) {
    const timer = setTimeout(run, ms);
    return () => clearTimeout(timer);
  },
  every(ms, run) {
    const timer = setInterval(run, ms);
    return () => clearInterval(timer);
  },
  random: randomBytes,
  sealInWorker(batches) {
    // A service worker cannot start workers.
    if (!globalThis.Worker) return [];
    const worker = new Worker(scriptUrl('boxes'));
    const waiting: ((boxes?: Uint8Array[]) => void)[] = [];
    const results = batches.map(() => new Promise<Uint8Array[] | undefined>(resolve => waiting.push(resolve)));
    worker.onmessage = ({ data }) => waiting.shift()?.(data);
    worker.onerror = event => {
      // The worker script may be missing after a node upgrade. Any other error recurs in the fallback on the main
      // thread.
      event.preventDefault();
      waiting.splice(0).forEach(resolve => resolve());
    };
    worker.postMessage(batches);
    void Promise.all(results).then(() => worker.terminate());
    return results;
  },
  report(error) {
    console.error('Unexpected error:', error);
    keep(summaryOf(error));
  },
});
