import { chat, dialog, press, see, steps } from './steps.mjs';

const type = text => page => page.locator('#search').fill(text);

/** Ada replies to a message that this device does not have. The sample never finds the one named "far back". */
export const replyTo = id => page =>
  page.evaluate(id => {
    const { parley, people } = window;
    parley.arrive(people.ada, parley.opened.value.id, { type: 'text', text: 'Like this', replyTo: { id, text: '' } });
  }, id);

export default [
  ['suggestions', '', steps(type('ada'), see('In any chat'))],
  ['by author', '', steps(type('ada'), press(/^From Ada/), see('results'))],
  ['choosing a chat', '', steps(type('the'), press('In any chat'), dialog)],
  ['fetching a quote', '', steps(chat('Ada'), replyTo('far back'), press('Show original'), see('Looking for'))],
];
