/** Follows the Page Lifecycle API. Chromium freezes hidden tabs, which suspends their timers, requests and transactions. */
export class Lifecycle {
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

export function onFreeze(signal: AbortSignal, listener: () => void): void {
  globalThis.document?.addEventListener('freeze', listener, { signal });
}
