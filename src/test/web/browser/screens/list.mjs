import { longPress, swipe } from '../support/touch.mjs';
import { chat, dialog, goTo, press, searchChat, see, steps } from './steps.mjs';

export const row = (page, name) => page.locator('.chat-item > .chat-row', { hasText: name }).first();

const isPhone = page => page.evaluate(() => !matchMedia('(pointer: fine)').matches);

const fill = (label, text) => page => page.getByLabel(label, { exact: true }).last().fill(text);

export const LINK = 'https://parley.example/#0x7d3e91a04c5b28f6e0a17b94d2c86f35a0e4b719';

/** Deletes all chats, as they are for a new user. */
export async function noChats(page) {
  await page.evaluate(() => {
    const { conversations, archived, requests, chats } = window.parley;
    for (const { id } of [...conversations.value, ...archived.value, ...requests.value]) chats.delete(id);
  });
  await page.getByRole('button', { name: 'Copy invite link' }).waitFor();
}

const atLocalAddress = page =>
  page.evaluate(() => {
    const { me } = window.parley;
    me.value = { ...me.value, invitation: me.value.address };
  });

async function trouble(page) {
  await page.evaluate(() => {
    window.parley.problems.value = [{ code: 'keys_replaced', time: Date.now() }];
  });
  await page.locator('.notices .strip').waitFor();
}

const hostileChats = page =>
  page.evaluate(async () => {
    const { parley, people, chatNamed } = window;
    const group = await parley.groups.create('group', 'W'.repeat(64), []);
    for (let i = 0; i < 120; i++) parley.arrive(people.long, group, 'W'.repeat(500));
    parley.chats.mute(group, Infinity);
    parley.chats.pin(group, true);
    parley.arrive(people.noor, chatNamed('Harbour crew'), 'See you at nine!');
    parley.arrive(people.noor, people.chatWith(people.noor), 'مساء الخير! متى نلتقي غدًا؟ '.repeat(4));
    parley.arrive(people.long, chatNamed('Node news'), [...'Zalgo'].join('\u030d\u0316'.repeat(40)));
    const file = { name: 'eight.jpg', size: 1000, width: 16, height: 9, milliseconds: 0, preview: '' };
    parley.arrive(people.ada, chatNamed('Rowing club'), { type: 'text', text: '', files: [file] });
  });

async function openMenu(page) {
  if (await isPhone(page)) await longPress(row(page, 'Harbour crew'));
  else await row(page, 'Harbour crew').click({ button: 'right' });
  await dialog(page);
}

async function swipeOrHover(page) {
  if (await isPhone(page)) await swipe(row(page, 'Node news'), -120);
  else await row(page, 'Node news').hover();
}

const pick = name => page => page.getByRole('checkbox', { name }).check();

export default [
  ['list', '', see('Harbour crew')],
  ['long names', '', hostileChats],
  ['trouble', '', trouble],
  ['menu', '', openMenu],
  ['swiped', '', swipeOrHover],
  ['requests', '', steps(press('Message requests'), see('won’t know'))],
  ['archived', '', steps(press('Archived'), see('Tom Becker'))],
  ['no chats', '', noChats],
  ['pasted', '', steps(atLocalAddress, noChats, fill('Paste an invite link', LINK), see('Jonas Weber'))],
  ['search', '', steps(page => page.locator('#search').fill('ha'), see('Hannah Clarke'))],
  ['nothing found', '', steps(page => page.locator('#search').fill('zebra'), see('No results'))],
  [
    'search in a chat',
    '',
    steps(chat('Rowing club'), searchChat, page => page.locator('#chat-search').fill('the'), see('results')),
  ],
  ['new chat', '', steps(goTo({ at: 'begin' }), fill('Paste an invite link', 'hello'))],
  ['invite link', '', steps(goTo({ at: 'begin' }), press('Your invite link'), dialog)],
  ['invited', '', steps(goTo({ at: 'invited', by: LINK.split('#')[1] }), see('Jonas Weber'))],
  ['new group', '', steps(goTo({ at: 'create' }), press(/^Private group/), pick('Ada'), pick('Diego'), pick('Élise'))],
  [
    'new private group',
    '',
    steps(
      goTo({ at: 'create' }),
      press(/^Private group/),
      pick('Ada'),
      press('Continue'),
      see('if you lose your phone'),
    ),
  ],
  ['keyboard', '', steps(page => page.keyboard.press('?'), dialog)],
];
