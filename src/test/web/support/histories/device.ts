/** A device of a person, with its disk, its clock and its way to the nodes. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import type { ChatId, Message } from 'model';
import type { Node } from '../nodes.mjs';
import { StoredRows } from '../stored-rows';
import type { App, Row, Shown } from './app';
import { JavaClient } from './java-client';
import type { Moment, Person, Room } from './record';
import type { Action } from './steps';
import { Tab } from './tab';
import { type Filter, type Request, send } from './wire';
import type { World } from './world';

/** The programs that a device can run. */
export const KINDS = ['page', 'Java'] as const;
export type Kind = (typeof KINDS)[number];

interface Notification extends Moment {
  readonly chat: ChatId;
  readonly message: Pick<Message, 'id' | 'author' | 'content'>;
  /** Whether the device could have known that the message is deleted. */
  readonly isDeleted?: boolean;
}

export class Device {
  readonly name: string;
  /** The round in which it was set up. */
  readonly round: number;
  /** The ids of the messages that its user has read in earlier rounds. */
  readonly read = new Set<string>();
  /** The disk of the Java client. */
  readonly folder: string;
  /** The disk of the page. */
  readonly disk = new IDBFactory();
  readonly locks = new Map<string, Promise<unknown>>();
  /** The texts of which the Java client has said that it gives them up. */
  readonly refused: (Shown & { readonly chat: string })[] = [];
  /** The messages of which the page has notified its user. */
  readonly notifications: Notification[] = [];
  /** What a thief of the page's disk could read. */
  readonly storedRows = new StoredRows();
  apps: App[] = [];
  isOnline = true;
  /** Whether its program may rightly distrust an answer. */
  wasLiedTo = false;
  /** How far its clock is ahead. */
  clockErrorMs = 0;
  /** It is killed when it begins so many more writes to its disk; 0 for never. */
  writesToLive = 0;
  /** What its user has done last, until that was interrupted or the device has recovered. */
  latestAction: Action | undefined;
  /** What stands between it and the nodes. */
  filters: Filter[] = [];

  constructor(
    readonly world: World,
    readonly person: Person,
    readonly home: Node,
    readonly kind: Kind,
  ) {
    this.round = world.record.round;
    const model = ['phone', 'laptop', 'tablet'][person.devices.length];
    this.name = `${person.name}'s ${kind === 'Java' ? 'Java ' : ''}${model}`;
    this.folder = mkdtempSync(join(world.servers.folder, 'device-'));
  }

  /** The one that its user looks at. */
  get app(): App {
    return this.apps.at(-1)!;
  }

  get isRunning(): boolean {
    return this.apps.length > 0;
  }

  get isLive(): boolean {
    return this.isRunning && this.isOnline && this.app.connection === 'live';
  }

  /** The node that it uses now. */
  get node(): Node {
    return this.world.servers.at(this.app.nodeUrl ?? this.home.url);
  }

  rowOf({ id }: Room): Row | undefined {
    return this.app.rowOf(id);
  }

  /** Starts its program, or opens another tab. */
  async start(): Promise<void> {
    const app = this.kind === 'Java' ? new JavaClient(this) : new Tab(this);
    this.apps.push(app);
    await app.start();
  }

  kill(): void {
    this.writesToLive = 0;
    this.interrupt();
    this.world.trace(`${this.name} is dead`);
    this.apps.forEach(app => app.kill());
  }

  killAtWrite(count: number): number {
    if (this.app instanceof JavaClient) this.app.killAtWrite(count);
    return (this.writesToLive = count);
  }

  setOnline(isOnline: boolean): void {
    this.isOnline = isOnline;
    for (const app of this.apps) {
      if (isOnline) app.wentOnline();
      else app.streams.forEach(stream => stream.cut());
    }
  }

  setClockError(ms: number): number {
    if (this.app instanceof JavaClient) this.app.setClockError(ms);
    return (this.clockErrorMs = ms);
  }

  /** Ends its faults. */
  async recover(): Promise<void> {
    this.setClockError(0);
    this.killAtWrite(0);
    this.filters = [];
    this.latestAction = undefined;
    if (!this.isOnline) this.setOnline(true);
    if (!this.isRunning) await this.start();
  }

  /** Lets `filter` take the next `count` requests that match, such as `POST /join`. */
  trap(matching: RegExp, count: number, filter: Filter): void {
    this.filters.push((request, pass) => {
      if (!matching.test(request.line) || count-- <= 0) return pass();
      this.world.requestsHit++;
      this.interrupt();
      return filter(request, pass);
    });
  }

  /** Counts its user's latest action as interrupted by a fault, once. */
  interrupt(): void {
    const { interruptions } = this.world;
    if (this.latestAction) interruptions.set(this.latestAction, (interruptions.get(this.latestAction) ?? 0) + 1);
    this.latestAction = undefined;
  }

  fetch(app: App, url: string, init: RequestInit): Promise<Response> {
    const request: Request = { app, url, init, line: `${init.method ?? 'GET'} ${new URL(url).pathname}` };
    if (!this.isOnline || !this.world.servers.isReachable(this.world.servers.at(url)))
      return Promise.reject(new TypeError('fetch failed'));
    const filters = [...this.world.filters, ...this.filters];
    const pass = (index: number): Promise<Response> =>
      filters[index]?.(request, () => pass(index + 1)) ?? send(request);
    return pass(0);
  }
}
