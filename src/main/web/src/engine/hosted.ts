/** Opens the engine with the account that the hosting application gives to its logged-in user. */
import { deleteDB } from 'idb';
import { scopedName } from '../base-url';
import type { Application, Parley } from '../model';
import { unhex } from './base/bytes';
import { type Environment, timeoutSignal } from './base/environment';
import { removeWorker } from './browser/offline';
import { openParley } from './index';
import { derive } from './protocol/e2ee/keys';
import { Database } from './store/database';
import type { WriteNotice } from './store/store';
import { Tabs } from './store/tabs';
import { generationOf, lockedVault } from './store/vault';
import { isLoginChallenge } from './sync/node/login';

const TIMEOUT_MS = 20_000;

/** The response to `GET /account`. The keys are in hex. */
export interface HostedAccount {
  readonly network: string;
  readonly application: Application;
  /** The path of the application's style sheet. */
  readonly style_sheet: string | null;
  readonly key: string;
  readonly secret: string;
}

/** Asks the application for the session's account. Only an explicit refusal is a logout; all else is an outage. */
export async function fetchAccount(env: Environment, base: URL): Promise<HostedAccount | 'logged_out' | 'outage'> {
  const signal = timeoutSignal(env, TIMEOUT_MS);
  const response = await fetch(new URL('account', base), { cache: 'no-store', redirect: 'manual', signal }).catch(
    () => undefined,
  );
  if (response && isLoginChallenge(response)) return 'logged_out';
  const account: HostedAccount | undefined = response?.ok ? await response.json().catch(() => undefined) : undefined;
  return account?.key ? account : 'outage';
}

export async function openHosted(env: Environment, base: URL, account: HostedAccount): Promise<Parley> {
  const keys = { key: unhex(account.key), secret: unhex(account.secret) };
  const vaultKey = derive(new Uint8Array(), keys.secret, 'vault', [], 32);
  // An instance that has founded a network of its own by mistake must not make the browser delete this one's data.
  const name = scopedName(`parley-${account.network}`, base);
  await claimDatabase(env, name, base, vaultKey);
  return openParley({ ...env, hosted: { application: account.application, keys, vaultKey } }, base, name);
}

/**
 * Makes sure that the database is encrypted with a user's key. That of another user is deleted, and so is the service
 * worker, which has her push subscription. Her tabs are told, and reload.
 */
async function claimDatabase(env: Environment, name: string, base: URL, key: Uint8Array): Promise<void> {
  const withDatabase = async <T>(work: (db: Database) => Promise<T>): Promise<T> => {
    const db = await Database.open(env, name, () => undefined);
    return work(db).finally(() => db.close());
  };
  const own = { generation: generationOf(key), salt: new Uint8Array(), box: new Uint8Array() };
  const tabs = new Tabs<WriteNotice>(name);
  const claim = async (): Promise<void> => {
    const lock = await withDatabase(db => db.lock());
    if (lock?.generation === own.generation) return;
    if (lock) {
      tabs.broadcast({ removed: true });
      await removeWorker(base);
      await deleteDB(name);
    }
    await withDatabase(db => db.seal(lockedVault(key, env.random), own));
  };
  await tabs.exclusively('claim', claim).finally(() => tabs.close());
}
