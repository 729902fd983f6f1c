import {
  connect,
  end,
  failCapture,
  history,
  invite,
  joinable,
  ringing,
  six,
  start,
  startInClub,
} from '../screens/calls.mjs';
import { node } from '../screens/operator.mjs';
import { chat, goTo, press, see, steps } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';

const button = (scope, name) => scope.getByRole('button', { name, exact: true });
const actions = async page => (await calls(page)).filter(call => /^\w+Call\b/.test(call));
const unread = page => page.evaluate(() => window.parley.opened.value.conversation.value.unread);
const bar = page => page.getByRole('complementary', { name: 'Ongoing call' });

/** Records the tones of a tab. Without `mayPlay`, its audio contexts never start, as under the autoplay policy. */
const recordTones = (page, mayPlay = true) =>
  page.evaluate(mayPlay => {
    window.tones = [];
    if (!mayPlay) AudioContext.prototype.resume = () => new Promise(() => undefined);
    window.AudioBufferSourceNode = class extends AudioBufferSourceNode {
      start() {
        window.tones.push(this);
        super.start();
      }
    };
  }, mayPlay);

const tones = page =>
  page.evaluate(() =>
    window.tones
      .filter(({ context }) => context.state === 'running')
      .map(({ buffer }) => (buffer.getChannelData(0).some(sample => sample > 0.2) ? 'loud' : 'soft')),
  );

async function secondTab(page) {
  const tab = await page.context().newPage();
  await tab.goto(page.url());
  await tab.locator('.list').waitFor();
  await recordTones(tab);
  return tab;
}

test('the caller hears a ringback tone until the answer, and hanging up needs no confirmation', ({ visit }) =>
  visit('', {}, async page => {
    await recordTones(page);
    await steps(start('Ada', 'Voice call'), see('Calling…'))(page);
    await expect.poll(() => actions(page)).toEqual(['startCall false 📞 Voice call']);
    await expect.poll(() => tones(page)).toEqual(['soft']);

    await connect('ada')(page);
    await expect(page.getByRole('timer')).toHaveText(/^\d+:\d\d$/);
    await expect.poll(() => tones(page)).toEqual([]);

    await button(page, 'End').click();
    await expect(page.locator('.toast')).toHaveText('Call ended');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }));

for (const [label, action] of [
  ['Answer', 'joinCall true'],
  ['Answer without video', 'joinCall false'],
  ['Decline', 'declineCall'],
]) {
  test(`"${label}" ends the ringing`, ({ visit }) =>
    visit('', { phone: true }, async page => {
      await ringing(page);
      await button(page, label).tap();
      await expect.poll(() => actions(page)).toEqual([action]);
      await expect(page.getByRole('dialog', { name: /is calling/ })).toHaveCount(0);
    }));
}

test('keys and taps that were meant for the composer do not answer', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await steps(chat('Ada'), ringing, press('Decline'))(page);
    await page.clock.install({ time: 0 });
    await page.clock.pauseAt(Date.now());
    await invite('ada', 'Ada', 'ringing')(page);
    await button(page, 'Answer').waitFor();

    for (const key of ['a', 'Space', 'Enter', 'b']) {
      await page.keyboard.press(key);
      await page.clock.runFor(500);
    }
    await button(page, 'Answer').tap({ force: true });
    await page.clock.runFor(1000);
    await expect(button(page, 'Answer')).toBeEnabled();
    await page.keyboard.press('Enter');
    await expect.poll(() => actions(page)).toEqual(['declineCall']);

    await button(page, 'Answer').press('Enter');
    await expect.poll(() => actions(page)).toEqual(['declineCall', 'joinCall true']);
  }));

test('ringing marks nothing read, even while its screen is not loaded', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    await expect.poll(() => unread(page)).toBe(0);
    const held = [];
    await page.route(/incoming-call/, route => held.push(route));
    await invite('ada', 'Ada', 'ringing')(page);
    await expect(page.locator('.call-line')).toBeInViewport();
    await expect.poll(() => held.length).toBe(1);
    await held[0].continue();
    await expect(button(page, 'Decline')).toBeEnabled();
    await expect.poll(() => unread(page)).toBe(1);

    await button(page, 'Decline').click();
    await expect.poll(() => unread(page)).toBe(0);
  }));

test('one tab rings, a navigation keeps the screen, and Escape silences all tabs without declining', ({ visit }) =>
  visit('', {}, async blocked => {
    await recordTones(blocked, false);
    const tabs = [blocked, await secondTab(blocked), await secondTab(blocked)];
    for (const tab of tabs) await ringing(tab);
    const heard = async () => (await Promise.all(tabs.map(tones))).flat();
    await expect.poll(heard).toEqual(['loud']);

    await chat('Ada')(blocked);
    await expect(button(blocked, 'Answer')).toBeVisible();
    await blocked.keyboard.press('Escape');
    await expect.poll(heard).toEqual([]);
    await blocked.locator('.call-join button').click();
    await expect.poll(() => actions(blocked)).toEqual(['joinCall false']);
  }));

test('during a call, no tab rings loudly', ({ visit }) =>
  visit('', {}, async page => {
    await recordTones(page);
    await steps(startInClub, see('Waiting for others…'), ringing, see('Answering ends your current call'))(page);
    const other = await secondTab(page);
    await ringing(other);
    await expect.poll(() => Promise.all([page, other].map(tones))).toEqual([['soft'], []]);
  }));

test('the controls work with the keyboard', ({ visit }) =>
  visit('', {}, async page => {
    await start('Ada', 'Voice call')(page);
    for (const name of ['Mute', 'Share screen', 'Camera']) {
      await button(page, name).press('Space');
      await expect(button(page, name)).toHaveAttribute('aria-pressed', 'true');
      await expect(button(page, name)).toBeFocused();
    }
    await button(page, 'Flip').press('Enter');
    await button(page, 'Microphone and camera').press('Enter');
    await expect(page.getByLabel('Rear camera')).toBeChecked();
    await page.getByLabel('Built-in microphone').press('ArrowDown');
    await page.waitForFunction(() => window.parley.features.calls.current.value.media.devices.value[1].isSelected);
    await page.keyboard.press('Escape');
    await expect(button(page, 'Microphone and camera')).toBeFocused();

    await page.keyboard.press('Escape');
    const back = bar(page).getByRole('button', { name: 'Return to call' });
    await back.press('Enter');
    await button(page, 'Minimize call').press('Enter');
    await expect(back).toBeFocused();
  }));

test('a refused autoplay asks for a tap, and the sound goes on after Back', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await steps(start('Ada', 'Voice call'), see('Keep Parley on screen'))(page);
    await page.evaluate(() => {
      HTMLAudioElement.prototype.play = async () => {
        delete HTMLAudioElement.prototype.play;
        throw new DOMException('refused', 'NotAllowedError');
      };
      const audioStream = new AudioContext().createMediaStreamDestination().stream;
      window.parley.features.calls.current.value.connect(window.people.ada, { audioStream });
    });
    await button(page, 'Turn on sound').tap();
    await expect(button(page, 'Turn on sound')).toHaveCount(0);
    const audio = await page.locator('#parley > audio').elementHandle();

    await page.goBack();
    await button(page, 'Back').tap();
    await steps(chat('Rowing club'))(page);
    await expect(bar(page)).toBeInViewport();
    await expect.poll(() => audio.evaluate(({ isConnected, paused }) => isConnected && !paused)).toBe(true);

    await button(page, 'Video call').tap();
    await expect(page.getByRole('dialog').getByRole('heading')).toContainText('Ada');
  }));

test('a call holds a wake lock, defers the update, and asks before the tab closes', ({ visit }) =>
  visit('', {}, async page => {
    await page.evaluate(() => {
      window.wakeLocks = 0;
      navigator.wakeLock.request = async () => {
        window.wakeLocks++;
        return { release: async () => window.wakeLocks-- };
      };
      window.parley.update.value = () => undefined;
    });
    const state = () =>
      page.evaluate(() => ({
        locks: window.wakeLocks,
        asks: !dispatchEvent(new Event('beforeunload', { cancelable: true })),
      }));
    await steps(start('Ada'), press('Minimize call'))(page);
    await expect.poll(state).toEqual({ locks: 1, asks: true });
    await expect(button(page, 'Reload')).toHaveCount(0);
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
    await expect.poll(state).toEqual({ locks: 2, asks: true });

    await button(bar(page), 'End').click();
    await expect.poll(state).toEqual({ locks: 0, asks: false });
    await expect(button(page, 'Reload')).toBeVisible();
  }));

test('a call ends when its controls leave the page', ({ visit }) =>
  visit('', {}, async page => {
    await steps(start('Ada'), press('Minimize call'))(page);
    await page.evaluate(() => (window.parley.phase.value = 'failed'));
    await page.waitForFunction(() => window.parley.features.calls.current.value.phase.value === 'ended');
  }));

for (const video of ['camera', 'screen']) {
  test(`all six tiles and the controls fit a small phone, with a ${video}`, ({ visit }) =>
    visit('', { phone: true }, async page => {
      await six(video)(page);
      const tiles = page.getByRole('dialog').getByRole('listitem');
      await expect(tiles).toHaveText([
        /Ada.*Speaking/,
        /Ken/,
        /نور/,
        /Reconnecting/,
        /copied name.*Can’t connect/,
        'You',
      ]);
      await expect(tiles.nth(2).getByRole('img', { name: 'Muted' })).toBeVisible();
      await expect(tiles.nth(1).locator('video')).toHaveCSS('object-fit', video === 'screen' ? 'contain' : 'cover');
      for (const [width, height] of [
        [320, 568],
        [568, 320],
      ]) {
        await page.setViewportSize({ width, height });
        for (const part of [...(await tiles.all()), button(page, 'End')])
          await expect(part).toBeInViewport({ ratio: 0.99 });
      }
    }));
}

test('failures say what to do, also in a minimized call', ({ visit }) =>
  visit('', {}, async page => {
    await steps(start('Ada'), press('Minimize call'), failCapture('microphone', 'denied'))(page);
    await expect(page.getByRole('dialog').getByRole('alert')).toHaveText(/Allow it .* You can still listen/);
    await end({ reason: 'full' })(page);
    await expect(page.getByRole('dialog', { name: 'Call failed' })).toContainText('Up to 6 people');
    await button(page, 'OK').click();
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }));

test('a call is one line and no bubble, and joining a video call leaves the camera off', ({ visit }) =>
  visit('', {}, async page => {
    await history(page);
    await expect(page.locator('.call-line')).toHaveText([
      /Video call \(4:12\)/,
      /Missed call/,
      /No answer/,
      /declined/,
    ]);
    await expect(page.locator('.message', { hasText: '📞' })).toHaveCount(0);

    await joinable(page);
    await expect(page.locator('.call-join')).toContainText('Ken');
    await button(page.locator('.call-line'), 'Join').click();
    await expect.poll(() => actions(page)).toEqual(['joinCall false']);
    await expect(page.locator('.call-line button')).toHaveText('Return to call');
    await expect(page.locator('.call-join')).toHaveCount(0);
  }));

test('a switch relays all calls', ({ visit }) =>
  visit('', {}, async page => {
    await goTo({ at: 'settings', page: 'advanced' })(page);
    await page.getByRole('switch', { name: 'Always relay calls' }).click();
    await page.waitForFunction(() => window.parley.settings.value.relayCalls);
  }));

test('the test of the relay names each path, and what to do', ({ visit }) =>
  visit('#operator', {}, async page => {
    await node('well')(page);
    const udp = { transport: 'udp', port: 3478, works: false };
    for (const [paths, text] of [
      [[], /has no relay/],
      [[udp], /parley doctor.*3478.No connection/],
      [[udp, { transport: 'tcp', port: 443, works: true }], /Open the relay’s UDP port.*443.Works/],
      [[{ ...udp, works: true }], /through the relay work/],
    ]) {
      await page.evaluate(paths => (window.parley.features.calls.relayPaths = paths), paths);
      await press('Test calls')(page);
      await expect(page.getByRole('dialog')).toContainText(text);
      await button(page, 'Close').click();
    }
  }));

test('calling a group asks first, even a small one', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Rowing club')(page);
    await page.evaluate(() => {
      const { members } = window.parley.opened.value;
      members.value = members.value.slice(0, 2);
    });
    await press('Voice call')(page);
    const question = page.getByRole('dialog', { name: 'Call this group?' });
    await button(question, 'Cancel').click();
    await expect.poll(() => actions(page)).toEqual([]);

    await press('Voice call')(page);
    await button(question, 'Voice call').click();

    await expect.poll(() => actions(page)).toEqual(['startCall false 📞 Voice call']);
  }));

test('the call shows how many chats are unread, and a shared screen can fill the display', ({ visit }) =>
  visit('', {}, async page => {
    await steps(start('Ada'), connect('ada', { video: 'screen' }))(page);
    await page.getByRole('img', { name: /^Unread chats: \d/ }).waitFor();

    await press('Full screen')(page);

    await page.waitForFunction(() => document.fullscreenElement?.localName === 'video');
  }));
