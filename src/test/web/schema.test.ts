import 'fake-indexeddb/auto';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openDB } from 'idb';
import { type Schema, upgrade, VERSION } from 'engine/store/schema';

/** Opens a database with a version, and returns its stores with their indexes. */
async function layoutAt(name: string, version: number): Promise<string[][]> {
  const db = await openDB<Schema>(name, version, { upgrade });
  const layout = [...db.objectStoreNames].map(store => [store, ...db.transaction(store).store.indexNames]);
  db.close();
  return layout;
}

test('every earlier version is upgraded to the layout of a new database', async () => {
  const fresh = await layoutAt('fresh', VERSION);
  for (let version = 1; version < VERSION; version++) {
    assert.notDeepEqual(await layoutAt(`from ${version}`, version), fresh);
    assert.deepEqual(await layoutAt(`from ${version}`, VERSION), fresh);
  }
});

test('the upgrade to the next version repeats no step', async () => {
  const current = await layoutAt('next', VERSION);

  assert.deepEqual(await layoutAt('next', VERSION + 1), current);
});
