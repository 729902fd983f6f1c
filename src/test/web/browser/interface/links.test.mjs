import assert from 'node:assert/strict';
import { eventually } from '../../support/wait.mjs';
import { leave, reportInGroup, reportPhoto } from '../screens/club.mjs';
import { chooseMore } from '../screens/details.mjs';
import { photos, receive } from '../screens/files.mjs';
import {
  clubLink,
  emptyGroup,
  groupLink,
  groupLinks,
  inviteAsMember,
  notInvited,
  offline,
  privateServer,
  removed,
} from '../screens/links.mjs';
import { chat, details, goTo, inNetwork, press, see, WORDS } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';

const heading = (page, name) => page.getByRole('heading', { name }).first().waitFor();
const sheet = (page, name) => page.getByRole('dialog', { name });
const paste = (page, text) => page.getByRole('textbox', { name: 'Paste an invite link' }).last().fill(text);
const linkTo = (page, code) => `${new URL(page.url()).origin}/#join=${code}`;

test('a newcomer opens a group link, types a name, and is in the chat', ({ visit }) =>
  visit('?welcome#join=group', {}, async page => {
    await heading(page, 'Rowing club');
    await expect.poll(() => new URL(page.url()).hash).toBe('#join=group');
    await expect.poll(() => calls(page)).toStrictEqual([]);
    await page.locator('input:focus').fill('Mara');
    await page.keyboard.press('Enter');
    await page.locator('.log').waitFor();
    await expect.poll(() => calls(page).then(all => all.slice(0, 2))).toStrictEqual(['join group', 'start Mara']);
    await expect.poll(() => new URL(page.url()).hash).toBe('');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }));

test('the field and the button for joining stay above the keyboard of a small phone', ({ visit }) =>
  visit('?welcome#join=group', { phone: true }, async page => {
    await page.setViewportSize({ width: 360, height: 320 });
    await eventually(async () => {
      const { y, height } = await page.getByRole('button', { name: /^Join/ }).boundingBox();
      assert.ok(y + height <= 320, `the button ends at ${y + height}`);
    });
  }));

test('founding asks for two names, and its button is in view on a small phone', ({ visit }) =>
  visit('?welcome#join=first', { phone: true }, async page => {
    await page.setViewportSize({ width: 360, height: 640 });

    await expect(page.getByRole('button', { name: 'Continue' })).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole('textbox')).toHaveCount(2);
    await expect(page.getByRole('combobox')).toHaveCount(0);
  }));

test('the first admin names the network', ({ visit }) =>
  visit('?welcome#join=first', {}, async page => {
    await page.getByLabel('Your name').fill('Ada');
    await page.getByLabel('Name of your club, family or company').fill('Riverside');
    await press('Continue')(page);
    await page.waitForFunction(() => window.parley.network.value?.name === 'Riverside');
    await page.evaluate(() => (window.parley.conversations.value = []));
    await press('Invite people')(page);
    await page.getByRole('img', { name: 'QR code' }).waitFor();
    await expect
      .poll(() => calls(page))
      .toStrictEqual(['join first', 'start Ada', 'renameNetwork Riverside', 'forNetwork 7 100']);
  }));

test('a private server asks for a link, and a link that does not work says why and whom to ask', ({ visit }) =>
  visit('?welcome', {}, async page => {
    await privateServer(page);
    await heading(page, 'This is a private server');
    await expect(page.getByRole('button', { name: 'Continue' })).toHaveCount(0);
    for (const [code, title, text] of [
      ['expired', 'This link has expired', /Ask .Ada Ferreira. for a new link/],
      ['revoked', 'This link was turned off', 'Ask the sender'],
      ['wrong', 'This link doesn’t work', 'copied all of it'],
    ]) {
      await paste(page, linkTo(page, code));
      await heading(page, title);
      await see(text)(page);
      await press('Back')(page);
    }
    await paste(page, linkTo(page, 'full'));
    await page.getByLabel('Your name').fill('Mara');
    await page.keyboard.press('Enter');
    await see('This group is full.')(page);
  }));

test('a link that was opened offline loads when the connection is back', ({ visit }) =>
  visit('?welcome', {}, async page => {
    await offline(page);
    await heading(page, 'Couldn’t open the link');
    await page.evaluate(() => (window.parley.roster.offline = false));
    await page.evaluate(() => dispatchEvent(new Event('online')));
    await heading(page, 'Rowing club');
  }));

test('a link waits until its user has signed in or unlocked, and joins only after a press', async ({ visit }) => {
  await visit('?welcome#join=group', {}, async page => {
    await press('I’m already a member')(page);
    await press('Enter recovery words')(page);
    await page.getByRole('textbox', { name: 'Recovery words' }).fill(WORDS);
    await press('Restore account')(page);
    await sheet(page, 'Rowing club').waitFor();
  });
  await visit('?locked#join=group', {}, async page => {
    await page.locator('input:focus').fill('right');
    await page.keyboard.press('Enter');
    await sheet(page, 'Rowing club').waitFor();
    await expect.poll(() => calls(page)).toStrictEqual(['start Mara']);
    await press(/^Join/)(page);
    await page.locator('.log').waitFor();
  });
});

test('Back does not bring a dismissed link back', ({ visit }) =>
  visit('#join=group', {}, async page => {
    await sheet(page, 'Rowing club').getByRole('button', { name: 'Cancel' }).click();
    await chat('Ada')(page);
    await page.evaluate(() => history.go(-2));
    await page.locator('.log').waitFor({ state: 'detached' });
    await expect.poll(() => new URL(page.url()).hash).toBe('');
  }));

test('a link in a message opens in the page, and one for another server offers a new tab', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const links = [linkTo(page, 'group'), 'https://other.example/#join=unknown'];
    await page.evaluate(
      text => window.parley.arrive(window.people.ada, window.chatNamed('Ada'), text),
      links.join(' '),
    );
    await page.getByRole('link', { name: links[0] }).click();
    await sheet(page, 'Rowing club').getByRole('button', { name: 'Cancel' }).click();
    await page.getByRole('link', { name: links[1] }).click();
    await expect(page.getByRole('link', { name: /^Open .other.example/ })).toHaveAttribute('href', links[1]);
    assert.equal(page.context().pages().length, 1);
  }));

test('a link to a message has a label, which names only a chat that the user is in', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);

    await page.evaluate(() => {
      const linkTo = chat => `${location.origin}/#chat=${chat}&message=${'cd'.repeat(32)}`;
      const text = [window.chatNamed('Rowing club'), 'ab'.repeat(32)].map(linkTo).join(' ');
      window.parley.arrive(window.people.ada, window.chatNamed('Ada'), text);
    });

    await expect(page.locator('.message').last().getByRole('link')).toHaveText([
      /^Message in .?Rowing club/,
      'Link to a message',
    ]);
  }));

test('a hostile link for a node cannot add to the command', ({ visit }) =>
  visit('', {}, async page => {
    await goTo({ at: 'begin' })(page);
    await paste(page, "https://club.example/';reboot;'/#join=node");
    await expect(page.getByRole('dialog').locator('code')).toHaveText(
      "parley node --join 'https://club.example/%27;reboot;%27/#join=node'",
    );
  }));

test('somebody who was removed reads on and cannot write, and is offered to paste a link', ({ visit }) =>
  visit('', {}, async page => {
    await removed(page);
    await see('ask an admin to add you again')(page);
    await expect(page.getByRole('button', { name: 'Paste an invite link' })).toHaveCount(1);
    await chat('Ada')(page);
    await see('you’re not in')(page);
    await notInvited(page);
    await press('Paste an invite link')(page);
    await paste(page, linkTo(page, 'network'));
    await press(/^Join/)(page);
    await see('You joined')(page);
  }));

test('a group’s link is reused, and another expiry replaces only a link that was not shared', ({ visit }) =>
  visit('', {}, async page => {
    await groupLink(page);
    await see('Joined:')(page);
    const choose = async (name, text) => {
      await page.getByRole('radio', { name }).click();
      await see(text)(page);
      await page.locator('button:enabled', { hasText: 'Copy link' }).waitFor();
    };
    await choose(/^1 day/, 'in 24 hours');
    await choose(/^30 days/, 'in 30 days');
    await press('Copy link')(page);
    await choose('7 days', /Expires .in 6 days. · Joined/);
    await expect.poll(() => calls(page)).toStrictEqual(['forGroup 1 100', 'forGroup 30 100', 'revoke']);
  }));

test('a friend’s link names the network', ({ visit }) =>
  visit('?welcome#join=person', {}, page => heading(page, /Ada Ferreira. invites you to .Riverside Rowing/)));

test('turning approval on revokes a link that was not shared, and lists one that was', ({ visit }) =>
  visit('', {}, async page => {
    const toggle = async checked => {
      const name = /^Approve new members/;
      await page.getByRole('switch', { name }).click();
      await page.getByRole('switch', { name, checked }).waitFor();
      await page.locator('button:enabled', { hasText: 'Copy link' }).waitFor();
    };
    await clubLink(page);
    await toggle(true);
    await see('Print poster')(page);
    await toggle(false);
    await press('Copy link')(page);
    await toggle(true);
    await press('Manage links')(page);
    await page.getByRole('button', { name: /Expires .*Turn off/ }).waitFor();
    await expect
      .poll(() => calls(page))
      .toStrictEqual(['forNetwork 7 100', 'forPoster Infinity Infinity', 'revoke', 'forNetwork 7 100']);
  }));

test('a single-use link is not offered as the club’s link', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => window.parley.links.forNetwork());
    await clubLink(page);
    await expect.poll(() => calls(page)).toStrictEqual(['forNetwork 7 1', 'forNetwork 7 100']);
  }));

test('a group with nobody else in it offers a link and to add people, in the chat', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await emptyGroup(page);
    await press('Invite with a link')(page);
    await sheet(page, /Invite to .Eight/)
      .getByRole('button', { name: 'Close' })
      .click();
    await press('Add people')(page);
    await page.getByRole('checkbox', { name: 'Tom Becker' }).check();
    await press(/^Add .?1/)(page);
    await page.getByText('only one here').waitFor({ state: 'detached' });
  }));

test('an admin turns off another admin’s flooded link, and gets no link of their own', ({ visit }) =>
  visit('', {}, async page => {
    await groupLinks([{ used: 5000 }, { used: 300, state: 'used_up' }])(page);
    await groupLink(page);
    await press('Manage links')(page);
    await press(/Used up/)(page);
    await press(/^Turn off$/)(page);
    await see('This keeps 300 people')(page);
    await press('Turn off and keep them')(page);
    await sheet(page, 'Turn off this link').waitFor({ state: 'detached' });
    await press(/Link from/)(page);
    await page.getByLabel('Also remove everyone').check();
    await press('Turn off and remove')(page);
    await sheet(page, 'Turn off this link').waitFor({ state: 'detached' });
    await expect.poll(() => calls(page)).toStrictEqual(['revoke confirmed', 'revoke removeInvitees']);
  }));

test('a member whose club has just turned off its link gets the chat with an admin', ({ visit }) =>
  visit('', {}, async page => {
    await inviteAsMember(page);
    await see('Only admins can invite people')(page);
    await expect.poll(() => calls(page)).toStrictEqual(['forPoster Infinity Infinity']);
    await expect(page.getByRole('dialog').locator('.row')).toHaveCount(2);
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /Ada Ferreira/ })
      .click();
    await page.getByRole('region', { name: /Ada Ferreira/ }).waitFor();
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }));

test('a member’s group link says whom it works for, and removing somebody offers to turn off the links', ({ visit }) =>
  visit('', {}, async page => {
    await inNetwork()(page);
    await groupLink(page);
    await see('only works for people who are already in')(page);
    await see('Message an admin')(page);
    await page.keyboard.press('Escape');
    await page.locator('.details').getByRole('button', { name: 'Tom Becker' }).click();
    await press(/^Remove$/)(page);
    await page.getByLabel('Also turn off the invite link').check();
    await sheet(page, /^Remove/)
      .getByRole('button', { name: 'Remove' })
      .click();
    await page.waitForFunction(() => window.parley.calls.some(call => call.startsWith('remove ')));
    await expect.poll(async () => (await calls(page)).at(-2)).toBe('revoke');
  }));

test('10 000 colleagues are paged, and found in New chat, in the search and in the picker', ({ visit }) =>
  visit('', {}, async page => {
    await inNetwork({ people: 10_000 })(page);
    await page.getByRole('searchbox', { name: 'Search', exact: true }).fill('9001');
    await page.getByRole('button', { name: 'Cem Novak 9001' }).waitFor();
    await goTo({ at: 'begin' })(page);
    await page.locator('.page .with-picture').nth(20).waitFor();
    await expect(page.getByLabel('Paste an invite link')).toHaveCount(0);
    const rows = page.locator('.page .with-picture');
    const shown = await rows.count();
    assert.ok(shown < 100, `${shown} rows`);
    await rows.last().scrollIntoViewIfNeeded();
    await rows.nth(shown).waitFor();
    await press('New group')(page);
    await press(/^Private group/)(page);
    await heading(page, 'Private group');
    await page.getByLabel('Search people').fill('9001');
    await page.getByRole('checkbox', { name: 'Cem Novak 9001' }).check();
    await page.getByLabel('Search people').fill('Ada');
    await page.getByRole('button', { name: /Remove .Cem Novak 9001/ }).waitFor();
  }));

test('a reader reports an announcement, and an admin removes it or its chat from the server', ({ visit }) =>
  visit('', {}, async page => {
    const choose = async (item, button) => {
      await page.locator('.log .message').last().locator('.bubble').click({ button: 'right' });
      await page.getByRole('menuitem', { name: item }).click();
      await page.getByRole('dialog').getByRole('button', { name: button }).click();
      await page.getByRole('dialog').waitFor({ state: 'detached' });
    };
    await inNetwork()(page);
    const title = await page.evaluate(
      () => window.parley.conversations.value.find(one => one.kind === 'channel').title,
    );
    await chat(title)(page);
    const id = await page.locator('.log .message').last().getAttribute('id');
    await choose('Report', 'Report');
    await inNetwork({ role: 'admin' })(page);
    await choose('Delete…', 'Delete for everyone');
    await expect
      .poll(async () => (await calls(page)).slice(-2))
      .toStrictEqual([`report ${id} Reported a message by Ada false`, `purge {"messages":["${id}"]}`]);
    await details(title)(page);
    await chooseMore('Delete group for everyone…')(page);
    await see('can undo this for 7 days')(page);
  }));

test('a report names a photo, and can include it and block its author', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await reportPhoto(page);
    for (const label of [/^Include: .Photo/, 'Also block']) await page.getByLabel(label).check();
    await press('Report')(page);
    await expect
      .poll(async () => (await calls(page)).join())
      .toMatch(/Reported a message by Ada · Photo true.*,block 0x/);
  }));

test('a report offers the admins of the group, except the author, a bot and an outsider', ({ visit }) =>
  visit('', {}, async page => {
    await reportInGroup(page);
    await expect(page.getByRole('dialog').getByRole('checkbox', { checked: true })).toHaveCount(2);
  }));

test('a screen reader gets a report and its photo without the link', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    const heading = '⚠ Reported a photo by Nick';
    await receive(
      page,
      photos(1),
      [],
      `${heading}\nhttps://club.example/#purge=${'5a'.repeat(32)}&by=0x${'cd'.repeat(20)}`,
    );
    await expect(page.locator('p[role=log]')).toHaveText(/by Nick$/);
    await expect(page.locator('.log').getByRole('img', { name: heading, exact: true })).toBeVisible();
  }));

test('the dialog for leaving the club warns of unsent messages until they are sent', ({ visit }) =>
  visit('', {}, async page => {
    await inNetwork()(page);
    await page.evaluate(() => void (window.parley.unsent.value = { oldest: 'text' }));
    await leave(page);
    const warning = page.getByText('If you leave now, they’re lost');
    await expect(warning).toBeVisible();
    await page.evaluate(() => void (window.parley.unsent.value = undefined));
    await expect(warning).toHaveCount(0);
  }));
