/** Messages open without a tap, whatever was lost on the way. */
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { concat, hex, utf8 } from 'engine/base/bytes';
import { GRANT, KEY_REQUEST } from 'engine/protocol/content';
import { newKey } from 'engine/protocol/e2ee/chat-key';
import { encodeGrant } from 'engine/protocol/e2ee/grant';
import { encodeIdentity } from 'engine/protocol/identity';
import { controlOf } from 'engine/protocol/wire';
import type { ChatId } from 'model';
import {
  announce,
  postGrant,
  postRecord,
  postSealed,
  publishBlob,
  readerAt,
  recordsOf,
  type Writer,
} from '../../../support/dialogs';
import { env, random } from '../../../support/environment';
import {
  admin,
  allRecords,
  type Author,
  AUTHORS,
  colleague,
  goOffline,
  groupAt,
  intercept,
  keyIdsIn,
  node,
  pass,
  reopened,
  type Request,
  requestKeys,
  rogue,
  sees,
  withoutAdmin,
} from '../../../support/key-stories';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  environmentOf,
  openGroup,
  restored,
  say,
  texts,
  storedIn,
} from '../../../support/people';
import { apiOf, codeOf } from '../../../support/private-network';
import { joinedApi } from '../../../support/crowd';
import { idle, until } from '../../../support/wait.mjs';

after(closeAll);

const DAY = 86_400_000;

/** The `answers` of a user's key requests, the oldest first. */
async function requestsOf(chat: ChatId, user: string): Promise<number[]> {
  const requests = (await allRecords(chat)).filter(
    ({ msg_type, author }) => msg_type === KEY_REQUEST && author === user,
  );
  return requests.reverse().map(wire => controlOf(wire)[0]!);
}

const junkKey = () => newKey(hex(random(32)), env.now(), true, random(32));

/** Grants a key with a box that does not open for one of its readers. */
async function grantBadly(from: Writer, chat: ChatId, good: string, bad: string) {
  const [key, other] = [junkKey(), await readerAt(from.api, good)];
  await postGrant(from, groupAt(chat), key.bytes, [other, { ...other, address: bad }]);
  return key;
}

for (const [client, newAuthor] of Object.entries(AUTHORS))
  describe(`what the ${client} writes opens`, () => {
    let ada: Author;
    before(async () => void (ada = await newAuthor()));

    test('for a member whose identity came late', async () => {
      const mara = await colleague('Mara');
      const api = await apiOf(mara, node);
      const [address, words] = [addressOf(mara), (await mara.account.words()).first!];
      const { blob } = await api.get<{ blob: string }>(`/identity/${address}`);
      await closeTabs(mara);
      await publishBlob(api, encodeIdentity({ items: [] }));
      const id = await admin.groups.create('group', 'Club', [ada.address, address]);
      await withoutAdmin(async () => {
        await ada.say(id, 'hello');
        await publishBlob(api, controlOf({ control: blob }));
        let phone = await browser(node);
        await phone.account.startWithWords(words);
        await sees(phone, id, 'closed: waiting');
        await until(async () => (await recordsOf(api, groupAt(id))).length === 2, 'the request');
        await goOffline(phone);

        await ada.visit(id, async () => (await recordsOf(api, groupAt(id), address)).length > 0);

        await sees((phone = await reopened(phone)), id, 'hello');
        await goOffline(phone);
      });
      assert.deepEqual(await requestsOf(id, address), [2, 0]);
    });

    test('on a device that is restored from the words while nobody else is online', async () => {
      const ben = await colleague('Ben');
      const id = await admin.groups.create('group', 'Club', [ada.address, addressOf(ben)]);
      await ada.say(id, 'one');
      await admin.groups.rename(id, 'Rowers');
      await ada.say(id, 'two');

      await withoutAdmin(async () => {
        const phone = await restored(ben, node);
        await closeTabs(ben);
        await sees(phone, id, 'one,two');
        await closeTabs(phone);
      });
    });

    test('after the maker of its key was purged', async () => {
      const [ben, eve] = [await colleague('Ben'), await colleague('Eve')];
      const id = await admin.groups.create('group', 'Club', [ada.address, addressOf(ben), addressOf(eve)], true);
      const address = addressOf(ben);
      await closeTabs(ben);
      await say(await openGroup(eve, id), 'by Eve');
      await ada.say(id, 'with her key');
      assert.equal((await keyIdsIn(id)).length, 1);
      await sees(admin, id, 'by Eve,with her key');
      await (await admin.admin()).purge({ authors: [addressOf(eve)] });
      await closeTabs(eve);
      await until(async () => (await allRecords(id, address)).length === 0, 'that her grants are gone');

      await ada.say(id, 'with another');

      assert.equal((await keyIdsIn(id)).length, 2);
      const again = await reopened(ben);
      await sees(again, id, 'with her key,with another');
      await closeTabs(again);
    });

    test('for a newcomer by link, after a deleted text and an undo, and the join makes no new key', async () => {
      const [ben, mara] = [await colleague('Ben'), await colleague('Mara')];
      const id = await admin.groups.create('group', 'Club', [ada.address], true);
      await admin.groups.add(id, [addressOf(ben)], 'admin');
      const chat = await openGroup(admin, id);
      await say(chat, 'regretted');
      await ada.say(id, 'one');
      await chat.delete([chat.messages.value.find(({ content }) => content.type === 'text')!.id]);
      await openGroup(ben, id);
      const since = env.now();
      await ben.groups.rename(id, 'Mine');
      await ada.say(id, 'two');
      await (await admin.groups.undo(id, addressOf(ben), since)).apply();
      await closeTabs(ben);
      const link = await admin.links.forGroup(id);
      await ada.say(id, 'three');
      const keys = await keyIdsIn(id);

      await mara.joining.join(codeOf(link));
      await ada.say(id, 'four');

      await sees(mara, id, 'one,two,three,four');
      assert.deepEqual(await keyIdsIn(id), keys);
      await closeTabs(mara);
    });

    test('although a member floods the group with malformed grants, key requests and identities', async () => {
      const [ben, eve] = [await colleague('Ben'), await rogue('Eve')];
      const id = await admin.groups.create('group', 'Club', [ada.address, addressOf(ben), eve.address], true);
      await ada.say(id, 'before');
      const readers = await Promise.all([ada.address, addressOf(ben)].map(one => readerAt(eve.api, one)));
      const to = readers.map(({ address }) => address).sort();
      const junk = (lengths: number[]) => lengths.map(length => random(length));
      const [requested] = await keyIdsIn(id);
      for (const control of [...junk([1, 40, 3_000]), encodeGrant({ seen: [], boxes: junk([1_209, 1_209]) })])
        await postRecord(eve.api, groupAt(id), { msg_type: GRANT, text: '', control, to });
      await postRecord(eve.api, groupAt(id), { msg_type: 0, text: 'only for you', control: new Uint8Array(), to });
      for (const content of junk([1, 72, 73])) await postGrant(eve, groupAt(id), content, readers);
      // More keys than a device keeps of those that open nothing.
      for (let i = 0; i < 9; i++)
        await postGrant(eve, groupAt(id), concat(...Array.from({ length: 256 }, () => junkKey().bytes)), readers);
      for (const control of junk([2, 32, 34, 1 + 65 * 32]))
        await postRecord(eve.api, groupAt(id), { msg_type: KEY_REQUEST, text: '', control });
      for (let i = 0; i < 20; i++) await requestKeys(eve, id, [requested!, hex(random(32))], 255);
      for (const blob of [...junk([3, 1_300]), concat(Uint8Array.of(0xe2, 0xe1, 3, 128, 4, 192), random(1_216))])
        await publishBlob(eve.api, blob);
      await admin.groups.rename(id, 'Rowers');

      await ada.say(id, 'after');

      await sees(ben, id, 'before,reset,after');
      [ben, admin].forEach(one => one.close());
      await idle(ben, admin);
      const answers = (await allRecords(id, eve.address)).filter(({ to }) => to!.length === 1);
      assert.equal(new Set(answers.map(({ author }) => author)).size, answers.length, 'nobody answers twice');
      await closeTabs(ben);
    });
  });

test('a bad box and two junk answers are repaired by a second request', async () => {
  let ben = await colleague('Ben');
  const [address, eve, kai] = [addressOf(ben), await rogue('Eve'), await rogue('Kai')];
  const id = await admin.groups.create('group', 'Club', [address, eve.address, kai.address], true);
  const key = await grantBadly(eve, id, addressOf(admin), address);
  const requests = async () => (await recordsOf(eve.api, groupAt(id))).filter(({ author }) => author === address);
  await withoutAdmin(async () => {
    await postSealed(eve, groupAt(id), key, 'hello');
    await until(async () => (await requests()).length === 1, 'the request');
    for (const one of [eve, kai])
      await postGrant(one, groupAt(id), junkKey().bytes, [await readerAt(one.api, address)]);
    await goOffline(ben);
  });
  await sees(admin, id, 'hello');
  // Soon after a join, a second request need not wait for a minute.
  await pass(5_000);

  ben = await reopened(ben);

  await sees(ben, id, 'hello');
  await until(async () => (await requestsOf(id, address)).join() === '2,4,0', 'the withdrawal');
  await closeTabs(ben);
});

test('one member cannot close a key request with an answer that the requester never sees', async () => {
  const ben = await colleague('Ben');
  const [address, eve] = [addressOf(ben), await rogue('Eve')];
  const id = await admin.groups.create('group', 'Club', [address, eve.address], true);
  const key = await grantBadly(eve, id, addressOf(admin), address);
  await withoutAdmin(async () => {
    await postSealed(eve, groupAt(id), key, 'hello');
    await until(async () => (await recordsOf(eve.api, groupAt(id))).some(one => one.author === address), 'the request');
    await goOffline(ben);
    const junk = { msg_type: GRANT, text: '', control: Uint8Array.of(0), to: [address], until: env.now() + 60_000 };
    await postRecord(eve.api, groupAt(id), junk);
  });

  await sees(admin, id, 'hello');

  const isAnswered = async () => (await allRecords(id, address)).some(({ author }) => author === addressOf(admin));
  await until(isAnswered, 'the answer');
});

test('a maker who crashes between two grants makes another key', async context => {
  const [ada, ben] = [await colleague('Ada'), await colleague('Ben')];
  const crowd = await admin.links.forNetwork({ uses: 25 });
  const others: string[] = [];
  for (let i = 0; i < 15; i++) others.push((await announce(await joinedApi(crowd), random(32), `Rower ${i}`)).address);
  const id = await admin.groups.create('group', 'Club', [addressOf(ada), addressOf(ben), ...others]);
  const chat = await openGroup(ada, id);
  let grants = 0;
  const stop = intercept(context, addressOf(ada), ({ body }, send) =>
    body.includes('"to"') && ++grants > 1 ? Promise.reject(new TypeError('crashed')) : send(),
  );
  await chat.send({ text: 'hello' });
  await until(() => grants > 1, 'the second grant');
  await closeTabs(ada);
  stop();

  const again = await reopened(ada);

  await sees(ben, id, 'hello');
  await sees(admin, id, 'hello');
  assert.ok(!(await allRecords(id)).some(({ msg_type }) => msg_type === KEY_REQUEST), 'nobody had to ask');
  await Promise.all([again, ben].map(closeTabs));
});

test('a usual message is one request of less than 2 KB, and none is plain', async context => {
  const [ada, ben] = [await colleague('Ada'), await colleague('Ben')];
  const chats = [
    await ada.groups.create('group', 'Club', [addressOf(ben)]),
    await ada.groups.create('channel', 'News', [addressOf(ben)]),
    await ada.people.dialog(addressOf(ben)),
    await ada.people.dialog(addressOf(ada)),
  ];
  const requests: Request[] = [];
  intercept(context, addressOf(ada), (request, send) => (requests.push(request), send()));
  for (const id of chats) {
    await ada.open(id);
    await say(ada.opened.value!, 'secret 1');
    await idle(ada);
    const before = requests.length;

    await say(ada.opened.value!, 'secret 2');

    // Meanwhile the page may also check the roster, and share its settings in the user's own dialog.
    const made = requests
      .slice(before)
      .filter(({ path, body }) => !/members|network/.test(path) && !body.includes('"msg_type":3'));
    assert.deepEqual(
      made.map(({ method, body }) => [method, utf8(body).length < 2_000]),
      [['POST', true]],
    );
  }
  assert.ok(requests.every(({ body }) => !body.includes('secret')));
  await Promise.all([ada, ben].map(closeTabs));
});

test('a device whose clock is a day off keeps its keys and reads, and writes once the clock is right', async () => {
  const ben = await colleague('Ben');
  const id = await admin.groups.create('group', 'Club', [addressOf(ben)]);
  const atAdmin = await openGroup(admin, id);
  await say(atAdmin, 'one');
  await sees(ben, id, 'one');
  for (const [i, off] of [DAY, -DAY].entries()) {
    environmentOf(ben).aheadMs = off;
    await say(atAdmin, `off ${i}`);
    await until(() => texts(ben.opened.value!).includes(`off ${i}`), 'the message');
  }
  environmentOf(ben).aheadMs = 0;

  await say(ben.opened.value!, 'answer');

  await sees(admin, id, 'one,off 0,off 1,answer');
  assert.equal((await keyIdsIn(id)).length, 1);
  await closeTabs(ben);
});

test('the history opens after six silent months, and with three message days a key lasts six hours', async () => {
  await (await admin.admin()).configure({ messageDays: 365 });
  const id = await admin.groups.create('group', 'Club', [], true);
  await say(await openGroup(admin, id), 'in spring');
  await withoutAdmin(() => pass(183 * DAY));
  const [link, mara] = [await admin.links.forGroup(id), await colleague('Mara')];
  await mara.joining.join(codeOf(link));
  await sees(mara, id, 'in spring');

  await (await admin.admin()).configure({ messageDays: 3, fileDays: 3 });
  const short = await admin.groups.create('group', 'Short', [addressOf(mara)]);
  await closeTabs(mara);
  for (const hours of [0, 5, 2]) {
    await withoutAdmin(() => pass(hours * 3_600_000));
    await say(await openGroup(admin, short), `after ${hours}`);
  }
  assert.equal((await keyIdsIn(short)).length, 2);
  await sees(await reopened(mara), short, 'after 0,after 5,after 2');
});

test('a node that reports a short retention makes a device delete no key', async () => {
  await (await admin.admin()).configure({ messageDays: 3, fileDays: 3 });
  const id = await admin.groups.create('group', 'Club', []);
  await say(await openGroup(admin, id), 'old');
  const [oldKey] = await keyIdsIn(id);
  await withoutAdmin(() => pass(40 * DAY));

  await say(await openGroup(admin, id), 'new');

  assert.ok((await storedIn(admin)).includes(`"id":"${oldKey}"`));
});
