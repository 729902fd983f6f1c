/** What the engine gets from outside. Each engine has its own, so a test can give every device another clock. */
import type { Time } from '../../model';

/** Stops a timer. Does nothing if the timer has ended. */
export type Cancel = () => void;

/** Returns random bytes that are fit for keys. */
export type Random = (length: number) => Uint8Array;

export interface BoxToSeal {
  /** It must pass `isUsable`. */
  readonly publicKey: Uint8Array;
  readonly info: Uint8Array;
  readonly content: Uint8Array;
}

export interface Environment {
  /** Whether `parley web` serves the page. Then the keys never go to a page that a node serves. */
  readonly isSelfHosted?: boolean;
  /** The wall clock. It may be wrong, and may jump. */
  readonly now: () => Time;
  /** Milliseconds on a clock that never jumps, for measuring durations. */
  readonly monotonic: () => number;
  readonly after: (ms: number, run: () => void) => Cancel;
  readonly every: (ms: number, run: () => void) => Cancel;
  readonly random: Random;
  /** Seals batches of boxes on another thread, in order. A batch has no result if that is not possible. */
  readonly sealInWorker: (batches: readonly (readonly BoxToSeal[])[]) => Promise<Uint8Array[] | undefined>[];
  /** Takes an error that is a defect. `errors.ts` says which ones are. */
  readonly report: (error: unknown) => void;
}

/** An abort ends the wait early. */
export function sleep(env: Environment, ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise(resolve => {
    const wake = (): void => {
      cancel();
      signal?.removeEventListener('abort', wake);
      resolve();
    };
    const cancel = env.after(ms, wake);
    if (signal?.aborted) wake();
    else signal?.addEventListener('abort', wake);
  });
}

/** The result of `work`, or undefined if that takes longer than `ms`. The work goes on. */
export function within<T>(env: Environment, ms: number, work: Promise<T>): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    work.finally(env.after(ms, () => resolve(undefined))).then(resolve, reject);
  });
}

/** A signal that aborts after `ms`. */
export function timeoutSignal(env: Environment, ms: number): AbortSignal {
  const timeout = new AbortController();
  env.after(ms, () => timeout.abort());
  return timeout.signal;
}

/** Between half of `ms` and all of it, so that clients that have failed together do not retry together. */
export const withJitter = (ms: number, random: Random): number => ms * (0.5 + random(1)[0]! / 512);
