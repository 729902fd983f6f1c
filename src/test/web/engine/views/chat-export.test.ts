import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { addressOf, closeAll, dialog, person, say, texts } from '../../support/people';
import { until } from '../../support/wait.mjs';

after(closeAll);

test('an export is formatted and escaped, and tells equal names apart', async () => {
  const [ada, twin] = [await person('Ada'), await person('Ada')];
  await say(await dialog(twin, ada), '<script>alert(1)</script>');
  const chat = await dialog(ada, twin);
  await until(() => texts(chat).length === 1, 'the message');
  await chat.send({ text: '**yes**', markdown: true });
  await say(chat, 'bye');
  const words = { title: '<i>', locale: 'en', unknown: '', edited: '', forwarded: '', deleted: '', reply: '' };
  const page = await (await ada.chats.exportPage(chat.id, words)).text();
  assert.doesNotMatch(page, /<script|<i>/);
  assert.match(page, /<strong>yes<\/strong>/);
  assert.equal(new Set(page.match(/Ada \(0x\w+\)/g)).size, 2);
  const json = JSON.parse(await (await ada.chats.exportJson(chat.id)).text());
  assert.equal(json.peer, addressOf(twin));
  assert.deepEqual(
    json.messages.map(({ text }: { text: string }) => text),
    texts(chat),
  );
});
