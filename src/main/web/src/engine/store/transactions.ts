/** Runs transactions with the current row keys, and rotates those keys after erasures. */
import type { IDBPDatabase } from 'idb';
import { Activity } from '../base/activity';
import { hex } from '../base/bytes';
import { type Cancel, type Environment, sleep } from '../base/environment';
import { ExpectedError, isAbort, required, tolerate } from '../base/errors';
import { nextTask } from '../base/pace';
import { FreezeState } from '../browser/lifecycle';
import type { DatabaseConnection } from './database-connection';
import { RowCipher, WrongRowKey } from './row-cipher';
import { resealAll } from './rows';
import { CURRENT, type Schema, SEALED_STORES, STORES, type Write, type WriteTransaction } from './schema';
import { writeIndex } from './search/blocks';
import { type Lock, OPEN_GENERATION, openVault, type Vault } from './vault';

/** Another tab has changed or removed the encryption of the database. */
class VaultChanged extends ExpectedError {}

/** Thrown if another tab has rotated the row keys. Nothing was written. */
class KeysChanged extends Error {}

/** The browser cannot read the file with the row keys. The failure may be temporary or permanent. */
export class KeysUnreadable extends ExpectedError {}

export const LOCK = 'lock';
/** Erasures within this window are batched into one key rotation. */
const RENEW_AFTER_MS = 1_000;
/** A key rotation starts no further slot after this many rows, so that other writes can interleave. */
const RENEWED_ROWS = 500;
/** The pauses between attempts to read the file with the keys: https://bugs.webkit.org/show_bug.cgi?id=235687 */
const KEY_READ_PAUSES_MS = [0, 100, 300, 600];

const MAX_GROUPED_WRITES = 32;

interface QueuedWrite {
  readonly work: (write: Write) => Promise<unknown>;
  readonly resolve: (result: never) => void;
  readonly reject: (error: unknown) => void;
}

/** The keys that this tab has read. `version` is undefined if the database has none yet. */
interface Keys {
  readonly cipher: RowCipher;
  readonly version: string | undefined;
}

export class Transactions {
  vault: Vault = openVault;
  private keys: Keys | undefined;
  /** Writes commit in the order of the calls, and a read sees the earlier ones, even if the keys must be read first. */
  private queue: Promise<unknown> = Promise.resolve();
  /** The writes that wait for their transaction. */
  private queued: QueuedWrite[] | undefined;
  readonly activity = new Activity();
  private readonly closed = new AbortController();
  private readonly freeze = new FreezeState(this.closed.signal);
  private cancelRenewal: Cancel | undefined;

  /** @param isReadOnly makes every write fail, also those that renew keys */
  constructor(
    private readonly env: Environment,
    private readonly connection: DatabaseConnection,
    private readonly isReadOnly = false,
  ) {}

  private get db(): IDBPDatabase<Schema> {
    return this.connection.db;
  }

  use(vault: Vault): void {
    this.vault = vault;
    this.keys = undefined;
  }

  close(): void {
    this.closed.abort();
    this.cancelRenewal?.();
  }

  /** Runs a read, and retries it if another tab has rotated the row keys. */
  read<T>(work: (cipher: RowCipher) => Promise<T>): Promise<T> {
    return this.track(this.readWithCurrentKeys(work));
  }

  private async readWithCurrentKeys<T>(work: (cipher: RowCipher) => Promise<T>): Promise<T> {
    for (let keys = await this.enqueue(async keys => keys); ;) {
      try {
        const { cipher } = keys;
        return await this.connection.run(() => work(cipher));
      } catch (e) {
        if (!(e instanceof WrongRowKey)) throw e;
        if (this.keys === keys) this.keys = undefined;
        const { version } = keys;
        keys = await this.enqueue(async keys => keys);
        if (keys.version === version) throw e;
      }
    }
  }

  /**
   * Group commit: the writes that queue up behind a transaction share the next one. `work` must have no effects outside
   * of its transaction, since it may be repeated.
   */
  write<T>(work: (write: Write) => Promise<T>): Promise<T> {
    return this.track(
      new Promise<T>((resolve, reject) => {
        if (!this.queued || this.queued.length === MAX_GROUPED_WRITES) this.startGroup();
        this.queued?.push({ work, resolve, reject });
      }),
    );
  }

  private startGroup(): void {
    const group: QueuedWrite[] = (this.queued = []);
    void this.inTurn(() => {
      if (this.queued === group) this.queued = undefined;
      return this.commit(group);
    });
  }

  /** After a failure each write gets a transaction of its own, so that only the faulty one fails. */
  private async commit(group: readonly QueuedWrite[]): Promise<void> {
    let results: unknown[];
    try {
      results = await this.withKeys(keys => this.transact(keys, write => runAll(group, write)));
    } catch (e) {
      if (group.length === 1) group[0]?.reject(e);
      else for (const one of group) await this.commit([one]);
      return;
    }
    for (const [i, { resolve }] of group.entries()) {
      // A caller copies its result into memory, which must happen in the order of the writes.
      if (i > 0) await nextTask();
      resolve(results[i] as never);
    }
  }

  private track<T>(work: Promise<T>): Promise<T> {
    return this.activity.track(work).catch(e => {
      // Work may still be running when the engine ends.
      const isLate = this.closed.signal.aborted && e instanceof DOMException && e.name === 'InvalidStateError';
      throw isLate ? new DOMException('the database is closed', 'AbortError') : e;
    });
  }

  /** Encrypts everything again for another vault. */
  changeVault(vault: Vault, lock: Lock | undefined): Promise<void> {
    return this.enqueue(async keys => {
      await this.replaceKeys(keys, async ({ tx, cipher }) => {
        await (lock ? tx.objectStore('lock').put(lock, LOCK) : tx.objectStore('lock').delete(LOCK));
        return { cipher: await resealAll(tx, cipher, new RowCipher(this.env.random, vault)), stale: [] };
      });
      this.vault = vault;
    });
  }

  /** Rotates the keys of all slots in which a row was erased. */
  async renewKeys(): Promise<void> {
    const hasStale = async () => (await this.db.get('keyState', CURRENT))?.stale.length;
    while (await this.read(hasStale)) await this.track(this.enqueue(keys => this.replaceKeys(keys, renewSomeSlots)));
  }

  private renewSoon(): void {
    this.cancelRenewal ??= this.env.after(RENEW_AFTER_MS, () => {
      this.cancelRenewal = undefined;
      // After a failure the slots stay stale, until the next erasure or the next start.
      this.renewKeys().catch(tolerate(this.env));
    });
  }

  private enqueue<T>(step: (keys: Keys) => Promise<T>): Promise<T> {
    return this.inTurn(() => this.withKeys(step));
  }

  private inTurn<T>(step: () => Promise<T>): Promise<T> {
    const result = this.queue.then(step);
    this.queue = result.catch(() => undefined);
    return result;
  }

  private async withKeys<T>(step: (keys: Keys) => Promise<T>): Promise<T> {
    // A frozen tab still handles broadcasts. A transaction that it started would block all writers until it resumes.
    if (this.freeze.resumed) await this.freeze.resumed;
    for (;;) {
      try {
        return await this.connection.run(async () => step((this.keys ??= await this.loadKeys())));
      } catch (e) {
        if (!(e instanceof KeysChanged)) throw e;
        this.keys = undefined;
      }
    }
  }

  private async loadKeys(): Promise<Keys> {
    for (let read = 0; ; read++) {
      const { state, bytes } = await this.readKeys();
      if (!state) return this.createKeys(undefined, ({ tx, cipher }) => resealAll(tx, cipher, cipher));
      if (bytes) {
        if (state.stale.length > 0) this.renewSoon();
        return {
          cipher: new RowCipher(this.env.random, this.vault, this.vault.openBytes(bytes)),
          version: state.version,
        };
      }
      const pause = KEY_READ_PAUSES_MS[read];
      if (pause === undefined) throw new KeysUnreadable('the row keys cannot be read');
      await sleep(this.env, pause);
    }
  }

  private async readKeys() {
    const tx = this.db.transaction(['lock', 'keyState', 'keyFile']);
    const [lock, state, file] = await Promise.all([
      tx.objectStore('lock').get(LOCK),
      tx.objectStore('keyState').get(CURRENT),
      tx.objectStore('keyFile').get(CURRENT),
    ]);
    this.checkVault(lock);
    return { state, bytes: file && (await bytesOf(file)) };
  }

  /** Replaces row keys that still cannot be read, and drops the rows that they protect. */
  async discardUnreadable(): Promise<void> {
    const { state, bytes } = await this.connection.run(() => this.readKeys());
    if (!state || bytes) return;
    // If another tab has replaced the keys meanwhile, nothing is left to do.
    await this.createKeys(state.version, ({ tx }) => dropUnreadableRows(tx)).catch(e => {
      if (!(e instanceof KeysChanged)) throw e;
    });
  }

  private createKeys(version: string | undefined, convertRows: (write: Write) => Promise<unknown>): Promise<Keys> {
    const cipher = new RowCipher(this.env.random, this.vault);
    return this.replaceKeys({ cipher, version }, async write => {
      await convertRows(write);
      return { cipher, stale: [] };
    });
  }

  /** Stores the keys that `work` returns, in the same transaction as its rows. */
  private async replaceKeys(
    old: Keys,
    work: (write: Write) => Promise<{ cipher: RowCipher; stale: readonly number[] }>,
  ): Promise<Keys> {
    const version = hex(this.env.random(16));
    const attempt = (asFile: boolean) =>
      this.transact(
        old,
        async write => {
          const { cipher, stale } = await work(write);
          const bytes = cipher.vault.sealBytes(cipher.keys);
          await write.tx.objectStore('keyFile').put(asFile ? new Blob([bytes as BlobPart]) : bytes, CURRENT);
          await write.tx.objectStore('keyState').put({ version, stale }, CURRENT);
          return { cipher, version };
        },
        // The rows are useless without the keys, so both must survive a power failure.
        { durability: 'strict' },
      );
    // Safari stores no Blob in a private window. It writes nothing to the disk there.
    const keys = await attempt(true).catch(e => {
      if (e?.name !== 'UnknownError') throw e;
      return attempt(false);
    });
    this.keys = keys;
    return keys;
  }

  /** Fails if another tab has replaced the vault, since the old one might write plaintext. */
  private checkVault(lock: Lock | undefined): void {
    if ((lock?.generation ?? OPEN_GENERATION) !== this.vault.generation) throw new VaultChanged();
  }

  private async transact<T>(
    { cipher, version }: Keys,
    work: (write: Write) => Promise<T>,
    options?: IDBTransactionOptions,
  ): Promise<T> {
    if (this.isReadOnly) throw new ExpectedError('the database is read-only');
    const tx = this.db.transaction(STORES, 'readwrite', options);
    try {
      const [lock, state] = await Promise.all([
        tx.objectStore('lock').get(LOCK),
        tx.objectStore('keyState').get(CURRENT),
      ]);
      this.checkVault(lock);
      if (state?.version !== version) throw new KeysChanged();
      const stale = new Set<number>();
      const write: Write = { tx, cipher, stale, filters: new Map() };
      const result = await work(write);
      await writeIndex(write);
      if (stale.size > 0) {
        const old = required(state, 'keys');
        await tx.objectStore('keyState').put({ ...old, stale: [...new Set([...old.stale, ...stale])] }, CURRENT);
      }
      await tx.done;
      if (stale.size > 0) this.renewSoon();
      return result;
    } catch (e) {
      tx.done.catch(() => undefined);
      try {
        tx.abort();
      } catch {
        // The transaction has already ended. An abort by the browser is a failure, whose cause only the transaction
        // carries.
        if (isAbort(e)) throw tx.error && !isAbort(tx.error) ? tx.error : new DOMException('aborted', 'UnknownError');
      }
      throw e;
    }
  }
}

async function runAll(group: readonly QueuedWrite[], write: Write): Promise<unknown[]> {
  const results = [];
  for (const { work } of group) {
    results.push(await work(write));
    // The next write may read the search index.
    await writeIndex(write);
    write.filters.clear();
  }
  return results;
}

/** Reads the key file; undefined if the browser cannot read the Blob's backing file. */
async function bytesOf(file: Blob | Uint8Array): Promise<Uint8Array | undefined> {
  if (file instanceof Uint8Array) return file;
  try {
    return new Uint8Array(await file.arrayBuffer());
  } catch (e) {
    if (e instanceof DOMException) return undefined;
    throw e;
  }
}

/** Rotates the key slots that have been stale longest. Returns the new keys, and the slots that are still stale. */
async function renewSomeSlots({ tx, cipher }: Write): Promise<{ cipher: RowCipher; stale: readonly number[] }> {
  const stale = [...required(await tx.objectStore('keyState').get(CURRENT), 'keys').stale];
  let renewed = cipher;
  for (let count = 0, slot; count < RENEWED_ROWS && (slot = stale.shift()) !== undefined;) {
    renewed = renewed.withNewKey(slot);
    for (const store of SEALED_STORES.map(name => tx.objectStore(name))) {
      const rows = await store.index('slot').getAll(slot);
      const resealed = rows.map(row => ({ ...row, ...renewed.sealBytes(slot, cipher.openBytes(row)) }));
      await Promise.all(resealed.map(row => store.put(row)));
      count += 1 + rows.length;
    }
  }
  return { cipher: renewed, stale };
}

/**
 * Drops the encrypted rows after the row keys were lost. The account survives, and refetches what the nodes still have.
 */
async function dropUnreadableRows(tx: WriteTransaction): Promise<void> {
  for (const name of ['messages', 'changes', 'search', 'inventory', 'signed', 'held', 'pieces'] as const)
    await tx.objectStore(name).clear();
  const documents = tx.objectStore('documents');
  for (const type of ['chat', 'keys', 'keyReaders', 'keyRequests', 'coverage', 'outgoing', 'node', 'transfer'])
    for (const number of await documents.index('type').getAllKeys(type)) await documents.delete(number);
}
