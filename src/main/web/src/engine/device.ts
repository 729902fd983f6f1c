/** The state of this browser: its storage, its lock and its user. */
import { effect, type Signal, signal } from '@preact/signals';
import { deleteDB } from 'idb';
import type { Arrival } from '../model';
import { Refusal } from '../model';
import { allIdle } from './base/activity';
import { removeWorker } from './browser/offline';
import { type Environment, within } from './base/environment';
import { reportIfUnexpected, required, tolerate } from './base/errors';
import { nextTask } from './base/pace';
import { KeysUnreadable } from './store/transactions';
import { discardUnsavedDrafts, restoreUnsavedDrafts } from './store/drafts';
import { Siblings } from './sync/node/siblings';
import { Database } from './store/database';
import { Store, type WriteNotice } from './store/store';
import { generationOf, type Lock, lockedVault, newVaultKey, openVault } from './store/vault';
import { Tabs } from './store/tabs';
import type { User } from './user';

type Phase = 'loading' | 'welcome' | 'locked' | 'unreadable' | 'ready' | 'removed' | 'failed';

// Loaded lazily: only users with a passphrase need it.
const passphrases = () => import('./store/passphrase');

/** How long to wait for another tab to send the key of the encrypted database. */
const KEY_ANSWER_MS = 300;

export class Device {
  readonly phase: Signal<Phase> = signal('loading');
  readonly user: Signal<User | undefined> = signal(undefined);
  readonly locked: Signal<boolean> = signal(false);
  /** The state for sibling nodes. It belongs to the device rather than the user, since a join precedes the account. */
  readonly siblings: Siblings;
  private key: Uint8Array | undefined;
  private given = (_: Uint8Array): void => undefined;

  private constructor(
    readonly env: Environment,
    private readonly name: string,
    readonly base: URL,
    private readonly db: Database,
    private readonly tabs: Tabs<WriteNotice>,
    readonly store: Store,
    private readonly arrived: (arrival: Arrival) => void,
  ) {
    this.siblings = new Siblings(env, () => {
      const { nodes, node } = this.store.tables;
      return this.user.peek() && (nodes.at('current').peek()?.home ?? node.at('current').peek()?.peer);
    });
    tabs.subscribe(({ ask, key, vault, removed }) => {
      if (ask && this.key && !env.hosted) tabs.broadcast({ key: this.key });
      if (key) this.given(key);
      if (vault !== undefined) this.use(vault ?? undefined);
      if (removed) this.gone();
    });
    effect(() => {
      // Another tab may have created the account. In this tab, whoever creates it waits for `start` and gets its errors.
      if (store.tables.account.get('me'))
        this.start().catch(e => {
          reportIfUnexpected(env, e);
          if (this.phase.peek() === 'loading') this.phase.value = 'failed';
        });
    });
  }

  static async open(env: Environment, name: string, base: URL, arrived: (arrival: Arrival) => void): Promise<Device> {
    const tabs = new Tabs<WriteNotice>(name);
    const db = await Database.open(env, name, () => device.gone());
    const device: Device = new Device(env, name, base, db, tabs, new Store(env, db, tabs), arrived);
    await device.load();
    return device;
  }

  private async load(): Promise<void> {
    const lock = await this.db.lock();
    this.locked.value = lock !== undefined;
    const { hosted } = this.env;
    if (lock ?? hosted) {
      const key = hosted?.vaultKey ?? (await this.askTabs());
      if (!key || generationOf(key) !== lock?.generation) {
        this.phase.value = 'locked';
        return;
      }
      this.use(key);
    }
    await this.loadData();
  }

  private async loadData(): Promise<void> {
    try {
      await this.store.load(() => restoreUnsavedDrafts(this.store));
    } catch (e) {
      if (!(e instanceof KeysUnreadable)) throw e;
      this.phase.value = 'unreadable';
      return;
    }
    await this.start();
    if (this.store.tables.account.at('me').peek() || this.phase.peek() === 'removed') return;
    if (this.env.hosted) await (await import('./features/keys/new-account')).beginAccount(this, this.env.hosted.keys);
    else this.phase.value = 'welcome';
  }

  async discardUnreadable(): Promise<void> {
    await this.db.discardUnreadable();
    await this.loadData();
  }

  /** Resolves when the device has no work left. */
  idle(): Promise<void> {
    return allIdle(() => {
      const session = this.user.peek()?.session;
      return [this.db.activity, ...(session ? [session.activity, session.api.activity] : [])];
    });
  }

  /** Requests the database key from other tabs, so that the user enters the passphrase only once. */
  private askTabs(): Promise<Uint8Array | undefined> {
    this.tabs.broadcast({ ask: true });
    return within(this.env, KEY_ANSWER_MS, new Promise(resolve => (this.given = resolve)));
  }

  private use(key: Uint8Array | undefined): void {
    this.key = key;
    this.locked.value = key !== undefined;
    this.db.use(key ? lockedVault(key, this.env.random) : openVault);
  }

  /** Starts the session of the stored account, if there is one. Its code is loaded lazily. */
  async start(): Promise<void> {
    const stored = this.store.tables.account.at('me');
    if (!stored.peek()) return;
    const { User } = await import('./user');
    // On a slow phone, evaluating the script and deriving the user's keys are too long for one task.
    await nextTask();
    // The database may have been closed while the script was loading.
    if (this.phase.peek() === 'removed') return;
    const { address, carryOver } = required(stored.peek(), 'account');
    if (address !== this.user.peek()?.session.self || carryOver) {
      // The user has a new key.
      if (this.user.peek()) this.phase.value = 'loading';
      this.user.peek()?.stop();
      this.user.value = undefined;
    }
    if (carryOver) await (await import('./features/succession/carry-over')).carryOver(this.store, this.env);
    const account = stored.peek();
    // A write that finishes after the removal must not restore the user.
    if (!account || this.user.peek() || this.phase.peek() === 'removed') return;
    this.user.value = User.of(account, this.store, this.base, this.siblings, this.arrived);
    this.phase.value = 'ready';
  }

  async unlock(passphrase: string): Promise<void> {
    this.use(await this.vaultKeyOf(passphrase));
    await this.loadData();
  }

  async verifyPassphrase(passphrase: string): Promise<void> {
    await this.vaultKeyOf(passphrase);
  }

  private async vaultKeyOf(passphrase: string) {
    const key = await (await passphrases()).unlockWith(passphrase, (await this.db.lock()) as Lock);
    if (!key) throw new Refusal({ code: 'wrong_passphrase' });
    return key;
  }

  /** Re-encrypts the database with a new key. An empty passphrase removes the protection. */
  async lock(passphrase: string): Promise<void> {
    const key = passphrase ? newVaultKey(this.env.random) : undefined;
    await this.db.seal(
      key ? lockedVault(key, this.env.random) : openVault,
      key && (await (await passphrases()).lockWith(passphrase, key, this.env.random)),
    );
    this.use(key);
    this.tabs.broadcast({ vault: key ?? null });
  }

  /** Deletes all local data, and signs out all tabs. */
  async remove(): Promise<void> {
    if (this.phase.peek() === 'removed') return;
    const silent = this.endPush();
    const left = this.user.peek()?.devices.peek()?.leave();
    this.tabs.broadcast({ removed: true });
    this.gone();
    await Promise.all([deleteDB(this.name), left, silent.then(() => removeWorker(this.base))]);
  }

  private async endPush(): Promise<void> {
    const api = this.user.peek()?.session.api;
    const id = this.store.tables.account.at('me').peek()?.push;
    if (api && id)
      await import('./features/push/subscription').then(push => push.end(api, id)).catch(tolerate(this.env));
  }

  private gone(): void {
    this.user.peek()?.stop();
    this.user.value = undefined;
    this.db.close();
    this.tabs.close();
    discardUnsavedDrafts();
    this.phase.value = 'removed';
  }
}
