// Who takes part in a group's call.
import {
  CALL_FLAGS,
  callGroup,
  committee,
  hasConnections,
  hasHungUp,
  joinCall,
  joinClub,
  receives,
  skipTime,
} from '../support/calls.mjs';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { chatRow, press } from '../support/user.mjs';

story({ flags: CALL_FLAGS });

let club, ada, ben, cem, dora, eva;

const confirmDanger = page => page.locator('dialog[open] .button.danger').click();

/** Joins as the third person, with a client that never closes a connection. */
async function joinForGood(page) {
  await page.evaluate(() => void (RTCPeerConnection.prototype.close = () => undefined));
  await joinCall(page);
  await receives(page, { audio: 2 });
}

test.beforeAll(async ({ browser, nodes }) => {
  club = await nodes.privateNetwork({ a: {}, b: {} });
  // Without history, somebody who is added later cannot read the message of the ongoing call.
  [ada, cem, ben, dora, eva] = await committee(browser, club, ['Cem', 'Ben', 'Dora', 'Eva'], { hidesHistory: true });
});

test('a latecomer joins from a page that was closed when the call began', async () => {
  await ben.goto('about:blank');
  await callGroup(ada, 'Voice call');
  await ada.getByText('Waiting for others…').waitFor();
  await ben.goto(club[1].url);
  await chatRow(ben, 'Ongoing call').click();

  await joinCall(ben);

  for (const page of [ada, ben]) await receives(page);
});

test('another tab offers to move the call, instead of joining it', async () => {
  const other = await ben.context().newPage();
  await other.goto(club[1].url);
  await chatRow(other, 'Committee').click();

  await expect(other.locator('.call-join button, .call-line button')).toHaveText(['Move call here', 'Move call here']);
  await other.close();
});

test('a reload leaves the call', async () => {
  const bar = cem.getByRole('group', { name: 'Ongoing call' });
  await expect(bar).toContainText('Ben');

  await ben.reload();

  await expect(bar).not.toContainText('Ben');
  await chatRow(ben, 'Committee').click();
  await joinCall(ben);
  await receives(ben);
});

test('a closed tab leaves the call at once', async () => {
  const bar = cem.getByRole('group', { name: 'Ongoing call' });
  await expect(bar).toContainText('Ben');
  const profile = ben.context();
  // A browser stops an idle service worker, and has no time to start it for a page that closes.
  const devtools = await profile.newCDPSession(ben);
  for (const command of ['enable', 'stopAllWorkers']) await devtools.send(`ServiceWorker.${command}`);
  let isRunning = false;
  devtools.on('ServiceWorker.workerVersionUpdated', ({ versions }) => {
    isRunning ||= versions.some(({ runningStatus }) => runningStatus === 'running');
  });
  await expect.poll(() => isRunning, { timeout: 20_000 }).toBe(true);

  await ben.goto('about:blank');

  await expect(bar).not.toContainText('Ben');
  await ben.close();
  ben = await profile.newPage();
  await ben.goto(club[1].url);
  await chatRow(ben, 'Committee').click();
  await joinCall(ben);
  await receives(ben);
});

test('a member who is removed from the group is cut off', async () => {
  await joinForGood(dora);
  await press(ada, 'Minimize call');
  await ada.locator('.chat-header h1 button').click();
  await press(ada, /Dora/);
  await press(ada, /^Remove/);
  await confirmDanger(ada);

  for (const page of [ada, ben]) await hasConnections(page, 1);
  await dora.getByText('You’re no longer a member. Ask an admin').waitFor();
  await dora.context().close();
});

test('somebody who is added during the call gets in by calling, and the others keep their connection', async ({
  browser,
}) => {
  const finn = await joinClub(
    browser,
    club[0].url + new URL(await ada.evaluate(() => navigator.clipboard.readText())).hash,
    'Finn',
  );
  await press(ada, 'Add');
  await ada.getByRole('checkbox', { name: 'Finn' }).check();
  await ada.locator('dialog[open] .button.main').click();
  await chatRow(finn, 'Committee').click();
  await finn.locator('.chat-header', { hasText: 'Committee' }).waitFor();

  await callGroup(finn, 'Voice call');

  for (const page of [finn, ben]) await receives(page, { audio: 2 });
  await expect.poll(() => ben.evaluate(() => window.connections[0].connectionState)).toBe('connected');
  await press(finn, 'End');
  await expect(eva.locator('.call-line')).toHaveText([/\(\d+:\d\d\)/, /Join/]);
  await expect(eva.getByRole('group', { name: 'Ongoing call' })).not.toContainText('Finn');
  await finn.context().close();
});

test('a member who is removed from the club is cut off', async () => {
  await joinForGood(eva);
  await press(ada, 'Settings');
  await press(ada, 'Administration');
  await press(ada, /Options for .Eva/);
  await ada.locator('dialog[open] button', { hasText: 'Remove member' }).click();
  await confirmDanger(ada);

  for (const page of [ada, ben]) await hasConnections(page, 1);
  await eva.context().close();
});

test('blocking somebody closes only the connection to her', async () => {
  await joinCall(cem);
  await receives(ben, { audio: 2 });
  await press(ben, 'Minimize call');
  await chatRow(ben, /^\W*Ada/).click();
  await ben.locator('.chat-header h1 button', { hasText: 'Ada' }).click();
  await press(ben, /^Block/);
  await confirmDanger(ben);

  await hasConnections(ben, 1);
  await receives(ben);
});

test('the call goes on without its caller, and ends when somebody has long been alone', async () => {
  await press(ada, 'End');
  await hasConnections(cem, 1);
  await receives(cem);
  await press(ben, 'End');
  await cem.getByText('Waiting for others…').waitFor();

  await skipTime(cem, 600_000);

  await hasHungUp(cem);
  await expect(cem.getByRole('button', { name: 'Join' })).toHaveCount(0);
});
