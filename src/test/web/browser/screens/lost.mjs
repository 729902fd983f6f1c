import { admin, choose } from './admin.mjs';
import { chat, goTo, inNetwork, press, see, steps, withPasskeys } from './steps.mjs';

const open = goTo({ at: 'settings', page: 'lost' });

const lockOut = page =>
  page.evaluate(() => {
    const { me, conversations, lostDevice } = window.parley;
    const groups = conversations.value.filter(({ kind }) => kind === 'group');
    const added = [groups[0], undefined].map(chat => ({
      person: window.people.ken,
      role: 'member',
      chat,
      since: Date.now(),
    }));
    lostDevice.added = async () => added;
    me.value = { ...me.value, lockOut: 'done' };
  });

const inState = lockOut => page =>
  page.evaluate(lockOut => void (window.parley.me.value = { ...window.parley.me.value, lockOut }), lockOut);

const memberIsLockedOut = page =>
  page.evaluate(() => void (window.parley.colleagues.lockedOut.value = [window.people.ken]));

export const changeAccount = page =>
  page.evaluate(() => {
    const { ken, ada } = window.people;
    window.parley.opened.value.replacements.value = [{ before: ken, now: ken, confirmedBy: ada }];
  });

export default [
  ['lock out', '', steps(inNetwork(), open, see('Lock out my other devices'))],
  ['at an open node', '', steps(open, see('lets in anyone'))],
  ['closing', '', steps(withPasskeys(''), inNetwork(), lockOut, open, see('You have a new account'))],
  ['waiting for a link', '', steps(inNetwork(), inState('waiting'), open, see('open it here'))],
  ['a member needs a link', '', steps(inNetwork({ role: 'admin' }), memberIsLockedOut, see('needs a link'))],
  [
    'new passkey',
    '',
    steps(withPasskeys(''), inNetwork(), lockOut, open, press('Add a passkey'), see('lost device out')),
  ],
  ['added people', '', steps(inNetwork(), lockOut, open, press('Check who'), see('They are still in'))],
  ['welcome back', '', steps(inNetwork(), inState('returned'), open, see('Welcome back'))],
  ['new account in a group', '', steps(chat('Rowing club'), changeAccount, see('Add the new account'))],
  [
    'replace an account',
    '#operator',
    steps(admin(), press(/Options for .Ada/), choose('Replace a lost account'), see('people it let in')),
  ],
];
