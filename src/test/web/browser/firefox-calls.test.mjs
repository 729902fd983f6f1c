// Calls between Chromium and Firefox at two nodes. Firefox ignores loopback, so this needs another network interface.
import { networkInterfaces } from 'node:os';
import { after, before, test } from 'node:test';
import { startCoturn } from '../coturn.mjs';
import { directory, Node, privateNetwork } from '../nodes.mjs';
import { program } from '../runner/programs.mjs';
import { launch } from './browser.mjs';
import { foundClub, hasHungUp, observeWebRtc, receives, statistics, switchRelay } from './calls.mjs';
import { expect } from './expect.mjs';
import { chatRow, press } from './user.mjs';
import { firefox, speakers } from './webdriver.mjs';

for (const name of ['firefox-esr', 'pulseaudio']) program(name);

const { address } = Object.values(networkInterfaces())
  .flat()
  .find(one => !one.internal && one.family === 'IPv4');
const relay = await startCoturn({ address });
const settings = { PARLEY_TURN_URLS: `turn:${address}:${relay.port}?transport=udp`, PARLEY_TURN_SECRET: relay.secret };
const [a, b] = await privateNetwork(new Node('a', settings), new Node('b'));
const stopSpeakers = speakers(directory);
let chromium, ada, ben;

before(async () => {
  [chromium, ben] = [await launch(), await firefox()];
  let fragment;
  [ada, fragment] = await foundClub(chromium, a.firstLink);
  await ben.send('open', { url: b.url + fragment });
  await ben.type('form input:not([type=file])', 'Ben\uE007');
  await ben.click('button', 'Start a chat');
  await ben.click('.main-pane button', 'Ada');
  await ben.type('#composer', 'Call me');
  await ben.click('button[aria-label=Send]');
  await ben.run(observeWebRtc);
  await chatRow(ada, 'Call me').click();
});
after(async () => {
  await Promise.all([chromium?.close(), ben?.close()]);
  stopSpeakers();
});

/** Runs in a page, and fixes the first bytes of the device ids, which decide who offers. */
function biasDeviceId(byte) {
  crypto.getRandomValues = bytes => {
    Crypto.prototype.getRandomValues.call(crypto, bytes);
    return bytes.length === 16 ? bytes.fill(byte, 0, 4) : bytes;
  };
}

async function talk(path) {
  await press(ada, 'Video call');
  await ben.click('.accept:enabled', 'Answer');
  await receives(ada, { video: 1 });
  await receives({ evaluate: script => ben.run(script) }, { video: 1 });
  await expect.poll(() => statistics(ada)).toMatchObject([{ path }]);
  await ben.click('.reject', 'End');
  await hasHungUp(ada);
}

test('a direct call in which Chromium offers', async () => {
  await ada.evaluate(biasDeviceId, 0);
  await talk('direct');
});

test('a relayed call in which Firefox offers', async () => {
  await ada.evaluate(biasDeviceId, 255);
  await switchRelay(ada);
  await ben.click('button', 'Settings');
  await ben.click('.row', 'Advanced');
  await ben.click('.row', 'Always relay calls');
  await talk('relay udp');
});
