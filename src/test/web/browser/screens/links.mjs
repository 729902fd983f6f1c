import { chooseMore } from './details.mjs';
import { chat, details, dialog, goTo, inNetwork, press, see, steps } from './steps.mjs';

export const privateServer = page => page.evaluate(() => (window.parley.access.value = 'private'));
export const removed = page =>
  page.evaluate(() => (window.parley.problems.value = [{ code: 'not_invited', removed: true }]));
export const notInvited = page => page.evaluate(() => (window.parley.problems.value = [{ code: 'not_invited' }]));
export const adaLeft = page => page.evaluate(() => window.parley.depart(window.people.ada));
export const offline = page =>
  page.evaluate(() => {
    window.parley.roster.offline = true;
    window.parley.joining.pending.value = 'group';
  });
export const groupLink = steps(details('Rowing club'), press('Invite with a link'), dialog);

/** Changes the links of the sample: each of `changes` gives a copy of its group link. */
export const groupLinks = changes => page =>
  page.evaluate(changes => {
    const { roster } = window.parley;
    const others = { maker: window.people.ada, url: undefined };
    roster.links = changes.map(({ own, ...more }, i) => ({
      ...roster.links[0],
      id: `${i}`,
      ...(!own && others),
      ...more,
    }));
  }, changes);

export const clubLink = steps(
  inNetwork({ role: 'admin' }),
  goTo({ at: 'begin' }),
  press('Invite people'),
  see('Approve new members'),
);

/** An admin turns off the poster's link while a member looks at New chat. */
export const inviteAsMember = steps(
  inNetwork(),
  page => page.evaluate(() => window.parley.links.forPoster()),
  goTo({ at: 'begin' }),
  see('Invite people'),
  page => page.evaluate(() => (window.parley.links.poster = async () => undefined)),
  press('Invite people'),
  see('Message an admin'),
);

export const emptyGroup = steps(
  goTo({ at: 'create' }),
  press(/^Private group/),
  press('Continue'),
  page => page.getByLabel('Group name').fill('Eight'),
  press('Create group'),
  see('only one here'),
);

export const noChats = page =>
  page.evaluate(() => {
    const { conversations, requests } = window.parley;
    conversations.value = requests.value = [];
  });
const qr = page => page.locator('svg.qr').waitFor();

export default [
  ['join a group', '?welcome#join=group', see('Join ')],
  ['join with hostile names', '?welcome#join=hostile', see('14 members')],
  ['join a person', '?welcome#join=person', see('Start chat')],
  ['join a network', '?welcome#join=network', see('42 members')],
  ['first admin', '?welcome#join=first', see('You’ll be the admin')],
  ['link for a node', '?welcome#join=node', see('Copy command')],
  ['expired link', '?welcome#join=expired', see('has expired')],
  ['wrong link', '?welcome#join=wrong', see('doesn’t work')],
  ['offline', '?welcome', steps(offline, see('keeps trying'))],
  ['sign in to join', '?welcome#join=group', steps(press('I’m already a member'), see('if you trust'))],
  ['private server', '?welcome', steps(privateServer, see('private server'))],
  ['join with an account', '#join=group', see('14 members')],
  ['used link with an account', '#join=used', see('for a new link')],
  ['removed', '', steps(removed, see('add you again'))],
  ['come back', '#join=back', see('new recovery words')],
  ['not invited', '', steps(notInvited, press('Paste an invite link'), dialog)],

  ['group link', '', steps(groupLink, qr)],
  [
    'links of other admins',
    '',
    steps(groupLinks([{}, { state: 'used_up', used: 100 }]), groupLink, press('Manage links'), see('Used up')),
  ],
  ['turn off a link', '', steps(groupLink, press('Manage links'), press(/^Your link/), see('Also remove everyone'))],
  ['club link', '', clubLink],
  ['empty group', '', emptyGroup],
  ['only admins invite', '', inviteAsMember],
  ['group link of a member', '', steps(inNetwork(), groupLink, qr, see('Message an admin'))],
  [
    'colleagues',
    '',
    steps(inNetwork(), goTo({ at: 'begin' }), page => page.getByLabel('Search people').fill('ha'), see('Hana')),
  ],
  ['settings', '', steps(inNetwork({ role: 'admin' }), goTo({ at: 'settings' }), see('Administration'))],
  [
    'strips',
    '',
    steps(inNetwork({ stored: 472e6, shortened: { from: 365, to: 30 } }), page =>
      page.locator('.notices .strip').first().waitFor(),
    ),
  ],
  ['chat with somebody who was removed', '', steps(adaLeft, chat('Ada'), see('is no longer in'))],
  ['group with somebody who was removed', '', steps(adaLeft, chat('Harbour crew'), see('Remove from group'))],
  [
    'member who is not in the club',
    '',
    steps(adaLeft, details('Rowing club'), page => page.getByText(/^No longer in/).scrollIntoViewIfNeeded()),
  ],
  ['chat after a removal', '', steps(removed, chat('Rowing club'), see('you’re not in'))],
  [
    'purge a chat',
    '',
    steps(
      inNetwork({ role: 'admin' }),
      details('Rowing club'),
      chooseMore('Delete group for everyone'),
      see('can undo this'),
    ),
  ],
];
