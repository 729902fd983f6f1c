/** A new chat key is made while the user types, and its grants are posted together. */
import assert from 'node:assert/strict';
import { after, test, type TestContext } from 'node:test';
import { MINUTE } from 'engine/base/time';
import { GRANT } from 'engine/protocol/content';
import { MAX_NAMED } from 'engine/protocol/records';
import type { Chat, Parley } from 'model';
import { joinAll } from '../../../support/crowd';
import {
  admin,
  allRecords,
  colleague,
  intercept,
  networkLink,
  pass,
  readableBy,
  type Request,
  rogue,
  sees,
} from '../../../support/key-stories';
import { addressOf, closeAll, dialog, openGroup, person, rowOf, say } from '../../../support/people';
import { joinQuietly } from '../../../support/private-network';
import { idle, until } from '../../../support/wait.mjs';

after(closeAll);

const isGrant = ({ body }: Request): boolean => body !== '' && JSON.parse(body).msg_type === GRANT;

/** Collects a user's requests, except typing signals and read receipts. */
function requestsOf(context: TestContext, one: Parley): Request[] {
  const requests: Request[] = [];
  intercept(context, addressOf(one), (request, send) => {
    if (!/\/(signal|read)$/.test(request.path)) requests.push(request);
    return send();
  });
  return requests;
}

async function type(one: Parley, chat: Chat): Promise<void> {
  for (let i = 0; i < 3; i++) {
    chat.typed();
    await idle(one);
  }
}

const grantsIn = async (chat: Chat): Promise<number> =>
  (await allRecords(chat.conversation.value.id, addressOf(admin))).length;

test('typing makes one key, and the text then takes one request', async context => {
  const ben = await colleague('Ben');
  const id = await admin.groups.create('group', 'Crew', [addressOf(ben)]);
  const chat = await openGroup(admin, id);
  await type(admin, chat);
  const requests = requestsOf(context, admin);

  await say(chat, 'hello');

  // The admin's page may still be catching up with Ben's join of the network.
  assert.deepEqual(
    requests.map(({ path }) => path).filter(path => path.includes(id)),
    [`/groups/${id}/messages`],
  );
  assert.equal(await grantsIn(chat), 1);
  await sees(ben, id, 'hello');
});

test('a text that is sent at once uses the key that is being made', async () => {
  const chat = await openGroup(admin, await admin.groups.create('group', 'Crew', []));

  chat.typed();
  await say(chat, 'hello');

  await idle(admin);
  assert.equal(await grantsIn(chat), 1);
});

for (const history of [false, true])
  test(`a removal during the grants ends a key, even if the node ignores conditions: history ${history}`, async context => {
    const mara = await rogue('Mara');
    const id = await admin.groups.create('group', 'Crew', [mara.address], history);
    const chat = await openGroup(admin, id);
    let removal: Promise<unknown> | undefined;
    intercept(context, addressOf(admin), async (request, send) => {
      const response = await send(
        request.path.endsWith('/messages') ? JSON.stringify({ ...JSON.parse(request.body), if: undefined }) : undefined,
      );
      if (isGrant(request)) await (removal ??= admin.groups.remove(id, mara.address));
      return response;
    });

    chat.typed();
    await say(chat, 'secret');

    assert.deepEqual(await readableBy(mara, id), []);
    assert.equal(await grantsIn(chat), 2);
  });

test('joins during one draft do not cause a key each', async () => {
  const id = await admin.groups.create('group', 'Crew', []);
  const [chat, link] = [await openGroup(admin, id), await admin.links.forGroup(id)];

  for (let i = 0; i < 3; i++) {
    await type(admin, chat);
    await joinAll(link.url!, 1);
  }

  assert.equal(await grantsIn(chat), 1);
});

test('typing posts no grant in a new dialog, in a message request, or with typing signals off', async context => {
  const [ada, ben] = [await person('Ada'), await person('Ben')];
  const id = await ben.groups.create('group', 'Offers', [addressOf(ada)]);
  await until(() => rowOf(ada, id), 'the request');
  const requests = requestsOf(context, ada);

  await type(ada, await openGroup(ada, id));
  await type(ada, await dialog(ada, ben));
  ada.change({ tellReads: false });
  await type(ada, await openGroup(ada, await ada.groups.create('group', 'Own', [])));

  assert.deepEqual(requests.filter(isGrant), []);
});

test('all grants are in flight together, and go on in small batches if that overloads the link', async context => {
  const grants = 5;
  const id = await admin.groups.create('group', 'Club', []);
  const members = await joinAll((await admin.links.forGroup(id, { uses: 100 })).url!, (grants - 1) * MAX_NAMED);
  const chat = await openGroup(admin, id);
  let [begun, inFlight, peak] = [0, 0, 0];
  intercept(context, addressOf(admin), async (request, send) => {
    if (!isGrant(request)) return send();
    if (++begun <= grants) {
      await until(() => begun >= grants, 'all grants');
      throw new TypeError('timed out');
    }
    peak = Math.max(peak, ++inFlight);
    return send().finally(() => inFlight--);
  });

  await say(chat, 'hello');

  assert.equal(begun, 2 * grants);
  assert.ok(peak < grants);
  assert.deepEqual(await readableBy(members.at(-1)!, id), ['hello']);
});

test('members without a public key cost a later text no request', async context => {
  const ben = await colleague('Ben');
  const id = await ben.groups.create('group', 'Patrons', [await joinQuietly(await networkLink())]);
  const chat = await openGroup(ben, id);
  await say(chat, 'hello');
  await idle(ben);
  await pass(MINUTE);
  const requests = requestsOf(context, ben);

  await type(ben, chat);
  await say(chat, 'again');

  await idle(ben);
  assert.deepEqual(
    requests.map(({ path }) => path),
    [`/groups/${id}/messages`],
  );
});
