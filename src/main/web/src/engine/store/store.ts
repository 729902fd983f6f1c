/** This device's data: stored on disk, mirrored in memory as signals, and synchronized between tabs. */
import { batch, computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { ChatId, MessageId, Time } from '../../model';
import type { Environment } from '../base/environment';
import { required } from '../base/errors';
import { computedFor, computedList } from '../base/signals';
import { PersonMap } from '../protocol/rules/person-map';
import { PurgeIndex } from '../protocol/rules/purges';
import type { WireMessage } from '../protocol/wire';
import { Database, type Edit, type Found } from './database';
import type { Documents, DocumentType, Message, StoredNetwork } from './documents';
import type { Status } from './status';
import type { Tabs } from './tabs';

/** The types loaded at the start, besides the account. Groups contain all their ops, so they are loaded on demand. */
const LOADED: readonly DocumentType[] = [
  'settings',
  'node',
  'nodes',
  'clockSkew',
  'network',
  'purges',
  'admissions',
  'chat',
  'coverage',
  'members',
  'person',
  'outgoing',
  'withdrawal',
  'transfer',
];

/** Documents after a change, by id; undefined for a deleted one. */
type Changed<T extends DocumentType> = ReadonlyMap<string, Found<T> | undefined>;

const byId = <T extends DocumentType>(all: readonly Found<T>[]): Changed<T> =>
  new Map(all.map(found => [found.id, found]));

/** The result of a transaction on a chat's messages. */
export interface Written {
  readonly chat: ChatId;
  /** The messages that are new on this device, or newly decrypted. */
  readonly added: readonly Message[];
  /** The new versions of messages that were here before. */
  readonly changed: readonly Message[];
  /** The messages that were edited or removed, by the ids that the UI uses. */
  readonly outdated: readonly MessageId[];
  /** The earliest time at which a written message may have to be erased. */
  readonly due?: Time | undefined;
}

/** The messages that tabs broadcast to each other. */
export type WriteNotice = {
  readonly documents: { readonly type: DocumentType; readonly changed: Changed<DocumentType> };
  readonly messages: Written;
  readonly arrived: { readonly chat: ChatId; readonly messages: readonly Message[] };
  readonly ephemeral: readonly WireMessage[];
  /** A visible tab has announced the new messages. */
  readonly seen: true;
  readonly status: Status;
  /**
   * Asks other tabs for the status and for the key of the encrypted database; they answer with `status` and `key`. A
   * service worker that leads releases the lock.
   */
  readonly ask: true;
  readonly key: Uint8Array;
  readonly vault: Uint8Array | null;
  /** Asks the leader tab to check the keys. */
  readonly check: true;
  /** Asks the leader tab to connect at once. */
  readonly connect: true;
  /** A visible tab checks that the leader tab is running, which answers with `pong`. */
  readonly ping: true;
  readonly pong: true;
  /** Tells the leader tab that another one is visible or online again. */
  readonly resumed: { readonly wasInterrupted: boolean };
  /** Tells the leader tab that the user is typing in a chat. */
  readonly prepare: ChatId;
  /** A write has failed because the browser's storage is full. */
  readonly full: true;
  /** A verified signal that somebody is typing. */
  readonly typing: { readonly chat: ChatId; readonly author: string; readonly ts: number };
  /** How many bytes of a message in the outbox the node has. */
  readonly upload: { readonly id: string; readonly bytes: number };
  readonly removed: true;
};

/** All documents of a type, as signals. */
export class Table<T extends DocumentType> {
  private readonly entries = new Map<string, Signal<Documents[T] | undefined>>();
  private readonly numbers = new Map<string, number>();
  private readonly changes = signal(0);
  /** The ids of the loaded documents, in the order of their creation. */
  readonly ids: ReadonlySignal<readonly string[]> = computed(() => {
    void this.changes.value;
    const present = [...this.entries.keys()].filter(id => this.at(id).peek() !== undefined);
    return present.sort((a, b) => this.requiredNumber(a) - this.requiredNumber(b));
  });

  constructor(
    private readonly type: T,
    private readonly db: Database,
    private readonly tabs: Tabs<WriteNotice>,
    private readonly afterChange?: (changed: Changed<T>) => Promise<void>,
  ) {}

  async load(): Promise<void> {
    this.putAll(byId(await this.db.all(this.type)));
  }

  /** Reads a document that was not loaded with the others. */
  async read(id: string): Promise<Documents[T] | undefined> {
    if (!this.numbers.has(id)) {
      const found = await this.db.get(this.type, id);
      if (found) this.put(id, found);
    }
    return this.at(id).peek();
  }

  /** The signal of a document, even if the document does not exist yet. */
  at(id: string): ReadonlySignal<Documents[T] | undefined> {
    let entry = this.entries.get(id);
    if (!entry) {
      entry = signal<Documents[T] | undefined>(undefined);
      this.entries.set(id, entry);
    }
    return entry;
  }

  get(id: string): Documents[T] | undefined {
    return this.at(id).value;
  }

  numberOf(id: string): number | undefined {
    return this.numbers.get(id);
  }

  /** Returns a document that must exist. Reactive. */
  getRequired(id: string): Documents[T] {
    return required(this.get(id), this.type);
  }

  /** Returns a document that must exist, without subscribing to it. */
  peekRequired(id: string): Documents[T] {
    return required(this.at(id).peek(), this.type);
  }

  /** Returns the number of a document that must exist. */
  requiredNumber(id: string): number {
    return required(this.numberOf(id), this.type);
  }

  /** Returns the loaded documents, in the order of their creation. Reactive. */
  all(): Documents[T][] {
    return this.ids.value.map(id => this.getRequired(id));
  }

  /** Returns the loaded documents, without subscribing to them. */
  peekAll(): Documents[T][] {
    return this.ids.peek().map(id => this.peekRequired(id));
  }

  /** Changes a document in a transaction. */
  change(id: string, edit: (old: Documents[T] | undefined) => Documents[T]): Promise<Documents[T]>;
  change(id: string, edit: Edit<T>): Promise<Documents[T] | undefined>;
  async change(id: string, edit: Edit<T>): Promise<Documents[T] | undefined> {
    return (await this.changeAll(new Map([[id, edit]]))).get(id)?.value;
  }

  /** Changes documents in one transaction. What depends on them is computed once, not once for each. */
  async changeAll(edits: ReadonlyMap<string, Edit<T>>): Promise<Changed<T>> {
    const changed = await this.db.change(this.type, edits);
    this.publish(changed);
    await this.afterChange?.(changed);
    return changed;
  }

  /** Broadcasts committed documents to all tabs. */
  publish(changed: Changed<T>): void {
    this.putAll(changed);
    this.tabs.broadcast({ documents: { type: this.type, changed } });
  }

  /** Updates the in-memory copies of stored documents. */
  putAll(changed: Changed<T>): void {
    batch(() => changed.forEach((found, id) => this.put(id, found)));
  }

  private put(id: string, found: Found<T> | undefined): void {
    const entry = this.at(id) as Signal<Documents[T] | undefined>;
    batch(() => {
      if (found) this.numbers.set(id, found.number);
      if ((entry.peek() === undefined) !== (found === undefined)) this.changes.value++;
      entry.value = found?.value;
    });
  }
}

type Tables = { readonly [T in DocumentType]: Table<T> };

export class Store {
  readonly tables: Tables;
  /** Derived signals, so that dependents need not subscribe to the node document, which changes with every event. */
  readonly epoch = computed(() => this.tables.node.get('current')?.epoch);
  readonly messageDays = computed(() => this.tables.node.get('current')?.messageDays);
  readonly purges = computed(() => new PurgeIndex(this.tables.purges.get('current')?.active ?? []));
  /** See {@link StoredNetwork.retired}. It keeps its object identity while it is unchanged. */
  readonly retiredKeys = computed((): StoredNetwork['retired'] => JSON.parse(this.retiredJson.value));
  private readonly retiredJson = computed(() => JSON.stringify(this.tables.network.get('current')?.retired ?? {}));
  /** Whether the verified roster has never admitted a key. */
  readonly isStranger = computedFor(key => this.admitted.value?.has(key) === false);
  private readonly admitted = computed(() => {
    const { members } = this.tables.admissions.get('current') ?? {};
    return members && new Set(members);
  });
  /** Maps the keys that this device knows to people. */
  readonly personMap = computed(
    () =>
      new PersonMap(
        new Map(this.replacedKeys.value.map(key => [key, required(this.successionOf(key).value, 'succession')])),
      ),
  );
  private readonly successionOf = computedFor(key => this.tables.person.get(key)?.succession);
  private readonly replacedKeys = computedList(() =>
    this.tables.person.ids.value.filter(key => this.successionOf(key).value),
  );
  private readonly listeners = new Set<(written: Written) => void>();
  private readonly ephemeralListeners = new Set<(wire: WireMessage) => void>();

  constructor(
    readonly env: Environment,
    readonly db: Database,
    readonly tabs: Tabs<WriteNotice>,
  ) {
    const table = <T extends DocumentType>(type: T): Table<T> => new Table(type, db, tabs);
    this.tables = {
      account: table('account'),
      settings: table('settings'),
      node: table('node'),
      nodes: table('nodes'),
      clockSkew: table('clockSkew'),
      rosterOps: table('rosterOps'),
      network: table('network'),
      purges: table('purges'),
      admissions: table('admissions'),
      joining: table('joining'),
      chat: table('chat'),
      coverage: table('coverage'),
      keys: table('keys'),
      keyReaders: table('keyReaders'),
      keyRequests: table('keyRequests'),
      person: table('person'),
      group: table('group'),
      members: table('members'),
      entry: table('entry'),
      device: table('device'),
      outgoing: new Table('outgoing', db, tabs, changed => this.readWithdrawals(changed)),
      withdrawal: table('withdrawal'),
      transfer: table('transfer'),
    };
    tabs.subscribe(({ documents, messages, ephemeral }) => {
      if (ephemeral) this.ephemeralListeners.forEach(listener => ephemeral.forEach(listener));
      if (documents) this.tables[documents.type].putAll(documents.changed as never);
      if (messages) this.listeners.forEach(listener => listener(messages));
    });
  }

  /** Reloads the file withdrawals, which the transaction that removes a message from the outbox may have added. */
  private async readWithdrawals(outbox: Changed<'outgoing'>): Promise<void> {
    if (![...outbox.values()].includes(undefined)) return;
    const all = await this.db.all('withdrawal');
    if (all.length > 0) this.tables.withdrawal.publish(byId(all));
  }

  /**
   * Loads the documents that the web client needs at startup.
   * @param prepare may change them before anything is shown
   */
  async load(prepare?: () => Promise<void>): Promise<void> {
    const documents = await this.db.allOf(LOADED);
    LOADED.forEach((type, i) => this.tables[type].putAll(byId(documents[i] ?? []) as never));
    await prepare?.();
    // The account comes last, because the engine starts as soon as it is there.
    await this.tables.account.load();
  }

  /** Broadcasts committed messages to all tabs. */
  publish(written: Written): void {
    this.listeners.forEach(listener => listener(written));
    this.tabs.broadcast({ messages: written });
  }

  /** Passes records with `to` and `until` to all tabs. They are neither verified nor stored. */
  publishEphemeral(wires: readonly WireMessage[]): void {
    this.ephemeralListeners.forEach(listener => wires.forEach(listener));
    this.tabs.broadcast({ ephemeral: wires });
  }

  onEphemeral(listener: (wire: WireMessage) => void): () => void {
    this.ephemeralListeners.add(listener);
    return () => this.ephemeralListeners.delete(listener);
  }

  async undecryptableMessages(chat: ChatId): Promise<Message[]> {
    const number = this.tables.chat.numberOf(chat);
    return number === undefined ? [] : this.db.undecryptableMessages(number);
  }

  /** Calls `listener` for messages that were stored, by any tab. */
  onMessages(listener: (written: Written) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
}
