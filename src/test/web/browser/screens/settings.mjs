import { dialog, goTo, inNetwork, press, see, steps } from './steps.mjs';

const open = page => goTo({ at: 'settings', page });
const offer = state =>
  steps(open('link'), see('Works once'), page => page.evaluate(state => (window.parley.offer.value = state), state));

const block = page =>
  page.evaluate(async () => {
    for (const { address } of [window.people.ken, window.people.long]) await window.parley.people.block(address);
  });

const logIn = page =>
  page.evaluate(() => {
    const { all } = window.parley.devices;
    all.value = all.value.map((device, index) => ({ ...device, isNew: index === 1 }));
  });

const saveWords = page =>
  page.evaluate(() => void (window.parley.me.value = { ...window.parley.me.value, saved: true }));

const transfer = fields => page =>
  page.evaluate(fields => (window.parley.devices.transfers.value = [{ id: 'a', share: 0.4, ...fields }]), fields);

const loseServer = page =>
  page.evaluate(() => {
    const elsewhere = {
      home: 'https://chat.riverside.example/',
      url: 'https://b.riverside.example/',
      isHomeRemoved: true,
    };
    window.parley.connection.value = { ...window.parley.connection.value, elsewhere };
  });

const renameServer = page =>
  page.evaluate(() => {
    const elsewhere = {
      home: 'https://chat.riverside.example/',
      url: 'https://talk.riverside.example/',
      isNewUrl: true,
    };
    window.parley.connection.value = { ...window.parley.connection.value, elsewhere };
    window.parley.me.value = { ...window.parley.me.value, passkey: { id: 'a', isBackedUp: true, areWordsSaved: true } };
  });

const move = step => page =>
  page.evaluate(
    step => (window.parley.devices.move.value = { id: 'a', to: 'https://b.riverside.example/', step }),
    step,
  );

const renew = code => async page => {
  await page.evaluate(code => (window.parley.problems.value = [{ code, time: Date.now() }]), code);
  await press('Fix this')(page);
  await dialog(page);
};

export default [
  ['text size', '', steps(goTo({ at: 'settings' }), press('Text size'), dialog)],
  ['overview', '', open()],
  ['rename', '', steps(open(), press('Change name'), dialog)],
  ['language', '', steps(open(), press('Language'), dialog)],
  ['words covered', '', steps(open('words'), see('Show words'))],
  ['words shown', '', steps(open('words'), press('Show words'))],
  ['words check', '', steps(open('words'), press('Show words'), press('I’ve written them down'), dialog)],
  ['words forgotten', '', steps(saveWords, open('words'), see('aren’t stored'))],
  ['account', '', steps(open('account'), see('Lost your phone?'))],
  ['new device', '', steps(logIn, see('A new device logged in'))],
  ['note to self', '', steps(goTo({ at: 'begin' }), press('Note to self'), see('Only you can read'))],
  ['device code', '', steps(open('link'), see('Works once'))],
  ['device asks', '', steps(offer({ step: 'asking', digits: '48210 09375 55127 60348' }), dialog)],
  ['device code expired', '', offer({ step: 'ended', problem: { code: 'code_expired' } })],
  ['history leaves', '', steps(open('account'), see('Lost your phone?'), transfer({ role: 'old' }))],
  ['history arrives', '', steps(transfer({ role: 'new' }), see('Copying your chats'))],
  ['history does not fit', '', steps(transfer({ role: 'new', outcome: 'no_space' }), see('Not all chats'))],
  ['move is due', '', steps(loseServer, see('Move to this server'))],
  ['move without words', '', steps(loseServer, open('move'), see('They aren’t copied'))],
  ['move', '', steps(loseServer, saveWords, open('move'), see('this page deletes its copy'))],
  ['new address', '', steps(renameServer, see('Move to the new address'))],
  ['move to a new address', '', steps(renameServer, saveWords, open('move'), see('Your passkey only works'))],
  ['move arrives', '?welcome#move=K7DM', steps(press('Continue'), see('If nothing happens'))],
  ['move waits', '', steps(move('unsent'), transfer({ role: 'old', outcome: 'done' }), see('to finish moving'))],
  ['move asks', '', steps(move('ready'), transfer({ role: 'old', outcome: 'done' }), press('Finish moving'), dialog)],
  ['moved', '', steps(move('ready'), page => page.evaluate(() => window.parley.account.remove()), see('You’ve moved'))],
  ['nobody blocked', '', open('blocked')],
  ['blocked people', '', steps(block, open('blocked'))],
  ['storage', '', steps(inNetwork(), open('storage'), see('By chat'))],
  ['storage limit', '', steps(open('storage'), press('Keep up to'), dialog)],
  ['clear storage', '', steps(open('storage'), press(/^Rowing club.*kB|^Rowing club.*MB/), dialog)],
  ['backup', '', open('backup')],
  ['advanced', '', open('advanced')],
  ['lock', '', steps(open('advanced'), page => page.getByRole('switch', { name: /^Lock/ }).click(), dialog)],
  ['log out', '', steps(open('advanced'), press('Log out on this device'), dialog)],
  ['help', '', open('help')],
  ['renewal', '', renew('keys_replaced')],
  ['encryption unknown', '', renew('keys_unknown')],
  [
    'renewal without words',
    '',
    steps(renew('keys_replaced'), press('Continue without old messages'), see('stay unreadable')),
  ],
  [
    'words behind a passkey',
    '',
    steps(
      page =>
        page.evaluate(() => {
          const { me } = window.parley;
          me.value = { ...me.value, saved: true, passkey: { id: 'AAAA', areWordsSaved: false } };
        }),
      goTo({ at: 'settings', page: 'words' }),
      see('Your passkey'),
    ),
  ],
];
