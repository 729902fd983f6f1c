import { choose, messageMenu } from '../screens/chat.mjs';
import { pinned } from '../screens/pins.mjs';
import { chat, details, press, see, steps } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';

const bar = (page, name) => page.locator('.pin-bar').getByRole('button', { name });
const isAt = (page, text) => page.locator('.message:focus', { hasText: text }).waitFor();

test('the bar goes to each pinned message in turn, and an admin unpins them', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await steps(chat('Rowing club'), pinned('Welcome, Mara'), messageMenu('Mine is fine'), choose(/^Pin/))(page);

    await bar(page, /1.* of .*2.*Mine is fine/).tap();
    await isAt(page, 'Mine is fine');
    await bar(page, /2.* of .*2.*Welcome, Mara/).tap();
    await isAt(page, 'Welcome, Mara');
    await bar(page, /Mine is fine/).waitFor();

    await steps(messageMenu('Mine is fine'), choose('Unpin'))(page);
    await bar(page, /^Priya.* · Pinned message\W*Welcome, Mara/).waitFor();
    await steps(messageMenu('Welcome, Mara'), choose('Unpin'))(page);
    await page.locator('.pin-bar').waitFor({ state: 'detached' });
  }));

test('the form of a description warns that the server reads it, and counts bytes', ({ visit }) =>
  visit('', {}, async page => {
    await steps(details('Rowing club'), press('Write a description'), see(/the server can read it.*door codes/))(page);
    const field = page.getByRole('dialog').getByLabel('About this group');
    await field.fill('ö'.repeat(251));
    await see(/^Too long/)(page);
    await expect(page.getByRole('button', { name: 'Save', exact: true })).toBeDisabled();

    await field.fill(' Tuesdays at <b>six</b> ');
    await press(/^Save$/)(page);
    await page.locator('.details-pane').getByText('Tuesdays at <b>six</b>').waitFor();
    await page.locator('.log').getByText('Tuesdays at <b>six</b>').waitFor();
  }));
