// Two browsers on two nodes and a terminal change their messages, and all see the same.
import assert from 'node:assert/strict';
import { parleyWith } from '../../support/nodes.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import {
  choose,
  confirm,
  copyInviteLink,
  createGroup,
  linkAt,
  openPage,
  openRequest,
  press,
  remove,
  row,
  sees,
  start,
  write,
} from '../support/user.mjs';

/** A user of the first node in a terminal. `run` returns the JSON lines of a `parley chat` command. */
async function terminalUser(twoNodes, name) {
  const parley = async (...words) => {
    const variables = { PARLEY_PASSPHRASE: 'secret' };
    return (await parleyWith({ variables }, ...words, '--key', 'key')).split('\n').filter(Boolean);
  };
  const run = async (...words) =>
    (await parley('chat', ...words, '--json', '--node', twoNodes.url)).map(line => JSON.parse(line));
  const [address] = await parley('key', 'new', '--light');
  await run('name', name);
  return { address, run };
}

const reaction = (page, text, name) => row(page, text).getByRole('button', { name, exact: true }).waitFor();
const isSent = (page, text) =>
  row(page, text)
    .getByRole('img', { name: /^(Sent|Read)/ })
    .waitFor();

async function edit(page, text, to) {
  await choose(page, text, 'Edit');
  await page.waitForFunction(text => document.getElementById('composer').value.includes(text), text);
  await page.locator('#composer').fill(to);
  await page.keyboard.press('Enter');
}

async function forward(page, text, to) {
  await choose(page, text, 'Forward');
  for (const name of to) await page.getByRole('checkbox', { name }).check();
  await confirm(page, /^Forward/);
}

async function mention(page, name, text) {
  await page.locator('#composer').pressSequentially(`@${name[0]}`);
  await page.getByRole('option', { name }).click();
  await page.keyboard.insertText(text);
  await page.keyboard.press('Enter');
}

async function openChat(page, name) {
  await page.locator('.list-pane .chat-row', { has: page.locator('.chat-row-title', { hasText: name }) }).click();
  await page.getByRole('heading', { name }).first().waitFor();
}

async function setTimer(page, name) {
  if (!(await page.locator('.details-pane > *').count()))
    await page.getByRole('button', { name: 'Chat details' }).last().click();
  await press(page, /^Disappearing messages/);
  await page.getByRole('radio', { name }).check();
  await confirm(page, 'Save');
}

test('browsers and a terminal react, edit, delete, mention, format, forward and let messages disappear', async ({
  browser,
  twoNodes,
}) => {
  const meet = async () => {
    const ada = await openPage(browser, twoNodes.url);
    await start(ada, 'Ada');
    const invitation = await copyInviteLink(ada);
    const ken = await openPage(browser, linkAt(twoNodes.elsewhere, invitation));
    await start(ken, 'Ken');
    await write(ken, 'Hello');
    await openRequest(ada, 'Hello');
    await press(ada, 'Accept');
    await createGroup(ada, 'Crew', 'Ken');
    return [ada, ken, /0x[0-9a-f]{40}/.exec(invitation)[0]];
  };
  const [tom, [ada, ken, adaAddress]] = await Promise.all([terminalUser(twoNodes, 'Tom'), meet()]);
  const both = step => Promise.all([step(ada), step(ken)]);
  await ada.getByRole('button', { name: 'Chat details' }).last().click();
  await press(ada, 'Add');
  await ada
    .getByRole('dialog')
    .getByLabel(/invite link/)
    .fill(tom.address);
  await confirm(ada, /^Add 1/);
  const crew = await ada.evaluate(() => history.state.route.chat);
  await openChat(ken, 'Crew');

  // Mentions and formatting.
  await mention(ada, 'Ken', 'bring the **rope**');
  await mention(ken, 'Tom', 'is it `dock 3`?');
  await row(ken, 'rope').locator('.mention.me').waitFor();
  await row(ken, 'rope').locator('strong').waitFor();
  await row(ada, 'dock 3').locator('code').waitFor();
  await Promise.all([write(ada, 'At sevn'), write(ken, 'Ten minuets')]);
  await Promise.all([write(ada, 'Wrong chat'), write(ken, 'Never mind')]);
  await Promise.all([sees(ken, 'Wrong chat'), sees(ada, 'Never mind')]);
  const [rope, dock] = [await row(ken, 'rope').getAttribute('id'), await row(ada, 'dock 3').getAttribute('id')];
  const [{ id: answer }] = await tom.run('send', crew, `@${adaAddress} says *dock 2*`, '--reply', dock);
  await row(ada, 'dock 2').locator('.mention.me').waitFor();
  await row(ken, 'dock 2').locator('.quote', { hasText: 'dock 3' }).waitFor();

  // All three change messages while Ken is offline.
  await ken.context().setOffline(true);
  const change = async (page, emoji, theirs, typo, right, regret) => {
    await choose(page, theirs, emoji);
    await choose(page, 'dock 2', '🙏');
    await edit(page, typo, right);
    await remove(page, regret);
    await row(page, right).getByText('edited').waitFor();
    await row(page, regret).waitFor({ state: 'detached' });
  };
  await Promise.all([
    change(ada, '😂', 'dock 3', 'At sevn', 'At seven', 'Wrong chat'),
    change(ken, '👍', 'rope', 'Ten minuets', 'Ten minutes', 'Never mind'),
    tom.run('react', crew, rope, ':+1:').then(() => tom.run('edit', crew, answer, 'It is *dock 2*, by the crane')),
  ]);
  await ken.context().setOffline(false);
  await both(async page => {
    await reaction(page, 'rope', '👍 2');
    await reaction(page, 'dock 3', '😂 1');
    await reaction(page, 'by the crane', '🙏 2');
    for (const text of ['At seven', 'Ten minutes', 'by the crane']) await row(page, text).getByText('edited').waitFor();
    await page.locator('.message', { hasText: 'Message deleted' }).nth(1).waitFor();
    await expect(page.locator('body')).not.toHaveText(/sevn|minuets|Wrong chat|Never mind/);
  });
  const read = await tom.run('read', crew);
  const find = id => read.find(({ msg_id }) => msg_id === id);
  assert.deepEqual(find(rope).reactions, [{ emoji: '👍', count: 2, own: true }]);
  assert.deepEqual(find(answer).reactions, [{ emoji: '🙏', count: 2, own: false }]);
  assert.ok(find(rope).markdown && find(dock).mentions_you);
  assert.deepEqual(
    read
      .filter(one => one.edited_ts)
      .map(({ text }) => text)
      .sort(),
    ['At seven', 'It is *dock 2*, by the crane', 'Ten minutes'],
  );
  // The node has erased the deleted messages before the terminal came for them.
  assert.doesNotMatch(JSON.stringify(read), /Wrong chat|Never mind/);
  assert.ok(!read.some(one => one.missing_before));

  // The terminal deletes, and the pages forward.
  await tom.run('delete', crew, answer);
  await both(page => page.locator('.message', { hasText: 'Message deleted' }).nth(2).waitFor());
  await forward(ken, 'At seven', ['Ada']);
  await forward(ada, 'Ten minutes', ['Ken', 'Tom']);
  await openChat(ken, 'Ada');
  await row(ken, 'Ten minutes').getByText('Forwarded').waitFor();
  await openChat(ada, 'Tom');

  // The terminal sets a timer, and the page ends it.
  await tom.run('timer', adaAddress, '1s');
  await ada.locator('.event-line', { hasText: 'disappear' }).waitFor();
  await tom.run('send', adaAddress, 'Code 4711');
  await write(ada, 'Code 0815');
  await setTimer(ada, 'Off');
  await write(ada, 'This stays');
  await isSent(ada, 'This stays');
  await ada.waitForFunction(() => !document.body.textContent.includes('Code '));

  // A page's shortest timer is 30 seconds, so the clock is moved.
  const [atTom] = await Promise.all([
    tom.run('read', adaAddress),
    setTimer(ken, /^30 sec/).then(() => write(ken, 'Gate 1234')),
  ]);
  const texts = atTom.filter(({ text }) => text).map(({ text, forwarded }) => (forwarded ? 'forwarded' : text));
  assert.deepEqual(texts, ['forwarded', 'This stays']);
  await openChat(ada, 'Ken');
  await row(ada, 'At seven').getByText('Forwarded').waitFor();
  await row(ada, 'Gate 1234').getByRole('img', { name: 'Disappearing message' }).waitFor();
  await both(async page => {
    // Any response of the node would correct the clock.
    await page.route('**', route => (route.request().resourceType() === 'fetch' ? route.abort() : route.fallback()));
    await page.clock.setSystemTime(Date.now() + 31_000);
    await page.reload();
    await sees(page, 'At seven');
    // Not retried: an expired message must not show even for a moment.
    const shown = await page.locator('body').textContent();
    assert.doesNotMatch(shown, /Gate 1234|missing/);
  });
});
