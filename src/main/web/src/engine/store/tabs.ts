/** The tabs of one browser: they broadcast their changes, and elect a leader that talks with the node. */
import { aborted } from '../base/abort';
import { isAbort } from '../base/errors';

type TabMessage = { readonly [type: string]: unknown };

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
   * Leader election: resolves when this tab becomes the leader, which it stays until `term` is aborted. Over plain HTTP
   * from another machine browsers have no locks. Then every tab is a leader, and all store the same data.
   * @param steal takes the lock from the present leader, whose term is then aborted
   */
  lead(term: AbortController, steal = false): Promise<void> {
    const locks = globalThis.navigator?.locks;
    if (!locks) return Promise.resolve();
    const { signal } = term;
    return new Promise((resolve, reject) => {
      const hold = (): Promise<void> => {
        resolve();
        return aborted(signal);
      };
      locks.request(this.leaderLock, steal ? { steal } : { signal }, hold).catch(e => {
        if (isAbort(e)) term.abort();
        reject(e);
      });
    });
  }

  /** Runs `work` as the leader, unless a tab holds the lock or waits for it. Returns whether it has run. */
  async leadIfVacant(work: () => Promise<void>): Promise<boolean> {
    const run = (lock: Lock | null) => lock !== null && work().then(() => true);
    return navigator.locks.request(this.leaderLock, { ifAvailable: true }, run);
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
