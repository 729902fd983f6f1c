// Calls between Chromium and Firefox at two nodes. Firefox ignores loopback, so this needs another network interface.
import { networkInterfaces } from 'node:os';
import { directory } from '../../support/nodes.mjs';
import { program } from '../../support/programs.mjs';
import { launch } from '../support/browser.mjs';
import { foundClub, hasHungUp, observeWebRtc, receives, statistics, switchRelay } from '../support/calls.mjs';
import { startCoturn } from '../support/coturn.mjs';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { chatRow, press } from '../support/user.mjs';
import { firefox, speakers } from '../support/webdriver.mjs';

story();

const { address } = Object.values(networkInterfaces())
  .flat()
  .find(one => !one.internal && one.family === 'IPv4');
let stopSpeakers, chromium, ada, ben;

test.beforeAll(async ({ nodes }) => {
  for (const name of ['firefox-esr', 'pulseaudio']) program(name);
  const relay = await startCoturn({ address });
  const settings = {
    PARLEY_TURN_URLS: `turn:${address}:${relay.port}?transport=udp`,
    PARLEY_TURN_SECRET: relay.secret,
  };
  const [a, b] = await nodes.privateNetwork({ a: settings, b: {} });
  stopSpeakers = speakers(directory);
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
test.afterAll(async () => {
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
