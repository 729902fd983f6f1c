/** What stays closed for somebody who has all records of the node, and all keys that they ever had. */
import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';
import { utf8 } from 'engine/base/bytes';
import { entropyOf, secretOf } from 'engine/features/keys/words';
import { GRANT } from 'engine/protocol/content';
import { groupAudience } from 'engine/protocol/e2ee/audience';
import { newKey } from 'engine/protocol/e2ee/chat-key';
import { encodeGrant, parseGrant } from 'engine/protocol/e2ee/grant';
import { isSealed } from 'engine/protocol/e2ee/sealed';
import type { Op } from 'engine/protocol/group';
import { hlcAt } from 'engine/protocol/records';
import { KeyChanges } from 'engine/protocol/rules/key-changes';
import { resolve } from 'engine/protocol/rules/resolve';
import { controlOf, type WireMessage } from 'engine/protocol/wire';
import { postOps, signOp } from 'engine/sync/op-sender';
import type { Message } from 'model';
import { keysIn, postGrant, postRecord, postSealed, readerAt, writerOf } from '../../../support/dialogs';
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
  networkLink,
  node,
  readableBy,
  reopened,
  requestKeys,
  rogue,
  rogueOf,
  sees,
  server,
} from '../../../support/key-stories';
import { terminalUser } from '../../../support/nodes.mjs';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  databaseOf,
  openGroup,
  say,
  storedIn,
  texts,
} from '../../../support/people';
import { apiOf, codeOf } from '../../../support/private-network';
import { sizeOf } from '../../../support/size.mjs';
import { idle, until } from '../../../support/wait.mjs';

after(closeAll);

for (const [client, newAuthor] of Object.entries(AUTHORS))
  describe(`what the ${client} writes stays closed`, () => {
    let ada: Author;
    before(async () => void (ada = await newAuthor()));

    // A shared key is the harder case: its state names no readers.
    for (const history of sizeOf([true], [false, true])) {
      const club = (...others: string[]) => admin.groups.create('group', 'Club', [ada.address, ...others], history);
      const setting = history ? 'with history' : 'without history';

      test(`after a removal, and after a departure from the network, ${setting}`, async () => {
        const [xaver, yuri] = [await rogue('Xaver'), await rogue('Yuri')];
        const id = await club(xaver.address, yuri.address);
        await ada.say(id, 'for all');
        await admin.groups.remove(id, xaver.address);
        await ada.say(id, 'not for Xaver');
        await (await admin.admin()).remove(yuri.address);

        await ada.say(id, 'for neither');

        assert.deepEqual(await readableBy(xaver, id), ['for all']);
        assert.deepEqual(await readableBy(yuri, id), ['for all', 'not for Xaver']);
        await sees(admin, id, 'for all,not for Xaver,for neither');
      });

      test(`after an undo has made a join void, ${setting}`, async () => {
        const [id, ben, xaver] = [await club(), await colleague('Ben'), await rogue('Xaver')];
        await admin.groups.add(id, [addressOf(ben)], 'admin');
        await openGroup(ben, id);
        const since = env.now();
        await ben.groups.add(id, [xaver.address]);
        await ada.say(id, 'while he was in');
        await (await admin.groups.undo(id, addressOf(ben), since)).apply();

        await ada.say(id, 'after');

        assert.deepEqual(await readableBy(xaver, id), ['while he was in']);
        await closeTabs(ben);
      });

      test(`under a key that somebody has planted for the time after their leave, ${setting}`, async () => {
        const xaver = await rogue('Xaver');
        const id = await club(xaver.address);
        const { ops, heads } = await xaver.api.get<{ ops: Op[]; heads: string[] }>(`/groups/${id}/ops`);
        const change = { op: 'remove', target: xaver.address, role: 'member', kind: 'group', prev: heads } as const;
        const { id: op_id, signed } = await signOp(xaver.api, id, change);
        const leave = { ...signed, op_id, author: xaver.address, hlc: hlcAt(signed.ts) };
        const { states } = groupAudience(resolve([...ops, leave])!, await rosterChanges());
        const planted = newKey(history ? states.shared! : states.unshared!, env.now(), history, random(32));
        const readers = [await readerAt(xaver.api, ada.address), await readerAt(xaver.api, addressOf(admin))];
        await postGrant(xaver, groupAt(id), planted.bytes, readers);
        await postSealed(xaver, groupAt(id), planted, 'bait');
        await postOps(xaver.api, `/groups/${id}/ops`, { ops: [signed] });

        await ada.say(id, 'after');

        assert.deepEqual(await readableBy(xaver, id, planted), ['bait']);
        const [, own] = await keyIdsIn(id);
        const keys = await keysIn(await allRecords(id, addressOf(admin)), await adminAsWriter());
        assert.equal(keys.get(own!)!.state, planted.state, 'the planted key did fit');
      });
    }

    for (const history of [false, true])
      test(`after a join and a leave, ${history ? 'with' : 'without'} history`, async () => {
        const [id, xaver] = [
          await admin.groups.create('group', 'Club', [ada.address], history),
          await colleague('Xaver'),
        ];
        const link = await admin.links.forGroup(id);
        await ada.say(id, 'before');
        await xaver.joining.join(codeOf(link));
        if (history) await sees(xaver, id, 'before');
        await xaver.groups.leave(id);

        await ada.say(id, 'after');

        assert.deepEqual(await readableBy(await rogueOf(xaver), id), history ? ['before'] : []);
      });

    test('if a removed member asks somebody from whom the node hides the removal', async context => {
      let cem = await colleague('Cem');
      const [xaver, eve] = [await rogue('Xaver'), await rogue('Eve')];
      const id = await admin.groups.create(
        'group',
        'Club',
        [ada.address, addressOf(cem), xaver.address, eve.address],
        true,
      );
      await ada.say(id, 'for all');
      await sees(cem, id, 'for all');
      const [address, before] = [addressOf(cem), await eve.api.get(`/groups/${id}/ops`)];
      await goOffline(cem);
      await requestKeys(xaver, id, await keyIdsIn(id), 64);
      await admin.groups.remove(id, xaver.address);
      await ada.say(id, 'not for Xaver');
      // An accomplice passes off the new key's grant as one that names no op.
      const [{ to, ...grant }] = (await allRecords(id, address)) as [WireMessage];
      const control = encodeGrant({ ...parseGrant(controlOf(grant), to!.length), seen: [] });
      await postRecord(eve.api, groupAt(id), { msg_type: GRANT, text: '', control, to });
      let hasRead!: () => void;
      const read = new Promise<void>(resolve => (hasRead = resolve));
      intercept(context, address, async ({ method, path, body }, send) => {
        if (path.startsWith('/events')) return eventStream('resync', 'ready');
        if (path.startsWith(`/groups/${id}/ops`)) return Response.json(before);
        if (path.includes(`to=${xaver.address}`)) await read;
        return send(method === 'POST' ? JSON.stringify({ ...JSON.parse(body), if: undefined }) : undefined);
      });

      cem = await browser(node, databaseOf(cem));
      await sees(cem, id, 'for all,not for Xaver');
      hasRead();

      await until(
        async () => (await allRecords(id, xaver.address)).some(({ author }) => author === address),
        'an answer',
      );
      assert.deepEqual(await readableBy(xaver, id), ['for all']);
      await closeTabs(cem);
    });

    test('for a newcomer, if the history was off or the text has a timer', async () => {
      const [id, mara] = [await admin.groups.create('group', 'Club', [ada.address]), await rogue('Mara')];
      await ada.say(id, 'while it was off');
      await admin.groups.setHistory(id, true);
      await ada.say(id, 'while it was on');
      await (await openGroup(admin, id)).setTimer(3_600);
      await ada.say(id, 'with a timer');
      await admin.groups.add(id, [mara.address]);
      await requestKeys(mara, id, await keyIdsIn(id), 64);

      const hasAnswered = async () => (await allRecords(id, mara.address)).some(({ author }) => author === ada.address);
      await ada.visit(id, hasAnswered);

      assert.deepEqual(await readableBy(mara, id), ['while it was on']);
    });
  });

test('a text that was queued offline is not encrypted for somebody who was removed meanwhile', async context => {
  const [ada, xaver] = [await colleague('Ada'), await rogue('Xaver')];
  const id = await admin.groups.create('group', 'Club', [addressOf(ada), xaver.address], true);
  const chat = await openGroup(ada, id);
  await say(chat, 'for all');
  let hasTried = false;
  const stop = intercept(context, addressOf(ada), ({ method, body }) => {
    hasTried ||= method === 'POST' && body.includes('"msg_type":0');
    return Promise.reject(new TypeError('offline'));
  });
  await chat.send({ text: 'queued' });
  await until(() => hasTried, 'that Ada tries to send');
  await closeTabs(ada);
  await admin.groups.remove(id, xaver.address);
  stop();

  const again = await reopened(ada);

  await sees(admin, id, 'for all,queued');
  assert.deepEqual(await readableBy(xaver, id), ['for all']);
  await closeTabs(again);
});

for (const history of [false, true])
  test(`an edit after a removal is encrypted with the new key, ${history ? 'with' : 'without'} history`, async () => {
    const [ben, xaver] = [await colleague('Ben'), await rogue('Xaver')];
    const id = await admin.groups.create('group', 'Club', [addressOf(ben), xaver.address], history);
    const chat = await openGroup(admin, id);
    await say(chat, 'for all');
    await admin.groups.remove(id, xaver.address);

    await chat.edit(chat.messages.value.find(({ content }) => content.type === 'text')!.id, { text: 'not for Xaver' });

    await until(async () => (await allRecords(id)).length > 1, 'the edit');
    assert.ok(
      (await allRecords(id)).every(wire => isSealed(wire.text, controlOf(wire))),
      'all is encrypted',
    );
    assert.deepEqual(await readableBy(xaver, id), ['for all']);
    await sees(ben, id, 'not for Xaver');
    await closeTabs(ben);
  });

test('a newcomer gets the edits and reactions of shared texts, and not those of others', async () => {
  const [id, mara] = [await admin.groups.create('group', 'Club', []), await rogue('Mara')];
  const chat = await openGroup(admin, id);
  await say(chat, 'private');
  await admin.groups.setHistory(id, true);
  await say(chat, 'shared');
  for (const { id, content } of chat.messages.value)
    if (content.type === 'text')
      await chat.edit(id, { text: `${content.text}, edited` }).then(() => chat.react(id, '👍'));
  await until(async () => (await allRecords(id)).length === 6, 'the changes');

  await admin.groups.add(id, [mara.address]);

  admin.close();
  await idle(admin);
  assert.deepEqual(await readableBy(mara, id), ['shared', 'shared, edited', '👍']);
});

test('a newcomer gets no edit of a shared text that was made while the history was off', async () => {
  const [id, mara] = [await admin.groups.create('group', 'Club', [], true), await rogue('Mara')];
  const chat = await openGroup(admin, id);
  await say(chat, 'shared');
  await admin.groups.setHistory(id, false);
  await chat.edit(chat.messages.value.find(({ content }) => content.type === 'text')!.id, { text: 'the door code' });
  await until(async () => (await allRecords(id)).length === 2, 'the edit');
  await admin.groups.setHistory(id, true);

  await admin.groups.add(id, [mara.address]);

  await idle(admin);
  assert.deepEqual(await readableBy(mara, id), ['shared']);
});

describe('between the page and the terminal', () => {
  /** The two sides of a new dialog. */
  async function sides() {
    const [one, terminal] = [await colleague('Ben'), await terminalUser(server)];
    await terminal.chat('join', (await networkLink()).url!);
    await one.open(await one.people.dialog(terminal.address!));
    const [chat, peer] = [one.opened.value!, addressOf(one)];
    const isText = (text: string) => (message: Message) =>
      message.content.type === 'text' && message.content.text === text;
    return {
      page: {
        say: (text: string) => say(chat, text),
        delete: (text: string) => chat.delete([chat.messages.value.find(isText(text))!.id]),
        setTimer: (seconds: number) => chat.setTimer(seconds),
        has: async () => `${texts(chat)} ${await storedIn(one)}`,
      },
      terminal: {
        say: (text: string) => terminal.chat('send', peer, text),
        async delete(text: string) {
          const lines: string[] = (await terminal.chat('read', peer, '--ids')).split('\n');
          await terminal.chat('delete', peer, lines.find(line => line.includes(text))!.split(' ')[0]!);
        },
        setTimer: (seconds: number) => terminal.chat('timer', peer, `${seconds}s`),
        has: async () => `${await terminal.chat('read', peer)} ${await terminal.chat('search', 'secret')}`,
      },
    };
  }

  for (const [from, to] of [
    ['page', 'terminal'],
    ['terminal', 'page'],
  ] as const)
    test(`what the ${from} deletes or lets disappear is gone at the ${to}`, async () => {
      const { [from]: writer, [to]: reader } = await sides();
      const has = async (text: string) => (await reader.has()).includes(text);
      await writer.say('secret that stays');
      await writer.say('secret by mistake');
      await until(() => has('secret by mistake'), 'the text');

      await writer.delete('secret by mistake');
      await until(async () => !(await has('secret by mistake')), 'the delete');

      // No test can move the terminal's clock. So the timer grows until the reader has seen a text in time.
      for (let seconds = 2, wasSeen = false; !wasSeen; seconds *= 2) {
        const [text, end] = [`secret for ${seconds} seconds`, env.now() + seconds * 1_000];
        await writer.setTimer(seconds);
        await writer.say(text);
        await until(async () => (wasSeen = await has(text)) || env.now() > end, 'the text or its end');
      }
      await until(async () => !(await has('secret for')), 'that it disappears');
      assert.ok(await has('secret that stays'));
    });
});

async function rosterChanges(): Promise<KeyChanges> {
  const api = await apiOf(admin, node);
  const { id } = await api.get<{ id: string }>('/network');
  const { ops } = await api.get<{ ops: Op[] }>(`/groups/${id}/ops?limit=500`);
  return new KeyChanges(id, resolve(ops)!, ops);
}

const adminAsWriter = async () =>
  writerOf(await apiOf(admin, node), secretOf(entropyOf((await admin.account.words()).first!)));

/** A stream that has only these events, and stays open. */
function eventStream(...types: string[]): Response {
  const text = types.map(type => `event: ${type}\ndata: {}\n\n`).join('');
  return new Response(new ReadableStream({ start: stream => stream.enqueue(utf8(text)) }));
}
