/**
 * The engine's injected dependencies: clocks, timers, randomness and error reporting. Tests give each device its own.
 */
import type { Signal } from '@preact/signals';
import type { Application, Time } from '../../model';
import { CorrectedClock } from './corrected-clock';

/** Stops a timer. Does nothing if the timer has ended. */
export type Cancel = () => void;

/** Returns cryptographically secure random bytes. */
export type Random = (length: number) => Uint8Array;

export interface BoxToSeal {
  /** The recipient's public key, which must pass `isUsable`. */
  readonly publicKey: Uint8Array;
  readonly info: Uint8Array;
  readonly content: Uint8Array;
}

/** What a hosting application has given to the page for its logged-in user. */
interface Hosted {
  readonly application: Application;
  readonly keys: { readonly key: Uint8Array; readonly secret: Uint8Array };
  /** Encrypts the database. It is neither stored nor sent to other tabs. */
  readonly vaultKey: Uint8Array;
}

export interface Environment {
  readonly hosted?: Hosted;
  /** Whether `parley web` serves the web client. If so, the keys are never moved to a client that a node serves. */
  readonly isSelfHosted?: boolean;
  /** Resolves when the page has painted its first screen. The engine neither connects nor starts a job before. */
  readonly firstScreen?: Promise<void>;
  /** Set while the application or proxy in front of the home node rejects this tab's requests for lack of a session. */
  readonly isLoginRequired: Signal<boolean>;
  readonly clock: CorrectedClock;
  /** The corrected time of `clock`. It may still be wrong, and may jump. */
  readonly now: () => Time;
  /** Milliseconds on a clock that never jumps, for measuring durations. */
  readonly monotonic: () => number;
  readonly after: (ms: number, run: () => void) => Cancel;
  readonly every: (ms: number, run: () => void) => Cancel;
  readonly random: Random;
  /** Runs batches of HPKE encryptions in a Web Worker, in order. A batch resolves to undefined if the worker fails. */
  readonly sealInWorker: (batches: readonly (readonly BoxToSeal[])[]) => Promise<Uint8Array[] | undefined>[];
  /** Reports an unexpected error, as defined in `errors.ts`. */
  readonly report: (error: unknown) => void;
}

/** Returns the clocks of an environment. */
export function clocksOf(
  deviceNow: () => Time,
  monotonic: () => number,
): Pick<Environment, 'clock' | 'now' | 'monotonic'> {
  const clock = new CorrectedClock(deviceNow, monotonic);
  return { clock, now: () => clock.now(), monotonic };
}

/** Resolves after `ms`, or early if the signal aborts. */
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

/** Awaits `work` with a timeout, after which it returns undefined. The work is not cancelled. */
export function within<T>(env: Environment, ms: number, work: Promise<T>): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    work.finally(env.after(ms, () => resolve(undefined))).then(resolve, reject);
  });
}

export function timeoutSignal(env: Environment, ms: number): AbortSignal {
  const timeout = new AbortController();
  env.after(ms, () => timeout.abort());
  return timeout.signal;
}

/** Returns a random delay between `ms / 2` and `ms`, so that clients that fail together do not retry together. */
export function withJitter(ms: number, random: Random): number {
  const { buffer, byteOffset } = random(1);
  return ms * (0.5 + new DataView(buffer).getUint8(byteOffset) / 512);
}
