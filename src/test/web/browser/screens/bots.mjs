// The label of a bot, and the sheet that adds one.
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

const club = details('Rowing club');

export default [
  ['messages', '', steps(chat('Harbour crew'), areBots)],
  ['dialog', '', steps(chat('Ada'), areBots)],
  ['profile', '', steps(details('Ada'), areBots)],
  ['member', '', steps(details('Harbour crew'), areBots, pressInDetails('Ada'), dialog)],
  ['add', '', steps(club, addBot)],
  ['command', '', steps(inNetwork({ role: 'admin' }), club, listed, addBot, createLink)],
  ['with approval', '', steps(inNetwork(), hasPoster, club, addBot, see('Copy command'))],
  ['ask an admin', '', steps(inNetwork(), club, addBot, see('Message an admin'))],
];
