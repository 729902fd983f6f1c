import assert from 'node:assert/strict';
import { afterEach, test, type TestContext } from 'node:test';
import { fromJson, unbase64, unhex } from 'engine/base/bytes';
import { isExpected } from 'engine/base/errors';
import { keepValid } from 'engine/base/pace';
import { Database } from 'engine/store/database';
import { Tabs } from 'engine/store/tabs';
import { Sealer } from 'engine/sync/e2ee/sealer';
import { jsonOf, Unreachable } from 'engine/sync/node/api';
import { Refusal } from 'model';
import { fill, sender } from '../../support/dialogs';
import { TestEnvironment } from '../../support/environment';
import { browser, closeAll, closeTabs, dialog, environmentOf, localNode, person, texts } from '../../support/people';
import { vectors } from '../../support/vectors';
import { idle, until } from '../../support/wait.mjs';

afterEach(closeAll);

const defect = new TypeError('a planted defect');

function failOnce<T extends object>(context: TestContext, object: T, method: keyof T): void {
  context.mock.method(object, method as never, () => Promise.reject(defect), { times: 1 });
}

test('errors are expected by their type, whatever they say', () => {
  const full = new DOMException('', 'QuotaExceededError');
  for (const e of [new Unreachable(), new Refusal({ code: 'offline' }), AbortSignal.abort().reason, full])
    assert.ok(isExpected(e), String(e));
  for (const e of [new TypeError('Failed to fetch'), new DOMException('', 'DataError'), 'AbortError', undefined])
    assert.ok(!isExpected(e), String(e));
});

test('malformed input fails with an expected error', () => {
  for (const parse of [unhex, unbase64, fromJson]) assert.throws(() => parse('?'), isExpected);
});

test('a defect in the check of a record is reported, and an invalid record is not', async () => {
  const env = new TestEnvironment();
  const reports = env.expectReports(defect);
  const checks = [() => unhex('?'), () => assert.fail(defect), () => undefined];

  assert.deepEqual(await keepValid(env, checks, check => void check()), checks.slice(2));
  assert.equal(reports.length, 1);
});

test('a write that the browser aborts is a failure, not cancelled work', async context => {
  const db = await Database.open(new TestEnvironment(), 'aborted', () => undefined);
  const write = () => db.change('chat', new Map([['a', () => ({ title: 'Tea' }) as never]]));
  await write();
  const { put } = IDBObjectStore.prototype;
  context.mock.method(IDBObjectStore.prototype, 'put', function (this: IDBObjectStore, row: unknown) {
    const request = put.call(this, row);
    this.transaction.abort();
    return request;
  });

  await assert.rejects(write, { name: 'UnknownError' });
});

test('an answer that is no JSON is a failed request, not a malformed record', () =>
  assert.rejects(jsonOf(new Response('<html>')), Unreachable));

test('an action that outlives its user is cancelled', async () => {
  const ada = await person('Ada');
  await closeTabs(ada);

  await assert.rejects(ada.lostDevice.added(), { name: 'AbortError' });
});

test('a sync that dies is reported and shown', async context => {
  const ada = await browser();
  const reports = environmentOf(ada).expectReports(defect);
  failOnce(context, Tabs.prototype, 'lead');

  await ada.account.start('Ada');

  await until(() => ada.connection.value.state === 'offline', 'the end of the sync');
  assert.deepEqual([reports.length, ada.diagnostics().problems], [1, ['unexpected']]);
});

test('a defect in sending is reported, and fails that message', async context => {
  const [ada, ben] = [await person('Ada'), await person('Ben')];
  const chat = await dialog(ada, ben);
  const reports = environmentOf(ada).expectReports(defect);
  failOnce(context, Sealer.prototype, 'choose');

  await chat.send({ text: 'Hello' });

  await until(() => chat.messages.value[0]?.delivery?.state === 'failed', 'the failure');
  assert.deepEqual(chat.messages.value[0]!.delivery, { state: 'failed', problem: { code: 'unexpected' } });
  assert.equal(reports.length, 1);
});

test('nothing that another person sends is reported', async () => {
  const { user, friends, words } = await fill(localNode, 1, 2);
  const ada = await browser();
  await ada.account.startWithWords(words);
  await ada.open(await ada.people.dialog(friends[0]!.api.signer.address));
  const send = sender(friends[0]!, user);

  for (const { text, type, control } of vectors('content').messages)
    await send(text, type, unhex(control).slice(0, -1));
  for (let type = 0; type < 32; type++)
    for (const length of [0, 4, 16, 32, 33]) await send('', type, new Uint8Array(length).fill(255));
  await send('The end');

  await until(() => texts(ada.opened.value!).includes('The end'), 'the last message');
  await idle(ada);
  assert.deepEqual(ada.problems.value, []);
});
