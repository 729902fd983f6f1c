/** The tabs of one browser: they broadcast their changes, and elect a leader that talks with the node. */
import { aborted, childController } from '../base/abort';

export type TabMessage = { readonly [type: string]: unknown };

export class Tabs<T extends TabMessage> {
  private isClosed = false;
  private readonly channel: BroadcastChannel;
  private readonly listeners = new Set<(message: Partial<T>) => void>();

  constructor(private readonly name: string) {
    this.channel = new BroadcastChannel(name);
    this.channel.onmessage = ({ data }: MessageEvent<Partial<T>>) => this.listeners.forEach(listener => listener(data));
  }

  broadcast(message: Partial<T>): void {
    // A write can finish after the account was removed.
    if (!this.isClosed) this.channel.postMessage(message);
  }

  subscribe(listener: (message: Partial<T>) => void): void {
    this.listeners.add(listener);
  }

  /**
   * Leader election: resolves when this tab becomes the leader, with a signal that aborts on `end` or when the lock is
   * stolen. Over plain HTTP from another machine browsers have no locks. Then every tab is a leader, and all store the
   * same data.
   */
  lead(end: AbortSignal): Promise<AbortSignal> {
    const locks = globalThis.navigator?.locks;
    if (!locks) return Promise.resolve(end);
    const leadership = childController(end);
    return new Promise((resolve, reject) => {
      const hold = (): Promise<void> => {
        resolve(leadership.signal);
        return aborted(leadership.signal);
      };
      locks.request(this.leaderLock, { signal: end }, hold).catch(e => {
        leadership.abort();
        reject(e);
      });
    });
  }

  /** Runs `work` as the leader, without queueing for the lock. Returns false if the lock was not available. */
  async leadNow(how: 'ifAvailable' | 'steal', work: () => Promise<void>): Promise<boolean> {
    return navigator.locks.request(this.leaderLock, { [how]: true }, async lock => {
      if (lock) await work();
      return lock !== null;
    });
  }

  private get leaderLock(): string {
    return `${this.name}-leader`;
  }

  /**
   * Runs `work` under a cross-tab lock, which is released if the tab closes. Without the Web Locks API it runs at once.
   */
  async exclusively<R>(name: string, work: () => Promise<R>): Promise<R> {
    const locks = globalThis.navigator?.locks;
    return locks ? locks.request(`${this.name}-${name}`, work) : work();
  }

  close(): void {
    this.isClosed = true;
    this.channel.close();
  }
}
