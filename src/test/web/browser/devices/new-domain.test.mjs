// The server gets a new domain.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { converged, directory, NodeProcess, parley, privateNetwork } from '../../support/nodes.mjs';
import { device, firstAdmin, hostName, inviteFriend, join, removeHostName, test, texts } from '../support/devices.mjs';
import { expect } from '../support/expect.mjs';
import { story } from '../support/fixtures.ts';
import { chatRow, joinAndMessageInviter, moveToNewAddress, press, sees, write } from '../support/user.mjs';

story();

const KEY = ['--key', 'dan.json', '--passphrase-file', 'passphrase'];

let server, home, ada, ben, cleo, oldUrl, oldLink;

/** Runs a command of the terminal, which knows only the old address. */
const chat = (...words) => parley('chat', ...words, ...KEY, '--node', oldUrl);

const asksToMove = page => page.getByText(/Move to .new\.parley\.test. soon/).waitFor();

test('a network has a server, and a node at home that has joined by its URL', async ({ httpsNodes }) => {
  // Without a port for peers, the node at home depends on the URL.
  [server] = await privateNetwork(await httpsNodes.create('old', { PARLEY_P2P_LISTEN: '' }));
  oldUrl = server.url;
  home = await server.add(new NodeProcess('home'));
  await converged(server, home);
});

test('two people talk at the server', async () => {
  ada = await firstAdmin(server, 'Ada');
  cleo = await join(await inviteFriend(ada.page), 'Cleo', { phone: true });
  await write(cleo.page, 'Good morning');
  await chatRow(ada.page, 'Good morning').waitFor();
  oldLink = await inviteFriend(ada.page);
  await Promise.all([ada.installed(), cleo.installed()]);
  await Promise.all([ada.close(), cleo.close()]);
});

test('a page at the old address names the new one, and makes its links for that', async () => {
  await server.stop();

  const domain = hostName('new');
  server.settings.PARLEY_DOMAIN = domain;
  server.settings.PARLEY_HTTP_URL = `https://${domain}:${server.settings.PARLEY_HTTPS_PORT}`;
  await server.start();

  await asksToMove(await ada.open());
  const newLink = await inviteFriend(ada.page);
  assert.equal(newLink, oldLink.replace(oldUrl, server.url));
});

test('a newcomer with an old link joins at the new address, and chats with the old one', async () => {
  ben = await device(oldUrl);
  await ben.page.getByRole('heading', { name: 'This server has a new address' }).waitFor();

  await ben.page.goto(oldLink);

  await ben.page.waitForURL(oldLink.replace(oldUrl, server.url));
  await joinAndMessageInviter(ben.page, 'Ben');
  await write(ben.page, 'Hello');
  await chatRow(ada.page, 'Hello').click();
  await write(ada.page, 'Welcome');
  await sees(ben.page, 'Welcome');
  await expect(ben.page.getByText('has a new address')).toHaveCount(0);
});

test('a member moves with the history', async () => {
  const tab = await moveToNewAddress(ada.page);

  assert.ok(tab.url().startsWith(server.url), tab.url());
  await chatRow(tab, 'Ben').click();
  await sees(tab, 'Welcome');
  await expect.poll(() => texts(tab)).toStrictEqual(['Hello', 'Welcome']);
  await write(tab, 'I have moved');
  await sees(ben.page, 'I have moved');
  await ben.close();
  ada.page = tab;
});

test('when the old name is gone, a page that has learned the new one goes on there, and moves', async () => {
  const page = await cleo.open();
  await asksToMove(page);
  await cleo.context.route(`${oldUrl}**`, route => route.abort());

  await chatRow(page, 'Ada').click();
  await write(page, 'Still here');

  await chatRow(ada.page, 'Still here').waitFor();
  await press(page, 'Back');
  await chatRow(await moveToNewAddress(page), 'Still here').waitFor();
  await cleo.close();
});

test('so do the terminal and the node at home, after a restart', async () => {
  writeFileSync(`${directory}/passphrase`, 'secret');
  await parley('key', 'new', '--light', ...KEY);
  const link = await parley('network', 'invite', '--data', server.data, '--node', server.plainUrl);
  await chat('join', link.match(/https:\S+/)[0].replace(server.url, oldUrl));
  await chat('inbox');
  await converged(server, home);
  await home.stop();

  removeHostName('old');

  await chat('name', 'Dan');
  await home.start();
  await converged(server, home);
});
