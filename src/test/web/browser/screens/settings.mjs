import { dialog, goTo, inNetwork, press, see, steps } from './steps.mjs';

const open = page => goTo({ at: 'settings', page });
const offer = state =>
  steps(open('devices'), see('Works once'), page => page.evaluate(state => (window.parley.offer.value = state), state));

const block = page =>
  page.evaluate(async () => {
    for (const { address } of [window.people.ken, window.people.long]) await window.parley.people.block(address);
  });

const renew = code => async page => {
  await page.evaluate(code => (window.parley.problems.value = [{ code, time: Date.now() }]), code);
  await page.locator('.strip.urgent button').click();
  await dialog(page);
};

export default [
  ['overview', '', open()],
  ['rename', '', steps(open(), press('Change name'), dialog)],
  ['language', '', steps(open(), press('Language'), dialog)],
  ['words covered', '', steps(open('words'), see('Show words'))],
  ['words shown', '', steps(open('words'), press('Show words'))],
  ['device code', '', steps(open('devices'), see('Works once'))],
  ['device asks', '', steps(offer({ step: 'asking', digits: '48210 09375 55127 60348' }), dialog)],
  ['device code expired', '', offer({ step: 'ended', problem: { code: 'code_expired' } })],
  ['nobody blocked', '', open('blocked')],
  ['blocked people', '', steps(block, open('blocked'))],
  ['storage', '', steps(inNetwork(), open('storage'), see('By chat'))],
  ['storage limit', '', steps(open('storage'), press('Keep up to'), dialog)],
  ['clear storage', '', steps(open('storage'), press(/^Rowing club.*kB|^Rowing club.*MB/), dialog)],
  ['backup', '', open('backup')],
  ['backup saved', '', steps(open('backup'), press('Save backup file'), dialog)],
  ['advanced', '', open('advanced')],
  ['lock', '', steps(open('advanced'), page => page.getByRole('switch').click(), dialog)],
  ['log out', '', steps(open('advanced'), press('Log out on this device'), dialog)],
  ['help', '', open('help')],
  ['renewal', '', renew('keys_replaced')],
  ['encryption unknown', '', renew('keys_unknown')],
  [
    'renewal without words',
    '',
    steps(renew('keys_replaced'), press('Continue without old messages'), see('stay unreadable')),
  ],
];
