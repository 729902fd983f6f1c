// The node "Raspberry Pi" has flooded a private network with 3.6 MB from made-up keys. This node got 0.6 MB of that by
// way of the honest node "Cloud". PARLEY_FIRST_LINK is the link for the first admin.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { launch } from './browser.mjs';
import { openPage, press } from './user.mjs';

let browser;
before(async () => (browser = await launch()));
after(() => browser?.close());

test('an admin sees which node floods the network, removes it and purges, and no other node is blamed', async () => {
  const ada = await openPage(browser, process.env.PARLEY_FIRST_LINK);
  const heading = name => ada.getByRole('heading', { name });
  const nodes = ada.getByRole('region', { name: 'Nodes', exact: true }).locator('.row');
  await ada.getByLabel('Your name').fill('Ada');
  await ada.getByLabel('Name of your team or club').fill('Riverside');
  await press(ada, 'Create network');

  // One of the made-up keys writes to her. It is no colleague.
  await ada.getByRole('button', { name: /^Message requests/ }).waitFor();

  await press(ada, 'Settings');
  await press(ada, 'Manage network');
  await heading(/Data from strangers is coming from .Raspberry Pi/).waitFor();
  assert.match(await nodes.first().textContent(), /Raspberry Pi.*Likely source/);
  const cloud = nodes.filter({ hasText: 'Cloud' });
  assert.match(await cloud.textContent(), /probably only passed on/);
  assert.equal(await cloud.locator('.alarm').count(), 0);

  await press(ada, /^Remove node/);
  await press(ada, 'Remove and delete data');

  await nodes.filter({ hasText: 'Raspberry Pi' }).waitFor({ state: 'detached' });
  assert.equal(await heading(/is coming from/).count(), 0);
  await heading('Parley is working').waitFor();
  assert.doesNotMatch(await cloud.textContent(), /strangers/);
  await heading('Not in the network').waitFor({ state: 'detached' });
  assert.deepEqual(
    ada.errors.filter(error => !error.startsWith('Failed to load resource')),
    [],
  );
});
