/** A tab with the page's engine. */
import { signal } from '@preact/signals';
import type { Environment } from 'engine/base/environment';
import { pollFormat, voteFor } from 'engine/features/polls/format';
import type { Database } from 'engine/store/database';
import type { Address, Chat, ChatId, Content, Conversation, Found, MessageId, Parley, Role } from 'model';
import { random } from '../environment';
import { votesIn } from '../votes';
import { until } from '../wait.mjs';
import { App, type Hits, type OpenChat, type SearchQuery, type Shown, type WholeChat } from './app';
import { type Engine, engineWith } from './engine';
import { type Device } from './device';

const MAX_PAGES = 200;

export class Tab extends App {
  parley!: Parley;
  /** The oracle's own engine and connection, which leave the caches of the tab alone. */
  private reader: Engine | undefined;
  private database: Database | undefined;
  /** The engine's connections to its database. */
  private readonly connections = new Set<IDBDatabase>();
  /** The notifications that the system would still show. */
  private readonly notifications = new Map<MessageId, Content>();
  private readonly onOnline: (() => void)[] = [];
  private readonly channels = new Set<{ name: string; onmessage?: (event: object) => void }>();

  override get isCatchingUp() {
    return this.parley.connection.value.catchingUp;
  }

  get connection() {
    return this.parley.connection.value.state;
  }

  get nodeUrl() {
    return this.parley.connection.value.elsewhere?.url;
  }

  get isFetching() {
    return this.parley.backfill.fetching.value !== undefined;
  }

  get problems() {
    return this.parley.problems.value;
  }

  async start(): Promise<void> {
    const engine = this.newEngine();
    this.parley = (await this.finish(
      engine.openParley(this.environment(engine), new URL(this.device.home.url), 'parley'),
    ))!;
    if (this.isDead) return;
    const { device, notifications } = this;
    this.parley.onArrival(({ chat, message }) => {
      notifications.set(message.id, message.content);
      device.notifications.push({ ...device.world.moment, chat: chat.id, message });
    });
    this.parley.onOutdated((_, ids) => ids.forEach(id => notifications.delete(id)));
  }

  protected newEngine(): Engine {
    return engineWith({
      fetch: (url: string, init: RequestInit = {}) => this.whileAlive(() => this.device.fetch(this, url, init)),
      indexedDB: { open: (name: string, version?: number) => this.openDatabase(name, version) },
      BroadcastChannel: this.broadcastChannel(),
      navigator: { locks: { request: (name: string, ...more: unknown[]) => this.lock(name, more.at(-1) as never) } },
      addEventListener: (type: string, listener: () => void) => type === 'online' && this.onOnline.push(listener),
    });
  }

  wentOnline = () => this.onOnline.forEach(listener => listener());

  /** Closes the connections to the database without an event, as iOS does. */
  loseDatabase(): void {
    this.connections.forEach(db => db.close());
    this.connections.clear();
  }

  async account() {
    const { phase, me, account } = this.parley;
    if (phase.value !== 'ready') return undefined;
    return { address: me.value!.address, recoveryWords: (await account.words()).first! };
  }

  signIn = (words: string) => this.parley.account.startWithWords(words);

  join = (link: string, name: string) => this.parley.joining.join(link.split('#join=')[1]!, name);

  async makeLink(group?: ChatId): Promise<string> {
    const { links, network } = this.parley;
    const limits = { uses: Infinity, days: 30 };
    if (group) return (await links.forGroup(group, limits)).url!;
    await until(() => network.value?.role === 'admin', 'the role of the first admin');
    return (await links.forNetwork(limits)).url!;
  }

  expel = async (person: Address) => (await this.parley.admin()).remove(person, { withUsedLinks: false });

  startDialog = (peer: Address) => this.parley.people.dialog(peer);

  createGroup = (title: string, members: readonly Address[], hasHistory: boolean) =>
    this.parley.groups.create('group', title, members, hasHistory);

  createListed = (title: string) => this.parley.listed.create('group', title, true);

  joinListed = (group: ChatId) => this.parley.listed.join(group);

  rename = (group: ChatId, title: string) => this.parley.groups.rename(group, title);

  add = (group: ChatId, person: Address) => this.parley.groups.add(group, [person]);

  setRole = (group: ChatId, person: Address, role: Role) => this.parley.groups.setRole(group, person, role);

  remove = (group: ChatId, person: Address) => this.parley.groups.remove(group, person);

  leave = (group: ChatId) => this.parley.groups.leave(group);

  setBlocked = (person: Address, isBlocked: boolean) => this.parley.people[isBlocked ? 'block' : 'unblock'](person);

  blocked = async () => this.parley.blocked.value.map(({ address }) => address);

  async search({ words, chat, author, mentions }: SearchQuery): Promise<Hits> {
    const { parley } = this;
    const conversation = chat === undefined ? undefined : this.rowOf(chat);
    if (chat && !conversation) return { hits: [], isCapped: false };
    parley.search(words, { chat: conversation, author: author ? { address: author, name: '' } : undefined, mentions });
    let stop!: () => void;
    const found = await new Promise<Found | undefined>(resolve => {
      stop = parley.found.subscribe(found => found?.searching || resolve(found));
    });
    stop();
    parley.search('');
    const hits = (found?.messages ?? []).map(({ chat, message: { id, time } }) => ({ chat: chat.id, id, time }));
    return { hits, isCapped: found?.capped === true };
  }

  rowOf(id: ChatId): Conversation | undefined {
    const { conversations, archived, requests } = this.parley;
    return [...conversations.value, ...archived.value, ...requests.value].find(chat => chat.id === id);
  }

  async open(id: ChatId): Promise<OpenChat | undefined> {
    const { parley } = this;
    if (parley.opened.value?.id !== id) await this.finish(parley.open(id));
    const chat = parley.opened.value;
    if (this.isDead || chat?.id !== id) return undefined;
    const messages = chat.messages.value;
    const about = { name: 'notes.txt', width: 0, height: 0, milliseconds: 0, preview: '' };
    return {
      title: chat.conversation.value.title,
      hasTimer: chat.conversation.value.timer > 0,
      members: membersByOps(chat),
      messages: messages.map(message => ({ ...message, votes: votesIn(message) })),
      offers: (action, id) => action === 'reply' || chat.can(messages.find(one => one.id === id)!)[action],
      send: (text, replyTo, file) =>
        chat.send({
          text,
          replyTo,
          files: file ? [{ ...about, blob: new Blob([file]), thumbnail: new Blob([file]) }] : undefined,
        }),
      sendPoll: poll => chat.send(pollFormat.encode(poll)),
      vote: (id, options) => chat.respond(id, voteFor(options)),
      edit: (id, text) => chat.edit(id, { text }),
      react: (id, emoji) => chat.react(id, emoji),
      delete: id => chat.delete([id]),
      pin: (id, isPinned) => chat.features.pins.set(id, isPinned),
      setTimer: seconds => chat.setTimer(seconds),
    };
  }

  async scrollThrough(id: ChatId): Promise<WholeChat> {
    const { parley } = this;
    const row = this.rowOf(id)!;
    await this.finish(parley.open(id));
    const chat = parley.opened.value!;
    await this.finish(chat.showNewest());
    const files: Record<MessageId, string> = {};
    let messages: Shown[] = [];
    for (let pages = 0; pages < MAX_PAGES; pages++) {
      const isLast = chat.earlier.value === 'end';
      // Files and quotes are loaded only while their messages are in the window.
      const loading = chat.messages.value.flatMap(({ id, content }) => {
        if (content.type !== 'text' || !content.files) return [];
        return {
          id,
          parts: [chat.file(id, 0), ...(content.files[0]!.thumbnail ? [chat.file(id, 0, 'thumbnail')] : [])],
        };
      });
      for (const file of loading.flatMap(({ parts }) => parts)) if (file.state.value.state !== 'here') file.load();
      await this.device.world.clock.quiet();
      for (const { id, parts } of loading) {
        const states = parts.map(file => file.state.value);
        const texts = await Promise.all(
          states.map(async one => (one.state === 'here' ? one.file.text() : JSON.stringify(one))),
        );
        // A thumbnail has the bytes of its file.
        files[id] = [...new Set(texts)].join(', with the thumbnail ');
      }
      const shown: Shown[] = [];
      for (const message of chat.messages.value) {
        const voters = votesIn(message) && (await this.finish(chat.features.polls.voters(message.id)));
        shown.push({
          ...message,
          voters: voters?.value.map(people => people.map(({ address }) => address)),
        });
      }
      const window = new Set(shown.map(({ id }) => id));
      messages = [...shown, ...messages.filter(({ id }) => !window.has(id))];
      if (isLast) break;
      await this.finish(chat.showEarlier());
    }
    const members = membersByOps(chat);
    // A pinned message outside the window is read from the disk when somebody asks for it.
    chat.features.pins.all.peek();
    await this.device.world.clock.quiet();
    const pins = chat.features.pins.all.value.flatMap(({ id, author }) => (author ? id : []));
    parley.close();
    return { row, members, messages, pins, files };
  }

  async markRead(id: ChatId): Promise<void> {
    if (await this.open(id)) {
      const chat = this.parley.opened.value!;
      if (chat.later.value) await this.finish(chat.showNewest());
      const last = chat.messages.value.at(-1);
      if (last) chat.markRead(last.id);
      chat.markSeen(chat.unseen.value);
    }
    this.parley.chats.markRead(id);
  }

  async storedOps() {
    this.database ??= await this.connect();
    const groups = await this.database.all('group');
    return Object.fromEntries(
      groups.map(({ id, value: { ops } }) => [ops[0]?.kind === 'network' ? 'roster' : id, ops]),
    );
  }

  async storedText(): Promise<string> {
    // An older connection would still have the keys that were rotated since.
    const database = await this.connect();
    const rows = await this.device.storedRows.readable(database).finally(() => database.close());
    return [...rows, JSON.stringify({ notifications: [...this.notifications.values()] })].join('\n');
  }

  private connect(): Promise<Database> {
    const engine = (this.reader ??= engineWith({ indexedDB: this.device.disk }));
    return engine.Database.open(this.environment(engine), 'parley', () => undefined);
  }

  protected environment({ clocksOf }: Engine): Environment {
    const { device } = this;
    const { clock } = device.world;
    const after = (ms: number, run: () => void) => clock.after(ms, () => this.isDead || run());
    return {
      isLoginRequired: signal(false),
      ...clocksOf(() => clock.now() + device.clockErrorMs, clock.monotonic),
      after,
      every(ms, run) {
        let cancel = after(ms, function again() {
          cancel = after(ms, again);
          run();
        });
        return () => cancel();
      },
      random,
      sealInWorker: () => [],
      report: error => this.isDead || device.world.errors.push({ device, error }),
    };
  }

  /** A transaction that has begun is atomic, so it may end. Those of a dead tab leave the queue before they begin. */
  private openDatabase(name: string, version?: number): IDBOpenDBRequest {
    const request = this.device.disk.open(name, version);
    request.addEventListener('success', () => {
      const db = request.result as IDBDatabase & { _rawDatabase: { transactions: unknown[] } };
      this.connections.add(db);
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
    const others = () => (this.isDead ? [] : (this.device.apps as Tab[]).filter(tab => tab !== this));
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

/** The engine of a device that runs the page. */
export const pageOf = ({ app }: Device): Parley => (app as Tab).parley;

/** Includes those who have left the network, as Java's lists of members do. */
const membersByOps = ({ members, departed }: Chat): string[] =>
  [...members.value, ...departed.value].map(({ person }) => person.address);
