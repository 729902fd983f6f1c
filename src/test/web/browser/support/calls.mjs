// What a user does in a call, and what the browser's WebRTC statistics say about it.
import { expect } from './expect.mjs';
import { chatRow, joinAndMessageInviter, newGroup, openPage, press } from './user.mjs';

export const CALL_FLAGS = ['--allow-loopback-in-peer-connection'];

/** Runs in a page, and records its connections and its captured tracks. */
export function observeWebRtc() {
  if (window.connections || !navigator.mediaDevices) return;
  [window.connections, window.capturedTracks] = [[], []];
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(configuration) {
      super(configuration);
      window.connections.push(this);
    }
  };
  const capture = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
  navigator.mediaDevices.getUserMedia = async constraints => {
    const stream = await capture(constraints);
    window.capturedTracks.push(...stream.getTracks());
    return stream;
  };
}

/** Runs in a page, and returns what each open connection has received, and by which path. */
export function readStatistics() {
  const open = window.connections.filter(({ signalingState }) => signalingState !== 'closed');
  return Promise.all(
    open.map(async connection => {
      const report = await connection.getStats();
      const all = [...report.values()];
      const inbound = wanted => all.find(({ type, kind }) => type === 'inbound-rtp' && kind === wanted);
      const pair = report.get(all.find(({ type }) => type === 'transport')?.selectedCandidatePairId);
      const local = report.get(pair?.localCandidateId);
      return {
        frames: inbound('video')?.framesDecoded ?? 0,
        width: inbound('video')?.frameWidth,
        energy: inbound('audio')?.totalAudioEnergy ?? 0,
        path: local && (local.relayProtocol ? `relay ${local.relayProtocol}` : 'direct'),
      };
    }),
  );
}

export async function observed(page) {
  await page.context().addInitScript(observeWebRtc);
  await page.evaluate(observeWebRtc);
  return page;
}

export const statistics = page => page.evaluate(readStatistics);

/** More than the noise of a decoder that gets silence. */
const AUDIBLE_ENERGY = 0.001;

/** Waits until so many connections have each brought new sound, and so many new frames. */
export async function receives(page, { audio = 1, video = 0 } = {}) {
  await expect.poll(async () => (await statistics(page)).length).toBeGreaterThanOrEqual(Math.max(audio, video));
  const before = await statistics(page);
  const growth = async () => {
    const now = await statistics(page);
    const count = (name, least) => now.filter((one, i) => one[name] - (before[i]?.[name] ?? 0) > least).length;
    return { audio: count('energy', AUDIBLE_ENERGY), video: count('frames', 2) };
  };
  await expect.poll(growth).toEqual({ audio, video });
}

/** Waits until a page has closed its connections, and released the microphone and the camera. */
export async function hasHungUp(page) {
  await hasConnections(page, 0);
  await page.waitForFunction(() => window.capturedTracks.every(({ readyState }) => readyState === 'ended'));
}

export async function videoCall(caller, callee) {
  await press(caller, 'Video call');
  await press(callee, 'Answer');
  for (const page of [caller, callee]) await receives(page, { video: 1 });
}

export async function callGroup(page, kind) {
  await press(page, kind);
  await press(page.getByRole('dialog', { name: 'Call this group?' }), kind);
}

export async function hangUp(page, other) {
  await press(page, 'End');
  await Promise.all([page, other].map(hasHungUp));
}

/** Advances a page's monotonic clock. */
export const skipTime = (page, ms) =>
  page.evaluate(ms => {
    const now = performance.now.bind(performance);
    performance.now = () => now() + ms;
  }, ms);

/** Switches "Always relay calls", and returns to the open chat. */
export async function switchRelay(page) {
  const chat = await page.locator('.chat-header h1 .name').textContent();
  await press(page, 'Settings');
  await press(page, 'Advanced');
  await page.getByRole('switch', { name: 'Always relay calls' }).click();
  await chatRow(page, chat).first().click();
}

/** Founds a club. Returns its admin's page, and the fragment of its link. */
export async function foundClub(browser, firstLink, options) {
  const page = await observed(await openPage(browser, firstLink, options));
  await page.getByLabel('Your name').fill('Ada');
  await page.getByLabel('Name of your club, family or company').fill('Riverside');
  await press(page, 'Continue');
  await page.getByRole('button', { name: 'Invite people' }).first().click();
  await press(page, 'Copy link');
  await page.getByText('Link copied').waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press('Escape');
  return [page, new URL(link).hash];
}

/** Returns the page of a new member, which shows the dialog with the admin. */
export async function joinClub(browser, link, name, options) {
  const page = await observed(await openPage(browser, link, options));
  await joinAndMessageInviter(page, name);
  return page;
}

/** Returns the pages of a club's admin and of these members, who alternate between the nodes. All show their group. */
export async function committee(browser, nodes, names, options) {
  const [admin, fragment] = await foundClub(browser, nodes[0].firstLink);
  const members = [];
  for (const [i, name] of names.entries())
    members.push(await joinClub(browser, nodes[i % nodes.length].url + fragment, name));
  await press(admin, 'New chat');
  await newGroup(admin, 'Committee', { members: names, ...options });
  for (const page of members) await chatRow(page, 'Committee').click();
  return [admin, ...members];
}

export const joinCall = page =>
  page
    .getByRole('group', { name: 'Ongoing call' })
    .getByRole('button', { name: /^(Join|Move call here)$/ })
    .click();

export const hasConnections = (page, count) => expect.poll(() => statistics(page)).toHaveLength(count);

/** Delays a page's requests until the returned function is called. */
export async function holdRequests(page, pattern) {
  let release;
  const released = new Promise(resolve => (release = resolve));
  await page.route(pattern, route => released.then(() => route.continue()));
  return release;
}

export const holdMessages = page => holdRequests(page, '**/messages');
