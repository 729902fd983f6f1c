/** The Page Lifecycle API: Chromium freezes hidden tabs, which suspends their timers and requests. */
import { aborted, childController } from '../base/abort';
import { isAbort } from '../base/errors';

/** Runs `work` until `end`. Its signal also aborts when the tab freezes, and it starts again when the tab resumes. */
export async function whileNotFrozen(end: AbortSignal, work: (signal: AbortSignal) => Promise<void>): Promise<void> {
  let running = childController(end);
  let wake = (): void => undefined;
  const resume = (): void => {
    if (running.signal.aborted) running = childController(end);
    wake();
  };
  globalThis.document?.addEventListener('freeze', () => running.abort(), { signal: end });
  globalThis.document?.addEventListener('resume', resume, { signal: end });
  void aborted(end).then(() => wake());
  while (!end.aborted) {
    const { signal } = running;
    if (signal.aborted) await new Promise<void>(resolve => (wake = resolve));
    else await work(signal).catch(e => (signal.aborted && isAbort(e)) || Promise.reject(e));
  }
}
