/** The exclusive locks of the Web Locks API, for the tests of leader election. All others run without locks. */
interface Request {
  grant(): void;
  reject(reason: unknown): void;
}

type Callback = (lock: object | null) => Promise<unknown>;

export class WebLocks {
  /** The requests for each lock. The first one holds it. */
  private readonly queues = new Map<string, Request[]>();

  request(name: string, ...more: [Callback] | [LockOptions, Callback]): Promise<unknown> {
    const [{ ifAvailable, signal, steal }, work] = more.length === 1 ? [{} as LockOptions, more[0]] : more;
    const queue = this.queues.get(name) ?? [];
    this.queues.set(name, queue);
    if (ifAvailable && queue.length > 0) return work(null);
    return new Promise((resolve, reject) => {
      const release = (): void => {
        if (queue[0] !== request) return;
        queue.shift();
        queue[0]?.grant();
      };
      const grant = (): void => void Promise.resolve({}).then(work).finally(release).then(resolve, reject);
      const request: Request = { grant, reject };
      signal?.addEventListener('abort', () => {
        if (queue.indexOf(request) > 0) queue.splice(queue.indexOf(request), 1)[0]!.reject(signal.reason);
      });
      if (steal) queue.splice(0, 1, request)[0]?.reject(new DOMException('the lock was stolen', 'AbortError'));
      else queue.push(request);
      if (queue[0] === request) grant();
    });
  }
}
