/** These tests put the clocks of a node and of all devices forward. The node keeps messages for a year. */
import assert from 'node:assert/strict';
import { after, afterEach, before, describe, test } from 'node:test';
import { withCovered } from 'engine/store/coverage';
import { Tabs } from 'engine/store/tabs';
import { Database } from 'engine/store/database';
import { Store, type WriteNotice } from 'engine/store/store';
import type { Parley } from 'model';
import { Node } from '../../support/nodes.mjs';
import { env } from '../../support/environment';
import {
  addressOf,
  arrivalsAt,
  browser,
  closeAll,
  closeTabs,
  databaseOf,
  dialog,
  editDocuments,
  openGroup,
  person,
  rowOf,
  say,
  texts,
} from '../../support/people';
import { eventually, until } from '../../support/wait.mjs';

const server = await new Node('years', { PARLEY_STORE_RETENTION_DAYS: 365 }).start();
const node = server.url;
const DAY = 86_400_000;

async function pass(days: number): Promise<void> {
  await server.setClock(env.aheadMs + days * DAY);
  env.aheadMs = server.aheadMs;
}

/** Looks into a browser's database, and follows what its tabs write. */
async function withStore<T>(one: Parley, work: (store: Store) => Promise<T>): Promise<T> {
  const name = databaseOf(one);
  const store = new Store(env, await Database.open(env, name, () => undefined), new Tabs<WriteNotice>(name));
  try {
    await store.load();
    return await work(store);
  } finally {
    store.tabs.close();
    store.db.close();
  }
}

const whenStored = (one: Parley, condition: (tables: Store['tables']) => unknown, what: string) =>
  withStore(one, ({ tables }) => until(() => condition(tables), what));

const hasEverything = (one: Parley, since: number) =>
  whenStored(one, ({ coverage }) => (coverage.get('current')?.periods.at(-1)!.to ?? 0) >= since, 'all messages');

async function off(...all: Parley[]): Promise<void> {
  for (const one of all) {
    await hasEverything(one, 0);
    await closeTabs(one);
    // The node drops old events by a timer, which its clock does not move.
    await editDocuments(one, 'node', state => ({ ...state, cursor: 'expired' }));
  }
}

async function on(one: Parley): Promise<Parley> {
  const now = env.now();
  const again = await browser(node, databaseOf(one));
  await hasEverything(again, now);
  return again;
}

async function found(one: Parley, text: string): Promise<number> {
  one.search(text);
  await until(() => one.found.value?.searching === false, 'the end of the search');
  return one.found.value!.messages.length;
}

describe('over the years', () => {
  before(() => pass(0));
  afterEach(closeAll);
  after(() => void (env.aheadMs = 0));

  test('a device that was off for 100 days catches up with names, groups and all messages', async () => {
    let [ada, ben] = [await person('Ada', node), await person('Ben', node)];
    const address = addressOf(ada);
    const { id } = await dialog(ada, ben);
    await say(ada.opened.value!, 'Goodbye');
    const club = await ada.groups.create('group', 'Club', [addressOf(ben)]);
    await openGroup(ben, club);
    const away = ada;
    const laptop = await browser(node);
    const copy = await ada.account.createBackup();
    await (await laptop.account.checkBackup(copy, (await ada.account.words()).first)).use();
    ada = laptop;
    await off(away, ada, ben);

    let crew = '';
    for (const day of [25, 50, 75, 100]) {
      await pass(25);
      ada = await on(ada);
      ben = await on(ben);
      await ben.open(id);
      await say(ben.opened.value!, ...Array.from({ length: 6 }, (_, i) => `Dialog on day ${day}, ${i}`));
      await say(await openGroup(ben, club), `Club on day ${day}`);
      if (day === 50) {
        await ben.account.rename('Benjamin');
        crew = await ben.groups.create('group', 'Crew', [address]);
        await say(await openGroup(ben, crew), 'Crew on day 50');
      }
      await off(ada, ben);
    }
    const since = env.now();
    const back = await browser(node, databaseOf(away));
    const arrivals = arrivalsAt(back);
    await hasEverything(back, since);

    assert.deepEqual(
      [await found(back, 'Dialog on'), await found(back, 'Club on'), await found(back, 'Crew on')],
      [24, 4, 1],
    );
    await eventually(() =>
      assert.deepEqual(
        [rowOf(back, id)!.peer!.name, rowOf(back, id)!.unread, rowOf(back, crew)!.role],
        ['Benjamin', 24, 'member'],
      ),
    );
    assert.deepEqual([back.backfill.missing.value, back.problems.value, arrivals.value], [undefined, [], []]);
  });

  test('a device that was off for too long says what may be missing, until other history fills it', async () => {
    let [ada, ben] = [await person('Ada', node), await person('Ben', node)];
    const { id } = await dialog(ada, ben);
    await say(ada.opened.value!, 'Goodbye');
    const left = env.now();
    const first = await ada.account.createBackup();
    await off(ada, ben);
    await pass(20);
    const laptop = await browser(node);
    await (await laptop.account.checkBackup(first, (await ada.account.words()).first)).use();
    await hasEverything(laptop, left + 20 * DAY);
    const archive = await laptop.account.createBackup();
    await off(laptop);
    await pass(380);
    ben = await on(ben);
    await ben.open(id);
    await say(ben.opened.value!, 'Welcome back');

    ada = await on(ada);

    const days = () =>
      [ada.backfill.missing.value!.from, ada.backfill.missing.value!.to].map(time =>
        Math.abs(Math.round((time - left) / DAY)),
      );
    await until(() => ada.backfill.missing.value, 'the notice');
    assert.deepEqual(days(), [0, 35]);
    await ada.open(id);
    await eventually(() => assert.deepEqual(texts(ada.opened.value!), ['Goodbye', 'expired', 'Welcome back']));

    await (await ada.account.checkBackup(archive)).use();
    await until(() => days().join() === '20,35', 'a shorter period');
    await ada.open(id);
    ada.backfill.dismissMissing();
    await until(() => !ada.backfill.missing.value, 'that the notice is gone');
    assert.ok(texts(ada.opened.value!).includes('expired'));
    await withStore(ada, ({ tables, env }) =>
      tables.coverage.change('current', old => withCovered(old, [{ from: 0, to: left + 40 * DAY }], env.now())),
    );
    await until(() => !texts(ada.opened.value!).includes('expired'), 'that the line is gone');
  });
});
