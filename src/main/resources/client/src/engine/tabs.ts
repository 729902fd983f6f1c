/** The tabs of one browser: they tell each other what changes, and one of them talks with the node. */

/** What one tab tells the others. */
export type Telling = { readonly [type: string]: unknown };

/** A place where all tabs hear what one of them says. */
export class Tabs<T extends Telling> {
  private readonly channel: BroadcastChannel;
  private readonly listeners = new Set<(telling: Partial<T>) => void>();

  constructor(private readonly name: string) {
    this.channel = new BroadcastChannel(name);
    this.channel.onmessage = ({ data }: MessageEvent<Partial<T>>) => this.listeners.forEach(listener => listener(data));
  }

  tell(telling: Partial<T>): void {
    this.channel.postMessage(telling);
  }

  hear(listener: (telling: Partial<T>) => void): void {
    this.listeners.add(listener);
  }

  /**
   * Resolves when this tab is the one that talks with the node, until it closes. Over plain HTTP from another machine
   * browsers have no locks: there every tab is one, and what they store is the same.
   */
  lead(end: AbortSignal): Promise<void> {
    const locks = globalThis.navigator?.locks;
    if (!locks) return Promise.resolve();
    return new Promise((resolve, reject) => {
      const hold = (): Promise<void> =>
        new Promise(release => {
          end.addEventListener('abort', () => release());
          resolve();
        });
      locks.request(`${this.name}-leader`, { signal: end }, hold).catch(reject);
    });
  }

  close(): void {
    this.channel.close();
  }
}
