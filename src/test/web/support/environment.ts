/** Clocks, timers and randomness for the engine in tests. */
import { signal } from '@preact/signals';
import { inspect } from 'node:util';
import { randomBytes } from '@noble/hashes/utils.js';
import { CorrectedClock } from 'engine/base/corrected-clock';
import type { Cancel, Environment, Random } from 'engine/base/environment';

/** Longer timers, such as the timeouts of finished requests, do not keep the process alive. */
const SHORT_MS = 5_000;

export const random: Random = randomBytes;

/** Time passes as it does for the nodes. */
export class TestEnvironment implements Environment {
  /** How far the wall clock is ahead. */
  aheadMs = 0;
  readonly random = random;
  readonly isLoginRequired = signal(false);
  private readonly intervals = new Set<{ ms: number; run: () => void }>();

  readonly clock = new CorrectedClock(
    () => this.trueNow() + this.aheadMs,
    () => this.monotonic(),
  );

  constructor(protected trueNow = Date.now) {}

  now = (): number => this.clock.now();

  monotonic = (): number => performance.now();

  after = (ms: number, run: () => void): Cancel => {
    const timer = setTimeout(run, ms);
    if (ms > SHORT_MS) timer.unref();
    return () => clearTimeout(timer);
  };

  every = (ms: number, run: () => void): Cancel => {
    const interval = { ms, run };
    const timer = setInterval(run, ms).unref();
    this.intervals.add(interval);
    return () => {
      clearInterval(timer);
      this.intervals.delete(interval);
    };
  };

  /** The engine then seals on its own thread. */
  sealInWorker = (): never[] => [];

  /** Throws outside of any promise, so that the test file fails at once and no `catch` can hide the error. */
  report = (error: unknown): void => {
    process.nextTick(() => {
      throw new Error(`Unexpected error: ${inspect(error)}`);
    });
  };

  /** Collects the reports of an error that the test provokes. Any other error still fails. */
  expectReports(provoked: Error): readonly unknown[] {
    const { report } = this;
    const reports: unknown[] = [];
    this.report = error => (error === provoked ? void reports.push(error) : report(error));
    return reports;
  }

  /** Runs now what is repeated every `ms` or more often. */
  runIntervals(ms: number): void {
    for (const interval of [...this.intervals].filter(one => one.ms <= ms)) interval.run();
  }
}

/** The clocks start at 0. They and the timers of `after` move only with `advance`. */
export class ManualEnvironment extends TestEnvironment {
  private time = 0;
  private readonly timers = new Set<{ due: number; run: () => void }>();

  protected override trueNow = (): number => this.time;

  override monotonic = (): number => this.time;

  override after = (ms: number, run: () => void): Cancel => {
    const timer = { due: this.time + ms, run };
    this.timers.add(timer);
    return () => this.timers.delete(timer);
  };

  advance(ms: number): void {
    const end = this.time + ms;
    for (;;) {
      const [next] = [...this.timers].sort((a, b) => a.due - b.due);
      if (!next || next.due > end) break;
      this.timers.delete(next);
      this.time = next.due;
      next.run();
    }
    this.time = end;
  }
}

/** For the parts that a test builds itself. The clocks of all browsers follow this one. */
export const env = new TestEnvironment();
