import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chat } from '../screens/steps.mjs';
import { calls, visit } from './visit.mjs';

test('the delivery state is shown as text below the user’s last message', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    await page.keyboard.type('See you at the pier');
    await page.keyboard.press('Enter');
    const last = page.locator('.message').last();
    await last.getByText('· Sent').waitFor();
    const deliver = state => page.evaluate(next => window.parley.deliver(window.parley.opened.value.id, next), state);
    await deliver({ state: 'waiting', offline: false });
    await last.getByText('· Sending…').waitFor();
    await deliver({ state: 'on_nodes', nodes: 3 });
    await last.getByText('· On 3 nodes').waitFor();
    assert.equal(await page.locator('.meta', { hasText: 'Read' }).count(), 0, 'the others keep silent');
  });
});

test('messages that are typed faster than they are stored stay separate, and failed ones return to the composer', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    await page.evaluate(() => {
      const open = window.parley.opened.value;
      const { send } = open;
      const stored = new Promise(resolve => (window.store = resolve));
      open.send = draft =>
        stored.then(() => (draft.text.startsWith('bad') ? Promise.reject(new Error('disk full')) : send(draft)));
    });
    await page.locator('#composer:focus').waitFor();

    await page.keyboard.type('ok\nyes\nbad 1\nbad 2\nno\nso');
    assert.equal(await page.locator('#composer').inputValue(), 'so');
    await page.evaluate(() => window.store());

    await page.locator('.own .text').getByText('no', { exact: true }).waitFor();
    assert.deepEqual(await calls(page), ['send ok', 'send yes', 'send no']);
    assert.equal(await page.locator('#composer').inputValue(), 'bad 1\nbad 2\nso');
    await page.locator('.composer .error-message').waitFor();
  });
});

test('offline, a message waits and the page says so', async () => {
  await visit('', { phone: true }, async page => {
    await page.evaluate(
      () => (window.parley.connection.value = { ...window.parley.connection.value, state: 'offline' }),
    );
    await page.getByText('Offline. You can read and write; it is sent later.').waitFor();
    await chat('Ada')(page);
    await page.locator('#composer').fill('On my way');
    await page.getByRole('button', { name: 'Send' }).click();
    await page.getByText('Waiting for connection').waitFor();
  });
});

test('on a touch screen Send leaves the focus in the text field, and there is no setting for Enter', async () => {
  await visit('', { phone: true }, async page => {
    await chat('Ada')(page);
    await page.locator('#composer').fill('On my way');
    await page.locator('#composer').evaluate(field => field.addEventListener('blur', () => (window.blurred = true)));
    await page.getByRole('button', { name: 'Send' }).tap();
    await page.locator('.own', { hasText: 'On my way' }).waitFor();
    assert.deepEqual(await page.evaluate(() => [document.activeElement.id, window.blurred]), ['composer', undefined]);

    await page.goBack();
    await page.getByRole('button', { name: 'Settings' }).click();
    await page.getByRole('checkbox', { name: 'Tell others what I have read' }).waitFor();
    assert.equal(await page.getByRole('checkbox', { name: 'Enter sends' }).count(), 0);
  });
});

test('a message is found within its conversation', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    await page.getByRole('button', { name: 'Find in this conversation' }).click();
    await page.locator('.find input:focus').fill('TIDE');
    await page.locator('.find .chat-row', { hasText: 'The tide table is in the group.' }).click();
    await page.locator('.message:focus', { hasText: 'The tide table is in the group.' }).waitFor();
  });
});

test('markup, disguised links and reversed text stay text', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const write = text =>
      page.evaluate(words => window.parley.arrive(window.people.ada, window.parley.opened.value.id, words), text);
    const last = page.locator('.message .text').last();
    for (const text of [
      '<img src=x onerror=alert(1)>',
      'https://example.org@198.51.100.7/',
      'javascript:alert(1)',
      '\u202ehttps://example.org',
    ]) {
      await write(text);
      await last.getByText(text.replace('\u202e', ''), { exact: false }).waitFor();
      assert.equal(await last.textContent(), text);
    }
    assert.equal(await last.locator('img').count(), 0);
    assert.equal(await page.locator('a[href*="198.51"], a[href^="javascript"]').count(), 0);
    await write('https://аррle.com/login');
    const link = last.locator('a');
    await link.waitFor();
    assert.equal(await link.textContent(), 'https://xn--le-6kc8da.com/login');
    assert.equal(await link.getAttribute('rel'), 'noopener noreferrer');
  });
});
