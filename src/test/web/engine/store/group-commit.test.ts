/** Writes that queue up share a transaction. */
import 'fake-indexeddb/auto';
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test, type TestContext } from 'node:test';
import { Database } from 'engine/store/database';
import { env } from '../../support/environment';

async function database(context: TestContext) {
  const db = await Database.open(env, randomUUID(), () => undefined);
  context.after(() => db.close());
  // The first access creates the row keys.
  await db.all('clockSkew');
  const change = (edit: (ms: number) => number) =>
    db.change('clockSkew', new Map([['current', old => ({ ms: edit(old?.ms ?? 0) })]]));
  return {
    append: (digit: number) => change(ms => 10 * ms + digit),
    fail: () =>
      db.write(async ({ tx }) => {
        await tx.objectStore('documents').clear();
        throw new Error('refused');
      }),
    stored: async () => (await db.get('clockSkew', 'current'))?.value.ms,
  };
}

test('queued writes share one transaction, in the order of their calls', async context => {
  const { append, stored } = await database(context);
  const transaction = context.mock.method(IDBDatabase.prototype, 'transaction');

  await Promise.all([1, 2, 3].map(append));

  assert.equal(transaction.mock.callCount(), 1);
  assert.equal(await stored(), 123);
});

test('a write that fails leaves nothing behind, and neither fails nor reorders the others', async context => {
  const { append, fail, stored } = await database(context);
  const writes = [append(1), fail(), append(2)];
  const results = Promise.allSettled(writes);
  // This one queues up behind the shared transaction.
  await Promise.resolve();
  await append(3);

  assert.deepEqual(
    (await results).map(({ status }) => status),
    ['fulfilled', 'rejected', 'fulfilled'],
  );
  assert.equal(await stored(), 123);
});

test('a caller gets its result only after the caller of the write before has finished with its own', async context => {
  const { append } = await database(context);
  const published: number[] = [];
  const publish = async (digit: number, steps: number): Promise<void> => {
    await append(digit);
    for (let step = 0; step < steps; step++) await Promise.resolve();
    published.push(digit);
  };

  await Promise.all([publish(1, 10), publish(2, 0)]);

  assert.deepEqual(published, [1, 2]);
});
