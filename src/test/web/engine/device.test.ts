import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { after, describe, test } from 'node:test';
import { openDB } from 'idb';
import { browser, closeAll, closeTabs, dialog, localNode, person, texts } from '../support/people';
import { startProxy } from '../support/proxy';
import { eventually, until } from '../support/wait.mjs';

after(closeAll);

describe('a device', () => {
  test('queues messages while it is offline, and sends them after it reconnects', async () => {
    const link = await startProxy(localNode);
    const [ada, ben] = [await person('Ada', link.url), await person('Ben')];
    const chat = await dialog(ada, ben);
    await chat.send({ text: 'one' });
    await until(() => chat.messages.value[0]?.delivery?.state === 'sent', 'the first message is sent');

    link.setConnected(false);
    await until(() => ada.connection.value.state === 'offline', 'that the connection is lost');
    const two = await chat.send({ text: 'two' });
    await chat.send({ text: 'three', replyTo: two });
    assert.deepEqual(texts(chat), ['one', 'two', 'three']);
    await eventually(() => assert.deepEqual(chat.messages.value.at(-1)!.delivery, { state: 'waiting', offline: true }));
    const atBen = await dialog(ben, ada);
    await atBen.send({ text: 'meanwhile' });

    link.setConnected(true);
    await until(() => texts(atBen).includes('three'), 'all messages');
    await until(() => texts(chat).includes('meanwhile'), 'what was missed');
    await eventually(() => assert.deepEqual(texts(atBen).sort(), ['meanwhile', 'one', 'three', 'two']));
    await eventually(() => {
      const answer = atBen.messages.value.find(({ content }) => content.type === 'text' && content.text === 'three')!;
      assert.equal(answer.content.type === 'text' && answer.content.replyTo?.text, 'two');
    });
    link.close();
  });

  test('does not show "waiting for connection" while it is online', async context => {
    // The first message gets no answer.
    const link = await startProxy(localNode, ({ method, url = '' }) => method === 'POST' && url.endsWith('/messages'));
    context.after(() => link.close());
    const chat = await dialog(await person('Ada', link.url), await person('Ben'));

    await chat.send({ text: 'one' });
    await chat.send({ text: 'two' });

    assert.deepEqual(
      chat.messages.value.map(({ delivery }) => delivery),
      Array(2).fill({ state: 'waiting', offline: false }),
    );
  });

  test('keeps the draft that was begun while the last message was being stored', async () => {
    const chat = await dialog(await person('Ada'), await person('Ben'));

    const sending = chat.send({ text: 'one' });
    chat.saveDraft({ text: 'tw', mentions: [] });
    await sending;

    assert.equal(chat.conversation.value.draft, 'tw');
  });

  test('stores the keystrokes that come during one write together', async () => {
    const chat = await dialog(await person('Ada'), await person('Ben'));
    const stored = new Set<string>();
    const stop = chat.conversation.subscribe(({ draft }) => stored.add(draft));

    for (const draft of ['o', 'on', 'one']) chat.saveDraft({ text: draft, mentions: [] });
    await until(() => chat.conversation.value.draft === 'one', 'the draft');
    chat.saveDraft({ text: 'one more', mentions: [] });
    await until(() => chat.conversation.value.draft === 'one more', 'the longer draft');
    stop();

    assert.deepEqual([...stored], ['', 'one', 'one more']);
  });

  test('follows the state of the network while it stays connected', async context => {
    let stream: ServerResponse;
    const link = await startProxy(localNode, ({ url }, response) => {
      if (!url!.startsWith('/events')) return false;
      (stream = response).write('id: 1\nevent: ready\ndata: {}\n\n');
      return true;
    });
    context.after(() => link.close());
    const ada = await person('Ada', link.url);
    const becomes = (catching_up: boolean, ...replicated: number[]) =>
      stream.write(`event: node\ndata: ${JSON.stringify({ catching_up, replicated })}\n\n`);

    becomes(true);
    await until(() => ada.connection.value.catchingUp, 'that the node is catching up');
    becomes(false, Date.now());
    await until(() => !ada.connection.value.catchingUp && ada.connection.value.nodes === 2, 'that it has caught up');
    becomes(false);
    await until(() => ada.connection.value.nodes === 1, 'that the other node is gone');
  });

  test('has one user, also if two tabs start at the same time', async () => {
    const name = randomUUID();
    const tabs = [await browser(undefined, name), await browser(undefined, name)];
    await Promise.all(tabs.map((tab, i) => tab.account.start(`tab ${i}`)));
    await until(() => tabs.every(tab => tab.me.value), 'a user in both');
    assert.equal(tabs[0]!.me.value!.address, tabs[1]!.me.value!.address);
  });

  test('shows in one tab what was written in another', async () => {
    const name = randomUUID();
    const tab = await browser(undefined, name);
    await tab.account.start('Ada');
    const ben = await person('Ben');
    const chat = await dialog(tab, ben);
    const other = await browser(undefined, name);
    await other.open(chat.id);
    await chat.send({ text: 'here' });
    await until(() => texts(other.opened.value!).includes('here'), 'the message in the other tab');
    await until(() => other.opened.value!.messages.value[0]!.delivery?.state === 'sent', 'its state');
    const atBen = await dialog(ben, tab);
    await until(() => texts(atBen).length > 0, 'the message at Ben');
    assert.deepEqual(texts(atBen), ['here']);
  });

  test('with a passphrase stores nothing that can be read without it', async () => {
    const name = randomUUID();
    const tab = await browser(undefined, name);
    await tab.account.start('Ada');
    const ben = await person('Ben');
    const chat = await dialog(tab, ben);
    await chat.send({ text: 'the tide table' });
    await until(() => chat.messages.value[0]?.delivery?.state === 'sent', 'the message is sent');
    await tab.account.lock('six words');
    await chat.send({ text: 'the tide is high' });
    await until(() => chat.messages.value[1]?.delivery?.state === 'sent', 'the second message is sent');

    const db = await openDB(name);
    const stores = await Promise.all([...db.objectStoreNames].map(store => db.getAll(store)));
    db.close();
    const stored = stores
      .flat()
      .map(row =>
        JSON.stringify(row, (_, value) =>
          value instanceof Uint8Array ? Buffer.from(value).toString('latin1') : value,
        ),
      );
    assert.ok(stored.length > 5);
    for (const secret of [
      'tide',
      'Ada',
      'Ben',
      tab.me.value!.address.slice(2),
      ben.me.value!.address.slice(2),
      chat.id,
    ]) {
      assert.ok(!stored.some(row => row.includes(secret)), `${secret} can be read`);
    }

    const later = await browser(undefined, name);
    await until(() => later.phase.value === 'ready', 'the key from the other tab');
    await later.open(chat.id);
    await eventually(() => assert.deepEqual(texts(later.opened.value!), ['the tide table', 'the tide is high']));
  });

  test('opens with its passphrase, and with no other', async () => {
    const name = randomUUID();
    const tab = await browser(undefined, name);
    await tab.account.start('Ada');
    const { address } = tab.me.value!;
    await tab.account.lock('six words');
    // Closes the tab, so that it cannot give its key to the next one.
    await closeTabs(tab);

    const later = await browser(undefined, name);
    assert.equal(later.phase.value, 'locked');
    await assert.rejects(later.account.unlock('seven words'), { message: 'wrong_passphrase' });
    assert.equal(later.me.value, undefined);
    await later.account.unlock('six words');
    assert.equal(later.me.value!.address, address);
  });

  test('finds messages by words, without case and accents', async () => {
    const [ada, ben] = [await person('Ada'), await person('Ben')];
    const chat = await dialog(ada, ben);
    await chat.send({ text: 'Die Flut kommt spät' });
    await until(() => chat.messages.value[0]?.delivery?.state === 'sent', 'the message is sent');
    ada.search('SPAT');
    await until(() => ada.found.value?.searching === false, 'the end of the search');
    assert.equal(ada.found.value!.messages.length, 1);

    const other = await dialog(ada, await person('Cem'));
    other.search('spät');
    await until(() => other.found.value?.searching === false, 'the end of the search in another conversation');
    assert.equal(other.found.value!.messages.length, 0);
    await ada.open(chat.id);
    const here = ada.opened.value!;
    here.search('flut');
    await until(() => here.found.value?.searching === false, 'the end of the search in this one');
    assert.equal(here.found.value!.messages.length, 1);
  });
});
