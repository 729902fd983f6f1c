/** The browser's events for a page that is hidden, frozen, resumed or online again. `Supervisor` reacts to them. */
import type { Environment } from '../base/environment';

/** A phone suspends a page within a few seconds of hiding it. After a shorter absence its connections still work. */
const SUSPENDED_AFTER_MS = 3_000;

export const isVisible = (): boolean => globalThis.document?.visibilityState === 'visible';

/**
 * Calls `listener` when the page is shown again or the network returns.
 * @param listener is told whether connections may have died without an error meanwhile
 */
export function onResume(env: Environment, signal: AbortSignal, listener: (wasInterrupted: boolean) => void): void {
  // The wall clock, since the monotonic one may stop while the device sleeps.
  let hiddenAt = env.now();
  const changed = (): void => {
    if (isVisible()) listener(Math.abs(env.now() - hiddenAt) >= SUSPENDED_AFTER_MS);
    else hiddenAt = env.now();
  };
  globalThis.document?.addEventListener('visibilitychange', changed, { signal });
  globalThis.addEventListener?.('online', () => listener(true), { signal });
}

export function onFreeze(signal: AbortSignal, listener: () => void): void {
  globalThis.document?.addEventListener('freeze', listener, { signal });
}

/** Calls `listener` before a reload, a navigation or the close of the tab. Only synchronous work completes. */
export function onPageHide(signal: AbortSignal, listener: () => void): void {
  globalThis.addEventListener?.('pagehide', listener, { signal });
}

/** Follows the Page Lifecycle API. Chromium freezes hidden tabs, which suspends their timers, requests and transactions. */
export class FreezeState {
  /** Set while the tab is frozen, and resolves when it resumes. */
  resumed: Promise<void> | undefined;

  constructor(signal: AbortSignal) {
    let wake = (): void => undefined;
    const resume = (): void => {
      this.resumed = undefined;
      wake();
    };
    onFreeze(signal, () => void (this.resumed ??= new Promise(resolve => (wake = resolve))));
    globalThis.document?.addEventListener('resume', resume, { signal });
  }
}
