import { asInstalled, INSTAGRAM, IPHONE } from '../support/phones.mjs';
import { privateServer } from './links.mjs';
import { dialog, press, see, steps, withPasskeys, OTHER_WORDS, WORDS } from './steps.mjs';

const ADA = '0xc4bad3c248edcf608bbd5652139374456583616f';

const expose = page =>
  page.evaluate(() => (window.parley.connection.value = { ...window.parley.connection.value, origin: 'exposed' }));
const signIn = method => steps(press('I’m already a member'), press(method));
const type = (label, text) => page => page.getByRole('textbox', { name: label }).fill(text);

/** The page has taken the query out of its address, and reads the user agent when it starts. */
const reloadAs = value => async page => {
  await page.addInitScript(value => Object.defineProperty(navigator, 'userAgent', { value }), value);
  const { origin, hash } = new URL(page.url());
  await page.goto('about:blank');
  await page.goto(`${origin}/?welcome${hash}`);
  await page.locator('.welcome').waitFor();
};

async function openBackup(page) {
  await page
    .locator('[type=file]')
    .setInputFiles({ name: 'a.json', mimeType: 'text/plain', buffer: Buffer.from('{}') });
}

export default [
  ['first run', '?welcome', see('Your name')],
  ['invited', `?welcome#${ADA}`, see('invites you')],
  [
    'invited by a long name',
    '?welcome',
    steps(
      page => page.evaluate(() => window.go({ at: 'invited', by: window.people.long.address })),
      see('invites you'),
    ),
  ],
  ['plain HTTP', '?welcome', steps(expose, see('isn’t secure'))],
  [
    'former address',
    '?welcome',
    steps(
      page => page.evaluate(() => void (window.parley.newUrl.value = 'https://talk.riverside.example/')),
      see('has a new address'),
    ),
  ],
  ['operator', '?welcome#operator', see('manage this server')],
  ['sign in', '?welcome', steps(press('I’m already a member'), see('Welcome back'))],
  [
    'sign in to a club',
    '?welcome',
    steps(withPasskeys('?welcome'), privateServer, press('I’m already a member'), see('Other ways to log in')),
  ],
  ['name taken', '?welcome#join=group', steps(type('Your name', 'Ada Ferreira'), press(/^Join/), see('Is that you?'))],
  ['device code', '?welcome', steps(signIn('Link from another device'), type('Code', 'K7DM'), press('Continue'))],
  ['scanned code', '?welcome#device=K7DM', see('if you scanned')],
  ['recovery words', '?welcome', steps(signIn('Enter recovery words'), type('Recovery words', 'ozone drill gra'))],
  [
    'misspelled words',
    '?welcome',
    steps(
      signIn('Enter recovery words'),
      type('Recovery words', WORDS.replace('curtain', 'curtian')),
      press('Restore'),
      see('Check word 5'),
    ),
  ],
  [
    'words of no account',
    '?welcome',
    steps(signIn('Enter recovery words'), type('Recovery words', OTHER_WORDS), press('Restore'), dialog),
  ],
  ['backup file', '?welcome', signIn('Open a backup file')],
  ['words of the backup', '?welcome', steps(signIn('Open a backup file'), openBackup, see('Restore account'))],
  ['install first', '?welcome#join=group', steps(reloadAs(IPHONE), see('Add to Home Screen'))],
  ['has the app', '?welcome#join=group', steps(reloadAs(IPHONE), press('I already have the app'), see('paste it'))],
  ['install without a link', '?welcome', steps(reloadAs(IPHONE), see('Add to Home Screen'))],
  ['inside another app', '?welcome#join=group', steps(reloadAs(INSTAGRAM), see('Open in your browser'))],
  [
    'installed without a link',
    '?welcome',
    steps(page => page.addInitScript(asInstalled), reloadAs(IPHONE), privateServer, see('private server')),
  ],
  ['locked', '?locked', see('Parley is locked')],
  ['logged out', '', steps(page => page.evaluate(() => window.parley.account.remove()), see('logged out'))],
];
