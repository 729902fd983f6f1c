// The users of an application chat in a frame of its home page, in Firefox and in WebKit.
import { program } from '../../support/programs.mjs';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { Portal } from '../support/portal.mjs';
import { firefox, webkit } from '../support/webdriver.mjs';

story();

const names = { anna: 'Anna Smith', ben: 'Ben Jones', cleo: 'Cleo Park', dan: 'Dan Wood' };

let portal;
test.beforeAll(async ({ nodes }) => {
  for (const name of ['firefox-esr', 'WebKitWebDriver', 'xvfb-run']) program(name);
  portal = await Portal.start(nodes, 'school');
  for (const [id, name] of Object.entries(names)) await portal.put(id, name);
  await portal.post(await portal.group('Class 5b', { anna: 'member', ben: 'admin' }), 'Homework is page 12');
  await portal.post(await portal.group('Choir', { cleo: 'member', dan: 'admin' }), 'Rehearsal at four');
});

const both = [];
test.afterAll(() => Promise.all(both.map(browser => browser.close())));

const otherThan = browser => both.find(other => other !== browser);

/** Fills in the login form, and opens a chat in the frame, where the browser's next commands go. */
async function logIn(browser, id, chat) {
  await browser.type('input[name=user]', id);
  await browser.click('button', 'Log in');
  await browser.find('iframe');
  await browser.send('frame', { id: 0 });
  await browser.click('.chat-row', chat);
  await browser.watchErrors();
}

async function talk(text) {
  for (const browser of both) {
    await browser.type('#composer', `${text} from ${browser.name}`);
    await browser.click('button[aria-label=Send]');
    await otherThan(browser).find('.message', `${text} from ${browser.name}`);
  }
  for (const browser of both) await expect.poll(() => browser.errors(), browser.name).toBe('');
}

test('the chat leads to the login, after which it shows what the application has posted', async () => {
  both.push(await firefox());
  both.push(await webkit());
  for (const [index, browser] of both.entries()) {
    await browser.send('resize', { width: 1280, height: 860 });
    await browser.send('open', { url: portal.chat });

    await logIn(browser, ['anna', 'ben'][index], 'Class 5b');

    await browser.find('.message', 'Homework is page 12');
  }
});

test('both send and receive', () => talk('Hello'));

test('the next user of each browser sees only her own chats, and talks', async () => {
  for (const [index, browser] of both.entries()) {
    await browser.send('frame', { id: null });
    await browser.click('button', 'Log out');

    await logIn(browser, ['cleo', 'dan'][index], 'Choir');

    await browser.find('.message', 'Rehearsal at four');
  }
  await talk('Good afternoon');
  for (const browser of both) {
    const text = await browser.run(() => document.body.textContent);
    expect(text).not.toMatch(/Class 5b|Homework|Hello from/);
    await browser.takePicture('hosted');
  }
});
