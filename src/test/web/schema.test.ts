import 'fake-indexeddb/auto';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openDB } from 'idb';
import { OutdatedDatabase } from 'engine/base/errors';
import { Database } from 'engine/store/database';
import { type Schema, upgrade, VERSION } from 'engine/store/schema';
import { env } from './environment';

/** Opens a database with a version, and returns its stores with their indexes. */
async function layoutAt(name: string, version: number): Promise<string[][]> {
  const db = await openDB<Schema>(name, version, { upgrade });
  const layout = [...db.objectStoreNames].map(store => [store, ...db.transaction(store).store.indexNames]);
  db.close();
  return layout;
}

test('every supported version is upgraded to the layout of a new database', async () => {
  const fresh = await layoutAt('fresh', VERSION);
  for (let version = 5; version < VERSION; version++) {
    await openDB<Schema>(`from ${version}`, version, {
      upgrade(db, from, to, tx) {
        upgrade(db, from, to, tx);
        if (version > 6) return;
        db.createObjectStore('files' as never);
        tx.objectStore('messages').createIndex('file' as never, 'file');
      },
    }).then(db => db.close());
    assert.notDeepEqual(await layoutAt(`from ${version}`, version), fresh);
    assert.deepEqual(await layoutAt(`from ${version}`, VERSION), fresh);
  }
});

test('an older database is refused, and stays as it is', async () => {
  (await openDB('old', 4, { upgrade: db => void db.createObjectStore('documents') })).close();

  await assert.rejects(
    Database.open(env, 'old', () => undefined),
    OutdatedDatabase,
  );

  assert.deepEqual(await layoutAt('old', 4), [['documents']]);
});

test('the upgrade to the next version repeats no step', async () => {
  const current = await layoutAt('next', VERSION);

  assert.deepEqual(await layoutAt('next', VERSION + 1), current);
});
