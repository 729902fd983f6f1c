// Calls between two people at two nodes, without a relay.
import assert from 'node:assert/strict';
import {
  CALL_FLAGS,
  foundClub,
  hangUp,
  hasConnections,
  hasHungUp,
  holdMessages,
  holdRequests,
  joinCall,
  joinClub,
  observed,
  receives,
  skipTime,
  statistics,
  switchRelay,
  videoCall,
} from '../support/calls.mjs';
import { expect } from '../support/expect.mjs';
import { OPEN, story, test } from '../support/fixtures.ts';
import {
  chatRow,
  copyInviteLink,
  openPage,
  openRequest,
  press,
  readWords,
  sees,
  start,
  write,
} from '../support/user.mjs';

story({ flags: CALL_FLAGS });

let a, b, ada, ben;

const ringing = page => page.getByRole('dialog', { name: /is calling/ });
const lines = page => page.locator('.call-line');

test.beforeAll(async ({ browser, nodes }) => {
  [a, b] = await nodes.privateNetwork({ a: {}, b: {} });
  let fragment;
  [ada, fragment] = await foundClub(browser, a.firstLink);
  ben = await joinClub(browser, b.url + fragment, 'Ben');
  await write(ben, 'Call me');
  await chatRow(ada, 'Call me').click();
});

/** Returns a check that a page has since made no connection, captured nothing, and requested no such URL. */
async function watchSilence(page, forbidden = /\/ice$/) {
  const count = () => page.evaluate(() => window.connections.length + window.capturedTracks.length);
  const [before, requests] = [await count(), []];
  page.on('request', request => requests.push(request.url()));
  return async () => {
    await expect.poll(count).toBe(before);
    assert.deepEqual(
      requests.filter(one => forbidden.test(one)),
      [],
    );
  };
}

test('ringing reveals nothing and marks nothing read, and the answer connects directly', async () => {
  const wasSilent = await watchSilence(ben, /\/ice$|\/read$/);
  await press(ada, 'Video call');
  await ada.getByText('Calling…').waitFor();
  await expect(ben.getByRole('button', { name: 'Answer', exact: true })).toBeEnabled();
  await wasSilent();

  await press(ben, 'Answer');

  for (const page of [ada, ben]) await receives(page, { video: 1 });
  await expect.poll(() => statistics(ben)).toMatchObject([{ path: 'direct' }]);
});

test('the microphone and the camera can be turned off and on', async () => {
  const live = () => window.capturedTracks.filter(one => one.enabled && one.readyState === 'live').length;
  for (const button of ['Mute', 'Camera']) await press(ben, button);
  await ada.getByRole('img', { name: 'Muted' }).waitFor();
  await expect(ada.locator('[data-video=off]')).toHaveCount(1);
  await expect.poll(() => ben.evaluate(live)).toBe(0);

  for (const button of ['Mute', 'Camera']) await press(ben, button);

  await receives(ada, { video: 1 });
});

test('a voice message is not heard in the call, and its end keeps the user’s own mute', async () => {
  const isOpen = () => ben.evaluate(() => window.capturedTracks.find(({ kind }) => kind === 'audio').enabled);
  const pressInBar = name => ben.getByRole('complementary').getByRole('button', { name, exact: true }).click();
  await press(ben, 'Minimize call');
  for (const mutesMeanwhile of [false, true]) {
    await press(ben, 'Record a voice message');
    await expect.poll(isOpen).toBe(false);
    if (mutesMeanwhile) for (const name of ['Mute', 'Mute']) await pressInBar(name);

    await press(ben, 'Discard recording');

    await ben.getByRole('button', { name: 'Record a voice message' }).waitFor();
    await expect.poll(isOpen).toBe(!mutesMeanwhile);
  }
  await pressInBar('Mute');
  await press(ben, 'Return to call');
});

test('a microphone that the system has taken shows as muted, and unmuting captures it again', async () => {
  const microphones = () => ben.evaluate(() => window.capturedTracks.filter(({ kind }) => kind === 'audio').length);
  await ben.evaluate(() => window.capturedTracks.find(({ kind }) => kind === 'audio').dispatchEvent(new Event('mute')));
  await ada.getByRole('img', { name: 'Muted' }).waitFor();
  const count = await microphones();

  await press(ben, 'Mute');

  await expect.poll(microphones).toBe(count + 1);
  await expect(ada.getByRole('img', { name: 'Muted' })).toHaveCount(0);
  await receives(ada, { video: 1 });
});

test('a call survives a restart of both nodes, and the chat stays usable', async () => {
  for (const page of [ada, ben]) await press(page, 'Minimize call');
  await Promise.all([a, b].map(node => node.keepPorts().stop()));
  await receives(ben, { video: 1 });
  for (const node of [a, b]) await node.start();

  await write(ada, 'Still there?');

  await sees(ben, 'Still there?');
  await receives(ada, { video: 1 });
});

test('a call sends heartbeats, and ends as one line', async () => {
  const heartbeat = ada.waitForResponse(one => one.ok() && one.request().postData()?.includes('"msg_type":19'));
  await skipTime(ada, 60_000);
  await heartbeat;

  await hangUp(ben, ada);

  for (const page of [ada, ben]) await expect(lines(page)).toHaveText([/Video call.*\d:\d\d/]);
});

test('a call can be declined or missed', async () => {
  await press(ada, 'Voice call');
  await press(ben, 'Decline');
  await hasHungUp(ada);
  await expect(lines(ada).last()).toContainText('Call declined');

  await press(ada, 'Voice call');
  await ringing(ben).waitFor();
  await press(ada, 'End');

  await expect(ringing(ben)).toBeHidden();
  await expect(lines(ben).last()).toContainText('Missed call');
  await expect(chatRow(ben, 'Ada')).toContainText('Missed call');
});

test('a missed call can be returned, and ends when a device has slept', async () => {
  await press(ben, 'Call back');
  await press(ada, 'Answer');
  await receives(ada);

  await ben.evaluate(() => {
    const { now } = Date;
    Date.now = () => now() + (window.connections.at(-1).signalingState === 'closed' ? 0 : 3_600_000);
  });

  await Promise.all([ada, ben].map(hasHungUp));
  await ben.getByText('The call was cut off').waitFor();
  await ben.reload();
  await expect(chatRow(ben, 'Ada')).toContainText('📞 Voice call');
});

test('two devices ring, one answers, and the other can take over', async ({ browser }) => {
  await press(ben, 'Settings');
  const words = await readWords(ben);
  await chatRow(ben, 'Ada').click();
  const phone = await observed(await openPage(browser, a.url));
  for (const button of ['I’m already a member', 'Enter recovery words']) await press(phone, button);
  await phone.getByRole('textbox', { name: 'Recovery words' }).fill(words);
  await press(phone, 'Restore account');
  await chatRow(phone, 'Ada').waitFor();

  await press(ada, 'Voice call');
  for (const page of [ben, phone]) await ringing(page).waitFor();
  await press(phone, 'Answer');

  await expect(ringing(ben)).toBeHidden();
  for (const page of [ada, phone]) await receives(page);
  await hasHungUp(ben);

  // A device that cannot take part displaces nobody.
  await ben.route('**/ice', route => route.abort());
  await joinCall(ben);
  await press(ben, 'OK');
  for (const page of [ada, phone]) await receives(page);
  await ben.unroute('**/ice');

  await joinCall(ben);

  await hasHungUp(phone);
  for (const page of [ben, ada]) await receives(page);
  await hangUp(ada, ben);
  await phone.context().close();
});

test('if both call at once, they get one call', async () => {
  const count = await lines(ada).count();
  const releases = await Promise.all([ada, ben].map(holdMessages));
  for (const page of [ada, ben]) {
    await press(page, 'Voice call');
    await page.getByText('Calling…').waitFor();
  }

  for (const release of releases) release();

  for (const page of [ada, ben]) await receives(page);
  await hangUp(ada, ben);
  for (const page of [ada, ben]) await expect(lines(page)).toHaveCount(count + 1);
});

test('a second tab can take the call, and closing that tab ends it', async () => {
  const tab = await ben.context().newPage();
  await tab.goto(b.url);
  await videoCall(ada, tab);
  await expect(ringing(ben)).toBeHidden();

  await tab.close();

  await hasHungUp(ada);
});

test('without the permission for the microphone, the user can still listen', async () => {
  await ben.evaluate(() => {
    navigator.mediaDevices.getUserMedia = () => Promise.reject(new DOMException('', 'NotAllowedError'));
  });
  await press(ada, 'Video call');
  await press(ben, 'Answer');

  await ben.getByText('You can still listen').waitFor();
  await receives(ben, { video: 1 });
  await hangUp(ada, ben);
});

const inBoth = script => Promise.all([ada, ben].map(page => page.evaluate(script)));

/** Runs in a page as a malicious node, which changes the descriptions in the event stream while `tampers()` is true. */
function tamperWithDescriptions() {
  const { parse } = JSON;
  window.tampers = () => true;
  JSON.parse = text => {
    const value = parse(text);
    if (value?.msg_type !== 21 || !value.msg_id || !window.tampers()) return value;
    window.hasTampered = true;
    return { ...value, control: `${value.control.slice(0, 2000)}AAAAAAAA${value.control.slice(2008)}` };
  };
}

test('a changed offer yields no media, and a retransmission makes up for it once the node is honest', async () => {
  await ben.reload();
  await chatRow(ben, 'Ada').click();
  await inBoth(tamperWithDescriptions);
  await press(ada, 'Video call');
  await press(ben, 'Answer');

  await ada.getByText('Can’t connect').waitFor();
  await expect.poll(() => inBoth(() => window.hasTampered)).toContain(true);
  await expect.poll(() => inBoth(() => window.connections.at(-1).remoteDescription)).toEqual([null, null]);
  for (const page of [ada, ben]) await expect.poll(() => statistics(page)).toMatchObject([{ frames: 0, energy: 0 }]);

  await inBoth(() => void (window.tampers = () => false));

  await receives(ben, { video: 1 });
  await hangUp(ada, ben);
});

test('an answer that arrives after the timeout still connects the first offer', async () => {
  const iceUsernames = () => inBoth(() => window.connections.at(-1).localDescription?.sdp.match(/ice-ufrag:.*/)[0]);
  await inBoth(() => void (window.tampers = () => window.connections.at(-1).signalingState === 'have-local-offer'));
  await press(ada, 'Video call');
  await press(ben, 'Answer');
  for (const page of [ada, ben]) await hasConnections(page, 1);
  await expect.poll(iceUsernames).not.toContain(undefined);
  const first = await iceUsernames();
  for (const page of [ada, ben]) await page.getByText('Can’t connect').waitFor();

  await inBoth(() => void (window.tampers = () => false));

  await receives(ben, { video: 1 });
  await expect.poll(iceUsernames).toEqual(first);
  await hangUp(ada, ben);
});

/** Runs in a page. Drops the candidates of the first offer and answer, and notes an ICE restart before its timeout. */
function dropFirstCandidates() {
  const { prototype } = RTCPeerConnection;
  const { addIceCandidate, createOffer, setRemoteDescription } = prototype;
  let [descriptions, hasTimedOut] = [0, false];
  window.hasRestartedEarly = false;
  prototype.setRemoteDescription = async function (description) {
    await setRemoteDescription.call(this, description);
    descriptions++;
    // Timers of equal length fire in order, so this one precedes the page's own.
    setTimeout(() => (hasTimedOut = true), 15_000);
  };
  prototype.addIceCandidate = async function (candidate) {
    if (descriptions > 1) await addIceCandidate.call(this, candidate);
  };
  prototype.createOffer = function (options) {
    window.hasRestartedEarly ||= options.iceRestart && !hasTimedOut;
    return createOffer.call(this, options);
  };
}

test('if the first attempt finds no route, ICE restarts after a timeout that begins at the answer', async () => {
  await inBoth(dropFirstCandidates);
  const asked = [];
  for (const page of [ada, ben]) page.on('request', request => request.url().endsWith('/ice') && asked.push(page));
  await press(ada, 'Video call');
  await press(ben, 'Answer');

  await receives(ben, { video: 1 });

  for (const page of [ada, ben]) assert.ok(asked.filter(one => one === page).length > 1, 'fresh ICE servers');

  await expect.poll(() => inBoth(() => window.hasRestartedEarly)).toEqual([false, false]);
  await hangUp(ada, ben);
});

test('without a route, no track is sent, and both are told what to do', async () => {
  for (const page of [ada, ben])
    await page.evaluate(() => void (RTCPeerConnection.prototype.addIceCandidate = async () => undefined));
  await press(ada, 'Voice call');
  await press(ben, 'Answer');
  for (const page of [ada, ben]) await page.getByText('Can’t connect').waitFor();

  await expect
    .poll(() =>
      ada.evaluate(() =>
        window.connections
          .at(-1)
          .getSenders()
          .some(({ track }) => track),
      ),
    )
    .toBe(false);

  await skipTime(ada, 45_000);

  for (const page of [ada, ben]) {
    await page.getByText('Try another Wi-Fi').waitFor();
    await press(page, 'OK');
  }
});

test('a user who allows only relayed calls makes no connection without a relay', async () => {
  await switchRelay(ben);
  await ben.evaluate(() => (window.connections = []));
  await press(ada, 'Voice call');
  await press(ben, 'Answer');

  await ben.getByText('can’t relay calls').waitFor();
  await expect.poll(() => ben.evaluate(() => window.connections.length)).toBe(0);
  await press(ben, 'OK');
  await hasHungUp(ada);
});

test('a muted chat does not ring', async () => {
  await chatRow(ben, 'Ada').click({ button: 'right' });
  for (const hasText of ['Mute', 'hour']) await ben.locator('dialog[open] button', { hasText }).first().click();
  const wasSilent = await watchSilence(ben);

  await press(ada, 'Voice call');

  await ben.getByRole('group', { name: 'Ongoing call' }).waitFor();
  await expect(ringing(ben)).toBeHidden();
  await wasSilent();
  await press(ada, 'End');
});

test('a message request does not ring', async ({ browser, nodes }) => {
  const { url } = await nodes.start('open', OPEN);
  const cem = await observed(await openPage(browser, url));
  await start(cem, 'Cem');
  const stranger = await openPage(browser, await copyInviteLink(cem));
  // She calls before her new key has reached the node.
  const release = await holdRequests(stranger, '**/identity');
  await start(stranger, 'Stranger');
  const wasSilent = await watchSilence(cem);

  await press(stranger, 'Voice call');
  await stranger.getByRole('button', { name: 'End', exact: true }).waitFor();
  release();

  await stranger.getByText('It rings once they’ve accepted your message request.').waitFor();
  await openRequest(cem, 'Voice call');
  await lines(cem).waitFor();
  await expect(ringing(cem).or(cem.getByRole('button', { name: 'Join', exact: true }))).toBeHidden();
  await wasSilent();
});
