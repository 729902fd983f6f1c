/** What chat keys cost when many people join, or are online. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { hex } from 'engine/base/bytes';
import { MAX_READERS } from 'engine/protocol/e2ee/audience';
import type { Op } from 'engine/protocol/group';
import type { Group } from 'engine/store/documents';
import type { Parley } from 'model';
import { joinAll } from '../../../support/crowd';
import { ManualEnvironment, random } from '../../../support/environment';
import {
  admin,
  allRecords,
  colleague,
  goOffline,
  keyIdsIn,
  reopened,
  requestKeys,
  rogue,
  sees,
  shownAt,
  withoutAdmin,
} from '../../../support/key-stories';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  databaseOf,
  editDocuments,
  environmentOf,
  localNode,
  openGroup,
  person,
  say,
} from '../../../support/people';
import { codeOf } from '../../../support/private-network';
import { documentsOf } from '../../../support/shared-settings';
import { sizeOf } from '../../../support/size.mjs';
import { eventually, idle, until } from '../../../support/wait.mjs';

after(closeAll);

/** Lets the pauses of these pages follow one clock that only the test moves, so that a slow machine changes nothing. */
function sharedClock(pages: readonly Parley[]): ManualEnvironment {
  const clock = new ManualEnvironment();
  clock.advance(performance.now());
  for (const own of pages.map(environmentOf)) {
    const { after } = own;
    own.monotonic = clock.monotonic;
    own.after = (ms, run) => (ms > 0 ? clock.after : after)(ms, run);
  }
  return clock;
}

test('a key request among many pages that are online gets few answers', async () => {
  // Pages whose random waits end within one step answer at the same time. Each run fails with a chance below 1e-5.
  const { online, stepMs, few } = sizeOf({ online: 6, stepMs: 20, few: 5 }, { online: 40, stepMs: 100, few: 10 });
  const [pages, mara, addresses] = [[] as Parley[], await rogue('Mara'), [] as string[]];
  // All pages share one thread, so they check the group's ops one after the other.
  for (let i = 0; i < online; i++) {
    pages.push(await colleague(`Rower ${i}`));
    addresses.push(addressOf(pages[i]!));
    await closeTabs(pages[i]!);
  }
  const id = await admin.groups.create('group', 'Club', [mara.address, ...addresses], true);
  await say(await openGroup(admin, id), 'hello');
  for (let i = 0; i < online; i++) {
    const one = (pages[i] = await reopened(pages[i]!));
    await sees(one, id, 'hello');
    one.close();
  }
  const requestAt = async (one: Parley) => (await documentsOf(one, 'keyRequests'))[0]?.standing[0];

  await withoutAdmin(async () => {
    await idle(...pages);
    const clock = sharedClock(pages);
    await requestKeys(mara, id, await keyIdsIn(id), 2);
    for (const one of pages) await until(() => requestAt(one), 'the request');
    await idle(...pages);
    const readers = online + 2;
    for (let ms = 0; ms <= readers * 100; ms += stepMs) {
      clock.advance(stepMs);
      await idle(...pages);
    }
    for (const one of pages) await eventually(async () => assert.ok((await requestAt(one))!.isAnswered));
    await Promise.all(pages.map(closeTabs));
  });

  const { length: answers } = (await allRecords(id, mara.address)).filter(({ to }) => to!.length === 1);
  console.log(`${answers} of ${online} pages have answered`);
  assert.ok(answers >= 2 && answers <= few, `${answers} answers`);
});

test('people who join by a link while two pages write cause no new key, and every text arrives', async () => {
  const [rounds, joinsARound] = sizeOf([2, 2], [10, 10]);
  const [ben, mara] = [await colleague('Ben'), await colleague('Mara')];
  const id = await admin.groups.create('group', 'Club', [addressOf(ben)], true);
  const link = await admin.links.forGroup(id, { uses: rounds * joinsARound + 1 });
  const chats = [await openGroup(admin, id), await openGroup(ben, id)];
  const written = ['welcome'];
  await say(chats[0]!, 'welcome');
  await sees(ben, id, 'welcome');

  for (let round = 0; round < rounds; round++) {
    const lines = chats.map((_, writer) => `${round} by ${writer}`);
    written.push(...lines);
    await Promise.all([
      joinAll(link.url!, joinsARound),
      round === 1 && mara.joining.join(codeOf(link)),
      ...chats.map((chat, writer) => say(chat, lines[writer]!)),
    ]);
  }

  for (const one of [admin, ben, mara]) {
    const shown = await shownAt(one, id);
    const chat = one.opened.value!;
    await eventually(async () => {
      // The joins may have pushed the first texts out of the window with which a chat opens.
      await chat.showEarlier();
      assert.deepEqual(shown().split(',').sort(), written.sort());
    });
  }
  assert.equal((await keyIdsIn(id)).length, 1);
  assert.equal((await allRecords(id, addressOf(ben))).length, 1, 'one grant');
});

test('a text for more readers than can be encrypted for fails with that reason', async () => {
  let ada = await person('Ada');
  const id = await ada.groups.create('group', 'Crowd', []);
  await openGroup(ada, id);
  /** The page trusts the ops that it has stored, so these need no signatures. */
  const deliveryAfterAdding = async (count: number) => {
    await goOffline(ada);
    await editDocuments(ada, 'group', stored => {
      const ops = [...(stored as Group).ops];
      const { author, ts, hlc } = ops[0]!;
      for (let i = 0; i < count; i++) {
        const [op_id, target, prev] = [hex(random(32)), `0x${hex(random(20))}`, [ops.at(-1)!.op_id]];
        ops.push({ op: 'add', role: 'member', kind: 'group', op_id, target, prev, author, ts, hlc } as Op);
      }
      return { ...stored, ops };
    });
    ada = await browser(localNode, databaseOf(ada));
    const chat = await openGroup(ada, id);
    await say(chat, `after ${count}`);
    return chat.messages.value.findLast(({ content }) => content.type === 'text')!.delivery;
  };

  assert.equal((await deliveryAfterAdding(MAX_READERS - 1))?.state, 'sent');
  assert.deepEqual(await deliveryAfterAdding(1), { state: 'failed', problem: { code: 'too_many', limit: 1_200 } });
});
