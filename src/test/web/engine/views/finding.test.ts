import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { hlcAt } from 'engine/protocol/records';
import { covers } from 'engine/sync/recipients';
import type { WireMessage } from 'engine/protocol/wire';
import { type Chat, type Parley, Refusal, type SearchFilter } from 'model';
import {
  addressOf,
  browser,
  closeAll,
  dialog,
  localNode,
  openGroup,
  person,
  rowOf,
  say,
  texts,
} from '../../support/people';
import { startProxy } from '../../support/proxy';
import { eventually, until } from '../../support/wait.mjs';
import { recordsOf } from '../../support/dialogs';
import { apiOf } from '../../support/private-network';

after(closeAll);

async function search(where: Parley | Chat, text: string, filter: SearchFilter): Promise<string[]> {
  where.search(text, filter);
  await until(() => where.found.value?.searching === false, 'the end of the search');
  return where.found.value!.messages.map(({ message: { content } }) => (content.type === 'text' ? content.text : ''));
}

/** A new device of a user that reaches the node through a proxy. */
async function deviceOf(user: Parley, node: string): Promise<Parley> {
  const { first } = await user.account.words();
  const device = await browser(node);
  await device.account.startWithWords(first!);
  return device;
}

test('a message that expired before its reader came is not read', () => {
  const isRead = (position: number, time: number): boolean =>
    covers({ position: hlcAt(position), time }, hlcAt(1_000), 500);
  assert.deepEqual([isRead(1_200, 1_500), isRead(1_200, 1_501), isRead(1_000, 9_000)], [true, false, true]);
});

describe('finding messages', () => {
  test('a search is narrowed by author and by chat, and lists the newest first', async () => {
    const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
    const id = await ada.groups.create('group', 'Boats', [addressOf(ben)]);
    await say(await openGroup(ben, id), 'a boat');
    await say(await dialog(ben, ada), 'my boat');
    await say(await openGroup(ben, id), 'an oar');
    const group = await openGroup(ada, id);
    await until(() => texts(group).includes('an oar'), 'the messages');
    await say(group, 'no boat');
    const [author, chat] = [await ada.people.lookUp(addressOf(ben)), rowOf(ada, id)];

    assert.deepEqual(await search(ada, '', { author }), ['an oar', 'my boat', 'a boat']);
    assert.deepEqual(await search(ada, 'boat', { chat }), ['no boat', 'a boat']);
    assert.deepEqual(ada.found.value!.conversations, []);
    assert.deepEqual(await search(ada, 'boat', { author, chat }), ['a boat']);
    assert.deepEqual(await search(group, '', { author: ada.me.value }), ['no boat']);
  });

  test('a quoted message is fetched, and one that the node lacks is gone', async t => {
    let isCut = true;
    const proxy = await startProxy(
      localNode,
      ({ url }, response) => isCut && /messages.*after=/.test(url!) && !!response.destroy(),
    );
    t.after(proxy.close);
    const ada = await person('Ada');
    const id = await ada.groups.create('channel', 'Log', []);
    const first = await openGroup(ada, id);
    const original = await first.send({ text: 'original' });
    await say(first, ...Array.from({ length: 50 }, (_, i) => `line ${i}`));
    await first.send({ text: 'reply', replyTo: original });
    await say(first);
    const chat = await openGroup(await deviceOf(ada, proxy.url), id);
    const quote = () =>
      chat.messages.value.flatMap(({ content }) => (content.type === 'text' && content.replyTo) || []);
    const [unknown] = quote();
    assert.equal(unknown!.author, undefined);
    let requests = 0;
    const show = (id: string) => chat.showQuoted(id, new AbortController().signal, () => requests++);

    await assert.rejects(show(unknown!.id), new Refusal({ code: 'offline' }));
    isCut = false;

    assert.equal(await show(unknown!.id), 'shown');
    assert.ok(texts(chat).includes('original'));
    assert.equal(await show('ab'.repeat(32)), 'gone');
    assert.equal(requests, 2);
  });

  test('a message that the node withholds is missing until it comes, and a deleted one is not', async t => {
    const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
    const id = await ada.groups.create('channel', 'Log', [addressOf(ben)]);
    const atAda = await openGroup(ada, id);
    await say(atAda, 'one', 'regret', 'two', 'withheld', 'three');
    await atAda.delete([atAda.messages.value.at(-4)!.id]);
    await say(atAda, 'four');
    const [, , , withheld] = await recordsOf(await apiOf(ada, localNode), { id, kind: 'channel' });
    let withholds = true;
    const { fetch } = globalThis;
    t.mock.method(globalThis, 'fetch', async (...request: Parameters<typeof fetch>) => {
      const response = await fetch(...request);
      if (!withholds || !response.url.includes(`${id}/messages?`)) return response;
      const page = await response.json();
      return Response.json({
        ...page,
        messages: page.messages.filter(({ msg_id }: WireMessage) => msg_id !== withheld!.msg_id),
      });
    });
    const device = await deviceOf(ben, localNode);
    const shown = (chat: Chat): string[] => texts(chat).filter(text => text !== 'member');

    const chat = await openGroup(device, id);
    await until(() => texts(chat).includes('missing'), 'the line');
    await eventually(() => assert.deepEqual(shown(chat), ['one', 'two', 'missing', 'three', 'four']));

    withholds = false;
    const again = await openGroup(device, id);
    await until(() => texts(again).includes('withheld'), 'the message');
    await eventually(() => assert.deepEqual(shown(again), ['one', 'two', 'withheld', 'three', 'four']));
  });

  test('a node with endless pages cannot keep a jump busy', async t => {
    let isEndless = false;
    let cursor = BigInt(hlcAt(Date.now() + 60_000));
    const proxy = await startProxy(localNode, ({ url }, response) => {
      if (!isEndless || (!url!.includes('/messages?') && url !== '/compare')) return false;
      const next = `${--cursor}-00000000`;
      const answer = { messages: [], next, chats: [{ parts: [{ count: 1, hash: '', next }] }] };
      response.setHeader('Content-Type', 'application/json').end(JSON.stringify(answer));
      return true;
    });
    t.after(proxy.close);
    const ada = await person('Ada', proxy.url);
    isEndless = true;
    const chat = await openGroup(ada, await ada.groups.create('group', 'Log', [], true));
    let requests = 0;

    assert.equal(
      await chat.showQuoted('ab'.repeat(32), new AbortController().signal, () => requests++),
      'further_back',
    );
    assert.equal(requests, 10);
  });
});
