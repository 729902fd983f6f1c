// Calls of the largest size, which keep two cores busy.
import {
  CALL_FLAGS,
  callGroup,
  committee,
  hasConnections,
  hasHungUp,
  holdMessages,
  joinCall,
  receives,
  statistics,
} from '../support/calls.mjs';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { press } from '../support/user.mjs';

story({ flags: [...CALL_FLAGS, '--use-fake-device-for-media-stream=fps=5'] });

let ada, ben, cem, dora, eva, finn, gil;

/** Runs in a page. The audio processing of six pages would take a third of a core; the smaller calls' tests keep it. */
function disableAudioProcessing() {
  const capture = navigator.mediaDevices.getUserMedia;
  const raw = { echoCancellation: false, noiseSuppression: false, autoGainControl: false };
  navigator.mediaDevices.getUserMedia = ({ audio, video }) => capture({ audio: audio && { ...audio, ...raw }, video });
}

test.beforeAll(async ({ browser, nodes }) => {
  const club = await nodes.privateNetwork({ a: {}, b: {} });
  [ada, ben, cem, dora, eva, finn, gil] = await committee(browser, club, ['Ben', 'Cem', 'Dora', 'Eva', 'Finn', 'Gil']);
  for (const page of [ada, ben, cem, dora, eva, finn, gil]) await page.evaluate(disableAudioProcessing);
});

async function isToldFull(page) {
  await page.getByText('This call is full').waitFor();
  await hasHungUp(page);
  await press(page, 'OK');
}

test('four people see each other, in a smaller size', async () => {
  await callGroup(ada, 'Video call');
  for (const page of [ben, cem, dora]) await joinCall(page);
  for (const page of [ben, cem, dora]) await press(page, 'Camera');

  for (const page of [ada, ben, cem, dora]) await receives(page, { audio: 3, video: 3 });
  await expect
    .poll(async () => Math.max(...(await statistics(ben)).map(({ width }) => width)))
    .toBeLessThanOrEqual(480);
});

test('one of them shares her screen, in its full size', async () => {
  await press(ada, 'Share screen');

  for (const page of [ben, cem, dora]) {
    const screen = page.locator('[data-video=screen] video');
    await expect.poll(() => screen.evaluate(({ videoWidth }) => videoWidth)).toBeGreaterThan(480);
    await receives(page, { audio: 3, video: 3 });
  }
  await press(ada, 'Share screen');
  for (const page of [ben, cem, dora]) await press(page, 'Camera');
});

test('of two who take the last place at once, the later one leaves', async () => {
  await joinCall(eva);
  await receives(eva, { audio: 4 });
  const [releaseFinn, releaseGil] = await Promise.all([finn, gil].map(holdMessages));
  for (const page of [finn, gil]) {
    await joinCall(page);
    await hasConnections(page, 5);
  }

  releaseFinn();

  await isToldFull(gil);
  // While seven are present, a device whose connections have all timed out would leave too.
  await receives(finn, { audio: 5 });
  releaseGil();
});

test('six people hear each other, and a seventh is told that the call is full', async () => {
  for (const page of [finn, eva, ada, ben, cem, dora]) await receives(page, { audio: 5 });

  await joinCall(gil);

  await isToldFull(gil);
});

test('the seventh can join once there is room', async () => {
  const bar = gil.getByRole('group', { name: 'Ongoing call' });
  await press(ada, 'End');
  await expect(bar).not.toContainText('Ada');

  await joinCall(gil);

  await receives(gil, { audio: 5 });
});
