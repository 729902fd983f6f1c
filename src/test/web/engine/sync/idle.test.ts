import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import {
  browser,
  closeAll,
  closeTabs,
  databaseOf,
  dialog,
  localNode,
  person,
  previewIn,
  say,
} from '../../support/people';
import { startProxy } from '../../support/proxy';
import { idle } from '../../support/wait.mjs';

afterEach(closeAll);

test('an engine is idle only when its outbox is sent', async () => {
  const [ada, ben] = [await person('Ada'), await person('Ben')];
  const chat = await dialog(ada, ben);
  for (const text of ['one', 'two', 'three']) await chat.send({ text });

  await idle(ada);

  assert.deepEqual(
    chat.messages.value.map(({ delivery }) => delivery?.state),
    ['sent', 'sent', 'sent'],
  );
});

test('an engine is idle only when it has taken the events that it has missed', async () => {
  const [ada, ben] = [await person('Ada'), await person('Ben')];
  const chat = await dialog(ada, ben);
  await closeTabs(ben);
  await say(chat, 'one', 'two');
  const again = await browser(localNode, databaseOf(ben));

  await idle(again);

  assert.deepEqual([again.connection.value.state, previewIn(again, chat.id)], ['live', 'two']);
});

test('an engine that waits to try again is idle', async context => {
  const proxy = await startProxy(localNode, ({ method, url }, response) => {
    if (method !== 'POST' || !url!.endsWith('/messages')) return false;
    response.writeHead(429, { 'Retry-After': '3600' }).end(JSON.stringify({ code: 'rate_limited' }));
    return true;
  });
  context.after(() => proxy.close());
  const ada = await person('Ada', proxy.url);
  await (await dialog(ada, await person('Ben'))).send({ text: 'Hello' });

  await idle(ada);

  assert.deepEqual(ada.diagnostics().problems, ['busy']);
});
