/**
 * The connection to IndexedDB. iOS closes it while the page is suspended, so an operation that finds it dead is repeated
 * on a new one: https://bugs.webkit.org/show_bug.cgi?id=277615
 */
import { signal } from '@preact/signals';
import type { IDBPDatabase } from 'idb';
import { Refusal } from '../../model';
import { type Environment, within } from '../base/environment';
import { reportIfUnexpected } from '../base/errors';
import { CURRENT, type Schema } from './schema';

/** After the loss of its database process, WebKit may never answer a request. */
const TIMEOUT_MS = 3_000;
const MAX_ATTEMPTS = 3;

/** Opens the database again. Resolves to undefined if it no longer exists. */
type Reopen = () => Promise<IDBPDatabase<Schema> | undefined>;

export class DatabaseConnection {
  /** `lost`: only a reload can help. `deleted`: the site's data was cleared, so a reload would lose the keys too. */
  readonly state = signal<'open' | 'lost' | 'deleted'>('open');
  private checking: Promise<void> | undefined;
  private isClosed = false;

  /** @param reopen undefined for a short-lived connection, whose errors are final */
  constructor(
    private readonly env: Environment,
    public db: IDBPDatabase<Schema>,
    private readonly reopen?: Reopen,
  ) {}

  /** Runs an operation on `db`. It must have no effects outside of its transaction, since it may be repeated. */
  async run<T>(operation: () => Promise<T>): Promise<T> {
    for (let attempt = 1; ; attempt++) {
      if (this.state.peek() !== 'open')
        throw new Refusal({ code: this.state.peek() === 'lost' ? 'storage_lost' : 'storage_failed' });
      const used = this.db;
      try {
        return await operation();
      } catch (e) {
        if (!(e instanceof DOMException) || attempt === MAX_ATTEMPTS) throw e;
        if (used === this.db) await this.check();
        if (used === this.db && this.state.peek() === 'open') throw e;
      }
    }
  }

  /** Replaces the connection if it is dead. The name of an error does not tell that, so this tries a read. */
  check(): Promise<void> {
    return (this.checking ??= this.replaceIfDead().finally(() => (this.checking = undefined)));
  }

  private async replaceIfDead(): Promise<void> {
    if (!this.reopen || this.isClosed || this.state.peek() !== 'open' || (await this.isAlive())) return;
    this.db.close();
    const opening = this.reopen().then(db => ({ db }));
    const opened = await within(this.env, TIMEOUT_MS, opening).catch(e =>
      e instanceof DOMException ? undefined : reportIfUnexpected(this.env, e),
    );
    if (this.isClosed) opened?.db?.close();
    else if (opened?.db) this.db = opened.db;
    else this.state.value = opened ? 'deleted' : 'lost';
  }

  /** A read that has to wait counts as alive, since another tab may be in a long transaction. */
  private async isAlive(): Promise<boolean> {
    try {
      await within(this.env, TIMEOUT_MS, this.db.getKey('keyState', CURRENT));
      return true;
    } catch {
      return false;
    }
  }

  close(): void {
    this.isClosed = true;
    this.db.close();
  }
}
