/** Stores the clock skew, so that all tabs and a start without a connection use the same corrected time. */
import type { Store } from './store';

/** Keeps the clock and the stored skew equal until `end`. */
export function shareClockSkew({ env, tables }: Store, background: (work: Promise<unknown>) => void, end: AbortSignal) {
  const { skewMs } = env.clock;
  const stored = tables.clockSkew.at('current');
  const stopReading = stored.subscribe(skew => {
    if (skew) skewMs.value = skew.ms;
  });
  const stopWriting = skewMs.subscribe(ms => {
    if (ms !== (stored.peek()?.ms ?? 0)) background(tables.clockSkew.change('current', () => ({ ms })));
  });
  end.addEventListener('abort', () => {
    stopReading();
    stopWriting();
  });
}
