/** The only part of the engine that uses the browser's clocks, timers, randomness and threads. */
import { randomBytes } from '@noble/hashes/utils.js';
import { type ErrorSummary, summaryOf } from '../../diagnostics';
import type { Environment } from '../base/environment';
import { scriptUrl } from './script-urls';

/** @param keep gets what the diagnostics may say about a reported error */
export const browserEnvironment = (keep: (summary: ErrorSummary) => void): Environment => ({
  isSelfHosted: globalThis.document?.documentElement.hasAttribute('data-self-hosted'),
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
  sealInWorker(jobs) {
    const worker = new Worker(scriptUrl('boxes'));
    return new Promise<Uint8Array[] | undefined>(resolve => {
      worker.onmessage = ({ data }) => resolve(data);
      worker.onerror = event => {
        // The script may be missing after an update of the node. Any other error happens again on the page.
        event.preventDefault();
        resolve(undefined);
      };
      worker.postMessage(jobs);
    }).finally(() => worker.terminate());
  },
  report(error) {
    console.error('Unexpected error:', error);
    keep(summaryOf(error));
  },
});
