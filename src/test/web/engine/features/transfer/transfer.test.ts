/** A new device gets the history. Its node serves it no messages of others, as if they had expired. */
import assert from 'node:assert/strict';
import { after, before, describe, test, type TestContext } from 'node:test';
import { signal } from '@preact/signals';
import { hex } from 'engine/base/bytes';
import { Api } from 'engine/sync/node/api';
import type { Session } from 'engine/sync/session';
import { keySigner, newPrivateKey } from 'engine/protocol/signing';
import { Notes } from 'engine/features/transfer/notes';
import { isPart, PART_BYTES } from 'engine/features/transfer/parts';
import type { ChatId, Parley, Refusal } from 'model';
import { env, random } from '../../../support/environment';
import { fileWith, heldBy, loaded, newFile, NOTHING_HELD, pattern, talk } from '../../../support/files';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  databaseOf,
  editDocuments,
  localNode,
  person,
  say,
  texts,
} from '../../../support/people';
import { eventually, until } from '../../../support/wait.mjs';

describe('the history for a new device', () => {
  const FILE = pattern(700_000);
  let ada: Parley, ben: Parley, id: ChatId;

  before(async () => {
    const dialog = await talk();
    ({ ada, ben, id } = dialog);
    await dialog.atAda.send({ text: 'the plan', files: [newFile(FILE)] });
    await say(dialog.atAda, 'see you');
  });
  after(closeAll);

  /** Puts limits in front of the node. `files` has the sizes of the files that are not withdrawn. */
  function limitNode(context: TestContext, { quota = Infinity, largest = 300_000 } = {}) {
    const node = {
      quota,
      files: signal<Record<string, number>>({}),
      pieces: { PUT: signal(0), GET: signal(0) },
      /** Pieces after so many get no answer. */
      allowed: { PUT: Infinity, GET: Infinity },
      damages: false,
      emptied: () => until(() => Object.keys(node.files.value).length === 0, 'that all files are withdrawn'),
    };
    const { fetch } = globalThis;
    context.mock.method(globalThis, 'fetch', async (url: string, init: RequestInit) => {
      if (url.includes(`/dialogs/${addressOf(ben)}/messages?`)) return Response.json({ messages: [], next: null });
      if (url.endsWith('/node')) return Response.json({ ...(await (await fetch(url)).json()), largest_file: largest });
      if (url.endsWith('/files')) {
        const { file_id: file, size } = JSON.parse(init.body as string);
        const { [file]: _, ...others } = node.files.peek();
        if (size > largest + 2_048) return Response.json({ code: 'file_too_large' }, { status: 413 });
        if (Object.values(others).reduce((a, b) => a + b, size) > node.quota)
          return Response.json({ code: 'quota_exceeded' }, { status: 403 });
        node.files.value = size ? { ...others, [file]: size } : others;
      }
      if (url.includes('/pieces/')) {
        const method = init.method as 'PUT' | 'GET';
        if (++node.pieces[method].value > node.allowed[method]) throw new TypeError('no connection');
        if (method === 'GET' && node.damages)
          return new Response(new Uint8Array(await (await fetch(url, init)).arrayBuffer()).reverse());
      }
      return fetch(url, init);
    });
    return node;
  }

  async function link(purpose: 'link' | 'move' = 'link'): Promise<Parley> {
    const [offer, phone] = [await ada.account.offerDevice(purpose), await browser()];
    const joined = phone.account.joinDevice(offer.code, () => undefined);
    await until(() => offer.state.value.step === 'asking', 'a device asks');
    await offer.confirm();
    await joined;
    return phone;
  }

  const transferOf = (one: Parley) => one.devices.transfers.value.at(-1)!;

  async function outcomes(...devices: Parley[]) {
    await until(() => devices.every(one => transferOf(one).outcome), 'the end of the transfer');
    return devices.map(one => transferOf(one).outcome);
  }

  async function hasEverything(phone: Parley, node: ReturnType<typeof limitNode>): Promise<void> {
    assert.deepEqual(await outcomes(ada, phone), ['done', 'done']);
    await node.emptied();
    node.allowed.GET = 0;
    await phone.open(id);
    assert.ok(FILE.equals(await loaded(await fileWith(phone.opened.value!, 'the plan'))));
    await eventually(() => assert.deepEqual(texts(phone.opened.value!).sort(), ['hello', 'see you', 'the plan']));
    await eventually(() =>
      assert.deepEqual(
        phone.conversations.value.map(chat => chat.id),
        [id],
      ),
    );
  }

  test('passes a quota that is smaller than it', async context => {
    const node = limitNode(context, { quota: 400_000, largest: 5_000_000 });

    await hasEverything(await link(), node);
  });

  test('goes on in small files after both devices were closed, and after the storage was full', async context => {
    const node = limitNode(context, { largest: 150_000 });
    node.allowed = { PUT: 4, GET: 1 };
    let phone = await link();
    await until(() => node.pieces.PUT.value > 4 && node.pieces.GET.value > 1, 'the middle of the transfer');
    assert.ok([ada, phone].every(one => transferOf(one).share > 0 && transferOf(one).share < 1));
    await Promise.all([closeTabs(ada), closeTabs(phone)]);
    const before = await heldBy(phone);
    const { put } = IDBObjectStore.prototype;
    const full = context.mock.method(
      IDBObjectStore.prototype,
      'put',
      function (this: IDBObjectStore, ...args: [unknown]) {
        if (this.name === 'pieces') throw new DOMException('full', 'QuotaExceededError');
        return put.apply(this, args);
      },
    );
    node.allowed = { PUT: Infinity, GET: Infinity };

    [ada, phone] = [await browser(localNode, databaseOf(ada)), await browser(localNode, databaseOf(phone))];

    await until(() => phone.problems.value.some(({ code }) => code === 'storage_full'), 'the problem');
    assert.deepEqual(await heldBy(phone), before);
    full.mock.restore();
    await hasEverything(phone, node);
  });

  test('tells both devices if it cannot fit', async context => {
    const node = limitNode(context, { quota: 100_000 });

    assert.deepEqual(await outcomes(ada, await link()), ['no_space', 'no_space']);
    await node.emptied();
  });

  test('is withdrawn by the new device if the user stops it while the old one is closed', async context => {
    const node = limitNode(context, { largest: 5_000_000 });
    node.allowed.GET = 0;
    const phone = await link();
    await until(() => node.pieces.GET.value > 0, 'the download');
    await closeTabs(ada);
    assert.equal(Object.keys(node.files.value).length, 1);

    await phone.devices.endTransfer(transferOf(phone).id);

    await node.emptied();
    ada = await browser(localNode, databaseOf(ada));
    assert.deepEqual(await outcomes(ada), ['stopped']);
  });

  test('is withdrawn by the old device if the new one stays away for a week', async context => {
    const node = limitNode(context, { largest: 5_000_000 });
    node.allowed.GET = 0;
    const phone = await link();
    await until(() => node.pieces.GET.value > 0, 'the download');
    await Promise.all([closeTabs(ada), closeTabs(phone)]);
    await editDocuments(ada, 'transfer', old => ({ ...old, active: Date.now() - 8 * 86_400_000 }));

    ada = await browser(localNode, databaseOf(ada));

    assert.deepEqual(await outcomes(ada), ['expired']);
    await node.emptied();
  });

  test('is not stored if the node has changed it', async context => {
    const node = limitNode(context);
    node.damages = true;
    const phone = await link();

    assert.deepEqual(await outcomes(ada, phone), ['damaged', 'damaged']);
    assert.deepEqual(await heldBy(phone), NOTHING_HELD);
    await node.emptied();
  });

  test('a move that fails deletes nothing', async context => {
    const node = limitNode(context, { quota: 100_000 });

    assert.deepEqual(await outcomes(ada, await link('move')), ['no_space', 'no_space']);

    await node.emptied();
    assert.deepEqual([ada.phase.value, ada.devices.move.value], ['ready', undefined]);
  });

  test('a page that moves deletes itself only when its words are written down and its messages are sent', async context => {
    const node = limitNode(context, { quota: 0 });
    await ada.open(id);
    const chat = ada.opened.value!;
    await chat.send({ text: 'too much', files: [newFile(pattern(1_000))] });
    await until(() => chat.messages.value.at(-1)!.delivery?.state === 'failed', 'the failure');
    node.quota = Infinity;
    const phone = await link('move');
    await until(() => ada.devices.move.value?.step === 'words', 'that the words are missing');
    assert.equal((await phone.account.words()).first, undefined);

    await ada.account.confirmWords((await ada.account.words()).first!);
    assert.equal(ada.devices.move.value!.step, 'unsent');
    await chat.discard(chat.messages.value.at(-1)!.id);

    await until(() => ada.phase.value === 'removed', 'the removal');
    await hasEverything(phone, node);
  });

  test('attack: a page with the account refuses a move from before or after a key reset', async () => {
    const [owner, stale] = [await person('Cem'), await browser()];
    await stale.account.startWithWords((await owner.account.words()).first!, { anyway: true });
    async function move(from: Parley, to: Parley): Promise<string> {
      const offer = await from.account.offerDevice('move');
      const joined = to.account
        .joinDevice(offer.code, () => undefined)
        .then(
          () => 'taken',
          (e: Refusal) => e.problem.code,
        );
      await until(() => offer.state.value.step === 'asking', 'a device asks');
      await offer.confirm();
      return joined;
    }
    assert.equal(await move(owner, stale), 'taken');
    await owner.account.resetEncryptionKey();

    // The first would delete the only copy of the new secret. The second would let a thief write the history.
    assert.deepEqual(await Promise.all([move(owner, stale), move(stale, owner)]), ['other_secret', 'other_secret']);
    assert.ok(owner.devices.transfers.value.every(({ role }) => role === 'old'));
    await Promise.all([closeTabs(owner), closeTabs(stale)]);
  });

  test('a third device of the user can neither read nor forge notes, and a note cannot be sent back', async () => {
    const api = new Api(env, localNode, keySigner(newPrivateKey(random)));
    const notes = (role: 'old' | 'new', secret: string) =>
      new Notes({ env: api.env, api, self: api.signer.address } as Session, { role, secret, began: Date.now() });
    const [secret, other] = [hex(random(32)), hex(random(32))];

    await notes('old', secret).send({ count: 1 });
    for (let count = 0; count < 10; count++) await notes('new', other).send({ count, end: 'done' });

    assert.equal((await notes('new', secret).since(0)).length, 1);
    assert.deepEqual(await notes('new', other).since(0), []);
    assert.deepEqual(await notes('old', secret).since(0), []);
  });

  test('a part that is too large is refused before it is fetched', () => {
    const part = (...sizes: number[]) => ({
      share: 1,
      files: sizes.map(size => ({ id: hex(random(32)), key: hex(random(32)), size })),
    });
    const parts = [part(PART_BYTES), part(PART_BYTES, 1), part(2 ** 40, -(2 ** 40)), part(...Array(65).fill(1))];

    assert.deepEqual(parts.map(isPart), [true, false, false, false]);
  });
});
