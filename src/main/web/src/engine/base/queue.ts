/** Runs asynchronous work one piece at a time, in order. A failure stops no later work. */
export class Queue {
  private last: Promise<unknown> = Promise.resolve();

  run<T>(work: () => Promise<T>): Promise<T> {
    const result = this.last.then(work);
    this.last = Promise.allSettled([result]);
    return result;
  }

  /** Resolves when the work that is queued now is done. */
  async settled(): Promise<void> {
    await this.last;
  }
}
