import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { Session } from 'node:inspector/promises';
import { after, describe, test, type TestContext } from 'node:test';
import { Device } from 'engine/device';
import { AccountActions } from 'engine/features/actions/account';
import type { Op } from 'engine/protocol/group';
import { dialogId, readContent } from 'engine/protocol/records';
import { MAX_OPS } from 'engine/protocol/rules/resolve';
import type { WireMessage } from 'engine/protocol/wire';
import { GroupWriter } from 'engine/sync/group-writer';
import type { Conversation } from 'model';
import { fill, sender } from '../../support/dialogs';
import { env } from '../../support/environment';
import { browser, closeAll, deviceConnected, localNode, person } from '../../support/people';
import { startProxy } from '../../support/proxy';
import { eventually, until } from '../../support/wait.mjs';

after(closeAll);

const textOf = ({ last }: Conversation): string | undefined =>
  last?.content.type === 'text' ? last.content.text : undefined;

/** A user with dialogs, and a browser that has not signed in yet. `requests` has the path and query of each request. */
async function newDevice(context: TestContext, dialogs: number, messages: number) {
  const filled = await fill(localNode, dialogs, messages);
  const requests: string[] = [];
  const link = await startProxy(localNode, ({ url = '' }) => requests.push(url) < 0);
  const name = randomUUID();
  const load = () => Device.open(env, name, new URL(link.url), () => undefined);
  let device = await load();
  context.after(async () => {
    await device.remove();
    link.close();
  });
  const user = () => device.user.value!;
  return {
    ...filled,
    requests,
    engine: user,
    tables: () => device.store.tables,
    conversations: () => user().conversations,
    signIn: () => new AccountActions(device).startWithWords(filled.words),
    listed: () => until(() => device.store.tables.node.get('current')?.listed, 'the whole list'),
    fetched: () =>
      until(() => device.store.tables.node.get('current')?.listed && !user().progress.fetching.value, 'all messages'),
    live: () => deviceConnected(device),
    close() {
      user().stop();
      device.store.db.close();
      device.store.tabs.close();
    },
    load: async () => void (device = await load()),
  };
}

/** Lets V8 count the calls of all functions. Returns a function that stops this, and gives the counts by name. */
async function countCalls() {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true });
  return async () => {
    const { result } = await session.post('Profiler.takePreciseCoverage');
    await session.post('Profiler.stopPreciseCoverage');
    session.disconnect();
    const functions = result.flatMap(script => script.functions);
    return (name: string) => functions.find(({ functionName }) => functionName === name)?.ranges[0]!.count;
  };
}

describe('the list of conversations', () => {
  test('costs a new device few requests and few computations with keys', async context => {
    const [dialogs, messages] = [14, 2];
    const device = await newDevice(context, dialogs, messages);
    const stopCounting = await countCalls();
    await device.signIn();
    await device.fetched();

    const calls = await stopCounting();
    await eventually(() => {
      const rows = device.conversations().accepted.value;
      assert.deepEqual(
        rows.map(row => `${row.peer!.name}: ${textOf(row)}`),
        rows.map((_, i) => `Friend ${dialogs - i}: Message 2 of dialog ${dialogs - i}`),
      );
      assert.equal(rows.length, dialogs);
    });
    assert.equal(device.requests.filter(url => url === '/identities').length, 1);
    assert.deepEqual(
      device.requests.filter(url => url.startsWith('/identity/') && !url.endsWith(device.user.api.signer.address)),
      [],
    );
    const ownDialog = `/dialogs/${device.user.api.signer.address}/messages`;
    const prefetches = device.requests.filter(url => url.includes('/messages?limit=') && !url.startsWith(ownDialog));
    assert.equal(prefetches.length, dialogs);
    assert.ok(device.requests.filter(url => url === '/compare').length <= 4);
    const own = device.requests.filter(url => url.startsWith('/identity/')).length;
    // Meanwhile the device may send its settings. It then reads each such message as an event, and in the list.
    const shared = 4 * device.requests.filter(url => url === ownDialog).length;
    const assertAbout = (name: string, least: number): void =>
      assert.ok(calls(name)! >= least && calls(name)! <= least + shared, `${calls(name)} calls of ${name}`);
    const grants = 2 * dialogs;
    assertAbout('isSignedBy', dialogs + grants + dialogs * messages + own);
    assert.equal(calls('grantInfo'), grants);
  });

  test('is not fetched again after a reload: events bring what is new', async context => {
    const device = await newDevice(context, 2, 22);
    await device.signIn();
    await device.fetched();
    device.close();
    await sender(device.friends[0]!, device.user)('While you were away');
    device.requests.length = 0;

    await device.load();
    await device.live();
    await sender(device.friends[1]!, device.user)('Welcome back');

    await until(() => textOf(device.conversations().accepted.value[0]!) === 'Welcome back', 'the newest message');
    await eventually(() =>
      assert.deepEqual(
        device.conversations().accepted.value.map(row => [textOf(row), row.unread]),
        [
          ['Welcome back', 22],
          ['While you were away', 22],
        ],
      ),
    );
    assert.deepEqual(
      device.requests.filter(
        url => /^\/(conversations|dialogs|identities)/.test(url) && !url.includes(device.user.api.signer.address),
      ),
      [],
    );
  });

  test('shows the beginning of a message that is too long for the node’s list', async context => {
    const device = await newDevice(context, 1, 2);
    await sender(device.friends[0]!, device.user)('ä'.repeat(3_000));

    await device.signIn();
    await device.fetched();

    await eventually(() => assert.deepEqual(device.conversations().accepted.value.map(textOf), ['ä'.repeat(140)]));
  });

  test('learns from an event that another device has accepted a request', async context => {
    const device = await newDevice(context, 0, 0);
    const { user: stranger } = await fill(localNode, 0, 0);
    await sender(stranger, device.user)('Hello');
    await device.signIn();
    await device.listed();
    await eventually(() => assert.equal(device.conversations().requests.value.length, 1));

    const [{ api }, peer] = [device.user, stranger.api.signer.address];
    const { hlc: position } = (await api.get<{ messages: WireMessage[] }>(`/dialogs/${peer}/messages`)).messages[0]!;
    await api.write(
      await api.prepare(
        'POST',
        `/dialogs/${peer}/messages/read`,
        { position },
        'read',
        readContent(dialogId(api.signer.address, peer), position),
      ),
    );

    await until(() => device.conversations().accepted.value.length === 1, 'the accepted dialog');
  });

  test('still works with a group that is too large to resolve, and the user can leave that group', async context => {
    const device = await newDevice(context, 1, 1);
    const eve = await person('Eve');
    const id = await eve.groups.create('group', 'Harbour crew', [device.user.api.signer.address]);
    await eve.open(id);
    await eve.opened.value!.send({ text: 'Hello' });
    await until(() => eve.opened.value!.messages.value.at(-1)?.delivery?.state === 'sent', 'the message is sent');
    // Stored directly, since signing and verifying so many ops would take a minute.
    const {
      ops: [create],
    } = await device.user.api.get<{ ops: Op[] }>(`/groups/${id}/ops`);
    const ops = Array.from({ length: MAX_OPS }, (_, i): Op => ({
      ...create!,
      op: 'set_title',
      op_id: `${i}`,
      prev: [create!.op_id],
    }));
    await device.tables().group.change(id, () => ({ ops: [create!, ...ops], cursor: '', withheld: false }));

    await device.signIn();
    await device.listed();

    await eventually(() =>
      assert.deepEqual(device.conversations().accepted.value.map(textOf), ['Message 1 of dialog 1']),
    );
    await eventually(() =>
      assert.deepEqual(
        device.conversations().requests.value.map(({ title }) => title),
        ['Harbour crew'],
      ),
    );
    await device.engine().openChat.open(id);
    assert.deepEqual(device.engine().openChat.view.value!.problems, [{ code: 'group_too_large' }]);
    await assert.rejects(device.engine().groups.current(id), { problem: { code: 'group_too_large' } });
    await new GroupWriter(device.engine().session, device.engine().groups).leave(id);
    await until(() => eve.opened.value!.members.value.length === 1, 'that the user has left');
  });

  test('shows a new reader of a channel its newest message', async () => {
    const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
    const id = await ada.groups.create('channel', 'Node news', [], true);
    await ada.open(id);
    const chat = ada.opened.value!;
    await chat.send({ text: 'Before Ben came' });
    await until(() => chat.messages.value.at(-1)?.delivery?.state === 'sent', 'the message is sent');

    await ada.groups.add(id, [ben.me.value!.address], 'member');

    await until(() => ben.requests.value.some(row => textOf(row) === 'Before Ben came'), 'the preview');
  });
});

test('a new device gets the accepted conversations despite a flood of contact requests', async context => {
  const { words } = await fill(localNode, 2, 1);
  // The flood is newer than the accepted conversations, and the node never gets to its end.
  const link = await startProxy(localNode, ({ url = '' }, response) => {
    const isFlood = url.startsWith('/conversations') && !url.includes('only=accepted');
    if (isFlood && !url.includes('after=')) response.end(JSON.stringify({ conversations: [], next: 'flood' }));
    return isFlood;
  });
  context.after(() => link.close());
  const device = await browser(link.url);

  await device.account.startWithWords(words);

  await until(() => device.conversations.value.length === 2, 'the accepted conversations');
});
