/** The time of a history. It passes as real time does, and skips ahead whenever the devices only wait for timers. */
import { mock } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import type { Cancel } from 'engine/base/environment';
import { progress, WAIT_MS } from '../wait.mjs';
import type { Jvm } from './jvm';

export const SECOND = 1_000;
export const MINUTE = 60 * SECOND;

const POLL_MS = 2;
/** How much time `finish` skips at most. */
const TIMEOUT_MS = 15 * MINUTE;

export class Clock {
  /** They are called after each skip, before any timer runs. */
  readonly onSkip = new Set<() => void>();
  private aheadMs = 0;
  private readonly timers = new Set<{ due: number; run: () => void }>();
  private nextDue = Infinity;
  private readonly ticker = setInterval(() => this.runTimers(), 2 * POLL_MS);
  private begun = 0;
  private ended = 0;
  /** Web Crypto runs on other threads, so the devices would otherwise look idle while they wait for it. */
  private readonly cryptoSpies = (['importKey', 'exportKey', 'generateKey', 'deriveBits'] as const).map(name => {
    const original = crypto.subtle[name].bind(crypto.subtle) as (...args: unknown[]) => Promise<never>;
    return mock.method(crypto.subtle, name, (...args: unknown[]) => original(...args).finally(this.begin()));
  });

  constructor(
    private readonly jvm: Jvm,
    private readonly moveNodes: (aheadMs: number) => Promise<unknown>,
  ) {}

  now = (): number => Date.now() + this.aheadMs;

  monotonic = (): number => performance.now() + this.aheadMs;

  after(ms: number, run: () => void): Cancel {
    const timer = { due: this.monotonic() + ms, run };
    this.timers.add(timer);
    this.nextDue = Math.min(this.nextDue, timer.due);
    return () => this.timers.delete(timer);
  }

  private runTimers(): void {
    const now = this.monotonic();
    if (now < this.nextDue) return;
    this.nextDue = Infinity;
    for (const timer of [...this.timers].sort((a, b) => a.due - b.due)) {
      if (timer.due > now) this.nextDue = Math.min(this.nextDue, timer.due);
      else if (this.timers.delete(timer)) timer.run();
    }
  }

  /** Counts a request or a transaction as running, until the returned function is called. */
  begin(): () => void {
    this.begun++;
    return () => void this.ended++;
  }

  /** Resolves when no device has a request, a transaction or other work running, or when `isEnough`. */
  async quiet(isEnough = () => false): Promise<void> {
    progress.publish('idle devices');
    const deadline = performance.now() + WAIT_MS;
    for (let before = -1; before !== this.begun && !isEnough();) {
      if (performance.now() > deadline) throw new Error('the devices never come to rest');
      before = this.ended;
      await pause(POLL_MS);
      if (await this.jvm.isBusy()) before = -1;
      await new Promise(setImmediate);
    }
  }

  /** Moves the clocks of all nodes and devices, and runs the timers that are due then. */
  async skip(ms: number): Promise<void> {
    await Promise.all([this.moveNodes(this.aheadMs + ms), this.jvm.setClock(this.aheadMs + ms)]);
    this.aheadMs += ms;
    this.onSkip.forEach(listener => listener());
    await new Promise(setImmediate);
    this.runTimers();
  }

  /** Awaits work that may wait for timers. */
  async finish<T>(work: Promise<T>): Promise<T> {
    let isDone = false;
    const done = work.then(
      () => (isDone = true),
      () => (isDone = true),
    );
    for (let skipped = 0; ;) {
      await Promise.race([done, this.quiet(() => isDone)]);
      if (isDone) return work;
      if (skipped > TIMEOUT_MS) throw new Error('an action never ends');
      const step = Math.min(SECOND / 4 + skipped / 4, 15 * SECOND);
      skipped += step;
      await this.skip(Math.round(step));
    }
  }

  stop(): void {
    clearInterval(this.ticker);
    this.cryptoSpies.forEach(spy => spy.mock.restore());
  }
}
