// Pages behind the shipped Caddyfile, where each request goes to another node.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { device, firstAdmin, inviteFriend, join, test } from '../support/devices.mjs';
import { expect } from '../support/expect.mjs';
import { story } from '../support/fixtures.ts';
import { chatRow, newGroup, press, sees, write } from '../support/user.mjs';

story();

let url, nodes, ada, ben, phone;

/** Answers that refuse a request. A page also asks for what may not exist, and gets 404. */
const refusals = [];

function watch({ context }) {
  context.on('response', response => {
    const [status, method] = [response.status(), response.request().method()];
    if (status >= 400 && !(status === 404 && method === 'GET')) refusals.push(`${status} ${method} ${response.url()}`);
  });
}

async function say(from, to, text) {
  await write(from.page, text);
  await sees(to.page, text);
}

async function sendFile(from, to, name) {
  const buffer = randomBytes(3_000_000);
  await from.page.locator('input[type=file]').setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
  await say(from, to, `Here is ${name}`);
  const [download] = await Promise.all([
    to.page.waitForEvent('download'),
    press(to.page, new RegExp(`^Save.*${name}`)),
  ]);
  const path = await download.path();
  assert.ok(buffer.equals(readFileSync(path)), name);
}

test('the first admin and a friend join by links, and talk', async ({ httpsNodes }) => {
  ({ url, nodes } = await httpsNodes.balancedNetwork('chat'));
  ada = await firstAdmin(nodes[0], 'Ada');
  watch(ada);
  ben = await join(await inviteFriend(ada.page), 'Ben');
  watch(ben);
  await write(ben.page, 'Hello');
  await chatRow(ada.page, 'Hello').click();
  for (let i = 1; i <= 3; i++) {
    await say(ada, ben, `Question ${i}`);
    await say(ben, ada, `Answer ${i}`);
  }
  assert.deepEqual(refusals, []);
});

test('they share a photo and a file in a group', async () => {
  await press(ada.page, 'New chat');
  await newGroup(ada.page, 'Crew', { members: ['Ben'] });
  await ada.page.getByRole('heading', { name: 'Crew' }).waitFor();
  await write(ada.page, 'Welcome aboard');
  await chatRow(ben.page, 'Welcome aboard').click();

  const buffer = await ben.page.screenshot();
  await ben.page.locator('input[type=file]').setInputFiles({ name: 'view.png', mimeType: 'image/png', buffer });
  await say(ben, ada, 'The view');
  await ada.page.locator('.message img[src^="blob:"]').first().waitFor();
  await sendFile(ada, ben, 'map.bin');
  assert.deepEqual(refusals, []);
});

test('a phone is linked', async () => {
  await press(ada.page, 'Settings');
  await press(ada.page, /^Account/);
  await press(ada.page, 'Link a new device');
  const code = await ada.page.locator('.device-code .secret').textContent();
  phone = await device(`${url}#device=${code.replaceAll(' ', '')}`, { phone: true });
  watch(phone);
  await press(phone.page, 'Continue');
  const digits = await phone.page.locator('.digits').textContent();
  await expect(ada.page.locator('dialog .digits')).toHaveText(digits);
  await press(ada.page, 'Link device');
  await chatRow(phone.page, 'Crew').click();
  await sees(phone.page, 'Welcome aboard');
  await say(phone, ben, 'From the phone');
  assert.deepEqual(refusals, []);
});

test('they go on while each node is killed in turn', async () => {
  for (const [i, node] of nodes.entries()) {
    await node.kill();
    const killedAt = Date.now();
    await say(phone, ben, `Without node ${i}`);
    await say(ben, phone, `Still here ${i}`);
    console.log(`two messages took ${Date.now() - killedAt} ms after the kill`);
    await sendFile(ben, phone, `chart-${i}.bin`);
    await node.start();
    await node.ready();
  }
  console.log(`refused meanwhile: ${refusals.join(', ') || 'nothing'}`);
  assert.deepEqual(
    refusals.filter(one => !/^50[23]/.test(one)),
    [],
  );
});
