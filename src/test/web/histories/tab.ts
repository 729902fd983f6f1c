/** A tab with the page's engine. It can be killed at any moment: then nothing that it waits for ever happens. */
import type { Environment } from 'engine/base/environment';
import type { Parley } from 'model';
import { random } from '../environment';
import type { Device } from './device';
import { engineWith } from './engine';

const never = () => new Promise<never>(() => undefined);

export class Tab {
  parley!: Parley;
  isDead = false;
  readonly onOnline: (() => void)[] = [];
  /** The event streams, which end with the tab. */
  readonly streams = new Set<{ node: string; cut(): void }>();
  private readonly channels = new Set<{ name: string; onmessage?: (event: object) => void }>();
  private die!: () => void;
  private readonly death = new Promise<undefined>(resolve => (this.die = () => resolve(undefined)));

  constructor(readonly device: Device) {}

  async open(): Promise<void> {
    const open = engineWith({
      fetch: (url: string, init: RequestInit = {}) => this.whileAlive(() => this.device.fetch(this, url, init)),
      indexedDB: { open: (name: string, version?: number) => this.openDatabase(name, version) },
      BroadcastChannel: this.broadcastChannel(),
      navigator: { locks: { request: (name: string, ...more: unknown[]) => this.lock(name, more.at(-1) as never) } },
      addEventListener: (type: string, listener: () => void) => type === 'online' && this.onOnline.push(listener),
    });
    this.parley = (await this.finish(open(this.environment(), new URL(this.device.home.url), 'parley')))!;
  }

  /** Awaits work of the engine. The result is undefined if the tab is killed first. */
  finish<T>(work: Promise<T>): Promise<T | undefined> {
    return this.device.world.clock.finish(Promise.race([work, this.death]));
  }

  kill(): void {
    this.isDead = true;
    this.device.tabs = this.device.tabs.filter(tab => tab !== this);
    this.streams.forEach(stream => stream.cut());
    this.die();
  }

  whileAlive<T>(work: () => Promise<T>): Promise<T> {
    return this.isDead ? never() : work().finally(() => (this.isDead ? never() : undefined));
  }

  private environment(): Environment {
    const { device } = this;
    const { clock } = device.world;
    const after = (ms: number, run: () => void) => clock.after(ms, () => this.isDead || run());
    return {
      now: () => clock.now() + device.clockErrorMs,
      monotonic: clock.monotonic,
      after,
      every(ms, run) {
        let cancel = after(ms, function again() {
          cancel = after(ms, again);
          run();
        });
        return () => cancel();
      },
      random,
      sealInWorker: async () => undefined,
      report: error => this.isDead || device.world.errors.push({ device, error }),
    };
  }

  /** A transaction that has begun is atomic, so it may end. Those of a dead tab leave the queue before they begin. */
  private openDatabase(name: string, version?: number): IDBOpenDBRequest {
    const request = this.device.disk.open(name, version);
    request.addEventListener('success', () => {
      const db = request.result as IDBDatabase & { _rawDatabase: { transactions: unknown[] } };
      const begin = db.transaction.bind(db);
      db.transaction = (...args) => {
        const transaction = begin(...args);
        if (transaction.mode === 'readwrite' && --this.device.writesToLive === 0) this.device.kill();
        if (this.isDead) return (db._rawDatabase.transactions.pop(), transaction);
        const end = this.device.world.clock.begin();
        for (const type of ['complete', 'abort']) transaction.addEventListener(type, end);
        return transaction;
      };
    });
    return request;
  }

  private broadcastChannel() {
    const { channels } = this;
    const others = () => (this.isDead ? [] : this.device.tabs.filter(tab => tab !== this));
    return class {
      constructor(readonly name: string) {
        channels.add(this);
      }

      postMessage(message: unknown): void {
        for (const tab of others()) {
          const data = structuredClone(message);
          setImmediate(() => tab.channels.forEach(one => one.name === this.name && one.onmessage?.({ data })));
        }
      }

      close(): void {
        channels.delete(this);
      }
    };
  }

  /** A Web Lock, which a dead tab gives up. */
  private lock<T>(name: string, work: () => Promise<T>): Promise<T> {
    const { locks } = this.device;
    const turn = locks.get(name) ?? Promise.resolve();
    const result = turn.then(() => this.whileAlive(work));
    locks.set(name, Promise.allSettled([turn, Promise.race([result, this.death])]));
    return result;
  }
}
