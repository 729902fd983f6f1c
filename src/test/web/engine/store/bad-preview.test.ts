/** A defect that a stored text provokes later, when a chat's summary is derived, must harm only that text too. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { Message } from 'engine/store/documents';
import { Summary } from 'engine/store/messages/summary';
import { admin, colleague, goOffline, node } from '../../support/key-stories';
import {
  addressOf,
  browser,
  closeAll,
  connected,
  databaseOf,
  environmentOf,
  openGroup,
  say,
  texts,
} from '../../support/people';
import { until } from '../../support/wait.mjs';

after(closeAll);

test('a text whose preview fails does not keep a member from sending after the next op', async context => {
  const [ben, eve] = [await colleague('Ben'), await colleague('Eve')];
  const [self, attacker] = [addressOf(ben), addressOf(eve)];
  const id = await admin.groups.create('group', 'Crew', [self, attacker], true);
  await say(await openGroup(ben, id), 'Hello');
  await goOffline(ben);
  // Only the newest text of a batch gets a preview, so the poison is stored.
  const hers = await openGroup(eve, id);
  await say(hers, 'Poison');
  const admins = await openGroup(admin, id);
  await admins.setTimer(8);
  await until(() => hers.conversation.value.timer === 8, 'the timer');
  await say(hers, 'Cover');
  const end = Date.now() + 8_000;
  const summary = Summary.prototype as unknown as { previewOf(message: Message): unknown };
  const { previewOf } = summary;
  context.mock.method(summary, 'previewOf', function (this: { facts: { self: string } }, message: Message) {
    if (message.text === 'Poison' && this.facts.self === self) throw new TypeError('a planted defect');
    return previewOf.call(this, message);
  });
  const again = await browser(node, databaseOf(ben));
  const reports: unknown[] = [];
  environmentOf(again).report = error => void reports.push(error);
  await connected(again);
  const chat = await openGroup(again, id);
  await until(() => texts(chat).includes('Poison') && !texts(chat).includes('Cover') && Date.now() > end, 'its end');

  await admins.setTimer(0);
  await until(() => again.problems.value.length > 0 || chat.conversation.value.timer === 0, 'the op');
  await say(chat, 'Is anybody there?');

  const { delivery } = chat.messages.value[texts(chat).indexOf('Is anybody there?')]!;
  assert.ok(reports.length > 0);
  assert.deepEqual([again.problems.value, delivery?.state === 'failed'], [[], false]);
});
