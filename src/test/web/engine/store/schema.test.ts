import 'fake-indexeddb/auto';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openDB } from 'idb';
import { OutdatedDatabase } from 'engine/base/errors';
import { Database } from 'engine/store/database';
import { type Schema, upgrade, VERSION } from 'engine/store/schema';
import { env } from '../../support/environment';

/** Opens a database with a version, and returns its stores with their indexes. */
async function layoutAt(name: string, version: number): Promise<string[][]> {
  const db = await openDB<Schema>(name, version, { upgrade });
  const layout = [...db.objectStoreNames].map(store => [store, ...db.transaction(store).store.indexNames]);
  db.close();
  return layout;
}

test('an older database is refused, and stays as it is', async () => {
  (await openDB('old', 10, { upgrade: db => void db.createObjectStore('documents') })).close();

  await assert.rejects(
    Database.open(env, 'old', () => undefined),
    OutdatedDatabase,
  );

  assert.deepEqual(await layoutAt('old', 10), [['documents']]);
});

test('the upgrade to the next version repeats no step', async () => {
  const current = await layoutAt('next', VERSION);

  assert.deepEqual(await layoutAt('next', VERSION + 1), current);
});
