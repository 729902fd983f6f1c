import { chat, dialog, press, see, steps } from './steps.mjs';
import { mentionMara } from './text.mjs';

const openSearch = page => page.locator('#search').click();
const type = text => page => page.locator('#search').fill(text);

/** Ada replies to a message that this device does not have. The sample never finds the one named "far back". */
export const replyTo = id => page =>
  page.evaluate(id => {
    const { parley, people } = window;
    parley.arrive(people.ada, parley.opened.value.id, { type: 'text', text: 'Like this', replyTo: { id, text: '' } });
  }, id);

export const gap = page =>
  page.evaluate(() => {
    const write = content => window.parley.arrive(window.people.ada, window.parley.opened.value.id, content);
    write({ type: 'missing' });
    write('Who has the programme?');
  });

/** The device was off for too long, and is fetching what the server still has. */
export const longAbsence = page =>
  page.evaluate(() => {
    const { backfill, opened, arrive } = window.parley;
    const period = { from: Date.UTC(2026, 2, 3, 12), to: Date.UTC(2026, 4, 20, 12) };
    backfill.missing.value = period;
    backfill.fetching.value = { done: 37, of: 200, reached: Date.UTC(2026, 10, 17, 12) };
    if (opened.value) arrive(window.people.ada, opened.value.id, { type: 'expired', ...period });
  });

export default [
  ['fetching everything', '', steps(longAbsence, see('Loading your messages'))],
  ['missing period', '', steps(chat('Ada'), longAbsence, see('Why?'))],
  ['missing message', '', steps(chat('Rowing club'), gap, see('Why?'))],
  ['why it is missing', '', steps(chat('Ada'), gap, press('Why?'), dialog)],
  ['suggestions', '', steps(type('ada'), see('From anyone'))],
  ['by author', '', steps(type('ada'), press(/^From Ada/), see('results'))],
  ['mentions', '', steps(mentionMara, openSearch, press(/^Mentions/), see('can you cox?'))],
  ['marked as unread', '', page => page.evaluate(() => window.parley.chats.markUnread(window.chatNamed('Ada')))],
  ['choosing a chat', '', steps(type('the'), press('In any chat'), dialog)],
  ['fetching a quote', '', steps(chat('Ada'), replyTo('far back'), press('Show original'), see('Looking for'))],
];
