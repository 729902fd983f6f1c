import assert from 'node:assert/strict';
import { chat } from '../screens/steps.mjs';
import { fenced, jumpButton, mentionMara, scrollUp, write } from '../screens/text.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { swipe } from '../support/touch.mjs';

const PHONE = { phone: true };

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

test('Markdown becomes elements, never HTML, and each link shows where it leads', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    await write('**a _b_** <img src=x> [bank](https://evil.example) ~~https://c.example/d_e~~\n> f\n- g\n- h')(page);
    const row = lastMessage(page);
    await row.getByRole('blockquote').waitFor();

    await expect(row.locator('strong em')).toHaveText('b');
    await expect(row.getByRole('listitem')).toHaveText(['• g', '• h']);
    await expect(row.locator('img')).toHaveCount(0);
    await expect
      .poll(() => row.locator('a').evaluateAll(links => links.map(link => [link.textContent, link.href])))
      .toStrictEqual([
        ['https://evil.example', 'https://evil.example/'],
        ['https://c.example/d_e', 'https://c.example/d_e'],
      ]);
    await page.locator('.chat-row', { hasText: 'a b <img src=x>' }).waitFor();
  });
});

test('an emoji is large if it stands alone', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const sizeOf = async text => {
      const id = await write(text)(page);
      return page.locator(`[id="${id}"] .text`).evaluate(shown => parseFloat(getComputedStyle(shown).fontSize));
    };
    const usual = await sizeOf('Yes');

    const alone = await sizeOf('👍🏽');
    assert.ok(alone > 2 * usual);
    const others = [await sizeOf('Yes 👍'), await sizeOf('1')];
    assert.deepEqual(others, [usual, usual]);
  });
});

test('a long code block folds, scrolls by itself, and is copied whole', async ({ visit }) => {
  await visit('', PHONE, async page => {
    await chat('Ada')(page);
    await page.evaluate(() => (navigator.clipboard.writeText = async text => void (window.copied = text)));
    const code = `${'wide '.repeat(40)}\n\n\n${'  *line*\n'.repeat(40)}end`;
    await write(fenced(code))(page);
    const row = lastMessage(page);
    await row.getByRole('button', { name: 'Copy code' }).click();
    await expect.poll(() => page.evaluate(() => window.copied)).toBe(code);
    await expect(row).not.toHaveText(/end/);

    await swipe(row.locator('code'), -100);
    await page.waitForFunction(() => document.querySelector('.code-block code').scrollLeft > 0);
    await row.getByRole('button', { name: 'Read more' }).press('Enter');
    await row.getByText('end').waitFor();
    await expect(row.locator('code')).toHaveJSProperty('textContent', code);
  });
});

test('a mention shows the reader’s name for the person, and opens them', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Rowing club')(page);
    await write('{mara}, ask {ken}')(page);
    const { mara, ken } = await page.evaluate(() => window.people);
    await page.locator('.mention.me', { hasText: `@${mara.name}` }).waitFor();
    const shown = await page.locator('#parley').textContent();
    assert.doesNotMatch(shown, /@you/);

    await lastMessage(page)
      .getByRole('button', { name: `@${ken.name}` })
      .click();
    await page.getByRole('dialog', { name: ken.name }).waitFor();
  });
});

test('an unread mention has a badge in the list, and a button that leads to it', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Rowing club')(page);
    await scrollUp(page);
    await mentionMara(page);
    await page
      .locator('.chat-row', { hasText: 'Rowing club' })
      .getByRole('img', { name: 'Someone mentioned or replied to you' })
      .waitFor();

    await jumpButton(page).click();
    await page.locator('.message:focus', { hasText: 'can you cox?' }).waitFor();
  });
});

test('@ completes members by keyboard, and mentions survive typing around them, a draft and an edit', async ({
  visit,
}) => {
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
    await expect(page.getByRole('listbox')).toHaveCount(0);
    await keyboard.press('Home');
    await keyboard.type('@t');
    await page.getByRole('option', { name: 'Tom Becker' }).waitFor();
    await keyboard.press('Escape');
    await keyboard.type('😀 ');
    await chat('Ada')(page);
    await chat('Rowing club')(page);

    const sent = await send(page);
    assert.deepEqual(sent, [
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
    await expect(lastMessage(page).locator('.mention')).toHaveText(['@Piotr Nowak', '@Élise Martin', '@all']);

    await field.pressSequentially('@tom\n');
    await keyboard.press('Backspace');
    await keyboard.press('Backspace');
    const shortened = await send(page);
    assert.deepEqual(shortened, ['@Tom Becke', false], 'a changed name is no mention');
  });
});

test('a tap completes a name and leaves the focus in the field; only admins are offered @all', async ({ visit }) => {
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

    const sent = await send(page);
    assert.deepEqual(sent, ['@Diego Álvarez ', false, '@Diego Álvarez=Diego Álvarez']);
  });
});

test('a member who types @all, @here or @channel is told that only admins can mention everybody', ({ visit }) =>
  visit('', PHONE, async page => {
    const hint = page.getByText('Only admins can mention everybody');
    const typeAsMember = async text => {
      await page.locator('#composer').fill(text);
      // The sample restores the role when it saves a draft.
      await page.evaluate(() => {
        const { conversation } = window.parley.opened.value;
        conversation.value = { ...conversation.value, role: 'member' };
      });
    };
    await chat('Rowing club')(page);
    await page.locator('#composer').fill('@here hello');
    await expect(hint).toHaveCount(0);

    for (const text of ['@all hello', 'Hello @here', '@channel, hello']) {
      await typeAsMember(text);
      await hint.waitFor();
      await typeAsMember('me@all.org and @allison');
      await hint.waitFor({ state: 'detached' });
    }
  }));

test('Ctrl+B, I and E wrap the selection, and Enter in an open code block makes a new line', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Rowing club')(page);
    const { keyboard } = page;
    const field = page.locator('#composer');
    await field.pressSequentially('hello @tom\n');
    for (const key of ['a', 'b', 'i', 'i']) await keyboard.press(`Control+${key}`);
    const sent = await send(page);
    assert.deepEqual(sent, ['**hello @Tom Becker** ', true, '@Tom Becker=Tom Becker']);

    await field.fill('a\nb');
    for (const key of ['a', 'e']) await keyboard.press(`Control+${key}`);
    await expect(field).toHaveValue(fenced('a\nb'));
    await keyboard.press('Control+z');
    await expect(field).toHaveValue('a\nb');

    await field.fill('');
    await keyboard.type(`${fenced('one\ntwo')}\n`);
    await page.locator('.own .code-block', { hasText: 'two' }).waitFor();
    await expect(field).toHaveValue('');
  });
});
