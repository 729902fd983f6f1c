// The node "Raspberry Pi" floods a private network from made-up keys, partly by way of the honest node "Cloud".
import assert from 'node:assert/strict';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { converged } from '../../support/nodes.mjs';
import { until } from '../../support/wait.mjs';
import { expect } from '../support/expect.mjs';
import { independentTests, test } from '../support/fixtures.ts';
import { openPage, press } from '../support/user.mjs';

independentTests();

const RELAYED_BYTES = 600_000;
const DIRECT_BYTES = 3_000_000;
const NOBODY = `0x${'11'.repeat(20)}`;

let first, cloud, hostile;
test.beforeAll(async ({ nodes }) => {
  // The path of a record is a race, so each part of the flood gets only one.
  [first, cloud] = await nodes.privateNetwork({ first: {}, Cloud: {} });
  await cloud.ask('flood', NOBODY, RELAYED_BYTES);
  await converged(first, cloud);
  await cloud.stop();
  hostile = await first.add(nodes.create('Raspberry Pi'));
  await hostile.ask('flood', NOBODY, DIRECT_BYTES);
  await converged(first, hostile);
  await converged(first, await cloud.start());
});

const diskBytes = ({ data }) =>
  readdirSync(join(data, 'db'))
    .map(name => statSync(join(data, 'db', name), { throwIfNoEntry: false })?.size ?? 0)
    .reduce((sum, size) => sum + size);

test('an admin sees which node floods the network, removes it and purges, and no other node is blamed', async ({
  browser,
}) => {
  const ada = await openPage(browser, first.firstLink);
  const heading = name => ada.getByRole('heading', { name });
  const servers = ada.getByRole('region', { name: 'Servers', exact: true }).locator('.row');
  await ada.getByLabel('Your name').fill('Ada');
  await ada.getByLabel('Name of your club, family or company').fill('Riverside');
  await press(ada, 'Continue');

  // One of the made-up keys writes to her. It is no colleague.
  const [, address] = await until(async () => (await first.manage('members')).match(/(0x\w{40}).*Ada/), 'her name');
  await hostile.ask('flood', address, 60_000);
  await ada.getByRole('button', { name: /^Message requests/ }).waitFor();

  await press(ada, 'Settings');
  await press(ada, 'Administration');
  await press(ada, /^Server/);
  await heading(/Data from strangers is coming from .Raspberry Pi/).waitFor();
  await expect(servers.first()).toHaveText(/Raspberry Pi.*Likely source/);
  const cloudRow = servers.filter({ hasText: 'Cloud' });
  await expect(cloudRow).toHaveText(/probably only passed on/);
  // Not retried: the honest node must not be blamed even for a while.
  const alarms = await cloudRow.locator('.alarm').count();
  assert.equal(alarms, 0);

  await press(ada, /^Remove server/);
  await press(ada, 'Remove and delete data');

  await servers.filter({ hasText: 'Raspberry Pi' }).waitFor({ state: 'detached' });
  await expect(heading(/is coming from/)).toHaveCount(0);
  await heading('Parley is working').waitFor();
  await expect(cloudRow).not.toHaveText(/strangers/);
  await press(ada, 'Back');
  await heading('People').waitFor();
  await heading('Non-members').waitFor({ state: 'detached' });
  await converged(first, cloud);
  await until(() => diskBytes(first) + diskBytes(cloud) < DIRECT_BYTES / 2, 'that the databases shrink');
});
