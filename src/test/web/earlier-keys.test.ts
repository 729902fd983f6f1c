import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { Api } from 'engine/node/api';
import { unbase64 } from 'engine/bytes';
import { parse } from 'engine/e2ee/sealed';
import { messageContent, timeOf } from 'engine/records';
import { keySigner, newPrivateKey } from 'engine/signing';
import type { WireMessage } from 'engine/wire';
import type { Chat, Parley } from 'model';
import { env, random } from './environment';
import {
  addressOf,
  browser,
  closeAll,
  databaseOf,
  closeTabs,
  dialog,
  editDocuments,
  localNode,
  person,
  previewIn,
  say,
  texts,
  signingKeyOf,
  withImportedKey,
} from './people';
import { until } from './wait.mjs';

after(closeAll);

/** Another browser of the same user, which knows nothing but the signing key. */
async function withoutOldKeys(user: Parley): Promise<Parley> {
  const key = await signingKeyOf(user);
  await user.account.remove();
  const device = await withImportedKey(key);
  await until(() => device.problems.value.some(({ code }) => code === 'keys_replaced'), 'that the keys are elsewhere');
  await device.account.resetEncryptionKey();
  return device;
}

async function opened(user: Parley, chat: string): Promise<Chat> {
  await until(
    () => [...user.conversations.value, ...user.requests.value].some(({ id }) => id === chat),
    'the conversation',
  );
  await user.open(chat);
  return user.opened.value!;
}

const sent = (chat: Chat, count: number) =>
  until(
    () => chat.messages.value.filter(({ delivery }) => delivery && delivery.state !== 'waiting').length === count,
    'that all is sent',
  );

/** Somebody who follows no rules. */
function mallory() {
  const api = new Api(env, localNode, keySigner(newPrivateKey(random)));
  return {
    address: api.signer.address,
    read: async (chat: string) => (await api.get<{ messages: WireMessage[] }>(`/groups/${chat}/messages`)).messages,
    async write(chat: string, control: string) {
      const content = messageContent({
        chat_id: chat,
        kind: 'group',
        msg_type: 0,
        text: '',
        control: unbase64(control),
      });
      await api.write(
        await api.prepare('POST', `/groups/${chat}/messages`, { msg_type: 0, text: '', control }, 'message', content),
      );
    },
  };
}

describe('the keys of earlier messages', () => {
  test('are shared with a user who has lost them and asks for them', async () => {
    const [ada, ben] = [await person('Ada'), await person('Ben')];
    const atAda = await dialog(ada, ben);
    await atAda.send({ text: 'one' });
    await atAda.send({ text: 'two' });
    await sent(atAda, 2);
    const again = await withoutOldKeys(ben);
    const atBen = await opened(again, atAda.id);
    await until(() => atBen.messages.value.length === 2, 'the messages');
    assert.deepEqual(texts(atBen), ['closed: no_key', 'closed: no_key']);
    const { content } = atBen.messages.value[0]!;
    assert.equal(content.type === 'closed' && content.ask?.person.name, 'Ada');

    await atBen.askForKeys(ada.me.value!.address);
    await until(() => atAda.asking.value.length === 1, 'the question');
    const offer = await atAda.offerKeys(atAda.asking.value[0]!.address);
    assert.equal(offer.messages, 2);
    assert.equal(texts(atBen)[0], 'closed: no_key', 'nothing is given before the user agrees');
    await offer.give(atAda.asking.value[0]!.address);

    await until(() => texts(atBen).includes('two'), 'the keys');
    assert.deepEqual(texts(atBen), ['one', 'two', 'keys', 'keys']);
    assert.equal(atAda.asking.value.length, 0);
    assert.equal(again.conversations.value.concat(again.requests.value)[0]!.unread, 2, 'what was opened counts once');
  });

  test('are shared with a new member of a group, but not with one who has left', async () => {
    const [ada, ben, cleo] = [await person('Ada'), await person('Ben'), await person('Cleo')];
    const address = cleo.me.value!.address;
    const id = await ada.groups.create('group', 'Harbour crew', [ben.me.value!.address]);
    const atAda = await opened(ada, id);
    await atAda.send({ text: 'before' });
    await atAda.send({ text: 'also before' });
    await sent(atAda, 2);
    await ada.groups.add(id, [address]);
    const atCleo = await opened(cleo, id);
    await until(() => texts(atCleo).filter(text => text === 'closed: before_joining').length === 2, 'closed messages');

    await (await atAda.offerKeys()).give(address);
    await until(() => texts(atCleo).includes('also before'), 'the keys');
    assert.ok(texts(atCleo).includes('before'));
    const atBen = await opened(ben, id);
    assert.ok(!texts(atBen).some(text => text.startsWith('closed') || text === 'keys'), 'others see nothing of it');

    await ada.groups.remove(id, address);
    await (await atAda.offerKeys()).give(address);
    await until(() => atAda.messages.value.some(({ delivery }) => delivery?.state === 'failed'), 'that it is refused');
    const { delivery } = atAda.messages.value.find(one => one.delivery?.state === 'failed')!;
    assert.equal(delivery?.state === 'failed' && delivery.problem.code, 'no_reader');
  });

  test('are counted with all messages that they open, however short the requested period is', async () => {
    const [ada, spy] = [await person('Ada'), mallory()];
    const id = await ada.groups.create('group', 'Harbour crew', [spy.address]);
    await say(await opened(ada, id), 'one', 'two', 'three');
    const [, middle, first] = await spy.read(id);
    const time = timeOf(middle!.hlc);
    await closeTabs(ada);
    await editDocuments(ada, 'chat', chat => ({ ...chat, asking: [{ by: spy.address, from: time, to: time }] }));
    const chat = await opened(await browser(localNode, databaseOf(ada)), id);

    const offer = await chat.offerKeys(spy.address);

    // Around midnight each message has its own key.
    const isShared =
      parse(unbase64(middle!.control!), { chat: id, author: middle!.author, dialog: false }).source.way === 3;
    if (isShared) assert.ok(offer.messages >= 2 && offer.since === first!.ts, `${offer.messages} messages`);
    else assert.equal(offer.since, middle!.ts);
  });

  test('open no message that the user has deleted', async () => {
    const [ada, ben, cleo] = await Promise.all([person('Ada'), person('Ben'), person('Cleo')]);
    const id = await ada.groups.create('group', 'Harbour crew', [addressOf(ben)]);
    const atBen = await opened(ben, id);
    await say(atBen, 'deleted');
    await until(() => previewIn(ada, id) === 'deleted', 'the message');
    await ada.chats.delete(id).commit();
    await say(atBen, 'with the same key');
    const atAda = await opened(ada, id);
    await say(atAda, 'kept');
    await ada.groups.add(id, [addressOf(cleo)]);

    const offer = await atAda.offerKeys();
    await offer.give(addressOf(cleo));

    const atCleo = await opened(cleo, id);
    await until(() => texts(atCleo).includes('kept'), 'the keys');
    const readable = atCleo.messages.value.filter(({ content }) => content.type === 'text');
    assert.deepEqual([texts(atCleo).includes('deleted'), offer.messages], [false, readable.length]);
  });

  test('are no longer asked for by somebody who is blocked', async () => {
    const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
    const id = await ada.groups.create('group', 'Harbour crew', []);
    const atAda = await opened(ada, id);
    await say(atAda, 'before');
    await ada.groups.add(id, [addressOf(ben)]);
    const atBen = await opened(ben, id);
    await until(() => texts(atBen).includes('closed: before_joining'), 'the closed message');
    await atBen.askForKeys(addressOf(ada));
    await until(() => atAda.asking.value.length === 1, 'the request');

    await ada.people.block(addressOf(ben));

    assert.deepEqual(atAda.asking.value, []);
  });

  test('never include the key of another chat, even if an attacker copies a message from there', async () => {
    const ada = await person('Ada');
    const [spy, member] = [mallory(), mallory()];
    const secret = await ada.groups.create('group', 'Secret', [member.address]);
    const shared = await ada.groups.create('group', 'Shared', [spy.address]);
    for (const id of [secret, shared]) {
      const chat = await opened(ada, id);
      await chat.send({ text: 'hello' });
      await sent(chat, 1);
    }
    const [target] = await member.read(secret);
    await spy.write(shared, target!.control!);
    const chat = await opened(ada, shared);
    await until(() => texts(chat).some(text => text.startsWith('closed')), 'the copy');
    assert.equal((await chat.offerKeys(spy.address)).messages, 1);
  });
});
