import { admin } from '../screens/admin.mjs';
import { ask, comings, hasPoster, losesAdmin, restarted } from '../screens/club.mjs';
import { training } from '../screens/events.mjs';
import { emptyGroup, groupLinks, privateServer } from '../screens/links.mjs';
import { changeAccount } from '../screens/lost.mjs';
import { chat, details, goTo, inNetwork, press, see, steps } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';
import { newGroup } from '../support/user.mjs';

const confirm = (page, name) => page.getByRole('dialog').last().getByRole('button', { name, exact: true }).click();
const called = (page, call) => page.waitForFunction(call => window.parley.calls.includes(call), call);

test('somebody who has left and come back is not said to have left', ({ visit }) =>
  visit('', {}, async page => {
    await steps(inNetwork(), chat('Rowing club'), comings, see('left the group'))(page);

    await page.evaluate(() => {
      const { messages } = window.parley.opened.value;
      const leave = messages.value.findLast(({ content }) => content.change === 'left');
      messages.value = [...messages.value, { ...leave, id: 'back', content: { type: 'member', change: 'joined' } }];
    });

    await expect(page.locator('.event-line').last()).not.toContainText('left the group');
  }));

test('whoever adds somebody’s new account is told that it can read earlier messages', ({ visit }) =>
  visit('', {}, async page => {
    await steps(chat('Rowing club'), changeAccount, see('Add the new account'))(page);
    await expect(page.locator('.request-bar')).not.toContainText('earlier messages');

    await page.evaluate(() => window.parley.groups.setHistory(window.parley.opened.value.id, true));

    await expect(page.locator('.request-bar')).toContainText('also read earlier messages');
  }));

test('a run of joins and leaves is one line', ({ visit }) =>
  visit('', {}, async page => {
    await inNetwork()(page);
    await chat('Rowing club')(page);
    await comings(page);
    await see('left the group')(page);
    await expect(page.locator('.event-line').last()).toHaveText(
      /and .?1.? more.? joined\. .* left the group\. .* no longer has access/,
    );
  }));

test('a team is listed, a private group is not, and announcements are for everybody only if an admin has chosen nobody', async ({
  visit,
}) => {
  for (const [role, member, type, expected] of [
    ['admin', undefined, 'Private group', ['create']],
    ['member', undefined, 'Team or topic', ['createListed']],
    ['admin', undefined, 'Announcements', ['createListed', 'setForEveryone']],
    ['admin', 'Ada Ferreira', 'Announcements', ['create']],
    ['member', undefined, 'Announcements', ['createListed']],
  ])
    await visit('', {}, async page => {
      await inNetwork({ role })(page);
      await goTo({ at: 'begin' })(page);
      await newGroup(page, 'Parents', { members: member && [member], type });
      await page.locator('.log').waitFor();
      await expect
        .poll(async () => (await calls(page)).flatMap(call => /^(?:create|add|setFor)\w*/.exec(call) ?? []))
        .toStrictEqual(expected);
    });
});

test('a new group in a club shows earlier messages unless its creator turns that off, and elsewhere only on request', async ({
  visit,
}) => {
  for (const [isInClub, isToggled, history] of [
    [true, false, true],
    [true, true, false],
    [false, false, false],
    [false, true, true],
  ])
    await visit('', {}, async page => {
      if (isInClub) await inNetwork()(page);
      await steps(goTo({ at: 'create' }), press(/^Private group/), press('Continue'))(page);
      await page.getByLabel('Group name').fill('Parents');
      if (isToggled) await page.getByRole('switch', { name: /^New members see earlier messages/ }).click();

      await press('Create group')(page);

      await page.locator('.log').waitFor();
      await expect.poll(() => page.evaluate(() => window.parley.opened.value.conversation.value.history)).toBe(history);
    });
});

test('the form of a private group suggests a second admin, and that of a team does not', ({ visit }) =>
  visit('', {}, async page => {
    await steps(inNetwork(), goTo({ at: 'create' }), press(/^Team or topic/), press('Continue'))(page);
    await page.getByLabel('Group name').waitFor();
    await expect(page.getByText('Second admin')).toHaveCount(0);
    await steps(
      press('Back'),
      page => page.getByLabel('Search people').last().waitFor(),
      press('Back'),
      press(/^Private group/),
    )(page);
    await page.getByRole('checkbox', { name: 'Ada Ferreira' }).check();
    await press('Continue')(page);
    await page.getByLabel('Group name').fill('Committee');

    await page.getByLabel('Second admin').selectOption({ index: 1 });
    await press('Create group')(page);

    await called(page, `setRole ${await page.evaluate(() => window.people.ada.address)} admin`);
  }));

test('the link to the club says what newcomers will see in the groups for everyone', ({ visit }) =>
  visit('', {}, async page => {
    await steps(inNetwork({ role: 'admin' }), goTo({ at: 'begin' }), press('Invite people'), see('Manage links'))(page);
    const note = page.getByRole('dialog').getByText('New members see earlier messages');
    await expect(note).toHaveCount(0);

    await page.evaluate(() => window.parley.groups.setHistory(window.chatNamed('Rowing club'), true));

    await expect(note).toBeVisible();
  }));

test('an admin declines one person and approves all others', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await inNetwork({ role: 'admin' })(page);
    await ask('Noor', 'Tom', 'Eve')(page);
    await press('people ask to join')(page);
    await press('Decline: Eve')(page);
    await page.getByRole('heading', { name: /Decline .Eve/ }).waitFor();
    await confirm(page, 'Decline');
    await page.getByRole('heading', { name: /Decline .Eve/ }).waitFor({ state: 'detached' });
    await press('Approve all')(page);
    await confirm(page, 'Approve');
    await page.getByRole('dialog').first().waitFor({ state: 'detached' });
    await expect.poll(() => calls(page)).toStrictEqual(['decline Eve', 'approve Noor Tom']);
  }));

test('a member passes on the poster’s link, and prints a page with only the poster', ({ visit }) =>
  visit('', {}, async page => {
    await inNetwork()(page);
    await hasPoster(page);
    await page.evaluate(
      () => (window.print = () => window.parley.calls.push('print') && dispatchEvent(new Event('beforeprint'))),
    );
    await goTo({ at: 'begin' })(page);
    await press('Invite people')(page);
    await press('Print poster')(page);
    await called(page, 'print');
    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('body')).toHaveText(/^Riverside Rowing\s+Scan this.*\s+https:\S+#join=\w+$/, {
      useInnerText: true,
    });
    await expect.poll(async () => (await page.locator('.poster .qr').boundingBox()).width).toBeGreaterThan(400);
  }));

test('whoever starts a group again must decide about a returning admin, and adds a member only by a tick', ({
  visit,
}) =>
  visit('', {}, async page => {
    await steps(inNetwork(), chat('Rowing club'), losesAdmin, press('Start group again'))(page);
    await see('can’t be removed from it')(page);
    await expect(page.getByRole('radiogroup')).toContainText(/Ken.* confirmed this/);
    await expect(page.getByRole('dialog').locator('input:checked')).toHaveCount(0);
    // The sheet ignores all clicks at first.
    await page.waitForTimeout(1_000);
    await expect(page.getByRole('button', { name: 'Start again', exact: true })).toBeDisabled();

    await page.getByRole('radio', { name: 'Yes, as an admin' }).check();
    await confirm(page, 'Start again');
    await called(page, `recreate 0 0x${'5a'.repeat(20)} admin`);
    await page.getByRole('dialog').waitFor({ state: 'detached' });

    await press('Start group again')(page);
    await page.getByRole('radio', { name: 'Don’t add' }).check();
    await page.getByRole('dialog').getByRole('checkbox').check();
    await confirm(page, 'Start again');
    await called(page, `recreate 0 0x${'5b'.repeat(20)} member`);
  }));

test('whoever is about to start a group again is led to the new group of somebody who was faster', ({ visit }) =>
  visit('', {}, async page => {
    await steps(
      inNetwork(),
      chat('Rowing club'),
      losesAdmin,
      press('Start group again'),
      see('as an admin again'),
    )(page);

    await restarted()(page);

    await expect(page.getByRole('dialog').getByRole('button', { name: 'Move and archive' })).toBeVisible();
    await expect(page.getByRole('button', { name: 'Start again', exact: true })).toHaveCount(0);
  }));

test('a member of the new group is led there after a confirmation, which archives the old chat', ({ visit }) =>
  visit('', {}, async page => {
    await steps(inNetwork(), chat('Rowing club'), losesAdmin, restarted())(page);
    const old = await page.evaluate(() => window.parley.opened.value.id);
    await expect(page.locator('.strip', { hasText: 'again' }).getByRole('button')).toHaveText([
      'Move to the new group',
    ]);

    await press('Move to the new group')(page);
    await confirm(page, 'Move and archive');

    await called(page, `archive ${old} true`);
    await page.waitForFunction(old => window.parley.opened.value?.id !== old, old);
  }));

test('the admin’s page begins with people and groups, and makes a group one for everybody', ({ visit }) =>
  visit('#operator', { phone: true }, async page => {
    await ask('Noor')(page);
    await admin()(page);
    await see('Juniors')(page);
    await see('Parley is working')(page);
    const titles = page.locator('.board h2');
    await expect
      .poll(async () => (await titles.allTextContents()).slice(0, 3))
      .toStrictEqual(['Waiting for approval', 'People', 'Groups']);

    await press('Juniors')(page);
    await page.getByRole('switch', { name: 'Everybody joins automatically' }).click();
    await page.getByRole('switch', { checked: true, name: 'Everybody joins automatically' }).waitFor();
  }));

test('the creator of a group is not warned about her own lost account', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Rowing club')(page);
    const setDeparted = isOwn =>
      page.evaluate(isOwn => {
        const current = isOwn ? window.parley.me.value.address : undefined;
        window.parley.opened.value.housekeeping.value = { departedSenior: { ...window.people.ada, current } };
      }, isOwn);
    const warning = page.getByText('could still add people');
    await setDeparted(false);
    await warning.waitFor();

    await setDeparted(true);

    await warning.waitFor({ state: 'detached' });
  }));

test('leaving the club names the groups that would have no admin, and the events that it would delete', ({ visit }) =>
  visit('', {}, async page => {
    await training(page);
    await inNetwork({ role: 'admin' })(page);
    await goTo({ at: 'settings', page: 'advanced' })(page);
    await press(/^Leave/)(page);

    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText(/only admin.*Committee.*Juniors/);
    await expect(dialog).not.toContainText('Training');
    await page.getByLabel('Delete everything').check();
    await expect(dialog).toContainText(/deleted for everybody too.*Training/);
  }));

test('leaving the club hands a group over to the successor that the dialog names', ({ visit }) =>
  visit('', {}, async page => {
    await inNetwork({ role: 'admin' })(page);
    await page.evaluate(() => {
      window.parley.groups.add = async (...args) => void (window.appointed = args);
    });
    await goTo({ at: 'settings', page: 'advanced' })(page);
    await press(/^Leave/)(page);
    await expect(page.getByRole('button', { name: /^Juniors/ })).toContainText('becomes its admin');

    await confirm(page, 'Leave');

    await called(page, 'leaveClub false');
    await expect.poll(() => page.evaluate(() => window.appointed)).toEqual(['Juniors', [expect.any(String)], 'admin']);
  }));

test('the list offers to browse groups only while one is left to join', ({ visit }) =>
  visit('', {}, async page => {
    await inNetwork()(page);
    const row = page.locator('.list').getByRole('button', { name: 'Browse groups' });
    await row.waitFor();

    await page.evaluate(() => {
      const { roster, conversations } = window.parley;
      roster.groups = roster.groups.map((one, i) => ({ ...one, state: i ? 'member' : 'banned' }));
      conversations.value = conversations.value.map(one => ({ ...one, listed: !one.peer }));
    });

    await expect(row).toHaveCount(0);
  }));

test('a founder is offered to add people only once the club has some', ({ visit }) =>
  visit('', {}, async page => {
    await emptyGroup(page);
    await details('Eight')(page);
    const offers = page.getByRole('button', { name: /^Add( people)?$/ });
    await inNetwork({ role: 'admin', people: 1 })(page);
    await expect(offers).toHaveCount(0);
    await inNetwork({ role: 'admin', people: 2 })(page);
    await expect(offers).toHaveCount(2);
  }));

test('a used-up link is listed only if it has let several people in', ({ visit }) =>
  visit('#operator', {}, async page => {
    await groupLinks([1, 100].map(uses => ({ uses, used: uses, state: 'used_up' })))(page);
    await admin()(page);
    await expect(page.getByText('Used up')).toHaveCount(1);
    await expect(page.getByText('Used up')).not.toContainText('once');
  }));

test('the default limit for files is a round number', ({ visit }) =>
  visit('#operator', {}, async page => {
    await admin()(page);
    await expect(page.getByLabel('Largest file').locator(`[value="${100 * 2 ** 20}"]`)).toHaveText('100 MB');
  }));

test('logging in is the main button of a private server', ({ visit }) =>
  visit('?welcome', {}, async page => {
    await privateServer(page);
    await expect(page.locator('.button.main')).toHaveText('I’m already a member');
  }));
