import { chat } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';

test('the keyboard can search, switch chats, select a message and reply to it', async ({ visit }) => {
  await visit('', {}, async page => {
    await page.keyboard.press('/');
    await page.keyboard.type('tide');
    await page.locator('.chat-row', { has: page.locator('mark') }).click();
    await page.locator('.message:focus', { hasText: 'The tide table is in the group.' }).waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Alt+Shift+ArrowDown');
    await page.getByRole('heading', { name: 'Harbour crew' }).waitFor();
    await page.locator('#composer:focus').waitFor();
    await page.keyboard.press('Shift+ArrowUp');
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('r');
    await page.locator('.reply-bar', { hasText: 'Right.' }).waitFor();
    await page.keyboard.type('Fine.');
    await page.keyboard.press('Enter');
    await expect.poll(async () => (await calls(page)).join('\n')).toMatch(/send Fine\. [0-9a-f]{64}/);
  });
});

test('letters act on a message only while single keys are on, and its menu returns the focus', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    await page.evaluate(() => window.parley.change({ singleKeys: false }));
    await page.getByRole('group', { name: 'Messages' }).press('ArrowUp');
    const focused = page.locator('.message:focus', { hasText: 'Thanks, I will print it.' });
    await focused.press('r');
    await focused.press('Shift+F10');
    await page.getByRole('menu').press('Escape');
    await focused.waitFor();
    await expect(page.locator('.reply-bar')).toHaveCount(0);
    await page.keyboard.press('ArrowDown');
    await page.locator('#composer:focus').waitFor();
  });
});

test('in the empty composer, the up arrow with Ctrl, Meta or Alt selects no message', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Harbour crew')(page);
    const composer = page.locator('#composer:focus');
    for (const modifier of ['Control', 'Meta']) await composer.press(`${modifier}+ArrowUp`);
    await composer.press('Alt+ArrowUp');
    await page.locator('.chat-header', { hasText: 'Harbour crew' }).waitFor({ state: 'detached' });
    await composer.waitFor();
  });
});

const CLIPBOARD = { permissions: ['clipboard-read', 'clipboard-write'] };
const row = (page, text) => page.locator('.message', { hasText: text });
const composer = page => page.locator('#composer');

test('after a click on a message or beside it, every character goes to the composer', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    for (const text of ['no thanks', 'right', 'I agree', '/start', '?']) {
      await composer(page).fill('');
      await row(page, 'tide table').locator('.meta').click();
      await page.keyboard.type(text);
      await expect(composer(page)).toHaveValue(text);
    }
    const keys = {
      'a dead key': { key: 'Dead' },
      'an input method': { key: 'Process' },
      'AltGr on Windows': { key: '@', ctrlKey: true, altKey: true },
    };
    for (const [name, key] of Object.entries(keys)) {
      await page.locator('.date-line').last().click();
      await page.locator('.log:focus').dispatchEvent('keydown', key);
      await expect(composer(page), name).toBeFocused();
    }
  });
});

test('fields, Space on a button, Ctrl C and a selected message keep their keys, and N opens nothing', async ({
  visit,
}) => {
  await visit('', {}, async page => {
    await page.keyboard.press('n');
    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).press('Escape');
    await expect(page.locator('.idle')).toBeVisible();

    await chat('Ada')(page);
    await page.locator('#composer:focus').press('Shift+ArrowUp');
    await page.keyboard.press('x');
    await page.locator('.message:focus').waitFor();
    await row(page, 'tide table').locator('.meta').click();
    await page.keyboard.press('Control+c');
    await page.locator('.message:focus').waitFor();
    await page.locator('.chat-header').getByRole('button', { name: 'Chat options' }).press('Space');
    await page.getByRole('menu').press('x');
    await page.keyboard.press('Escape');
    await page.locator('#search').pressSequentially('ti');
    await expect(page.locator('#search')).toHaveValue('ti');
    await expect(composer(page)).toHaveValue('');
  });
});

test('a text or a file that is pasted outside of the composer goes to it', async ({ visit }) => {
  await visit('', CLIPBOARD, async page => {
    await chat('Ada')(page);
    await page.evaluate(() => navigator.clipboard.writeText('High water'));
    for (const keys of ['Control+v', 'Shift+Insert']) {
      await composer(page).fill('');
      await row(page, 'tide table').locator('.meta').click();
      await page.keyboard.press(keys);
      await expect(composer(page), keys).toHaveValue('High water');
    }

    await row(page, 'tide table').locator('.meta').click();
    await page.evaluate(() => {
      const clipboardData = new DataTransfer();
      clipboardData.items.add(new File(['6:40'], 'tides.txt'));
      document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    });
    await expect(page.locator('.attached > li')).toHaveText([/tides\.txt/]);
  });
});

test('the arrows in the search skip hidden rows', async ({ visit }) => {
  await visit('', {}, async page => {
    await page.locator('#search').fill('harbour');
    const first = page.locator('.search-results .chat-row').first();
    await first.waitFor();
    await page.evaluate(() => {
      const hidden = Object.assign(document.createElement('button'), { className: 'folder-row' });
      document.querySelector('.list-scroller > [hidden]').append(hidden);
    });
    await page.keyboard.press('ArrowDown');
    await expect(first).toBeFocused();
    await page.keyboard.press('ArrowUp');
    await expect(page.locator('#search')).toBeFocused();
  });
});

test('Enter sends a file that was just chosen', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    await page.locator('#composer:focus').waitFor();
    await attachByKeyboard(page);
    await page.keyboard.press('Enter');
    await row(page, 'tides.txt').waitFor();
  });
});

async function attachByKeyboard(page) {
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Enter');
  const chooser = page.waitForEvent('filechooser');
  await chooseByKeyboard(page, 'File');
  await (await chooser).setFiles({ name: 'tides.txt', mimeType: 'text/plain', buffer: Buffer.from('6:40') });
  await page.locator('.attached', { hasText: 'tides.txt' }).waitFor();
}

async function chooseByKeyboard(page, name) {
  const item = page.getByRole('menuitem', { name, exact: true });
  await item.waitFor();
  while (!(await item.evaluate(one => one.matches(':focus')))) await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
}

test('a bubble with a code block is as wide as its code needs', async ({ visit }) => {
  await visit('', { viewport: { width: 1280, height: 800 } }, async page => {
    await chat('Ada')(page);
    await composer(page).fill(`\`\`\`\n${'x'.repeat(80)}\n\`\`\``);
    await composer(page).press('Control+Enter');
    const code = page.locator('.code-block > code');
    await expect.poll(() => code.evaluate(one => one.scrollWidth - one.clientWidth)).toBe(0);
  });
});

test('a morning’s work at 1280 pixels by keyboard alone', async ({ visit }) => {
  await visit('', { viewport: { width: 1280, height: 800 }, ...CLIPBOARD }, async page => {
    const { keyboard } = page;
    const find = async words => {
      await keyboard.press('Control+k');
      await keyboard.type(words);
      await keyboard.press('Enter');
    };
    const send = async text => {
      await keyboard.type(text);
      await keyboard.press('Enter');
      await page.locator('.message.own', { hasText: text }).waitFor();
    };

    await find('harbour');
    await page.locator('[aria-label="Harbour crew"] #composer').waitFor();
    await send('Good morning');
    await keyboard.press('ArrowUp');
    await expect(composer(page)).toHaveValue('Good morning');
    await keyboard.type(', all');
    await keyboard.press('Enter');
    await row(page, 'Good morning, all').waitFor();
    await attachByKeyboard(page);
    await keyboard.press('Enter');
    await row(page, 'tides.txt').waitFor();

    await find('tide table is');
    const found = page.locator('.message:focus[data-marked=found]', { hasText: 'The tide table is in the group.' });
    await found.waitFor();
    await send('I have read it');
    await keyboard.press('Shift+ArrowUp');
    await keyboard.press('r');
    await page.locator('.reply-bar', { hasText: 'I have read it' }).waitFor();
    await send('Twice');

    await find('tide table is');
    await found.waitFor();
    await keyboard.press('Shift+F10');
    await chooseByKeyboard(page, 'Copy link');
    await page.getByText('Link copied').waitFor();
    await find('harbour');
    await page.locator('[aria-label="Harbour crew"] #composer').waitFor();
    await keyboard.press('Control+v');
    await expect(composer(page)).toHaveValue(/#chat=\w+&message=\w+$/);

    await keyboard.press('Control+/');
    await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).waitFor();
  });
});

test('a chat that is opened from the search no longer hides the list', ({ visit }) =>
  visit('', {}, async page => {
    await page.keyboard.press('Control+k');
    await page.keyboard.type('Harbour');

    await page.locator('.search-results .chat-row', { hasText: 'Harbour crew' }).first().click();

    await expect(page.locator('.chat-header')).toContainText('Harbour crew');
    await expect(page.getByRole('searchbox', { name: 'Search', exact: true })).toHaveValue('');
  }));
