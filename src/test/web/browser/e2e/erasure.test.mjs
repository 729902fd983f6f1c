// What is left of a deleted message in the files of a browser's profile.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { directory } from '../../support/nodes.mjs';
import { until } from '../../support/wait.mjs';
import { onDisk } from '../support/browser.mjs';
import { expect } from '../support/expect.mjs';
import { independentTests, OPEN, test } from '../support/fixtures.ts';
import { chatRow, copyInviteLink, openPage, openRequest, press, remove, sees, start, write } from '../support/user.mjs';

independentTests({ full: true });

let node;
test.beforeAll(async ({ nodes }) => {
  ({ url: node } = await nodes.start('open', OPEN));
});

/** The files of a profile that contain these bytes. */
const filesWith = (profile, bytes) =>
  readdirSync(profile, { recursive: true }).filter(name => {
    const path = join(profile, name);
    return statSync(path, { throwIfNoEntry: false })?.isFile() && readFileSync(path).includes(bytes);
  });

/** The keys of the rows, each in hex, and whether one of them is about to be replaced. */
async function keysOf(page) {
  const { bytes, isStale } = await page.evaluate(async () => {
    const result = request => new Promise(resolve => (request.onsuccess = () => resolve(request.result)));
    const [{ name }] = await indexedDB.databases();
    const db = await result(indexedDB.open(name));
    const tx = db.transaction(['keyFile', 'keyState']);
    const [file, state] = await Promise.all(
      ['keyFile', 'keyState'].map(store => result(tx.objectStore(store).get('current'))),
    );
    db.close();
    return { bytes: [...new Uint8Array(await file.arrayBuffer())], isStale: state.stale.length > 0 };
  });
  return { keys: Buffer.from(bytes).toString('hex').match(/.{64}/g), isStale };
}

test('neither the words of a deleted message nor the keys of its old rows stay in the profile', async ({ browser }) => {
  const profile = join(directory, 'profile');
  let ada = await openPage(onDisk(profile), node);
  await start(ada, 'Ada');
  const ken = await openPage(browser, await copyInviteLink(ada));
  await start(ken, 'Ken');
  await write(ken, 'This stays');
  await openRequest(ada, 'This stays');
  await press(ada, 'Accept');
  await write(ada, 'Zeppelinhangar');
  await sees(ken, 'Zeppelinhangar');
  await write(ken, 'Marmaladejar');
  await sees(ada, 'Marmaladejar');
  // Only a browser with a window writes the files from which it restores tabs. They skip such a field.
  await expect(ada.locator('#composer')).toHaveAttribute('autocomplete', 'off');
  const before = await keysOf(ada);

  await Promise.all([remove(ada, 'Zeppelinhangar'), remove(ken, 'Marmaladejar')]);
  await ken.locator('.message', { hasText: 'deleted' }).nth(1).waitFor();
  await write(ken, 'Sorry');
  await sees(ada, 'Sorry');
  let after;
  await until(async () => !(after = await keysOf(ada)).isStale, 'new keys');
  await ada.context().close();
  ada = await openPage(onDisk(profile), node);
  await chatRow(ada, 'Sorry').click();
  await sees(ada, 'This stays');
  await ada.context().close();

  const replaced = before.keys.filter((key, slot) => key !== after.keys[slot]);
  assert.ok(replaced.length >= 2);
  assert.notDeepEqual(filesWith(profile, Buffer.from(after.keys[0], 'hex')), [], 'the search finds a present key');
  for (const key of replaced) assert.deepEqual(filesWith(profile, Buffer.from(key, 'hex')), []);
  for (const encoding of ['latin1', 'utf16le'])
    for (const words of ['Zeppelinhangar', 'Marmaladejar'])
      assert.deepEqual(filesWith(profile, Buffer.from(words, encoding)), [], words);
});
