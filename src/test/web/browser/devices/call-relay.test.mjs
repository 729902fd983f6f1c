// Calls through coturn between two people at two nodes, each of which has its own relay.
import { privateNetwork } from '../../support/nodes.mjs';
import { launch } from '../support/browser.mjs';
import {
  CALL_FLAGS,
  foundClub,
  hangUp,
  joinClub,
  receives,
  statistics,
  switchRelay,
  videoCall,
} from '../support/calls.mjs';
import { startCoturn } from '../support/coturn.mjs';
import { browserFlags, test } from '../support/devices.mjs';
import { expect } from '../support/expect.mjs';
import { story } from '../support/fixtures.ts';
import { chatRow, press, write } from '../support/user.mjs';

story();

const NO_UDP = [
  '--force-webrtc-ip-handling-policy=disable_non_proxied_udp',
  '--webrtc-ip-handling-policy=disable_non_proxied_udp',
];
let relays, a, b, browser, withoutUdp, ada, ben, cem;

const hasPath = (page, path) => expect.poll(() => statistics(page)).toMatchObject([{ path }]);

test.beforeAll(async ({ httpsNodes }) => {
  relays = [await startCoturn(), await startCoturn()];
  [a, b] = await privateNetwork(
    await httpsNodes.create('a', relays[0].settings),
    await httpsNodes.create('b', relays[1].settings),
  );
  browser = await launch({ flags: [...CALL_FLAGS, ...browserFlags] });
  withoutUdp = await launch({ flags: [...CALL_FLAGS, ...browserFlags, ...NO_UDP] });
  let fragment;
  [ada, fragment] = await foundClub(browser, a.firstLink);
  ben = await joinClub(browser, b.url + fragment, 'Ben');
  cem = await joinClub(withoutUdp, b.url + fragment, 'Cem');
  for (const page of [ben, cem]) await write(page, 'Call me');
});
test.afterAll(() => Promise.all([browser?.close(), withoutUdp?.close()]));

test('"Always relay calls" uses the relay of the caller by UDP, and reveals no other candidate', async () => {
  await chatRow(ada, 'Ben').click();
  for (const page of [ada, ben]) await switchRelay(page);

  await videoCall(ada, ben);

  for (const page of [ada, ben]) await hasPath(page, 'relay udp');
  const configuration = await ben.evaluate(() => window.connections[0].getConfiguration());
  expect(configuration.iceServers[0].urls).toContain(`turn:a.parley.test:${relays[0].port}?transport=udp`);
  const sdp = await ada.evaluate(() => window.connections[0].remoteDescription.sdp);
  expect(new Set(sdp.match(/typ \w+/g))).toEqual(new Set(['typ relay']));
  await hangUp(ada, ben);
});

test('without UDP, a call goes through the HTTPS port', async () => {
  await chatRow(ada, 'Cem').click();

  await videoCall(cem, ada);

  await hasPath(cem, 'relay tcp');
});

test('an ICE restart restores that call after a crash of the node', async () => {
  await b.kill();
  await cem.getByText('Reconnecting…').first().waitFor();
  await b.start();

  await cem.getByRole('timer').waitFor();
  for (const page of [ada, cem]) await receives(page, { video: 1 });
  await hangUp(ada, cem);
});

test('"Test calls" names the paths that work', async () => {
  const paths = ada.getByRole('dialog').locator('.row', { hasText: /UDP|TCP/ });
  await ada.goto(`${a.url}#server`);
  await press(ada, 'Test calls');
  await expect(paths).toHaveText([/UDP.*Works/, /TCP.*Works/]);
  await ada.keyboard.press('Escape');

  await relays[0].stop();
  await press(ada, 'Test calls');

  await expect(paths.locator('.alarm')).toHaveCount(2);
});
