// Listed groups, the link with approval, and groups without an admin.
import { admin } from './admin.mjs';
import { photos, receive } from './files.mjs';
import { groupLink, noChats } from './links.mjs';
import { chat, details, dialog, goTo, inNetwork, press, see, steps } from './steps.mjs';

export const ask =
  (...names) =>
  page =>
    page.evaluate(names => window.parley.roster.ask(...names), names);

export const request = state => page =>
  page.evaluate(state => (window.parley.roster.request.value = { network: 'Riverside Rowing', state }), state);

const noGroups = page => page.evaluate(() => (window.parley.roster.groups = []));
const namesake = page => page.evaluate(() => window.parley.roster.addNamesake());
export const hasPoster = page => page.evaluate(() => window.parley.links.forPoster());

/** Makes the open chat a listed group. */
export const listed = page =>
  page.evaluate(() => {
    const { conversation } = window.parley.opened.value;
    conversation.value = { ...conversation.value, listed: true };
  });

/** Six members join the open group, and one leaves it. */
export const comings = page =>
  page.evaluate(() => {
    const { messages, members } = window.parley.opened.value;
    const lines = members.value.slice(1, 9).map(({ person }, i) => ({
      id: `coming-${i}`,
      author: person,
      own: false,
      time: messages.value.at(-1).time,
      encrypted: false,
      content: { type: 'member', change: i < 6 ? 'joined' : i === 6 ? 'left' : 'lost_access' },
    }));
    messages.value = [...messages.value, ...lines];
  });

/** The open group loses Ada, its last admin. She and Noor have new accounts. */
export const losesAdmin = page =>
  page.evaluate(() => {
    const { ada, noor, ken } = window.people;
    const renewed = (before, byte) => ({ before, now: { ...before, address: `0x${byte.repeat(20)}` } });
    const newAccounts = [{ ...renewed(ada, '5a'), becomesAdmin: true, confirmedBy: ken }, renewed(noor, '5b')];
    window.parley.opened.value.withoutAdmin.value = { newAccounts, awaited: [] };
  });

const awaitsAdmin = page =>
  page.evaluate(() => {
    window.parley.opened.value.withoutAdmin.value = { newAccounts: [], awaited: [window.people.ada] };
  });

/** Ken has started the open group again. */
export const restarted =
  (archived = false) =>
  page =>
    page.evaluate(archived => {
      const { id, conversation } = window.parley.opened.value;
      const to = window.parley.conversations.value.find(one => one.role && one.id !== id).id;
      conversation.value = {
        ...conversation.value,
        restart: { by: window.people.ken, to },
        archived,
        superseded: archived,
      };
    }, archived);

const askAdmin = question => page =>
  page.evaluate(
    name =>
      void (window.parley.opened.value.housekeeping.value =
        name === 'senior' ? { departedSenior: window.people.ada } : { isOverdue: true }),
    question,
  );

/** Two removed members are back in the open group. */
const twoReturn = page =>
  page.evaluate(() => {
    const { members, messages } = window.parley.opened.value;
    const back = members.value.filter(({ person }) => !person.isMe).slice(-2);
    members.value = members.value.map(one =>
      back.includes(one) ? { ...one, hasReturned: true, can: { ...one.can, remove: true } } : one,
    );
    const lines = back.map(({ person: author }) => ({
      id: author.address,
      author,
      time: Date.now(),
      content: { type: 'member', change: 'gained_access' },
    }));
    messages.value = [...messages.value, ...lines];
  });

export const reportPhoto = steps(inNetwork(), chat('Ada'), async page => {
  const id = await receive(page, photos(1));
  await page.locator(`[id="${id}"]`).press('Shift+F10');
  await page.getByText('Report', { exact: true }).click();
  await see(/^Include: .Photo/)(page);
});

/** Opens the report of the last message of a group whose admins are its author, two members, a bot and an outsider. */
export const reportInGroup = steps(inNetwork(), chat('Rowing club'), async page => {
  const id = await page.evaluate(() => {
    const { members, messages } = window.parley.opened.value;
    const { id, author } = messages.value.findLast(({ own, content }) => !own && content.type === 'text');
    const others = members.value.filter(({ person }) => !person.isMe && person.address !== author.address);
    const [first, second, bot, node] = others.map(({ person }) => ({ ...person, admin: undefined }));
    const admins = [author, first, second, { ...bot, bot: true }, { ...node, outside: true }];
    members.value = admins.map(person => ({ ...others[0], person, role: 'admin' }));
    return id;
  });
  await page.locator(`[id="${id}"]`).press('Shift+F10');
  await page.getByText('Report', { exact: true }).click();
  await see('this group’s admins')(page);
});

const asAdmin = inNetwork({ role: 'admin' });
export const leave = steps(goTo({ at: 'settings', page: 'advanced' }), press(/^Leave/), dialog);
const three = ask('Noor Haddad', 'Tom', 'W'.repeat(64));

export default [
  ['ask to join', '?welcome#join=poster', see('Ask to join')],
  ['team link for an outsider', '?welcome#join=team', see('join this group automatically')],
  ['team link of a listed group', '?welcome#join=listed', see('on to your group')],
  ['team link for members only', '?welcome#join=members', see('for an invite to')],
  ['team link with a poster', '', steps(inNetwork(), hasPoster, groupLink, see('once one of its admins lets them in'))],
  [
    'team link without a poster',
    '',
    steps(
      inNetwork(),
      noGroups,
      details('Rowing club'),
      listed,
      press('Invite with a link'),
      see('It tells anyone else'),
    ),
  ],
  ['too many wait', '?welcome#join=crowded', see('try this link again later')],
  ['waiting', '', steps(request('waiting'), see('has to let you in'))],
  ['declined', '', steps(request('declined'), see('was a mistake'))],
  ['somebody asks', '', steps(asAdmin, ask('Noor Haddad'), see('asks to join'))],
  ['unread elsewhere', '', steps(asAdmin, three, chat('Ada'))],
  ['long name', '', steps(inNetwork({ name: 'Riverside Rowing Club' }), see('Browse groups'))],
  ['requests', '', steps(asAdmin, three, press('people ask to join'), see('Approve all'))],
  [
    'poster',
    '',
    steps(
      asAdmin,
      goTo({ at: 'begin' }),
      press('Invite people'),
      page => page.getByRole('switch', { name: /^Approve new members/ }).click(),
      see('Print poster'),
    ),
  ],
  ['browse', '', steps(inNetwork(), press('Browse groups'), see('Juniors'))],
  ['search', '', steps(inNetwork(), page => page.getByRole('searchbox').fill('jun'), see('Groups to join'))],
  ['no chats', '', steps(inNetwork(), noChats, see('Juniors'))],
  ['no groups', '', steps(noGroups, inNetwork({ people: 1, role: 'admin' }), noChats, see('Then invite your people'))],
  ['new group', '', steps(asAdmin, goTo({ at: 'create' }), see('What is it for?'))],
  [
    'new announcements',
    '',
    steps(
      asAdmin,
      goTo({ at: 'create' }),
      press(/^Announcements/),
      press('Continue'),
      see('Everybody joins automatically'),
    ),
  ],
  ['chat', '', steps(inNetwork(), chat('Rowing club'), listed, comings, see('left the group'))],
  [
    'details',
    '',
    steps(inNetwork(), details('Rowing club'), listed, page =>
      page.locator('.details').getByText('Open to everybody').waitFor(),
    ),
  ],
  ['old invitations', '', steps(chat('Rowing club'), askAdmin('links'), press('Turn off'), see('check it first'))],
  ['senior has left', '', steps(chat('Rowing club'), askAdmin('senior'), see('could still add people'))],
  ['no admin', '', steps(inNetwork(), chat('Rowing club'), losesAdmin, see('no admin any more'))],
  ['returned', '', steps(inNetwork(), chat('Rowing club'), twoReturn, see('is back in this group'))],
  [
    'start again',
    '',
    steps(inNetwork(), chat('Rowing club'), losesAdmin, press('Start group again'), see('as an admin again')),
  ],
  [
    'start again too early',
    '',
    steps(inNetwork(), chat('Rowing club'), awaitsAdmin, press('Start group again'), see('can’t be removed')),
  ],
  ['started again', '', steps(inNetwork(), chat('Rowing club'), restarted(), see('has started this group again'))],
  [
    'started again, follow',
    '',
    steps(inNetwork(), chat('Rowing club'), restarted(), press('Move to the new group'), see('can still read it')),
  ],
  ['started again, archived', '', steps(inNetwork(), chat('Rowing club'), restarted(true), see('read-only'))],
  ['report a photo', '', reportPhoto],
  ['report in a group', '', reportInGroup],
  ['leave', '', steps(inNetwork(), leave)],
  ['leave and delete', '', steps(inNetwork(), leave, page => page.getByLabel('Delete everything').check())],
  ['leave as the only admin', '', steps(asAdmin, leave, see('Committee'))],
  ['leave and appoint', '', steps(asAdmin, leave, press('Committee'), see('Make admin'))],
  ['admin', '#operator', steps(ask('Noor Haddad', 'Tom'), admin(), namesake, see('with the same name'))],
  ['group of an admin', '#operator', steps(admin(), press('Boat repairs'), dialog)],
];
