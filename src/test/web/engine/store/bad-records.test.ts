/** A record that a device fails to process harms only itself. */
import assert from 'node:assert/strict';
import { after, test, type TestContext } from 'node:test';
import { TEXT } from 'engine/protocol/content';
import { hlcAt } from 'engine/protocol/records';
import type { WireOp } from 'engine/protocol/wire';
import { Database } from 'engine/store/database';
import type { Message } from 'engine/store/documents';
import { Rows } from 'engine/store/rows';
import { Groups } from 'engine/sync/groups';
import type { Session } from 'engine/sync/session';
import type { Address, Chat, ChatId, Parley } from 'model';
import { env } from '../../support/environment';
import { admin, allRecords, colleague, goOffline, node, withoutAdmin } from '../../support/key-stories';
import {
  addressOf,
  browser,
  closeAll,
  connected,
  databaseOf,
  environmentOf,
  openGroup,
  say,
  texts,
} from '../../support/people';
import { follow } from '../../support/private-network';
import { eventually, idle, until } from '../../support/wait.mjs';

after(closeAll);

const defect = new TypeError('a planted defect');
const written = (chat: Chat): string[] => texts(chat).filter(text => text !== 'member' && text !== 'history');
const shows = (chat: Chat, ...lines: string[]) => eventually(() => assert.deepEqual(written(chat), lines));

async function groupWith(...members: Parley[]): Promise<ChatId> {
  const id = await admin.groups.create('group', 'Crew', members.map(addressOf), true);
  for (const member of members) {
    await openGroup(member, id);
    await member.people.accept(id);
  }
  return id;
}

/** Opens a browser again, and collects what it reports. */
async function reopen(one: Parley, id: ChatId) {
  const again = await browser(node, databaseOf(one));
  const reports: unknown[] = [];
  environmentOf(again).report = error => void reports.push(error);
  await connected(again);
  return { again, reports, chat: await openGroup(again, id) };
}

/** Makes every device fail to store a text. Returns a function that ends this. */
function failToStore(context: TestContext, text: string, error: Error): () => void {
  const { put } = Rows.prototype;
  const { mock } = context.mock.method(Rows.prototype, 'put', function (this: Rows, ...args: Parameters<Rows['put']>) {
    return args[0].text === text ? Promise.reject(error) : put.apply(this, args);
  });
  return () => mock.restore();
}

/** Makes one user's devices fail to apply the removal of a member. Returns a function that ends this. */
function failToRemove(context: TestContext, user: Address, removed: Address): () => void {
  const groups = Groups.prototype as unknown as { apply(...args: [ChatId, unknown, WireOp[], unknown]): unknown };
  const { apply } = groups;
  const failing: typeof apply = function (this: { session: Session }, ...args) {
    const isHit = this.session.self === user && args[2].some(({ op, target }) => op === 'remove' && target === removed);
    return isHit ? Promise.reject(defect) : apply.apply(this, args);
  };
  const { mock } = context.mock.method(groups, 'apply', failing);
  return () => mock.restore();
}

async function editRows(one: Parley, id: ChatId, edit: (rows: Rows) => Promise<void>): Promise<void> {
  const db = await Database.open(env, databaseOf(one), () => undefined);
  await db.withRows((await db.get('chat', id))!.number, edit);
  db.close();
}

test('a message whose row the database rejects is skipped, is in the diagnostics, and is fetched again', async () => {
  const ben = await colleague('Ben');
  const [other, id] = [await groupWith(ben), await groupWith(ben)];
  await goOffline(ben);
  await say(await openGroup(admin, id), 'Before', 'Clash', 'After');
  const { msg_id: clash, author, ts } = (await allRecords(id))[1]!;
  const twin: Message = { id: clash, author, ts, hlc: hlcAt(ts), type: TEXT, text: '', control: '', encrypted: true };
  await editRows(ben, other, rows => rows.put(twin, undefined));

  const { again, reports, chat } = await reopen(ben, id);
  await say(admin.opened.value!, 'Later');

  await eventually(() =>
    assert.deepEqual(
      written(chat).filter(text => text !== 'missing'),
      ['Before', 'After', 'Later'],
    ),
  );
  await idle(again);
  assert.deepEqual([again.problems.value, again.diagnostics().unprocessed], [[], [clash]]);
  assert.deepEqual(new Set(reports.map(one => (one as Error).name)), new Set(['ConstraintError']));

  await goOffline(again);
  await editRows(ben, other, rows => rows.get(clash).then(() => rows.delete(clash)));
  const repaired = await reopen(ben, id);
  await shows(repaired.chat, 'Before', 'Clash', 'After', 'Later');
  assert.deepEqual([repaired.reports, repaired.again.diagnostics().unprocessed], [[], []]);
});

test('a message that fails once its key has come keeps no other from a newcomer', async context => {
  const id = await groupWith();
  await say(await openGroup(admin, id), 'One', 'Poison', 'Two');
  const link = await admin.links.forGroup(id);
  const cem = await colleague('Cem');
  const reports = environmentOf(cem).expectReports(defect);
  const repair = failToStore(context, 'Poison', defect);

  await withoutAdmin(async () => {
    await follow(cem, link);
    await shows(await openGroup(cem, id), ...Array(3).fill('closed: waiting'));
  });

  await shows(cem.opened.value!, 'One', 'closed: waiting', 'Two');
  await idle(cem);
  const attempts = reports.length;
  await say(cem.opened.value!, 'Three');
  await goOffline(cem);
  assert.equal(reports.length, attempts, 'it is not tried again with each message');
  repair();
  await shows((await reopen(cem, id)).chat, 'One', 'Poison', 'Two', 'Three');
});

test('a message that fails in a page of history does not keep a new device fetching', async context => {
  const id = await groupWith();
  await say(await openGroup(admin, id), 'Poison', 'One', 'Two');
  failToStore(context, 'Poison', defect);
  const laptop = await browser(node);
  environmentOf(laptop).expectReports(defect);

  await laptop.account.startWithWords((await admin.account.words()).first!);

  const chat = await openGroup(laptop, id);
  await eventually(() => assert.deepEqual(written(chat).slice(-2), ['One', 'Two']));
  await until(() => !laptop.backfill.fetching.value && laptop.diagnostics().unprocessed.length > 0, 'the end');
  await goOffline(laptop);
});

test('a failure of the storage itself skips nothing', async context => {
  const dora = await colleague('Dora');
  const id = await groupWith(dora);
  await goOffline(dora);
  await say(await openGroup(admin, id), 'Kept', 'After');
  const repair = failToStore(context, 'Kept', new DOMException('the disk has failed', 'UnknownError'));
  const again = await browser(node, databaseOf(dora));
  environmentOf(again).report = () => undefined;
  await until(() => again.problems.value.some(({ code }) => code === 'storage_failed'), 'the problem');

  repair();

  await shows(await openGroup(again, id), 'Kept', 'After');
  assert.deepEqual(again.diagnostics().unprocessed, []);
});

test('a device that fails to apply an op sends nothing in that group, says so, and still receives', async context => {
  const [eli, eve] = [await colleague('Eli'), await colleague('Eve')];
  const [other, id] = [await groupWith(eli), await groupWith(eli, eve)];
  await say(eli.opened.value!, 'Hello');
  const [self, hello] = [addressOf(eli), eli.opened.value!.messages.value.at(-1)!.id];
  await goOffline(eli);
  const repair = failToRemove(context, self, addressOf(eve));
  await admin.groups.remove(id, addressOf(eve));
  await say(await openGroup(admin, id), 'She is out');
  const signed = async () => (await allRecords(id)).filter(({ author }) => author === self).length;
  const before = await signed();

  const { again, chat } = await reopen(eli, id);
  await shows(chat, 'Hello', 'She is out');
  await say(chat, 'Secret');
  await chat.delete([hello]);

  await eventually(() =>
    assert.deepEqual(
      chat.messages.value.flatMap(({ delivery }) => (delivery?.state === 'failed' ? delivery.problem.code : [])),
      ['op_failed', 'op_failed'],
    ),
  );
  assert.deepEqual([again.problems.value, await signed()], [[{ code: 'op_failed' }], before]);
  await say(await openGroup(again, other), 'Elsewhere');
  await shows(await openGroup(admin, other), 'Elsewhere');

  await goOffline(again);
  repair();
  const repaired = await reopen(eli, id);
  await eventually(() =>
    assert.deepEqual([repaired.again.problems.value, repaired.chat.members.value.length], [[], 2]),
  );
  await say(repaired.chat, 'Safe');
  await eventually(async () => assert.equal(written(await openGroup(admin, id)).at(-1), 'Safe'));
});

test('a device that fails to apply an op of the roster sends nothing at all', async context => {
  const [fay, gus] = [await colleague('Fay'), await colleague('Gus')];
  const id = await groupWith(fay);
  environmentOf(fay).expectReports(defect);
  failToRemove(context, addressOf(fay), addressOf(gus));

  await (await admin.admin()).remove(addressOf(gus));

  await eventually(() => assert.deepEqual(fay.problems.value, [{ code: 'op_failed' }]));
  await say(fay.opened.value!, 'Secret');
  assert.deepEqual(await allRecords(id), []);
  await goOffline(fay);
});
