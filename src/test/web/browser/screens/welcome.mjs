import { dialog, press, see, steps, OTHER_WORDS, WORDS } from './steps.mjs';

const ADA = '0xc4bad3c248edcf608bbd5652139374456583616f';

const expose = page =>
  page.evaluate(() => (window.parley.connection.value = { ...window.parley.connection.value, origin: 'exposed' }));
const signIn = method => steps(press('I already use Parley'), press(method));
const type = (label, text) => page => page.getByRole('textbox', { name: label }).fill(text);

async function openBackup(page) {
  await page
    .locator('[type=file]')
    .setInputFiles({ name: 'a.json', mimeType: 'text/plain', buffer: Buffer.from('{}') });
  await page.getByLabel('Passphrase').fill('right');
  await press('Continue')(page);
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
  ['operator', '?welcome#operator', see('manage this server')],
  ['sign in', '?welcome', steps(press('I already use Parley'), see('Welcome back'))],
  ['device code', '?welcome', steps(signIn('Link from another device'), type('Code', 'K7DM'), press('Continue'))],
  ['scanned code', '?welcome#device=K7DM', see('Link this device')],
  ['recovery words', '?welcome', steps(signIn('Enter recovery words'), type('Recovery words', 'ozone drill gra'))],
  [
    'misspelled words',
    '?welcome',
    steps(
      signIn('Enter recovery words'),
      type('Recovery words', WORDS.replace('curtain', 'curtian')),
      press('Restore'),
      see('Did you mean'),
    ),
  ],
  [
    'words of no account',
    '?welcome',
    steps(signIn('Enter recovery words'), type('Recovery words', OTHER_WORDS), press('Restore'), dialog),
  ],
  ['backup file', '?welcome', signIn('Open a backup file')],
  ['owner of the backup', '?welcome', steps(signIn('Open a backup file'), openBackup, see('Is this your account?'))],
  ['wallet', '?welcome', signIn('Use a wallet')],
  ['locked', '?locked', see('Parley is locked')],
  ['logged out', '', steps(page => page.evaluate(() => window.parley.account.remove()), see('logged out'))],
];
