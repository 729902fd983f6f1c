// A club behind two nginx in a row. The inner one consumes `X-Accel-Buffering`, so the outer one buffers.
import assert from 'node:assert/strict';
import { Api, InputFile } from 'grammy';
import { freePort } from '../../support/ports.mjs';
import { until } from '../../support/wait.mjs';
import { CALL_FLAGS, foundClub, hangUp, joinClub, videoCall } from '../support/calls.mjs';
import { story, test } from '../support/fixtures.ts';
import { addBot } from '../support/gateway.mjs';
import { startNginx } from '../support/nginx.mjs';
import { photo } from '../support/test-media.mjs';
import { chatRow, newGroup, press, row, sees, write } from '../support/user.mjs';

story({ flags: CALL_FLAGS });

let node, ada, ben;

test.beforeAll(async ({ nodes }) => {
  const [outer, inner] = [await freePort(), await freePort()];
  [node] = await nodes.privateNetwork({
    first: {
      PARLEY_HTTP_URL: `http://127.0.0.1:${outer}`,
      PARLEY_HTTP_TRUST_FORWARDED_FOR: true,
      // Polls must fit into the default rate limits.
      PARLEY_HTTP_LIMITS_ADDRESS_RATE: undefined,
      PARLEY_HTTP_LIMITS_IP_RATE: undefined,
    },
  });
  await startNginx(inner, node.plainUrl);
  await startNginx(outer, `http://127.0.0.1:${inner}`);
});

const showsPhoto = (page, caption) =>
  until(
    () =>
      row(page, caption)
        .locator('img')
        .evaluateAll(all => all.some(({ naturalWidth }) => naturalWidth === 400)),
    'the photo',
  );

test('a newcomer joins by a link, and chats with the admin', async ({ browser }) => {
  let fragment;
  [ada, fragment] = await foundClub(browser, node.url + new URL(node.firstLink).hash);
  ben = await joinClub(browser, node.url + fragment, 'Ben');

  await write(ben, 'Is the crane free?');
  await chatRow(ada, 'Is the crane free?').click();
  await write(ada, 'Until noon.');
  await sees(ben, 'Until noon.');
});

test('a photo arrives', async () => {
  await ada.locator('input[type=file]').setInputFiles(await photo(ada, 400, 300));
  await write(ada, 'The crane');

  await showsPhoto(ben, 'The crane');
});

test('a call connects', async () => {
  await videoCall(ada, ben);
  await hangUp(ada, ben);
});

test('the next visit begins with a poll', async () => {
  const [request] = await Promise.all([ben.waitForRequest(/\/events(?!.*poll=25)/), ben.reload()]);

  assert.match(request.url(), /poll=0$/);
});

test('a bot joins, receives, and sends a text and a file', async () => {
  await press(ada, 'New chat');
  await newGroup(ada, 'Harbour');
  await ada.locator('.chat-header').getByRole('heading', { name: 'Harbour' }).waitFor();
  const { API, TOKEN, CHAT } = await addBot(ada);
  const api = new Api(TOKEN, { apiRoot: API });

  await api.sendMessage(CHAT, 'Ready');
  await sees(ada, 'Ready');
  await write(ada, '/pier');
  const hasCommand = updates => updates.some(({ message }) => message?.text === '/pier');
  await until(async () => hasCommand(await api.getUpdates({ timeout: 1 })), 'the command');

  const { buffer, name } = await photo(ada, 400, 300);
  await api.sendPhoto(CHAT, new InputFile(buffer, name), { caption: 'The pier' });
  await showsPhoto(ada, 'The pier');
});
