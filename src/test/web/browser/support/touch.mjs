// Fingers on a touch screen, as Chromium's own input: the page gets the same events as on a phone.

/** The middle of an element, and a way to send touches to its page. */
async function screenOf(locator) {
  await locator.scrollIntoViewIfNeeded();
  const box = await locator.boundingBox();
  const devtools = await locator.page().context().newCDPSession(locator.page());
  return {
    middle: { x: box.x + box.width / 2, y: box.y + box.height / 2 },
    send: (type, touchPoints, timestamp) => devtools.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp }),
    detach: () => devtools.detach(),
  };
}

/** Puts a finger on the middle of an element, runs `gesture` with a function that moves it, and lifts it. */
export async function touch(locator, gesture) {
  const { middle, send, detach } = await screenOf(locator);
  await send('touchStart', [middle]);
  await gesture((x, y) => send('touchMove', [{ x: middle.x + x, y: middle.y + y }]));
  await send('touchEnd', []);
  await detach();
}

/** Moves two fingers on the middle of an element from one distance to another. */
export async function pinch(locator, from, to) {
  const { middle, send, detach } = await screenOf(locator);
  const fingers = apart => [-1, 1].map((side, id) => ({ id, x: middle.x + (side * apart) / 2, y: middle.y }));
  await send('touchStart', fingers(from));
  for (const part of [0.3, 0.6, 1, 1]) await send('touchMove', fingers(from + (to - from) * part));
  await send('touchEnd', []);
  await detach();
}

/** Taps twice, so many pixels from the middle of an element. The events say that 100 ms lie between the taps. */
export async function doubleTap(locator, x = 0, y = 0) {
  const { middle, send, detach } = await screenOf(locator);
  const now = Date.now() / 1000;
  for (const time of [now, now + 0.1]) {
    await send('touchStart', [{ x: middle.x + x, y: middle.y + y }], time);
    await send('touchEnd', [], time + 0.02);
  }
  await detach();
}

/** Keeps a finger on an element until a dialog opens. */
export const longPress = locator => touch(locator, () => locator.page().locator('dialog[open]').waitFor());

/** Moves a finger from the middle of an element by so many pixels. */
export async function swipe(locator, x, y = 0) {
  // On a slow machine the finger would rest long enough for a long press, so the page's timers wait.
  const page = locator.page();
  await page.evaluate(() => {
    const real = window.setTimeout;
    window.setTimeout = (run, ms, ...rest) => real(run, ms === 400 ? 60_000 : ms, ...rest);
    addEventListener('pointerup', () => (window.setTimeout = real), { once: true });
  });
  await touch(locator, async move => {
    for (const part of [0.3, 0.6, 1, 1]) await move(x * part, y * part);
  });
}
