import { chat, dialog, press, see, steps } from './steps.mjs';

/** Opens the menu of the last message that contains `text`. */
export const messageMenu = text => async page => {
  await page.locator('.message', { hasText: text }).last().focus();
  await page.keyboard.press('Shift+F10');
  await dialog(page);
};

export const choose = name => page => page.locator('dialog[open] button', { hasText: name }).click();

const scrollTo = selector => page =>
  page
    .locator(selector)
    .first()
    .evaluate(row => row.scrollIntoView());

const type = text => page => page.locator('#composer').fill(text);

/** Adds a message of each kind that needs a remark, and some that try to break the layout. */
const trouble = page =>
  page.evaluate(() => {
    const { parley, people } = window;
    const { long, imitator, unnamed, mara, ada } = people;
    const write = (author, content, more) => parley.arrive(author, parley.opened.value.id, content, more);
    write(long, 'W'.repeat(64));
    write(imitator, `Z${'\u0301\u0316'.repeat(40)}algo`, { encrypted: false });
    for (let i = 0; i < 3; i++) write(ada, { type: 'closed', reason: 'unavailable' });
    write(unnamed, 'Hello');
    write(ada, { type: 'closed', reason: 'waiting' });
    write(ada, { type: 'history', isOn: true });
    write(ada, 'See you at six', { late: true });
    write(mara, 'Bring the key', { delivery: { state: 'lost' } });
    write(mara, 'On my way', { delivery: { state: 'waiting', offline: true } });
    write(mara, 'Ten minutes', { delivery: { state: 'failed', problem: { code: 'refused', detail: 'no room' } } });
  });

const longText = page =>
  page.evaluate(() => window.parley.arrive(window.people.ada, window.chatNamed('Ada'), 'A long story. '.repeat(200)));

const goOffline = page =>
  page.evaluate(() => (window.parley.connection.value = { ...window.parley.connection.value, state: 'offline' }));

const emptyChat = async page => {
  await page.evaluate(async () =>
    window.go({ at: 'chat', chat: await window.parley.people.dialog(window.people.ken.address) }),
  );
  await page.locator('.log').waitFor();
};

export default [
  ['dialog', '', chat('Ada')],
  ['group', '', chat('Rowing club')],
  ['newcomer', '', steps(chat('Rowing club'), scrollTo('.log-end'))],
  ['photos', '', steps(chat('Rowing club'), scrollTo('.with-photo'))],
  [
    'replying',
    '',
    steps(chat('Harbour crew'), messageMenu('Wind from'), choose('Reply'), type('I can wait. '.repeat(7))),
  ],
  ['message menu', '', steps(chat('Rowing club'), messageMenu('if somebody helps'))],
  [
    'message info',
    '',
    steps(chat('Rowing club'), messageMenu('if somebody helps'), choose('Info'), see('Not confirmed')),
  ],
  ['menu', '', steps(chat('Ada'), press('Chat options'), dialog)],
  ['warnings', '', steps(chat('Harbour crew'), trouble, see('Ten minutes'))],
  ['long text', '', steps(chat('Ada'), longText, see('Read more'))],
  ['too long', '', steps(chat('Ada'), type('Too long. '.repeat(101)))],
  ['offline', '', steps(goOffline, chat('Wilhelmina'), see('Messages will send later'))],
  ['channel', '', chat('Node news')],
  ['request', '', chat('Ken Ōtа')],
  ['empty', '', emptyChat],
];
