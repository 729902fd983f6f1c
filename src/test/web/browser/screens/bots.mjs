// The label of a bot, its buttons and commands, and the sheet that adds one.
import { hasPoster, listed } from './club.mjs';
import { pressInDetails } from './details.mjs';
import { chat, details, dialog, inNetwork, press, see, steps } from './steps.mjs';

export const addBot = steps(press('Add a bot'), dialog);
export const createLink = steps(press('Create a link'), see('Copy command'));

/** Makes bots of all others in the open chat. */
const areBots = page =>
  page.evaluate(() => {
    const { conversation, members, messages } = window.parley.opened.value;
    const marked = person => person && { ...person, bot: true };
    conversation.value = { ...conversation.value, peer: marked(conversation.value.peer) };
    members.value = members.value.map(one => ({ ...one, person: marked(one.person) }));
    messages.value = messages.value.map(one => ({ ...one, author: marked(one.author) }));
  });

/** Unlike `areBots`, this outlasts the change of a chat when its texts are read. */
export const makeBots =
  (...names) =>
  page =>
    page.evaluate(all => all.forEach(name => (window.people[name].bot = true)), names);

/** Adds a text with a keyboard by Ada to a chat, and makes her a bot. */
const keyboard = (kind, rows, text = 'Which boat?', title = 'Ada') =>
  steps(
    makeBots('ada'),
    chat(title),
    page =>
      page.evaluate(content => void window.parley.arrive(window.people.ada, window.parley.opened.value.id, content), {
        type: 'text',
        text,
        keyboard: { kind, rows: Buffer.from(JSON.stringify(rows)).toString('base64') },
      }),
    page => page.locator('.bot-keyboard').last().waitFor(),
  );

const buttons = (...labels) => labels.map(label => ({ label, data: `You chose ${label.slice(0, 16)}` }));
const BOATS = [
  buttons('The eight', 'A double'),
  buttons(...'Mon Tue Wed Thu Fri Sat Sun'.split(' ')),
  buttons(' ', '1', '2', '3', '4', '5', '6'),
  [{ label: 'Rules', url: 'https://club.example/rules' }],
];
const HOSTILE = [
  buttons('W'.repeat(200), `Z${'\u0301\u0316'.repeat(40)}algo`),
  buttons(...'Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ')),
  [{ label: 'https://bank.example', url: `https://bank.example@${'long.'.repeat(20)}exаmple.org/` }],
];
const REPLIES = [[{ label: 'Morning' }, { label: 'Evening' }], [{ label: 'Another day' }]];

export const replyKeyboard = keyboard(1, REPLIES, 'When?');

export const hasNewAccount = page =>
  page.evaluate(
    () => void window.parley.arrive(window.people.ada, window.parley.opened.value.id, { type: 'new_account' }),
  );

export const answerIn = title =>
  steps(keyboard(0, BOATS, undefined, title), press('A double'), see('You chose A double'));

const typeSlash = page => page.getByRole('textbox', { name: 'Message', exact: true }).fill('/');

const club = details('Rowing club');

export default [
  ['messages', '', steps(chat('Harbour crew'), areBots)],
  ['dialog', '', steps(chat('Ada'), areBots)],
  ['profile', '', steps(details('Ada'), areBots)],
  ['member', '', steps(details('Harbour crew'), areBots, pressInDetails('Ada'), dialog)],
  ['buttons', '', answerIn('Ada')],
  ['long buttons', '', keyboard(0, HOSTILE)],
  ['replies', '', replyKeyboard],
  ['commands', '', steps(keyboard(0, BOATS), typeSlash, see('Book a boat'))],
  ['commands of several', '', steps(makeBots('ada', 'ken'), chat('Rowing club'), typeSlash, see('Book a boat'))],
  [
    'start',
    '',
    steps(makeBots('ada'), chat('Ada'), hasNewAccount, page =>
      page.getByRole('button', { name: 'Start', exact: true }).waitFor(),
    ),
  ],
  ['add', '', steps(club, addBot)],
  ['command', '', steps(inNetwork({ role: 'admin' }), club, listed, addBot, createLink)],
  ['with approval', '', steps(inNetwork(), hasPoster, club, addBot, see('Copy command'))],
  ['ask an admin', '', steps(inNetwork(), club, addBot, see('Message an admin'))],
];
