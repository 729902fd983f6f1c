// An application shows single chats in frames, in its own colours.
import { cpSync, rmSync } from 'node:fs';
import { expect } from '../support/expect.mjs';
import { independentTests, test } from '../support/fixtures.ts';
import { Portal } from '../support/portal.mjs';
import { chatRow, press, row, sees, write } from '../support/user.mjs';

independentTests();

const addresses = {};
let portal;
test.beforeAll(async ({ nodes }) => {
  portal = await Portal.start(nodes, 'desk');
  for (const name of ['Anna', 'Ben', 'Cleo']) addresses[name] = await portal.put(name, name);
});

const BOTH = { Anna: 'member', Ben: 'admin' };

/** Opens a page of the host with a frame for each URL. */
async function framesOf(page, ...urls) {
  await page.goto(`${portal.origin}/login`);
  await page.setContent(urls.map(url => `<iframe src="${url}" width="1000" height="340"></iframe>`).join(''));
  return urls.map((_, index) => page.frameLocator('iframe').nth(index));
}

test('two views on one page keep their chats across a reload, and leave the history alone', async ({ browser }) => {
  const [printer, mouse] = [await portal.group('Printer', BOTH), await portal.group('Mouse', BOTH)];
  await portal.write('Ben', printer, 'Is it plugged in?');
  await portal.write('Ben', mouse, 'Try a new battery');
  const page = await portal.open(browser, 'Anna');
  const [first, second] = await framesOf(page, await portal.view(printer), await portal.view(mouse));
  await sees(first, 'Is it plugged in?');
  await sees(second, 'Try a new battery');
  const entries = await page.evaluate(() => history.length);

  await write(first, 'It is');
  await write(second, 'That has helped');
  await press(first, 'Printer');
  await press(first, /^Ben/);
  await page.keyboard.press('Escape');
  await press(first, 'Back');
  await expect(first.locator('#composer')).toBeVisible();
  await Promise.all(
    page
      .mainFrame()
      .childFrames()
      .map(frame => Promise.all([frame.waitForNavigation(), frame.evaluate(() => location.reload())])),
  );

  await sees(first, 'It is');
  await sees(second, 'That has helped');
  const after = await page.evaluate(() => [history.length, Object.values(sessionStorage).join().includes('#')]);
  expect(after).toEqual([entries, false]);
});

test('a view has no way to other chats, and shows only the changes after the first message', async ({ browser }) => {
  const [group, other] = [await portal.group('Screen', BOTH), await portal.group('Elsewhere', BOTH)];
  const page = await portal.open(browser, 'Anna');
  const [frame] = await framesOf(page, await portal.view(group));
  const menu = frame.locator('dialog[open]');
  await frame.getByRole('heading', { name: 'Screen' }).waitFor();
  await expect(frame.locator('.log li')).toHaveCount(0);

  await portal.post(other, 'A secret');
  await portal.write('Ben', group, `See ${await portal.link(other)}`);
  await portal.group('Screen', { ...BOTH, Cleo: 'member' });

  await expect(frame.locator('.event-line')).toHaveText(['Hill School added Cleo.']);
  await expect(frame.locator('.chat-row, .chat-back, .strip, .log a')).toHaveCount(0);
  await expect(frame.locator('body')).not.toContainText(/A secret|Elsewhere/);
  await row(frame, /^See/).locator('.bubble').click({ button: 'right' });
  await expect(menu).toContainText('Reply');
  await expect(menu).not.toContainText('Forward');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Alt+ArrowDown');
  await page.keyboard.press('Alt+ArrowUp');
  await press(frame, 'Chat options');
  await expect(menu).toContainText('Mute');
  await expect(menu).not.toContainText(/Archive|Delete|Pin/);
  await page.keyboard.press('Escape');
  await press(frame, 'Screen');
  await press(frame, /^Ben/);
  await expect(menu).toContainText('Block');
  await expect(menu).not.toContainText(/message/i);
});

test('a view marks the messages as read that arrive while it is open', async ({ browser }) => {
  await portal.put('Dan', 'Dan');
  const group = await portal.group('Keyboard', { Dan: 'member' });
  await portal.post(group, 'First');
  const [frame] = await framesOf(await portal.open(browser, 'Dan'), await portal.view(group));
  await sees(frame, 'First');

  await portal.post(group, 'Second');

  await sees(frame, 'Second');
  await expect.poll(() => portal.unread('Dan')).toBe(0);
});

test('a view waits for its group, and follows a new URL', async ({ browser }) => {
  const group = await portal.group('Later', { Ben: 'member' });
  await portal.write('Ben', group, 'From before');
  const page = await portal.open(browser, 'Cleo');
  const [frame] = await framesOf(page, await portal.view(group));
  const navigate = url => page.locator('iframe').evaluate((element, src) => void (element.src = src), url);
  await frame.getByText('not a member of this chat').waitFor();

  await portal.group('Later', { Ben: 'member', Cleo: 'member' });
  await sees(frame, 'From before');

  await navigate(await portal.view(addresses.Ben));
  await frame.getByRole('heading', { name: 'Ben' }).waitFor();
  await navigate(await portal.link(group));
  await chatRow(frame, 'Later').waitFor();
  await expect(frame.locator('.event-line').first()).toContainText('created the group');
  await expect(frame.locator('.log')).not.toContainText(/1970|changed the name/);
  await navigate(await portal.view(group));
  await expect(frame.locator('.chat-row')).toHaveCount(0);
  await sees(frame, 'From before');
});

test('the application’s style sheet sets the accent, the font and the logo, by day and by night', async ({
  browser,
}) => {
  const group = await portal.group('Styled', BOTH);
  await portal.write('Anna', group, 'In green');
  const page = await portal.open(browser, 'Anna');
  const body = `:root {
    --parley-accent: rgb(0 90 0); --parley-accent-dark: rgb(150 250 150); --parley-font: monospace;
    --parley-logo: url('/chat/client/icon-192.png'); --parley-logo-dark: url('/chat/client/icon-512.png');
  }`;
  await page.context().route('**/chat.css', route => route.fulfill({ contentType: 'text/css', body }));
  const [frame] = await framesOf(page, await portal.link(group));
  const [logo, bubble] = [frame.locator('.list-pane header .logo'), row(frame, 'In green').locator('.bubble')];
  const accent = () =>
    frame.locator('body').evaluate(one => {
      one.style.outlineColor = 'var(--peter)';
      return getComputedStyle(one).outlineColor;
    });

  await expect(bubble).toHaveCSS('background-color', 'rgb(0, 90, 0)');
  await expect(bubble).toHaveCSS('font-family', 'monospace');
  await expect(logo).toHaveCSS('background-image', /icon-192/);
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect(logo).toHaveCSS('background-image', /icon-512/);
  await expect.poll(accent).toBe('rgb(150, 250, 150)');
});

test('a page that is offline names the application, and not Parley', async ({ browser }) => {
  const page = await portal.open(browser, 'Ben');
  await page.addInitScript(() => delete Navigator.prototype.serviceWorker);
  await page.goto(await portal.view(await portal.group('Offline', BOTH)));
  await page.locator('#composer').waitFor();

  await page.context().setOffline(true);
  await page.locator('#composer').fill('Hello');
  await page.keyboard.press('Enter');

  await expect(page.locator('body')).toContainText(/Keep .Hill School. open/);
});

test('after a restore, a call before the browser’s re-upload yields one group', async ({ browser, nodes }) => {
  const school = await Portal.start(nodes, 'restored');
  const { data } = school.node;
  for (const name of ['Anna', 'Ben', 'Cleo']) await school.put(name, name);
  await school.restart(() => cpSync(data, `${data}-backup`, { recursive: true }));
  const group = await school.group('Class 5b', { ...BOTH, Cleo: 'member' });
  const anna = await school.open(browser, 'Anna');
  await anna.goto(await school.view(group));
  await write(anna, 'Before the restore');
  await expect.poll(() => school.unread('Ben')).toBe(1);
  await anna.goto('about:blank');

  await school.restart(() => {
    rmSync(data, { recursive: true });
    cpSync(`${data}-backup`, data, { recursive: true });
  });
  await expect(school.group('Class 5b', BOTH)).resolves.toBe(group);
  await school.logIn(anna, 'Anna');
  await anna.goto(await school.view(group));
  await expect.poll(() => school.unread('Cleo')).toBe(1);
  await school.group('Class 5b', { Anna: 'member', Cleo: 'member' });
  await anna.getByText(/removed Ben/).waitFor();
  await write(anna, 'After the restore');

  await expect.poll(() => school.unread('Cleo')).toBe(2);
  await expect(school.unread('Ben')).resolves.toBe(0);
  await expect(anna.locator('.second-line')).toContainText('3 members');
});
