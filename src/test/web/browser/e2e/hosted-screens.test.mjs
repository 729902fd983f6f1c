// Visits the screens, sheets and menus of a hosted page, which must be honest and offer nothing that cannot work.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { CALL_FLAGS } from '../support/calls.mjs';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { Portal } from '../support/portal.mjs';
import { chatRow, choose, confirm, newGroup, press, row, sees, write } from '../support/user.mjs';

story({ flags: CALL_FLAGS });

const addresses = {};

const NARROW = { phone: true, viewport: { width: 320, height: 640 } };
const IPHONE = 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) AppleWebKit/605.1.15 Version/18.0 Safari/604.1';

/** Anna is a member with a phone, and Ben a moderator with a computer. */
let anna, ben;
let portal, group;
test.beforeAll(async ({ browser, nodes }) => {
  portal = await Portal.start(nodes, 'school');
  for (const [id, name] of Object.entries({
    anna: 'Anna Smith-Featherstonehaugh',
    ben: 'Ben Jones',
    cleo: 'Cleo Park',
    dan: 'Dan Wu',
  }))
    addresses[id] = await portal.put(id, name);
  group = await portal.group('Class 5b', { anna: 'member', ben: 'admin', cleo: 'member' });
  await portal.post(group, 'Homework is page 12');
  [anna, ben] = await Promise.all([portal.open(browser, 'anna', NARROW), portal.open(browser, 'ben')]);
});

const FORBIDDEN = new RegExp(
  [
    'recovery|\\bwords\\b|passkey|passphrase|backup file|(lost|lose) (your|a) (phone|device)|phone is lost|new device',
    'invit|paste|add a bot|already a member|ask an admin',
    'log out|leave hill school|change name|read receipts|server status|administration|reported message|this community',
    'end-to-end|only (you|members)\\b.*\\b(read|see)|nobody else can|safety number|verif',
    'href=docs',
    'parley',
  ].join('|'),
  'i',
);
const MEMBER_CHANGES = /^(Add|Add people|Leave group|Make admin|Remove.*|Start group again.*)$/;
const NAMES_READER = /Hill School. can read/;

/** Runs in a page, and returns what it says, also to screen readers, and the flaws of its layout. */
function readScreen() {
  const attributes = ['aria-label', 'title', 'placeholder', 'href'].flatMap(name =>
    [...document.querySelectorAll(`body [${name}]`)].map(element => `${name}=${element.getAttribute(name)}`),
  );
  // The style sheet shows only the first notice.
  const notices = [...document.querySelectorAll('.notices > *')].map(notice => notice.textContent);
  const scrollers = [...document.querySelectorAll('html, .page-content, .list-scroller, .log')];
  return {
    lines: [...document.body.innerText.split('\n'), ...attributes, ...notices],
    emptyCards: document.querySelectorAll('.card:empty, .button-pair:empty').length,
    overflowing: scrollers.filter(one => one.scrollWidth > one.clientWidth).map(one => one.className),
  };
}

/** Checks the screen once it shows `landmark`. */
async function inspect(page, landmark) {
  await page.getByText(landmark).filter({ visible: true }).first().waitFor();
  const { lines, ...layout } = await page.evaluate(readScreen);
  const forbidden = lines.filter(line => FORBIDDEN.test(line.replace(/[\u2068\u2069]/g, '')));
  assert.deepEqual({ forbidden, ...layout }, { forbidden: [], emptyCards: 0, overflowing: [] });
}

const layer = page => page.locator('dialog[open]');
const details = page => page.getByRole('region', { name: 'Chat details' });
const button = (within, name) => within.getByRole('button', { name, exact: typeof name === 'string' });

/** Checks the sheet or menu that is opening, closes it, and returns the labels of its buttons. */
async function inspectLayer(page, landmark) {
  await layer(page).getByText(landmark).first().waitFor();
  await inspect(page, landmark);
  const labels = await layer(page).locator('button').allInnerTexts();
  await page.keyboard.press('Escape');
  await layer(page).waitFor({ state: 'detached' });
  return labels.map(label => label.split('\n')[0]);
}

/** Opens and checks the layers of some buttons. Each entry has a button's name and a landmark of its layer. */
async function inspectLayers(page, within, entries) {
  for (const [name, landmark] of entries) {
    await button(within, name).click();
    await inspectLayer(page, landmark);
  }
}

async function actionsOnMessage(page, text) {
  await row(page, text).press('Shift+F10');
  return inspectLayer(page, 'Copy text');
}

async function actionsOnMember(page, name) {
  await button(details(page), new RegExp(name)).click();
  return inspectLayer(page, /^(Added by|Created this chat|Joined on|Admin$)/);
}

/** Goes to a route as the browser's Back and Forward buttons do. */
const force = (page, route) =>
  page.evaluate(route => {
    history.pushState({ route, depth: history.state.depth + 1, extra: 0 }, '');
    dispatchEvent(new PopStateEvent('popstate', { state: history.state }));
  }, route);

async function showDetails(page) {
  await page.locator('.chat-identity button').click();
  await details(page).getByText(NAMES_READER).waitFor();
  await inspect(page, 'Export chat');
}

const reported = () => ({ message: 'a'.repeat(64), author: addresses.ben });
const deviceLink = () => `${portal.chat}#device=${'a'.repeat(26)}`;
const HIDDEN = undefined;

/** Each route with the rest of its fields, and a landmark if the page offers it. */
const routes = () => ({
  list: [{}, 'Homework is page 12'],
  chat: [{ chat: group }, NAMES_READER],
  details: [{ chat: group }, 'Export chat'],
  begin: [{}, 'Cleo Park'],
  create: [{}, 'What is it for?'],
  groups: [{}, 'No group is open'],
  settings: [{}, 'Blocked people'],
  invited: [{ by: addresses.cleo }, HIDDEN],
  operator: [{ page: 'server', purge: reported() }, HIDDEN],
  joining: [{ link: deviceLink() }, HIDDEN],
  arriving: [{ link: deviceLink() }, HIDDEN],
});

/** Each settings page, with a landmark if the page offers it. */
const SETTINGS_PAGES = {
  blocked: 'You haven’t blocked anyone.',
  storage: 'Free up space',
  files: 'You have no files to delete.',
  advanced: 'Copy diagnostics',
  account: HIDDEN,
  words: HIDDEN,
  link: HIDDEN,
  move: HIDDEN,
  lost: HIDDEN,
  backup: HIDDEN,
  help: HIDDEN,
};

const fragments = () => [
  `#join=${'A'.repeat(43)}`,
  `#device=${'a'.repeat(26)}`,
  `#move=${'a'.repeat(26)}`,
  '#operator',
  '#server',
  `#purge=${reported().message}&by=${reported().author}`,
  `#${addresses.cleo}`,
];

/** Checks that a navigation ends at the chat list, with nothing above it or in the address. */
async function leadsToList(page, navigate) {
  await force(page, { at: 'create' });
  await page.locator('main.at-create').waitFor();
  await navigate();
  await expect.poll(() => page.evaluate(() => location.hash)).toBe('');
  await page.locator('main.at-list').waitFor();
  await inspect(page, 'Class 5b');
  await expect(layer(page)).toHaveCount(0);
}

test('the lists of this test have every route and settings page', () => {
  const source = readFileSync(new URL('../../../../main/web/src/ui/shared/route.ts', import.meta.url), 'utf8');
  const namesIn = (text, pattern) => new Set(text.match(pattern));

  assert.deepEqual(new Set(Object.keys(routes())), namesIn(source, /(?<=readonly at: ')[^']+/g));
  const [pages] = /type SettingsPage =[^;]+/.exec(source);
  assert.deepEqual(new Set(Object.keys(SETTINGS_PAGES)), namesIn(pages, /(?<=')[\w-]+(?=')/g));
});

test('each route and settings page is honest, or leads to the list', async () => {
  const visits = [
    ...Object.entries(routes()).map(([at, [fields, landmark]]) => [{ at, ...fields }, landmark]),
    ...Object.entries(SETTINGS_PAGES).map(([page, landmark]) => [{ at: 'settings', page }, landmark]),
  ];
  for (const page of [anna, ben]) {
    await chatRow(page, 'Homework is page 12').waitFor();
    for (const [route, landmark] of visits) {
      if (landmark === HIDDEN) {
        await leadsToList(page, () => force(page, route));
      } else {
        await force(page, route);
        await page.locator(`main.at-${route.at}`).waitFor();
        await inspect(page, landmark);
      }
    }
  }
});

test('a reload does not restore a hidden page, and no other link than that of a chat leads anywhere', async () => {
  await leadsToList(anna, async () => {
    await anna.evaluate(() => history.replaceState({ ...history.state, route: { at: 'settings', page: 'lost' } }, ''));
    await anna.reload();
  });
  for (const fragment of fragments()) await leadsToList(anna, () => anna.goto(portal.chat + fragment));
  await leadsToList(anna, async () => {
    await anna.goto('about:blank');
    await anna.goto(portal.chat + fragments()[0]);
  });

  await anna.goto(`${portal.chat}#share=${crypto.randomUUID()}`);
  await inspectLayer(anna, 'Nothing arrived');
  await anna.goto(await portal.link(group));
  await sees(anna, 'Homework is page 12');
});

test('the sheets of the settings are honest', async () => {
  await force(ben, { at: 'settings' });

  await inspectLayers(ben, ben.getByRole('region', { name: 'Settings' }), [
    ['Add photo', 'Choose photo'],
    [/^Text size/, 'Auto'],
    [/^Language/, 'Deutsch'],
    ['Keyboard shortcuts', 'Close'],
  ]);
});

test('nobody changes the members of the application’s group, but a moderator deletes messages', async () => {
  await write(anna, 'Which exercise?');
  await ben.goto(await portal.link(group));
  await write(ben, 'All of them');
  await expect(actionsOnMessage(ben, 'Which exercise?')).resolves.toContain('Pin');
  await choose(ben, 'Which exercise?', 'Delete…');
  await inspectLayer(ben, 'Delete for everyone');

  for (const page of [anna, ben]) {
    await inspectLayers(page, page.locator('.chat'), [
      ['Chat options', 'Delete chat'],
      ['Attach', 'Poll'],
    ]);
    await showDetails(page);
    await button(details(page), /Cleo Park/).waitFor();
    await expect(button(details(page), MEMBER_CHANGES)).toHaveCount(0);
    await inspectLayers(page, details(page), [
      ['More', 'Delete chat'],
      ['Export chat', 'As a web page'],
      [/^Disappearing messages/, 'Disappearing messages'],
    ]);
    const labels = [...(await actionsOnMember(page, 'Cleo Park')), ...(await actionsOnMember(page, 'Hill School'))];
    assert.deepEqual(
      labels.filter(label => MEMBER_CHANGES.test(label) || label === 'Block'),
      ['Block'],
    );
    await force(page, { at: 'chat', chat: group });
  }
});

test('the other sheets of a chat and the search are honest', async () => {
  for (const page of [anna, ben]) {
    for (const [item, landmark] of [
      ['Info', 'Message info'],
      ['Forward', 'Forward to'],
    ]) {
      await choose(page, page === anna ? 'Which exercise?' : 'All of them', item);
      await inspectLayer(page, landmark);
    }
    for (const [item, landmark] of [
      ['Poll', 'New poll'],
      ['Event', 'New event'],
    ]) {
      await press(page, 'Attach');
      await layer(page).locator('button', { hasText: item }).click();
      await inspectLayer(page, landmark);
    }
  }

  await ben.locator('#search').fill('Cleo');
  await inspect(ben, 'Cleo Park');
  await ben.locator('#search').fill('');
  await chatRow(ben, 'Class 5b').click({ button: 'right' });
  await inspectLayer(ben, 'Delete chat');
});

test('a report is offered only if a moderator gets it, and has no link', async () => {
  await expect(actionsOnMessage(anna, 'All of them')).resolves.not.toContain('Report');
  await expect(actionsOnMessage(ben, 'Which exercise?')).resolves.not.toContain('Report');

  await choose(anna, 'Homework is page 12', 'Report');
  await inspect(anna, 'The admins of this group');
  const recipient = anna.getByRole('checkbox', { name: 'Ben Jones' });
  await expect(button(anna, 'Report')).toBeEnabled();
  await recipient.uncheck();
  await expect(button(anna, 'Report')).toBeDisabled();
  await recipient.check();
  await confirm(anna, 'Report');

  await chatRow(ben, 'Reported a message').click();
  await inspect(ben, NAMES_READER);
  await sees(ben, 'Reported a message');
  await expect(ben.locator('.message a')).toHaveCount(0);
});

test('a dialog, a call and the notes claim no secrecy from the application', async () => {
  await anna.goto(await portal.link(addresses.ben));
  await anna.getByRole('heading', { name: 'Ben Jones' }).waitFor();
  await write(ben, 'Thank you');
  await expect(actionsOnMessage(anna, 'Thank you')).resolves.not.toContain('Report');
  await inspect(anna, NAMES_READER);
  await showDetails(anna);
  await inspectLayers(anna, details(anna), [
    ['Nickname', 'Leave it empty'],
    ['Block', 'They won’t be told'],
  ]);

  await press(ben, 'Voice call');
  await inspect(ben, 'Calling…');
  await inspect(anna, 'Decline');
  await press(anna, 'Decline');
  await layer(ben).waitFor({ state: 'detached' });

  await portal.post(addresses.anna, 'Your report card is ready');
  await force(anna, { at: 'list' });
  await chatRow(anna, 'Your report card').click();
  await inspect(anna, /^\s*.Hill School. can read this chat$/);

  await force(anna, { at: 'begin' });
  await press(anna, 'Note to self');
  await inspect(anna, /Hill School. can read these notes/);
  await showDetails(anna);
});

test('links in a message open no sheet and no hidden page', async () => {
  await force(anna, { at: 'chat', chat: group });
  await sees(anna, 'All of them');
  for (const fragment of fragments().filter(one => /^#(join|purge)/.test(one))) {
    await write(anna, portal.chat + fragment);
    const opened = anna.context().waitForEvent('page');
    await anna.locator(`.message a[href$="${fragment}"]`).click();
    const tab = await opened;
    await tab.locator('main.at-list').waitFor();
    await tab.close();
    await expect(layer(anna)).toHaveCount(0);
  }
});

test('users manage their own groups, which have no links', async () => {
  await force(ben, { at: 'create' });
  await press(ben, /^Private group/);
  await inspect(ben, 'Cleo Park');
  await press(ben, 'Continue');
  await inspect(ben, NAMES_READER);
  await ben.getByLabel('Group name').fill('Chess');
  await press(ben, 'Create group');
  await inspect(ben, 'You’re the only one here.');
  await press(ben, 'Add people');
  await ben.getByRole('checkbox', { name: 'Cleo Park' }).check();
  await inspect(ben, 'Add 1 person');
  await confirm(ben, 'Add 1 person');
  await showDetails(ben);
  const labels = await actionsOnMember(ben, 'Cleo Park');
  assert.deepEqual(
    labels.filter(label => MEMBER_CHANGES.test(label)),
    ['Make admin', 'Remove'],
  );
  await inspectLayers(ben, details(ben), [
    ['Add', 'Anna Smith'],
    ['Leave group', 'You’re the only admin'],
  ]);

  await force(ben, { at: 'begin' });
  await newGroup(ben, 'Choir', { type: /^Team or topic/ });
  await ben.getByRole('heading', { name: 'Choir' }).waitFor();
  await inspect(ben, NAMES_READER);
  await showDetails(ben);
  await inspectLayers(ben, details(ben), [['Leave group', 'You can join again']]);
});

test('a user without chats is offered no invitation, and an iPhone no sign-in', async ({ browser }) => {
  const dan = await portal.open(browser, 'dan', { ...NARROW, userAgent: IPHONE });

  await inspect(dan, 'Tap a group to join it.');
  await press(dan, 'Settings');
  await inspectLayers(dan, dan, [[/^Install .Hill School/, 'Tap “Share” in Safari']]);
  await dan.context().close();
});

test('a second browser is not announced as a new device', async ({ browser }) => {
  const second = await portal.open(browser, 'ben');
  await chatRow(second, 'Chess').click({ button: 'right' });
  await second.getByRole('menuitem', { name: 'Pin' }).click();

  // The pin arrives by the same record as the device.
  await chatRow(ben, 'Chess').getByLabel('Pinned').waitFor();
  await inspect(ben, 'Chess');
  await second.context().close();
});

test('a user who was removed or never admitted is told whom to ask, and no moderator is asked to remove her', async ({
  browser,
}) => {
  await portal.remove('anna');
  await force(anna, { at: 'list' });
  await inspect(anna, /no longer have access to the chat.* contact .Hill School/);
  await force(anna, { at: 'settings' });
  await inspect(anna, 'Appearance');

  await ben.goto(await portal.link(group));
  await inspect(ben, '3 members');
  await expect(button(ben, MEMBER_CHANGES)).toHaveCount(0);

  const stranger = await portal.open(browser, 'stranger', NARROW);
  await inspect(stranger, /isn’t set up for your account yet.* contact .Hill School/);
  await press(stranger, 'New chat');
  await inspect(stranger, 'New group');
  for (const name of ['New group', /^Private group/]) await press(stranger, name);
  await inspect(stranger, 'Continue');
  await force(stranger, { at: 'settings' });
  await inspect(stranger, 'Language');
});
