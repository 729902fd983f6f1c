import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { RowCipher } from 'engine/store/row-cipher';
import type { Parley, SearchFilter } from 'model';
import { findWords } from '../../../../main/web/src/ui/shared/find-words';
import { env } from '../../support/environment';
import { fillHistory, RARE } from '../../support/long-history';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  dialog,
  localNode,
  openGroup,
  person,
  rowOf,
  say,
} from '../../support/people';
import { startProxy } from '../../support/proxy';
import { idle, until } from '../../support/wait.mjs';

after(closeAll);

async function search(one: Parley, text: string, filter?: SearchFilter): Promise<string[]> {
  one.search(text, filter);
  await until(() => one.found.value?.searching === false, 'the end of the search');
  return one.found.value!.messages.map(({ message: { content } }) => (content.type === 'text' ? content.text : ''));
}

/** What the user types, and the text that it finds, with the marked parts in brackets. */
const EXAMPLES = [
  ['code boathouse', 'The [boathouse] [code] is 4711'],
  ['47, BOAT? b', 'The [boat]house code is [47]11'],
  ['yildiz', 'Ask [Yıldız]'],
  ['YILDIZ', 'Ask [Yıldız]'],
  ['strasse cafe', '[Cafe\u0301] in der [Straße]'],
  ['soren lodz', '[Søren] rows in [Łódź]'],
  ['ΟΔΟΣ', '[οδόσ]τρωμα'],
  ['密码 船库', '我们的[船库][密码]是1234'],
  ['码', '我们的船库密[码]是1234'],
  ['1234', '我们的船库密码是[1234]'],
  ['ボート', '明日は[ボート]に乗ります'],
  ['قارب', 'هذا ال[قارب] جديد'],
  ['🚣', 'Go!🎉[🚣]'],
] as const;

const unmarked = (text: string): string => text.replace(/[[\]]/g, '');

test('words are found in any order, by their beginnings, and without regard to case and accents', async () => {
  const ada = await person('Ada');
  await say(await dialog(ada, ada), ...new Set(EXAMPLES.map(([, text]) => unmarked(text))));

  for (const [typed, marked] of EXAMPLES) {
    const text = unmarked(marked);
    assert.deepEqual(await search(ada, typed), [text], typed);
    assert.deepEqual(
      findWords(text, typed).map(span => `[${text.slice(...span)}]`),
      marked.match(/\[.*?\]/g),
    );
  }
  for (const typed of ['house', 'boathouses', 'code yildiz', '码密', '?!'])
    assert.deepEqual(await search(ada, typed), [], typed);
});

test('a mention is found by the name that the person has now, also after a passphrase was set', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const chat = await openGroup(ada, await ada.groups.create('group', 'Boats', [addressOf(ben)]));
  await chat.send({ text: '@Ben rows', mentions: [{ start: 0, end: 4, address: addressOf(ben) }] });
  await say(chat);

  await ada.people.setNickname(addressOf(ben), 'Skipper');
  await ada.account.lock('six words');

  assert.deepEqual([await search(ada, 'rows skip'), await search(ada, 'ben')], [['@Ben rows'], []]);
});

test('the mentions of the user and of everybody are listed, also when they were read', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const id = await ada.groups.create('group', 'Boats', [addressOf(ben)]);
  const chat = await openGroup(ada, id);
  await chat.send({ text: '@Ben rows', mentions: [{ start: 0, end: 4, address: addressOf(ben) }] });
  await chat.send({ text: '@Ada rows', mentions: [{ start: 0, end: 4, address: addressOf(ada) }] });
  await chat.send({ text: '@all swim', mentions: [{ start: 0, end: 4 }] });
  await say(chat, 'Ben sails');
  await until(() => rowOf(ben, id)?.unread === 4, 'the messages');
  await idle(ben);
  ben.chats.markRead(id);
  await until(() => rowOf(ben, id)!.unread === 0, 'that they are read');

  assert.deepEqual(await search(ben, '', { mentions: true }), ['@all swim', '@Ben rows']);
  assert.deepEqual(ben.found.value!.conversations, []);
  assert.deepEqual(await search(ben, 'row', { mentions: true }), ['@Ben rows']);
  assert.deepEqual(await search(ada, '', { mentions: true }), []);
});

test('an edit is found while it waits in the outbox', async t => {
  const link = await startProxy(localNode);
  t.after(link.close);
  const ada = await person('Ada', link.url);
  const chat = await dialog(ada, ada);
  await say(chat, 'Saturday');
  await idle(ada);
  link.setConnected(false);

  await chat.edit(chat.messages.value[0]!.id, { text: 'Sunday' });

  assert.deepEqual([await search(ada, 'sunday'), await search(ada, 'saturday')], [['Sunday'], []]);
});

test('a search decrypts less than a tenth of the rows, also if its only hit is the oldest message', async t => {
  const count = 4_000;
  const before = await person('Ada');
  const address = addressOf(before);
  await closeTabs(before);
  await fillHistory(env, databaseOf(before), address, count);
  const ada = await browser(localNode, databaseOf(before));
  await connected(ada);
  const { mock } = t.mock.method(RowCipher.prototype, 'openBytes');

  assert.deepEqual(await search(ada, 'boathouse'), [RARE]);
  assert.ok(mock.callCount() < count / 10, `${mock.callCount()} rows`);

  mock.resetCalls();
  assert.equal((await search(ada, 'the')).length, 100);
  assert.ok(ada.found.value!.capped && mock.callCount() < count / 10, `${mock.callCount()} rows`);
});
