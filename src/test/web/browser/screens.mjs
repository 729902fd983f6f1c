// Every screen of the interface, and how to get there from the sample's first page.

const chat = name => async page => {
  await page.locator('.rows > ul .row', { hasText: name }).click();
  await page.locator('#composer, p.composer').waitFor();
};
const details = name => async page => {
  await chat(name)(page);
  await page.locator('.chat .head button').last().click();
  await page.locator('.portrait').waitFor();
};
const begin = async page => {
  await page.locator('.list header button').first().click();
  await page.locator('.invitation').waitFor();
};
const settings = async page => {
  await page.locator('.list header button').last().click();
  await page.locator('.fields').waitFor();
};
const click = text => page => page.getByText(text, { exact: true }).first().click();
const sheet = page => page.locator('dialog[open] .sheet').waitFor();
const steps =
  (...all) =>
  async page => {
    for (const step of all) await step(page);
  };

const node = kind => async page => {
  await page.locator('.operator h1').waitFor();
  await page.evaluate(what => {
    const make = window.nodes[what];
    window.parley.node.view.value = make ? { access: 'operator', state: make(Date.now()) } : { access: what };
  }, kind);
};
const another = page => page.locator('.nodes tbody button').nth(1).click();
const unfold = page => page.evaluate(() => document.querySelectorAll('details').forEach(part => (part.open = true)));

/** Name, query of the sample, steps. */
export const SCREENS = [
  ['first run', '?welcome', page => page.locator('#name').waitFor()],
  ['I already use Parley', '?welcome', steps(click('I already use Parley'), click('Open a copy'))],
  ['locked', '?locked', page => page.locator('input[type=password]').waitFor()],
  ['list', '', page => page.locator('.strangers summary').click()],
  ['dialog', '', chat('Ada')],
  ['group', '', chat('Harbour crew')],
  ['channel', '', chat('Node news')],
  ['files', '', steps(chat('نور'), page => page.locator('.picture img').nth(1).waitFor())],
  ['not sent', '', chat('Wilhelmina')],
  ['asked for keys', '', steps(chat('نور'), page => page.getByText('12 earlier').waitFor())],
  ['person', '', details('Ada')],
  ['members', '', steps(details('Harbour crew'), page => page.locator('.members summary').nth(2).click())],
  [
    'earlier messages',
    '',
    steps(
      details('Harbour crew'),
      page => page.locator('.members summary').nth(2).click(),
      page => page.locator('.members [open]').getByText('Show earlier messages').click(),
      sheet,
    ),
  ],
  [
    'removal',
    '',
    steps(details('Harbour crew'), page => page.locator('.members summary').nth(2).click(), click('Remove'), sheet),
  ],
  [
    'taking back',
    '',
    steps(details('Harbour crew'), page => page.locator('.members summary').nth(2).click(), click('Take back…'), sheet),
  ],
  ['new conversation', '', steps(begin, click('Show QR code'), page => page.locator('.qr').waitFor())],
  ['new group', '', steps(begin, click('New group'), page => page.locator('.choose').waitFor())],
  ['settings', '', settings],
  [
    'blocked',
    '',
    steps(
      details('Wilhelmina'),
      page => page.getByRole('button', { name: 'Block' }).click(),
      settings,
      page => page.getByText('1 group that').click(),
    ),
  ],
  ['copy', '', steps(settings, click('Keep a copy'), sheet)],
  ['device', '', steps(settings, click('Add a device'), page => page.locator('.qr').waitFor())],
  ['passphrase', '', steps(settings, click('Lock with a passphrase'), sheet)],
  ['removal from the browser', '', steps(settings, click('Remove from this browser'), sheet)],
  [
    'found',
    '',
    steps(
      page => page.locator('#search').fill('tide'),
      page => page.locator('mark').waitFor(),
    ),
  ],
  [
    'found here',
    '',
    steps(
      chat('Ada'),
      page => page.getByRole('button', { name: 'Find in this' }).click(),
      page => page.locator('.find input').fill('the'),
      page => page.locator('.find mark').first().waitFor(),
    ),
  ],
  [
    'nothing found',
    '',
    steps(
      page => page.locator('#search').fill('zzz'),
      page => page.locator('.nobody').waitFor(),
    ),
  ],
  [
    'node that is well',
    '?well#operator',
    steps(node('well'), click('Show QR code'), page => page.locator('.qr').waitFor()),
  ],
  ['node with problems', '?troubled#operator', steps(node('troubled'), unfold)],
  [
    'another node',
    '?another#operator',
    steps(node('troubled'), another, click('Compare'), page => page.locator('.comparison').waitFor()),
  ],
  ['code of the node', '?code#operator', node('claimable')],
  ['no operator', '?stranger#operator', node('stranger')],
  ['keyboard', '', steps(page => page.keyboard.press('?'), sheet)],
];

export { chat, details };
