// Fingers on a touch screen, as Chromium's own input: the page gets the same events as on a phone.

/** Puts a finger on the middle of an element, runs `gesture` with a function that moves it, and lifts it. */
async function touch(locator, gesture) {
  await locator.scrollIntoViewIfNeeded();
  const box = await locator.boundingBox();
  const start = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  const devtools = await locator.page().context().newCDPSession(locator.page());
  const send = (type, ...touchPoints) => devtools.send('Input.dispatchTouchEvent', { type, touchPoints });
  await send('touchStart', start);
  await gesture((x, y) => send('touchMove', { x: start.x + x, y: start.y + y }));
  await send('touchEnd');
  await devtools.detach();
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
