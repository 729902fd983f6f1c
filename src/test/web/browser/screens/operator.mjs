import { steps } from './steps.mjs';

const click = text => page => page.getByText(text, { exact: true }).first().click();
const node = kind => async page => {
  await page.locator('.operator h1').waitFor();
  await page.evaluate(what => {
    const make = window.nodes[what];
    window.parley.node.view.value = make ? { access: 'operator', state: make(Date.now()) } : { access: what };
  }, kind);
};
const another = page => page.locator('.nodes tbody button').nth(1).click();
const unfold = page => page.evaluate(() => document.querySelectorAll('details').forEach(part => (part.open = true)));

export default [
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
];
