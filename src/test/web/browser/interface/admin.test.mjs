import { admin, choose, flood, server } from '../screens/admin.mjs';
import { node } from '../screens/operator.mjs';
import { inNetwork, press, see } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';

const ADA = '0xc4bad3c248edcf608bbd5652139374456583616f';

const card = (page, name) => page.getByRole('region', { name, exact: true });
const changes = async page => (await calls(page)).filter(call => !call.startsWith('refresh'));
const confirm = async (page, name) => {
  await page.getByRole('dialog').last().getByRole('button', { name, exact: true }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
};

test('an admin on a phone sees which node brings strangers’ data, and removes it and purges its data', ({ visit }) =>
  visit('#operator', { phone: true }, async page => {
    await flood(page);
    await admin()(page);
    await page
      .locator('.board > :first-child')
      .getByRole('button', { name: /Data from strangers/ })
      .click();
    await page.getByRole('heading', { name: /Data from strangers is coming from .Ben’s Raspberry Pi/ }).waitFor();
    await expect(card(page, 'Servers').locator('.row').first()).toHaveText(/Raspberry Pi.*4\.1 GB/);
    await press('Remove server')(page);
    await see(/joined with its link are removed too: .Shed/)(page);
    await confirm(page, 'Remove and delete data');
    await page.getByRole('heading', { name: 'Parley is working' }).waitFor();
    await expect.poll(() => changes(page)).toStrictEqual(['removeNode purge']);
    await page.locator('h1:focus').waitFor();
  }));

test('admins and operators see the disaster recovery checks, and what to do', ({ visit }) =>
  visit('#operator', {}, async page => {
    const facts = card(page, 'If this server is lost');
    await server('unprepared')(page);
    await facts.getByText('The last backup was made 3 hours ago.').waitFor();
    await expect(facts.locator('code')).toHaveText(['parley save-keys']);
    await inNetwork()(page);
    await node('unprepared')(page);
    await page.getByRole('heading', { name: 'isn’t ready for the loss of this server' }).waitFor();
    await node('alone')(page);
    await facts.getByText('There is no backup.').waitFor();
  }));

test('an admin gets the operator’s cards too, an operator only those, and a member is told that the page is for admins', ({
  visit,
}) =>
  visit('#operator', {}, async page => {
    await admin()(page);
    for (const name of ['Tools', 'Servers', 'Storage by user']) await expect(card(page, name)).toHaveCount(0);
    await press(/^Server/)(page);
    await expect(page).toHaveURL(/#server$/);
    await card(page, 'Storage by user')
      .getByText(/472 MB. of .500 MB/)
      .waitFor();
    await expect(card(page, 'Servers')).toHaveCount(1);
    await press('Cloud')(page);
    await press('Connection and sync')(page);
    await page.getByRole('button', { name: 'Block server' }).waitFor();
    await inNetwork()(page);
    await page.getByRole('heading', { name: 'Server', exact: true }).waitFor();
    for (const name of ['People', 'Settings', 'Let other servers join']) await expect(card(page, name)).toHaveCount(0);
    await node('stranger')(page);
    await page.getByRole('heading', { name: 'This page is for the admins of' }).waitFor();
  }));

test('10 000 people are sorted, searched and shown in steps', ({ visit }) =>
  visit('#operator', {}, async page => {
    await admin('well', { people: 10_000 })(page);
    const rows = card(page, 'People').getByRole('listitem');
    await rows.first().locator('.name', { hasText: 'Ada' }).waitFor();
    await card(page, 'People').getByRole('button', { name: 'Joined' }).click();
    await expect(rows.first().locator('.name')).not.toHaveText(/Ada/);
    await press('Show more')(page);
    await rows.nth(104).waitFor();
    await expect(rows).toHaveCount(105);
    await page.getByLabel('Search people').fill('9001');
    await rows.nth(1).waitFor({ state: 'detached' });
  }));

test('an admin changes a role, and removes a person with what was selected', ({ visit }) =>
  visit('#operator', {}, async page => {
    await admin()(page);
    await press(/Options for .Ada/)(page);
    await choose('Remove as admin')(page);
    await see('no longer an admin')(page);
    await press(/Options for .Ada/)(page);
    await choose('Remove member')(page);
    await page.getByLabel('people who joined through them').check();
    await page.getByLabel('Turn off 1 other invite link').check();
    await confirm(page, 'Remove');
    await page.getByRole('button', { name: /Options for .Ada/ }).waitFor({ state: 'detached' });
    await expect
      .poll(() => changes(page))
      .toStrictEqual([`setNetworkRole ${ADA} member`, `removeFromNetwork ${ADA} withUsedLinks withInvitees withLinks`]);
  }));

test('settings apply at once, but a shorter time is confirmed first', ({ visit }) =>
  visit('#operator', {}, async page => {
    await admin()(page);
    const days = page.getByLabel('Keep messages for', { exact: true });
    await days.selectOption('7');
    await confirm(page, 'Cancel');
    await expect(days).toHaveValue('365');
    await days.selectOption('30');
    await confirm(page, 'Shorten the time');
    const fileDays = page.getByLabel('Keep photos and files for', { exact: true });
    await fileDays.selectOption('7');
    await confirm(page, 'Shorten the time');
    await fileDays.selectOption('30');
    await page.getByLabel('Largest file').selectOption('No limit');
    await page.getByLabel('Storage per person').selectOption('No limit');
    await expect
      .poll(() => changes(page))
      .toStrictEqual([
        'configure {"messageDays":30}',
        'configure {"fileDays":7}',
        'configure {"fileDays":0}',
        'configure {"largestFile":0}',
        'configure {"quota":0}',
      ]);
  }));

test('the link for a new node is made once, and can be turned off', ({ visit }) =>
  visit('#operator', {}, async page => {
    await server()(page);
    for (let i = 0; i < 2; i++) {
      await press('Add a server')(page);
      await see("parley node --join 'https://parley.example/#join=")(page);
      await page.keyboard.press('Escape');
    }
    const row = card(page, 'Invite links').locator('.row').filter({ hasText: 'A server' });
    await row.getByRole('button', { name: 'Turn off' }).click();
    await confirm(page, 'Turn off');
    await row.waitFor({ state: 'detached' });
    await expect.poll(() => changes(page)).toStrictEqual(['forNode 1 1', 'revoke']);
  }));

test('the link of a report offers no purge of a message that the admin cannot read', ({ visit }) => {
  const id = 'ab'.repeat(32);
  return visit(`#purge=${id}&by=0x${'cd'.repeat(20)}`, {}, async page => {
    await see('Only an admin of this community')(page);
    await inNetwork({ role: 'admin' })(page);
    await see('only the reporter’s word')(page);
    await expect(page.getByRole('dialog').getByRole('button', { name: 'Delete' })).toHaveCount(0);
  });
});

test('an open page shows the name of a newcomer once it has arrived', ({ visit }) =>
  visit('#operator', {}, async page => {
    await page.clock.install();
    await admin()(page);
    await page.evaluate(() => {
      const { colleagues } = window.parley;
      const { find } = colleagues;
      colleagues.find = async query => {
        const found = await find(query);
        return { ...found, colleagues: [{ ...found.colleagues[0], person: { ...window.people.ken, name: 'Dad' } }] };
      };
    });

    await page.clock.fastForward(10_000);

    await card(page, 'People').getByText('Dad').waitFor();
  }));
