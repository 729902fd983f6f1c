import assert from 'node:assert/strict';
import { eventually } from '../../support/wait.mjs';
import { messageMenu } from '../screens/chat.mjs';
import { chat, details, searchChat } from '../screens/steps.mjs';
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import { calls } from '../support/sample-calls.mjs';
import { longPress, swipe } from '../support/touch.mjs';

const PHONE = { phone: true };

const messageWith = (page, text) => page.locator('.message', { hasText: text }).last();

const write = (page, content, more) =>
  page.evaluate(
    ([content, more]) => window.parley.arrive(window.people.ada, window.parley.opened.value.id, content, more),
    [content, more],
  );

/** Waits until what the page does after rendering has been done. */
const settle = page =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
  });

const unread = page => page.evaluate(() => window.parley.opened.value.conversation.value.unread);

test('ticks say how far a message has come, and its info says more', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    await page.getByRole('textbox', { name: 'Message' }).fill('See you at the pier');
    await page.keyboard.press('Enter');
    const sent = messageWith(page, 'See you');
    await sent.getByRole('img', { name: 'Sent' }).waitFor();
    await expect(page.locator('[data-arrived]'), 'only the new message rises').toHaveCount(1);
    const deliver = state => page.evaluate(next => window.parley.deliver(window.parley.opened.value.id, next), state);
    await deliver({ state: 'waiting', offline: false });
    await sent.getByRole('img', { name: 'Sending…' }).waitFor();
    await deliver({ state: 'failed', problem: { code: 'node_unavailable' } });
    await sent.getByRole('alert').getByText('Not sent.').waitFor();
    await sent.getByRole('button', { name: 'Try again' }).click();
    await expect.poll(async () => (await calls(page)).at(-1)).toMatch(/^retry /);

    await page.locator('#composer').press('Shift+ArrowUp');
    await page.keyboard.press('i');
    await deliver({ state: 'sent' });
    const info = page.getByRole('dialog', { name: 'Message info' });
    await info.getByText('Sent', { exact: true }).waitFor();
    await page.waitForFunction(() => window.parley.calls.some(call => call.startsWith('checkCopies ')));

    await expect(info).not.toHaveText(/[0-9a-f]{8}/);

    await page.evaluate(() => (window.parley.opened.value.checkCopies = async () => 'missing'));
    await deliver({ state: 'waiting', offline: false });
    await info.getByText('Sending…').waitFor();
    await settle(page);
    await deliver({ state: 'on_nodes', nodes: 2 });
    await info.getByText('No longer on the server').waitFor();
  });
});

test('messages that are typed faster than they are stored stay separate, and failed ones return to the composer', async ({
  visit,
}) => {
  await visit('', { expectedErrors: /disk full/ }, async page => {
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
    await expect(page.locator('#composer')).toHaveValue('so');
    await page.evaluate(() => window.store());

    await page.locator('.own .text').getByText('no', { exact: true }).waitFor();
    await expect.poll(() => calls(page)).toStrictEqual(['send ok', 'send yes', 'send no']);
    await expect(page.locator('#composer')).toHaveValue('bad 1\nbad 2\nso');
    await page.locator('.composer').getByRole('alert').waitFor();
  });
});

test('offline, a message waits and a phone says so in the chat', async ({ visit }) => {
  await visit('', PHONE, async page => {
    await page.clock.install();
    await chat('Ada')(page);
    await page.evaluate(
      () => (window.parley.connection.value = { ...window.parley.connection.value, state: 'offline' }),
    );
    await page.locator('#composer').fill('On my way');
    await page.getByRole('button', { name: 'Send' }).click();
    await messageWith(page, 'On my way').getByRole('img', { name: 'Waiting for connection' }).waitFor();
    await page.clock.fastForward(3_000);
    await page.locator('.chat').getByText('Messages will send later.').waitFor();
  });
});

test('the field grows with wrapped text up to six lines, and Send leaves the focus in it', async ({ visit }) => {
  await visit('', PHONE, async page => {
    await chat('Ada')(page);
    const field = page.locator('#composer');
    for (const [text, height] of [
      ['One line', 44],
      ['One line\n', 66],
      ['Many words. '.repeat(60), 154],
    ]) {
      await field.fill(text);
      await expect.poll(() => field.boundingBox()).toMatchObject({ height });
    }

    await field.evaluate(field => field.addEventListener('blur', () => (window.blurred = true)));
    await page.getByRole('button', { name: 'Send' }).tap();
    await page.locator('.own', { hasText: 'Many words.' }).waitFor();
    await expect
      .poll(() => page.evaluate(() => [document.activeElement.id, window.blurred]))
      .toStrictEqual(['composer', undefined]);
  });
});

test('on a phone a swipe, a long press and a button each lead to a reply', async ({ visit }) => {
  await visit('', PHONE, async page => {
    await chat('Harbour crew')(page);
    const short = messageWith(page, 'Right.');
    await expect.poll(() => short.boundingBox()).toMatchObject({ height: 51 });
    const expectReply = async () => {
      await page.locator('.reply-bar', { hasText: 'Right.' }).waitFor();
      await page.locator('#composer:focus').waitFor();
      await page.getByRole('button', { name: 'Cancel reply' }).tap();
    };
    const chooseReply = () => page.getByRole('dialog').getByRole('button', { name: 'Reply' }).tap();

    await swipe(short, 40);
    await swipe(short, -100);
    await expect(page.locator('.reply-bar')).toHaveCount(0);
    await swipe(short, 100);
    await expectReply();

    await longPress(short);
    await chooseReply();
    await expectReply();

    await short.tap();
    await short.getByRole('button', { name: 'Message options' }).tap();
    await chooseReply();
    await expectReply();
  });
});

test('the tools stand beside a bubble and inside the pane, however wide the bubble is', async ({ visit }) => {
  await visit('', { viewport: { width: 740, height: 800 } }, async page => {
    await chat('Ada')(page);
    const pane = await page.locator('.log').boundingBox();
    for (const text of ['The ferry is at nine', 'Yes, in four minutes', 'Good.']) {
      const row = messageWith(page, text);
      await row.hover();
      await eventually(async () => {
        const [tools, bubble] = await Promise.all(
          ['.message-tools', '.bubble'].map(one => row.locator(one).boundingBox()),
        );
        assert.ok(tools.x >= pane.x && tools.x + tools.width <= pane.x + pane.width, text);
        assert.ok(tools.x >= bubble.x + bubble.width || tools.x + tools.width <= bubble.x, text);
        assert.equal(tools.y, bubble.y, text);
      });
    }
    await messageWith(page, 'Good.').click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Copy text' }).click();
    await page.locator('.toast', { hasText: 'Copied' }).waitFor();
  });
});

test('unreadable messages are one line, also across days', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Rowing club')(page);
    const line = page.locator('.stretch-line');
    await expect(line).toHaveText(/28.? messages will follow when another member/);
    await expect(page.locator('.date-line:has(~ .stretch-line)')).toHaveCount(0);
    await page.getByText(/Jonas Weber.? added you\./).waitFor();

    await chat('Harbour crew')(page);
    const early = { type: 'closed', reason: 'waiting' };
    const others = ['unavailable', 'damaged', 'waiting'].map(reason => ({ type: 'closed', reason }));
    for (const content of [early, early, 'Readable', ...others]) await write(page, content);
    await line.getByText(/3.? messages are not available/).waitFor();
    await line.getByText(/2.? messages will follow/).waitFor();
    await page.waitForFunction(() => window.parley.opened.value.conversation.value.unread === 0);
  });
});

test('more unreadable messages than the window holds load only on request', async ({ visit }) => {
  await visit('', {}, async page => {
    await page.evaluate(() => {
      const { parley, people, chatNamed } = window;
      const write = content => parley.arrive(people.ada, chatNamed('Ada'), content);
      for (let i = 0; i < 900; i++) write({ type: 'closed', reason: 'unavailable' });
      write('After the stretch');
    });
    await chat('Ada')(page);
    await page.getByText(/299\+.? messages are not available/).waitFor();
    await page.evaluate(() =>
      window.parley.opened.value.messages.subscribe(() => (window.moves = (window.moves ?? -1) + 1)),
    );
    await settle(page);
    await expect.poll(() => page.evaluate(() => window.moves)).toBe(0);
    await expect.poll(() => unread(page)).toBe(0);

    await page.getByRole('button', { name: 'Show earlier messages' }).click();
    await messageWith(page, 'Thanks, I will print it.').waitFor();
    await page.getByRole('button', { name: 'Go to the newest message' }).click();
    await messageWith(page, 'After the stretch').waitFor();
  });
});

test('a chat under its details or its search marks nothing as read, and Back closes only the search', async ({
  visit,
}) => {
  await visit('', PHONE, async page => {
    await details('Ada')(page);
    await write(page, 'Are you there?');
    await settle(page);
    await expect.poll(() => unread(page)).toBe(1);

    await page.locator('.details-pane').getByRole('button', { name: 'Search' }).tap();
    await page.locator('.at-chat #chat-search:focus').waitFor();
    await expect.poll(() => unread(page)).toBe(1);
    await page.evaluate(() => history.back());
    await page.waitForFunction(() => window.parley.opened.value.conversation.value.unread === 0);

    await searchChat(page);
    await page.locator('#chat-search:focus').fill('TIDE');
    await page.getByRole('search').getByRole('button', { name: 'The tide table is in the group.' }).tap();
    await page.locator('.message:focus', { hasText: 'The tide table is in the group.' }).waitFor();
  });
});

test('a message that waits for its reader says why, and one that is not encrypted says so', async ({ visit }) => {
  await visit('', { ...PHONE, viewport: { width: 320, height: 640 } }, async page => {
    await chat('Wilhelmina')(page);
    await messageWith(page, 'Can you send that again?').getByText('This will send as soon as they can').waitFor();

    await chat('Ada')(page);
    await write(page, 'In the open', { encrypted: false });
    await messageWith(page, 'In the open').getByText('Not encrypted').waitFor();
    await expect(page.locator('.chat').getByText('encrypted')).toHaveCount(1);
  });
});

test('a message request must be accepted before the user can answer, and blocking can be undone', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ken Ōtа')(page);
    const request = page.getByRole('group', { name: 'Message request' });
    await messageMenu('It’s me')(page);
    await expect(page.getByRole('menuitem').locator('span')).toHaveText([
      'Copy text',
      'Copy link',
      'Forward',
      'Info',
      'Delete…',
    ]);
    await expect(page.getByRole('menuitemcheckbox')).toHaveCount(0);
    await page.keyboard.press('Escape');
    await request.getByRole('button', { name: 'Block' }).click();
    await page.getByRole('button', { name: 'Undo' }).click();

    await chat('Ken Ōtа')(page);
    await request.getByRole('button', { name: 'Accept' }).click();
    await page.locator('#composer:focus').waitFor();
    await expect.poll(async () => (await calls(page)).join('\n')).toMatch(/^block .*\naccept \w+$/);
  });
});

test('the label of a link reads from left to right, whatever stands before it', ({ visit }) =>
  visit('', {}, async page => {
    await chat('Ada')(page);
    // The second is nested too deeply for a browser to isolate the link. The third makes the line run to the left.
    for (const [i, before] of ['\u202e', '\u202d\u202e'.repeat(70) + '\u202e', '\u05d0 '].entries()) {
      const url = `https://evil.example/${i}/\u05d0/moc.knab//:sptth`;
      await write(page, before + url);
      const link = page.locator('.message .text a', { hasText: url });
      const lefts = await link.evaluate(({ firstChild: label }) =>
        [0, 1, label.length - 1].map(at => {
          const range = new Range();
          range.setStart(label, at);
          range.setEnd(label, at + 1);
          return range.getBoundingClientRect().left;
        }),
      );
      assert.ok(lefts[0] < lefts[1] && lefts[1] < lefts[2], `case ${i}: ${lefts}`);
    }
  }));

test('markup and disguised links stay text', async ({ visit }) => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const last = page.locator('.message .text').last();
    for (const text of ['<img src=x onerror=alert(1)>', 'https://example.org@198.51.100.7/', 'javascript:alert(1)']) {
      await write(page, text);
      await last.getByText(text, { exact: false }).waitFor();
      await expect(last).toHaveText(text);
    }
    await expect(last.locator('img')).toHaveCount(0);
    await expect(page.locator('a[href*="198.51"], a[href^="javascript"]')).toHaveCount(0);
    await write(page, 'https://аррle.com/login');
    const link = last.locator('a');
    await link.waitFor();
    await expect(link).toHaveText('https://xn--le-6kc8da.com/login');
    await expect(link).toHaveAttribute('rel', 'noopener noreferrer');
  });
});

test('a chat on a phone says so when a wrong clock keeps it offline', ({ visit }) =>
  visit('', { phone: true }, async page => {
    await page.clock.install();
    await chat('Rowing club')(page);
    await page.evaluate(() => {
      window.parley.problems.value = [{ code: 'clock', ms: -7_200_000 }];
      window.parley.connection.value = { ...window.parley.connection.value, state: 'offline' };
    });
    const strip = page.locator('.chat .strip');
    while ((await strip.count()) === 0) await page.clock.runFor(1_000);
    await expect(strip).toHaveText(/wasn’t carried out.*clock is .*ahead/, { useInnerText: true });
    await expect(strip).not.toContainText('admin');
  }));
