/** A browser of a person, with its disk, its clock and its way to the nodes. */
import type { Conversation, Parley } from 'model';
import type { Node } from '../nodes.mjs';
import type { Person, Room } from './record';
import { Tab } from './tab';
import { type Filter, type Request, send } from './wire';
import type { World } from './world';

export class Device {
  readonly name: string;
  /** The round in which it was set up. */
  readonly round: number;
  /** The names of the texts that its user has read in earlier rounds. */
  readonly read = new Set<string>();
  readonly disk = new IDBFactory();
  readonly locks = new Map<string, Promise<unknown>>();
  tabs: Tab[] = [];
  isOnline = true;
  /** How far its clock is ahead. */
  clockErrorMs = 0;
  /** It is killed when it begins so many more writes to its disk; 0 for never. */
  writesToLive = 0;
  /** What stands between it and the nodes. */
  filters: Filter[] = [];

  constructor(
    readonly world: World,
    readonly person: Person,
    readonly home: Node,
  ) {
    this.round = world.record.round;
    this.name = `${person.name}'s ${['phone', 'laptop', 'tablet'][person.devices.length]}`;
  }

  /** The tab that its user looks at. */
  get tab(): Tab {
    return this.tabs.at(-1)!;
  }

  get parley(): Parley {
    return this.tab.parley;
  }

  get isRunning(): boolean {
    return this.tabs.length > 0;
  }

  get isLive(): boolean {
    return this.isRunning && this.isOnline && this.parley.connection.value.state === 'live';
  }

  /** The node that it uses now. */
  get node(): Node {
    return this.world.servers.at(this.parley.connection.value.elsewhere?.url ?? this.home.url);
  }

  rowOf({ id }: Room): Conversation | undefined {
    const { conversations, archived, requests } = this.parley;
    return [...conversations.value, ...archived.value, ...requests.value].find(chat => chat.id === id);
  }

  async openTab(): Promise<void> {
    const tab = new Tab(this);
    this.tabs.push(tab);
    await tab.open();
  }

  kill(): void {
    this.writesToLive = 0;
    this.world.trace(`${this.name} is dead`);
    this.tabs.forEach(tab => tab.kill());
  }

  setOnline(isOnline: boolean): void {
    this.isOnline = isOnline;
    for (const { onOnline, streams } of this.tabs) {
      if (isOnline) onOnline.forEach(listener => listener());
      else streams.forEach(stream => stream.cut());
    }
  }

  setClockError(ms: number): number {
    // With such a clock it erases what will disappear by then.
    const { world } = this;
    world.furthestTime = Math.max(world.furthestTime, world.clock.now() + this.clockErrorMs);
    return (this.clockErrorMs = ms);
  }

  /** Ends its faults. */
  async recover(): Promise<void> {
    this.setClockError(0);
    this.writesToLive = 0;
    this.filters = [];
    if (!this.isOnline) this.setOnline(true);
    if (!this.isRunning) await this.openTab();
  }

  /** Lets `filter` take the next `count` requests that match, such as `POST /join`. */
  trap(matching: RegExp, count: number, filter: Filter): void {
    this.filters.push((request, pass) => (matching.test(request.line) && count-- > 0 ? filter(request, pass) : pass()));
  }

  fetch(tab: Tab, url: string, init: RequestInit): Promise<Response> {
    const request: Request = { tab, url, init, line: `${init.method ?? 'GET'} ${new URL(url).pathname}` };
    if (!this.isOnline || !this.world.servers.isReachable(this.world.servers.at(url)))
      return Promise.reject(new TypeError('fetch failed'));
    const filters = [...this.world.filters, ...this.filters];
    const pass = (index: number): Promise<Response> =>
      filters[index]?.(request, () => pass(index + 1)) ?? send(request);
    return pass(0);
  }
}
