// The chat in a frame leaves the keyboard to the host's page, and marks as read only what is on the screen.
import { CALL_FLAGS } from '../support/calls.mjs';
import { expect } from '../support/expect.mjs';
import { independentTests, test } from '../support/fixtures.ts';
import { Portal } from '../support/portal.mjs';
import { press, row, sees } from '../support/user.mjs';

independentTests({ flags: CALL_FLAGS });

let portal;
test.beforeAll(async ({ nodes }) => void (portal = await Portal.start(nodes, 'school')));

/** Creates a user, and a group with these unread texts. Returns the link to the group. */
async function linkFor(id, ...texts) {
  await portal.put(id, id);
  const group = await portal.group('Class 5b', { [id]: 'member' }, `${id} ${texts}`);
  for (const text of texts) await portal.post(group, text);
  return portal.link(group);
}

/** Opens a page of the host with a focused field, and far below it a frame with the chat. */
async function hostPage(browser, id, link, options) {
  const page = await portal.open(browser, id, options);
  await page.goto(`${portal.origin}/login`);
  await page.setContent(`<!doctype html>
    <input aria-label="Phone" style="position: fixed; top: 0">
    <iframe style="display: block; margin-top: 2000px; width: 100%; height: 600px; border: 0"></iframe>`);
  const field = page.getByLabel('Phone');
  await field.click();
  await navigateFrame(page, link);
  return { page, field, frame: page.frameLocator('iframe') };
}

const navigateFrame = (page, link) => page.locator('iframe').evaluate((frame, src) => void (frame.src = src), link);

const scrollToFrame = page => page.locator('iframe').evaluate(frame => frame.scrollIntoView());

/** Gives the frame's pending effects and observers the chance to run. */
const effects = page =>
  page.evaluate(async () => {
    for (let i = 0; i < 10; i++) await new Promise(requestAnimationFrame);
  });

async function expectKeysIn(field) {
  const page = field.page();
  await effects(page);
  const before = await field.inputValue();
  await page.keyboard.type('123');
  await expect(field).toHaveValue(`${before}123`);
}

for (const phone of [false, true])
  test(`a frame that loads leaves the focus in the host’s field ${phone ? 'on a phone' : 'on a computer'}`, async ({
    browser,
  }) => {
    const id = phone ? 'anna' : 'ben';
    const { field, frame } = await hostPage(browser, id, await linkFor(id, 'Hello'), { phone });

    await sees(frame, 'Hello');

    await expectKeysIn(field);
  });

test('a frame moves the focus only between the user’s entering and leaving it', async ({ browser }) => {
  const [link, other] = [await linkFor('cleo', 'Hello'), await linkFor('cleo', 'Welcome')];
  const { page, field, frame } = await hostPage(browser, 'cleo', link);
  const composer = frame.locator('#composer');
  await sees(frame, 'Hello');

  await page.keyboard.press('Tab');
  await page.keyboard.type('Hi');
  await expect(composer).toHaveValue('Hi');

  await field.click();
  await navigateFrame(page, other);
  await sees(frame, 'Welcome');
  await expectKeysIn(field);

  await scrollToFrame(page);
  // This button prevents the default action of a press, which is to focus the frame.
  await frame.locator('.composer').getByRole('button', { name: 'Emoji' }).click();
  await expect(frame.locator('dialog input')).toBeFocused();
});

test('a call that rings and ends leaves the focus in the host’s field', async ({ browser }) => {
  const [dan, eve] = [await portal.put('dan', 'Dan'), await portal.put('eve', 'Eve')];
  const { page, field, frame } = await hostPage(browser, 'dan', await portal.link(eve));
  const caller = await portal.open(browser, 'eve');
  await caller.goto(await portal.link(dan));
  await caller.getByRole('heading', { name: 'Dan' }).waitFor();
  const answer = frame.getByRole('button', { name: 'Answer', exact: true });
  await scrollToFrame(page);

  for (const isInFrameAtFirst of [false, true]) {
    if (isInFrameAtFirst) await frame.locator('#composer').click();
    await press(caller, 'Video call');
    await answer.waitFor();
    if (isInFrameAtFirst) await field.click();
    await expectKeysIn(field);

    await press(caller, 'End');
    await answer.waitFor({ state: 'detached' });
    await expectKeysIn(field);
  }
});

for (const phone of [false, true])
  test(`only messages in the host’s viewport are read ${phone ? 'on a phone' : 'on a computer'}`, async ({
    browser,
  }) => {
    const id = phone ? 'finn' : 'gina';
    const link = await linkFor(id, 'First', `Second${'\n.'.repeat(4)}`, 'Third');
    const { page, field, frame } = await hostPage(browser, id, link, { phone });
    await sees(frame, 'Third');
    await effects(page);
    await field.focus();

    const second = await row(frame, 'Second').boundingBox();
    await page.evaluate(y => scrollBy(0, y - innerHeight), second.y + second.height / 2);
    await expect.poll(() => portal.unread(id)).toBe(1);

    await scrollToFrame(page);
    await expect.poll(() => portal.unread(id)).toBe(0);
    await expect(field).toBeFocused();
  });
