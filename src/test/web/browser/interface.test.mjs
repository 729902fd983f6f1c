// The interface in a browser, with sample people instead of a node.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { after, before, test } from 'node:test';
import { ALL_LOOKS, DESKTOP, launch, open, PHONE } from './browser.mjs';
import { serveSample } from './sample-server.mjs';
import { chat, details, SCREENS } from './screens.mjs';

let server;
let browser;
before(async () => {
  server = await serveSample();
  browser = await launch();
});
after(async () => {
  await browser?.close();
  server?.close();
});

/** Runs `steps` in a page of its own, which must not report an error. */
async function visit(query, options, steps) {
  const page = await open(browser, server.address + query, options);
  await page.locator('#parley > *').first().waitFor();
  await steps(page);
  assert.deepEqual(page.errors, []);
  await page.context().close();
}

const calls = page => page.evaluate(() => window.parley.calls);

const LOOKS = [
  { name: 'phone, night', size: PHONE, colorScheme: 'dark' },
  { name: 'desktop, day', size: DESKTOP, colorScheme: 'light' },
];

const looksOf = index => (ALL_LOOKS ? LOOKS : [LOOKS[index % LOOKS.length]]);

test(`axe finds no accessibility problem on ${ALL_LOOKS ? 'any screen' : 'some screens'}`, async () => {
  const axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
  const page = await open(browser, 'about:blank', { phone: true, bypassCSP: true, reducedMotion: 'reduce' });
  const check = async name => {
    const { violations, passes } = await page.evaluate(() => window.axe.run(document, { resultTypes: ['violations'] }));
    assert.ok(passes.length > 10, name);
    assert.deepEqual(
      violations.map(({ id, nodes }) => `${name}: ${id}: ${nodes.map(node => node.html)}`),
      [],
    );
  };
  for (const [index, [name, query, steps]] of SCREENS.entries()) {
    if (!ALL_LOOKS && index % 7 !== 0) continue;
    const [first, ...others] = looksOf(index);
    await page.setViewportSize(first.size);
    await page.emulateMedia(first);
    // Another address than the last one, or the browser would keep the page's state.
    await page.goto(`${server.address}${query || `?${encodeURIComponent(name)}`}`);
    await steps(page);
    await page.evaluate(axe);
    await check(`${name}, ${first.name}`);
    for (const look of others) {
      await page.setViewportSize(look.size);
      await page.emulateMedia(look);
      await check(`${name}, ${look.name}`);
    }
  }
  await page.context().close();
});

test('a name is enough to start, and an invitation opens the chat with its sender', async () => {
  const ada = '0xc4bad3c248edcf608bbd5652139374456583616f';
  await visit(`?welcome#${ada}`, {}, async page => {
    await page.getByRole('heading', { name: 'Ada Ferreira invites you' }).waitFor();
    assert.equal(new URL(page.url()).hash, '', 'the address stays in no history');
    await page.getByLabel('Your name').fill('Mara');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'Ada Ferreira' }).waitFor();
    assert.deepEqual(await calls(page), ['start Mara']);
  });
});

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

test('push notifications are turned on when the browser allows them', async () => {
  const closed = page => page.getByRole('checkbox', { name: 'Also when Parley is closed' });
  await visit('', { phone: true, permissions: ['notifications'] }, async page => {
    await page.getByRole('button', { name: 'Settings' }).click();
    assert.ok(!(await closed(page).isChecked()));
    await closed(page).check();
    await closed(page).uncheck();
    assert.deepEqual(await calls(page), ['setPush true', 'setPush false']);
    await page.evaluate(() => (Notification.requestPermission = async () => 'denied'));
    await closed(page).click();
    await page.getByText('Your browser forbids notifications from this page.').waitFor();
    assert.ok(!(await closed(page).isChecked()));
    assert.equal((await calls(page)).length, 2);
  });
});

test('chats from strangers are listed separately until the user answers', async () => {
  await visit('', {}, async page => {
    await page.getByText('New people (2)').click();
    await page.locator('.strangers .row', { hasText: '0xd703' }).click();
    await page.getByText('They don’t learn that you read this').waitFor();
    await page.locator('#composer').fill('Yes, that was me.');
    await page.keyboard.press('Enter');
    await page.getByText('New people (1)').waitFor();
    assert.match((await calls(page)).join('\n'), /^accept .*\nsend Yes, that was me\.$/);
  });
});

test('the dialog that removes a member lists the people whom that member added', async () => {
  await visit('', {}, async page => {
    await details('Harbour crew')(page);
    await page.locator('.members summary', { hasText: 'Ada' }).click();
    await page.getByRole('button', { name: 'Remove' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('brought these people').waitFor();
    await dialog.getByRole('checkbox', { name: 'Wilhelmina' }).check();
    await dialog.getByRole('button', { name: 'Remove 2 people' }).click();
    await dialog.waitFor({ state: 'detached' });
    assert.equal((await calls(page)).filter(call => call.startsWith('remove ')).length, 2);
  });
});

test('on a phone, "back" leads from the details to the conversation to the list', async () => {
  await visit('', { phone: true }, async page => {
    await details('Ada')(page);
    await page.goBack();
    await page.locator('#composer').waitFor();
    await page.goBack();
    await page.getByRole('heading', { name: 'Parley' }).waitFor();
    assert.equal(await page.locator('.pane').isVisible(), false);
  });
});

test('the keyboard can search, switch chats, select a message and reply to it', async () => {
  await visit('', {}, async page => {
    await page.keyboard.press('/');
    await page.keyboard.type('tide');
    await page.locator('.row', { has: page.locator('mark') }).click();
    await page.locator('.message:focus', { hasText: 'The tide table is in the group.' }).waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Alt+Shift+ArrowDown');
    await page.getByRole('heading', { name: 'Harbour crew' }).waitFor();
    await page.locator('#composer:focus').waitFor();
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('r');
    await page.locator('.answered', { hasText: 'Right.' }).waitFor();
    await page.keyboard.type('Fine.');
    await page.keyboard.press('Enter');
    assert.match((await calls(page)).join('\n'), /send Fine\. [0-9a-f]{64}/);
  });
});

test('if the second file cannot be sent, only that file is in the composer again', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const file = name => ({ name, mimeType: 'text/plain', buffer: Buffer.from(name) });
    await page.locator('.attach input').setInputFiles([file('first.txt'), file('refused.txt')]);
    await page.locator('.attached li').nth(1).waitFor();
    await page.locator('#composer').fill('Two files');
    await page.keyboard.press('Enter');
    await page.locator('.message', { hasText: 'first.txt' }).waitFor();
    await page.locator('.attached li', { hasText: 'refused.txt' }).waitFor();
    assert.equal(await page.locator('.attached li').count(), 1);
    assert.equal(await page.locator('#composer').inputValue(), '');
  });
});

test('a message is found within its conversation', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    await page.getByRole('button', { name: 'Find in this conversation' }).click();
    await page.locator('.find input:focus').fill('TIDE');
    await page.locator('.find .row', { hasText: 'The tide table is in the group.' }).click();
    await page.locator('.message:focus', { hasText: 'The tide table is in the group.' }).waitFor();
  });
});

test('new messages are announced to screen readers, but the history is not', async () => {
  await visit('', {}, async page => {
    await chat('Ada')(page);
    const heard = () => page.locator('[role=log], [aria-live]').allTextContents();
    assert.deepEqual(await heard(), ['']);
    await page.evaluate(() => window.parley.arrive(window.people.ada, window.parley.opened.value.id, 'Good.'));
    await page.waitForFunction(() => document.querySelector('[role=log]').textContent === 'Ada Ferreira: Good.');
    assert.deepEqual(await heard(), ['Ada Ferreira: Good.']);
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

test('a file name is shown as plain text, and so is the state of the download', async () => {
  await visit('', { phone: true }, async page => {
    await chat('Ada')(page);
    const name = '<img src=x onerror=alert(1)>.html';
    await page.evaluate(name => {
      const { parley, people } = window;
      const file = { name, size: 400_000, width: 0, height: 0 };
      const id = parley.arrive(people.ada, parley.opened.value.id, { type: 'text', text: '', file });
      window.state = parley.opened.value.file(id);
      window.state.value = { state: 'arriving', parts: 3, of: 7 };
    }, name);
    const message = page.locator('.message').last();
    await message.getByText(name, { exact: true }).waitFor();
    assert.equal(await message.locator('img').count(), 0);
    await message.getByRole('button', { name: 'Save' }).click();
    await message.getByText('Arriving: 3 of 7').waitFor();
    await page.evaluate(() => (window.state.value = { state: 'failed', reason: 'damaged' }));
    await message.getByText('This file is damaged.').waitFor();
    const download = page.waitForEvent('download');
    await page.evaluate(() => (window.state.value = { state: 'here', file: new Blob(['<script>']) }));
    assert.match((await download).suggestedFilename(), /html$/);
  });
});

test('large text and right-to-left languages fit on a phone', async () => {
  await visit('', { phone: true }, async page => {
    await page.evaluate(() => {
      document.documentElement.dir = 'rtl';
      document.documentElement.style.fontSize = '200%';
    });
    const overflow = () =>
      page.evaluate(() =>
        [...document.querySelectorAll('button, input, textarea, .text, h1')]
          .filter(element => element.checkVisibility())
          .filter(element => {
            const { left, right } = element.getBoundingClientRect();
            return left < -1 || right > innerWidth + 1;
          })
          .map(element => element.outerHTML.slice(0, 80)),
      );
    assert.deepEqual(await overflow(), []);
    await chat('Wilhelmina')(page);
    assert.deepEqual(await overflow(), []);
    const back = await page.getByRole('button', { name: 'Back' }).boundingBox();
    assert.ok(back.x > 180, 'the way back is on the right');
  });
});

test('the page speaks the language of the browser, and another one when asked', async () => {
  await visit('', { locale: 'de-AT' }, async page => {
    await page.getByPlaceholder('Leute und Nachrichten finden').waitFor();
    await page.getByRole('button', { name: 'Einstellungen' }).click();
    await page.getByLabel('Sprache').selectOption('en');
    await page.getByRole('heading', { name: 'Settings' }).waitFor();
    assert.equal(await page.locator('html').getAttribute('lang'), 'en');
  });
});

test('a thousand conversations, and ten thousand messages in one, cost little', async () => {
  await visit('', {}, async page => {
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
    const cpu = async () => {
      const { metrics } = await devtools.send('Performance.getMetrics');
      return 1000 * metrics.find(({ name }) => name === 'TaskDuration').value;
    };
    /** Milliseconds of processor time on the page's main thread. */
    const cost = async work => {
      const before = await cpu();
      await work();
      return (await cpu()) - before;
    };
    const list = await cost(async () => {
      await page.evaluate(() => window.parley.crowd(1000, 10_000));
      await page.locator('.row', { hasText: 'Person 1000' }).waitFor();
    });
    const opening = await cost(() => chat('Person 1000')(page));
    const typing = await cost(() => page.keyboard.type('twenty letters a day'));
    assert.ok(
      list < 400 && opening < 400 && typing < 700,
      `list ${list} ms, opening ${opening} ms, typing ${typing} ms`,
    );
  });
});

test('scrolling back through ten thousand messages keeps the scroll position', async () => {
  await visit('', {}, async page => {
    await page.evaluate(() => window.parley.crowd(1, 10_000));
    await chat('Person 1')(page);
    const places = await page.evaluate(async () => {
      const log = document.querySelector('.log');
      const isVisible = message => message.getBoundingClientRect().bottom > log.getBoundingClientRect().top;
      const first = () =>
        Number(/\d+/.exec([...log.querySelectorAll('.message')].find(isVisible).querySelector('.text').textContent)[0]);
      const seen = [];
      for (let step = 0; step < 20; step++) {
        log.scrollBy(0, -2000);
        for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
        seen.push(first());
      }
      return seen;
    });
    const steps = places.slice(1).map((place, index) => places[index] - place);
    assert.ok(
      steps.every(step => step >= 0 && step < 50),
      `went from message to message: ${places}`,
    );
    assert.ok(places.at(-1) < 9500, `got no further than ${places.at(-1)}`);
  });
});
