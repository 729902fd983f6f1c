// A closed page still rings after the loss of its server.
import assert from 'node:assert/strict';
import { createPublicKey, verify } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { join as path } from 'node:path';
import { privateNetwork } from '../../support/nodes.mjs';
import { until } from '../../support/wait.mjs';
import { firstAdmin, hostName, inviteFriend, join, test, tls } from '../support/devices.mjs';
import { story } from '../support/fixtures.ts';
import { pusher, usePushService } from '../support/pusher.mjs';
import { chatRow, press, write } from '../support/user.mjs';

story();

let host, service, a, b, ada, ben, deliver;

/** Whether a push is signed with the key that its endpoint names. */
function isAuthorized({ url, headers }) {
  const point = Buffer.from(url.split('/')[1].split('.'));
  const [x, y] = [point.subarray(1, 33), point.subarray(33)].map(half => half.toString('base64url'));
  const key = createPublicKey({ key: { kty: 'EC', crv: 'P-256', x, y }, format: 'jwk' });
  const [, signed, signature] = /^vapid t=(.*)\.([^.]*), k=/.exec(headers.authorization);
  return verify('sha256', Buffer.from(signed), { key, dsaEncoding: 'ieee-p1363' }, Buffer.from(signature, 'base64url'));
}

/** The statuses of all the push service's responses. */
const statuses = [];

test.beforeAll(async () => {
  host = hostName('push');
  service = createServer({ cert: readFileSync(tls.certificate), key: readFileSync(tls.key) }, (request, response) => {
    statuses.push(isAuthorized(request) ? 201 : 403);
    response.writeHead(statuses.at(-1)).end();
  });
});
test.afterAll(() => service.close().closeAllConnections());

/** Lets Ben write, and returns what Ada's worker shows after the one push that this causes. */
async function shownAfter(text) {
  const expected = [...statuses, 201];
  await write(ben.page, text);
  await until(() => statuses.length >= expected.length, 'a push');
  const shown = await deliver();
  assert.deepEqual(statuses, expected);
  return shown.map(({ title, body }) => `${title} | ${body}`);
}

function hasSavedSubscription(node) {
  try {
    return readFileSync(path(node.data, 'push'), 'utf8').includes(host);
  } catch {
    return false;
  }
}

test('a member subscribes at a server that is in no pool, and closes the page', async ({ httpsNodes }) => {
  await once(service.listen(0, '127.0.0.1'), 'listening');
  const settings = { PARLEY_HTTP_PUSH_HOSTS: host, PUSH_SERVICE_PORT: service.address().port };
  [a, b] = await privateNetwork(await httpsNodes.create('a', settings), await httpsNodes.create('b', settings));
  ada = await firstAdmin(a, 'Ada', { permissions: ['notifications'] });
  await ada.context.addInitScript(usePushService, host);
  await ada.page.evaluate(usePushService, host);
  ben = await join(await inviteFriend(ada.page), 'Ben', { at: b });
  await write(ben.page, 'Hello');
  await chatRow(ada.page, 'Hello').click();
  await write(ada.page, 'Welcome');
  await ben.page.getByText('Welcome').first().waitFor();
  await press(ada.page, 'Turn on notifications');
  await ada.page.getByText('Notifications are on', { exact: true }).waitFor();
  deliver = await pusher(ada.page);
  await ada.page.goto('about:blank');

  const shown = await shownAfter('Before the pool');
  assert.deepEqual(shown, ['Ben | Before the pool']);
});

test('forming a pool ends no subscription', async () => {
  await ben.close();
  for (const node of [a, b]) {
    await node.stop();
    node.settings.PARLEY_HTTP_POOL_SECRET = 'the secret of the nodes in this story';
    await node.start();
  }
  await until(() => hasSavedSubscription(b), 'the subscription at the second server');
  await ben.open();
  await chatRow(ben.page, 'Ada').click();

  const shown = await shownAfter('In the pool');
  assert.deepEqual(shown, ['Ben | In the pool']);
});

test('after the first server has died, a text causes one push, and the second server supplies the text', async () => {
  await a.kill();

  const shown = await shownAfter('Training is cancelled');
  assert.deepEqual(shown, ['Ben | Training is cancelled']);
  assert.deepEqual(statuses, [201, 201, 201]);
});
