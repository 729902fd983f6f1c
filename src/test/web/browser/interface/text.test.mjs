import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chat } from '../screens/steps.mjs';
import { fenced, jumpButton, mentionMara, scrollUp, write } from '../screens/text.mjs';
import { swipe } from '../touch.mjs';
import { visit } from './visit.mjs';

const PHONE = { phone: true, reducedMotion: 'reduce' };

const lastMessage = page => page.locator('.message').last();

/** Sends what is in the composer. Returns its text, whether it is Markdown, and each mention's text and person. */
async function send(page) {
  const count = await page.locator('.message').count();
  await page.getByRole('button', { name: 'Send' }).click();
  await page.locator('.message').nth(count).waitFor();
  return page.evaluate(() => {
    const { text, markdown = false, mentions = [] } = window.parley.opened.value.messages.value.at(-1).content;
    return [text, markdown, ...mentions.map(({ start, end, person }) => `${text.slice(start, end)}=${person?.name}`)];
  });
}

test('Markdown becomes elements, never HTML, and each link shows where it leads', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    await write('**a _b_** <img src=x> [bank](https://evil.example) ~~https://c.example/d_e~~\n> f\n- g\n- h')(page);
    const row = lastMessage(page);
    await row.getByRole('blockquote').waitFor();

    assert.equal(await row.locator('strong em').textContent(), 'b');
    assert.deepEqual(await row.getByRole('listitem').allTextContents(), ['• g', '• h']);
    assert.equal(await row.locator('img').count(), 0);
    assert.deepEqual(await row.locator('a').evaluateAll(links => links.map(link => [link.textContent, link.href])), [
      ['https://evil.example', 'https://evil.example/'],
      ['https://c.example/d_e', 'https://c.example/d_e'],
    ]);
    await page.locator('.chat-row', { hasText: 'a b <img src=x>' }).waitFor();
  });
});

test('an emoji is large if it stands alone', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const sizeOf = async text => {
      const id = await write(text)(page);
      return page.locator(`[id="${id}"] .text`).evaluate(shown => parseFloat(getComputedStyle(shown).fontSize));
    };
    const usual = await sizeOf('Yes');

    assert.ok((await sizeOf('👍🏽')) > 2 * usual);
    assert.deepEqual([await sizeOf('Yes 👍'), await sizeOf('1')], [usual, usual]);
  });
});

test('a long code block folds, scrolls by itself, and is copied whole', async () => {
  await visit('', PHONE, async page => {
    await chat('Ada')(page);
    await page.evaluate(() => (navigator.clipboard.writeText = async text => void (window.copied = text)));
    const code = `${'wide '.repeat(40)}\n\n\n${'  *line*\n'.repeat(40)}end`;
    await write(fenced(code))(page);
    const row = lastMessage(page);
    await row.getByRole('button', { name: 'Copy code' }).click();
    assert.equal(await page.evaluate(() => window.copied), code);
    assert.doesNotMatch(await row.textContent(), /end/);

    await swipe(row.locator('code'), -100);
    await page.waitForFunction(() => document.querySelector('.code-block code').scrollLeft > 0);
    await row.getByRole('button', { name: 'Read more' }).press('Enter');
    await row.getByText('end').waitFor();
    assert.equal(await row.locator('code').textContent(), code);
  });
});

test('a mention shows the reader’s name for the person, and opens them', async () => {
  await visit('', {}, async page => {
    await chat('Rowing club')(page);
    await write('{mara}, ask {ken}')(page);
    const { mara, ken } = await page.evaluate(() => window.people);
    await page.locator('.mention.me', { hasText: `@${mara.name}` }).waitFor();
    assert.doesNotMatch(await page.locator('#parley').textContent(), /@you/);

    await lastMessage(page)
      .getByRole('button', { name: `@${ken.name}` })
      .click();
    await page.getByRole('dialog', { name: ken.name }).waitFor();
  });
});

test('an unread mention has a badge in the list, and a button that leads to it', async () => {
  await visit('', {}, async page => {
    await chat('Rowing club')(page);
    await scrollUp(page);
    await mentionMara(page);
    await page
      .locator('.chat-row', { hasText: 'Rowing club' })
      .getByRole('img', { name: 'You were mentioned' })
      .waitFor();

    await jumpButton(page).click();
    await page.locator('.message:focus', { hasText: 'can you cox?' }).waitFor();
  });
});

test('@ completes members by keyboard, and mentions survive typing around them, a draft and an edit', async () => {
  await visit('', {}, async page => {
    await chat('Rowing club')(page);
    const { keyboard } = page;
    const field = page.locator('#composer');
    await field.pressSequentially('@p');
    await page.getByRole('option', { name: 'Priya Nair', selected: true }).waitFor();
    await keyboard.press('ArrowDown');
    await keyboard.press('Enter');
    await keyboard.type('and @elis');
    await keyboard.press('Tab');
    await keyboard.type('@all mail@t');
    assert.equal(await page.getByRole('listbox').count(), 0);
    await keyboard.press('Home');
    await keyboard.type('@t');
    await page.getByRole('option', { name: 'Tom Becker' }).waitFor();
    await keyboard.press('Escape');
    await keyboard.type('😀 ');
    await chat('Ada')(page);
    await chat('Rowing club')(page);

    assert.deepEqual(await send(page), [
      '@t😀 @Piotr Nowak and @Élise Martin @all mail@t',
      false,
      '@Piotr Nowak=Piotr Nowak',
      '@Élise Martin=Élise Martin',
      '@all=undefined',
    ]);

    await field.press('ArrowUp');
    await page.locator('.mention-marks').waitFor();
    await keyboard.press('Control+Home');
    await keyboard.type('*Hi* \n');
    await lastMessage(page).locator('strong').waitFor();
    assert.deepEqual(await lastMessage(page).locator('.mention').allTextContents(), [
      '@Piotr Nowak',
      '@Élise Martin',
      '@all',
    ]);

    await field.pressSequentially('@tom\n');
    await keyboard.press('Backspace');
    await keyboard.press('Backspace');
    assert.deepEqual(await send(page), ['@Tom Becke', false], 'a changed name is no mention');
  });
});

test('a tap completes a name and leaves the focus in the field; only admins are offered @all', async () => {
  await visit('', PHONE, async page => {
    await chat('Rowing club')(page);
    await page.locator('#composer').pressSequentially('@a');
    await page.getByRole('option', { name: '@all' }).waitFor();
    await page.evaluate(() => {
      const { conversation } = window.parley.opened.value;
      conversation.value = { ...conversation.value, role: 'member' };
    });
    await page.getByRole('option', { name: '@all' }).waitFor({ state: 'detached' });
    await page.getByRole('option', { name: 'Diego Álvarez' }).tap();
    await page.locator('#composer:focus').waitFor();

    assert.deepEqual(await send(page), ['@Diego Álvarez ', false, '@Diego Álvarez=Diego Álvarez']);
  });
});

test('Ctrl+B, I and E wrap the selection, and Enter in an open code block makes a new line', async () => {
  await visit('', {}, async page => {
    await chat('Rowing club')(page);
    const { keyboard } = page;
    const field = page.locator('#composer');
    await field.pressSequentially('hello @tom\n');
    for (const key of ['a', 'b', 'i', 'i']) await keyboard.press(`Control+${key}`);
    assert.deepEqual(await send(page), ['**hello @Tom Becker** ', true, '@Tom Becker=Tom Becker']);

    await field.fill('a\nb');
    for (const key of ['a', 'e']) await keyboard.press(`Control+${key}`);
    assert.equal(await field.inputValue(), fenced('a\nb'));
    await keyboard.press('Control+z');
    assert.equal(await field.inputValue(), 'a\nb');

    await field.fill('');
    await keyboard.type(`${fenced('one\ntwo')}\n`);
    await page.locator('.own .code-block', { hasText: 'two' }).waitFor();
    assert.equal(await field.inputValue(), '');
  });
});
