import assert from 'node:assert/strict';
import { eventually } from '../../support/wait.mjs';
import { member, pick, pressInDetails, pressInSheet } from '../screens/details.mjs';
import { adaLeft } from '../screens/links.mjs';
import { chat, details, inNetwork, press, see, steps } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';

const callsOf = async (page, name) => (await calls(page)).filter(call => call.startsWith(`${name} `));
const closed = page => page.getByRole('dialog').waitFor({ state: 'detached' });
const memberRows = page => page.locator('.details .with-picture');
const addTwo = steps(pick('Jonas', 'Lena'), pressInSheet('Add 2 people'));

test('the details show no address, and a person is marked as verified in the sheet of the safety number', ({ visit }) =>
  visit('', {}, async page => {
    await details('Ada')(page);
    await expect(page.locator('.details')).not.toHaveText(/0x/, { useInnerText: true });
    await page.getByRole('heading', { name: '2 groups in common' }).waitFor();
    await steps(pressInDetails('Safety number'), pressInSheet('Clear verification'))(page);
    await page.getByRole('dialog').getByText('Not verified').waitFor();
    await pressInSheet('Mark as verified')(page);
    await page.keyboard.press('Escape');
    await page.locator('button:focus', { hasText: 'Verified on' }).waitFor();
  }));

test('the details of a group end in one red row, and "More" has the other actions', ({ visit }) =>
  visit('', {}, async page => {
    await steps(inNetwork({ role: 'admin' }), details('Rowing club'), pressInDetails(/^More$/))(page);
    await page.getByRole('menu').waitFor();
    await expect(page.locator('.details .row.alarm')).toHaveText(['Leave group'], { useInnerText: true });
    await eventually(async () => {
      const more = await page.getByRole('menuitem').allInnerTexts();
      const rows = await page.locator('.details .row').allInnerTexts();
      assert.deepEqual(more.slice(1), ['Archive', 'Delete chat', 'Delete group for everyone…']);
      assert.ok(!more.some(item => rows.includes(item)));
    });
  }));

test('an admin is asked to remove a member who is no longer in the network', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await steps(adaLeft, chat('Harbour crew'), see(/Ada.* is no longer in/), press('Remove from group'))(page);
    await page.locator('.request-bar').waitFor({ state: 'detached' });
    await expect.poll(() => callsOf(page, 'remove')).toHaveLength(1);
  }));

test('blocking asks first, and then returns to the list', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await steps(details('Ada'), pressInDetails('Block'))(page);
    await page.getByRole('dialog').getByText('They won’t be told.').waitFor();
    await expect.poll(() => callsOf(page, 'block')).toStrictEqual([]);
    await pressInSheet('Block')(page);
    await page.locator('.at-list').waitFor();
    await expect.poll(() => callsOf(page, 'block')).toHaveLength(1);
  }));

test('the menu of a private chat and the sheet of a member can block, and only the first leaves the chat', ({
  visit,
}) =>
  visit('', { phone: true }, async page => {
    await steps(member('Harbour crew', 'نور'), pressInSheet('Block'), see('They won’t be told.'))(page);
    await steps(pressInSheet('Block'), closed, pressInDetails('نور'), pressInSheet('Unblock'))(page);
    await page.getByRole('dialog').getByRole('button', { name: 'Block', exact: true }).waitFor();
    await steps(pressInSheet('Close'), closed, chat('Ada'), press('Chat options'), pressInSheet('Block'))(page);
    await steps(see('They won’t be told.'), pressInSheet('Block'))(page);
    await page.locator('.at-list').waitFor();
    await expect.poll(() => callsOf(page, 'block')).toHaveLength(2);
  }));

test('an admin adds people, and decides in the details whether they see earlier messages, which the link’s sheet repeats', ({
  visit,
}) =>
  visit('', {}, async page => {
    const name = /^New members see earlier messages/;
    await steps(details('Harbour crew'), addTwo, closed, see('2 people added'))(page);
    await page.getByRole('switch', { name }).click();
    await steps(see('You let new members see earlier messages'), see('stay hidden from new members'))(page);
    await pressInDetails(/^Add$/)(page);
    await page.getByRole('dialog').getByRole('switch', { name, checked: true }).waitFor();
    await steps(pressInSheet('Close'), closed)(page);

    await pressInDetails('Invite with a link')(page);
    await page.getByRole('dialog').getByText(name).waitFor();
    await steps(pressInSheet('Close'), closed)(page);
    await page.getByRole('switch', { name }).click();
    await steps(see('You hid earlier messages'), pressInDetails('Invite with a link'), see('Manage links'))(page);
    await expect(page.getByRole('dialog').getByText(name)).toHaveCount(0);
    await steps(pressInSheet('Close'), closed, details('Node news'))(page);

    await page.locator('.details .row', { hasText: name }).getByText('Off', { exact: true }).waitFor();
    await expect(page.getByRole('switch', { name })).toHaveCount(0);
  }));

test('removing a member offers to remove the people whom that member added, and keeps the focus in the details', ({
  visit,
}) =>
  visit('', {}, async page => {
    await steps(member('Harbour crew', 'Ada'), pressInSheet(/^Remove$/))(page);
    await page.getByRole('checkbox', { name: 'Wilhelmina' }).check();
    await steps(pressInSheet('Remove 2 people'), closed)(page);
    await expect.poll(() => callsOf(page, 'remove')).toHaveLength(2);
    await page.getByRole('heading', { name: '3 members' }).waitFor();
    await page.locator('.details :focus').waitFor();
  }));

test('undoing an admin’s changes applies only the preview of the date in the field', ({ visit }) =>
  visit('', {}, async page => {
    await steps(member('Harbour crew', 'Ada'), pressInSheet('undo'))(page);
    await page.getByText('Will be removed').waitFor();
    await page.evaluate(() => {
      window.answers = [];
      window.parley.groups.undo = (_, __, since) => {
        const apply = async () => window.parley.calls.push(`undo ${new Date(since).getDate()}`);
        return new Promise(resolve =>
          window.answers.unshift(() => resolve({ back: [], staying: [], gone: [], apply })),
        );
      };
    });
    for (const [index, day] of ['2020-03-01', '2020-03-02'].entries()) {
      await page.getByLabel('Undo changes made since').fill(day);
      await page.waitForFunction(count => window.answers.length === count, index + 1);
    }
    await expect(page.getByRole('button', { name: 'Remove and undo', exact: true })).toBeDisabled();
    await page.evaluate(() => window.answers.forEach(answer => answer()));
    await steps(pressInSheet('Remove and undo'), closed)(page);
    await expect.poll(() => callsOf(page, 'undo')).toStrictEqual(['undo 2']);
  }));

test('a channel of 10,000 shows its members in steps, finds any of them, and offers a reader no admin’s action', ({
  visit,
}) =>
  visit('', {}, async page => {
    await details('Node news')(page);
    await page.evaluate(() => {
      const { member, person, ada } = window.people;
      window.parley.opened.value.members.value = Array.from({ length: 10_000 }, (_, i) => ({
        ...member(person(`0x${i.toString(16).padStart(40, '0')}`, `Réader ${i}`), ada),
        can: {},
      }));
    });
    await page.getByRole('heading', { name: '10,000 members' }).waitFor();
    await expect(memberRows(page)).toHaveCount(50);
    await pressInDetails('Show more')(page);
    await memberRows(page).nth(50).and(page.locator(':focus')).waitFor();
    await pressInDetails('Search members')(page);
    await page.keyboard.type('reader 9999');
    await expect(memberRows(page)).toHaveText(['Réader 9999'], { useInnerText: true });
    await page.keyboard.press('Escape');
    await page.getByRole('heading', { name: '10,000 members' }).waitFor();
    await expect(page.locator('.details').getByRole('button', { name: /^(Add|Rename)/ })).toHaveCount(0);
    await memberRows(page).first().click();
    await expect(page.getByRole('dialog').locator('.row')).toHaveText(['Message', 'Block'], { useInnerText: true });
  }));

test('an admin renames and mutes a group, and closing the details returns the focus to the chat', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await steps(details('Harbour crew'), pressInDetails('Rename group'))(page);
    await page.getByRole('textbox', { name: 'Name' }).fill('Pier crew');
    await page.keyboard.press('Enter');
    await page.locator('.details').getByRole('heading', { name: 'Pier crew' }).waitFor();
    await steps(pressInDetails('Mute'), pressInSheet('For 8 hours'))(page);
    await page.locator('.details').getByText('Muted until').waitFor();
    await pressInDetails('Back')(page);
    await page.locator('.main-pane :focus').waitFor();
  }));
