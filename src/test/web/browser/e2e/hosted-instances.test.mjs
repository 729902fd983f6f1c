// Two instances of an application with a ChatHost, behind a load balancer that alternates between them.
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { connect } from 'node:net';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { Portal } from '../support/portal.mjs';
import { chatRow, sees, write } from '../support/user.mjs';

story();

/** The ports of the instances in service, and how many requests each has got. */
const served = new Map();
let turn = 0;

function nextPort() {
  const port = [...served.keys()][turn++ % served.size];
  served.set(port, served.get(port) + 1);
  return port;
}

const balancer = createServer((incoming, response) => {
  const { method, url: path, headers } = incoming;
  const forwarded = request({ host: '127.0.0.1', port: nextPort(), method, path, headers }, answer => {
    response.writeHead(answer.statusCode, answer.headers).flushHeaders();
    answer.pipe(response);
  });
  incoming.pipe(forwarded.on('error', () => response.destroy()));
  response.on('close', () => forwarded.destroy());
}).unref();
balancer.on('upgrade', ({ url, headers }, socket) => {
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}`);
  const upstream = connect(nextPort(), '127.0.0.1').unref();
  upstream.write([`GET ${url} HTTP/1.1`, ...lines, '', ''].join('\r\n'));
  for (const end of [socket.unref(), upstream]) end.on('error', () => [socket, upstream].forEach(one => one.destroy()));
  socket.pipe(upstream).pipe(socket);
});

// Without a port for peers, the second node can reach the first only through the guarded router.
const settings = { PARLEY_HTTP_POOL_SECRET: 'the secret of the nodes in this story', PARLEY_P2P_LISTEN: '' };

let origin, first, second, anna, group;

test.beforeAll(async () => {
  await once(balancer.listen(0, '127.0.0.1'), 'listening');
  origin = `http://127.0.0.1:${balancer.address().port}`;
});

test('a second instance joins, and each call works at either', async ({ nodes }) => {
  first = await Portal.start(nodes, 'first', { origin, settings });
  served.set(first.port, 0);
  await first.put('anna', 'Anna Smith');
  group = await first.group('Class 5b', { anna: 'member' });
  await first.post(group, 'Homework is page 12');

  second = await Portal.start(nodes, 'second', {
    origin,
    settings: { ...settings, PARLEY_JOIN: await first.inviteNode() },
  });
  await second.node.ready();
  served.set(second.port, 0);

  await Promise.all([first, second].map(instance => instance.put('ben', 'Ben Jones')));
  await first.put('cleo', 'Cleo Park');
  await second.group('Class 5b', { anna: 'member', ben: 'member', cleo: 'member' });
  await second.post(group, 'And page 13');
  for (const instance of [first, second]) await expect.poll(() => instance.unread('anna')).toBe(2);
});

test('users talk while their requests alternate, until the application removes one', async ({ browser }) => {
  const before = served.get(second.port);
  anna = await first.open(browser, 'anna');
  const ben = await first.open(browser, 'ben');
  for (const page of [anna, ben]) {
    await chatRow(page, 'Class 5b').click();
    for (const text of ['Homework is page 12', 'And page 13']) await sees(page, text);
  }
  for (let i = 1; i <= 3; i++) {
    await write(anna, `Question ${i}`);
    await sees(ben, `Question ${i}`);
    await write(ben, `Answer ${i}`);
    await sees(anna, `Answer ${i}`);
  }
  expect(served.get(second.port) - before).toBeGreaterThan(20);

  await second.remove('ben');

  await expect(ben.getByRole('textbox', { name: 'Message', exact: true })).toHaveCount(0);
});

test('an instance that has founded a network of its own makes the browser delete nothing', async ({ nodes }) => {
  const mistaken = await Portal.start(nodes, 'mistaken', { origin, settings });
  await mistaken.put('anna', 'Anna Smith');
  await mistaken.post(await mistaken.group('Elsewhere', { anna: 'member' }), 'Another network');
  // A draft exists only in this browser's database.
  const composer = anna.getByRole('textbox', { name: 'Message', exact: true });
  await composer.fill('A draft');
  await anna.reload();
  await expect(composer).toHaveValue('A draft');
  const visit = async ({ port }) => {
    await anna.goto('about:blank');
    served.clear();
    served.set(port, 0);
    await anna.goto(first.chat);
  };

  await visit(mistaken);
  await chatRow(anna, 'Another network').waitFor();
  await visit(first);

  await chatRow(anna, 'A draft').waitFor();
});
