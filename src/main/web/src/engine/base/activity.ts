import { nextTask } from './pace';

/** Tracks the asynchronous work that a component has in progress, so that callers can wait until it is idle. */
export class Activity {
  private readonly running = new Set<Promise<unknown>>();

  get isBusy(): boolean {
    return this.running.size > 0;
  }

  track<T>(work: Promise<T>): Promise<T> {
    this.running.add(work);
    return work.finally(() => this.running.delete(work));
  }

  /** Counts as busy until the returned function is called. */
  begin(): () => void {
    let end!: () => void;
    void this.track(new Promise<void>(resolve => (end = resolve)));
    return end;
  }

  /** Resolves when the work that is running now has ended. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.running);
  }
}

/** Resolves when all parts are idle at the same time. */
export async function allIdle(parts: () => readonly Activity[]): Promise<void> {
  do {
    await Promise.all(parts().map(part => part.settled()));
    // Work that has just ended may start more.
    await nextTask();
  } while (parts().some(part => part.isBusy));
}
