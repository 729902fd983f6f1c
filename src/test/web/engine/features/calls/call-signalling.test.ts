/** Ringing and signalling through a real node, without WebRTC. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { hex, unbase64 } from 'engine/base/bytes';
import { MINUTE } from 'engine/base/time';
import { encodePresence } from 'engine/features/calls/call-state';
import { type Description, Signalling } from 'engine/features/calls/signalling';
import type { UserCalls } from 'engine/features/calls/user-calls';
import type { ChatId, Parley } from 'model';
import { env } from '../../../support/environment';
import { admin, allRecords, colleague, node, reopened } from '../../../support/key-stories';
import {
  addressOf,
  browser,
  closeAll,
  connected,
  databaseOf,
  dialog,
  environmentOf,
  openGroup,
  person,
  restored,
  rowOf,
  say,
} from '../../../support/people';
import { idle, until } from '../../../support/wait.mjs';
import { WebLocks } from '../../../support/web-locks';

Object.defineProperty(globalThis, 'navigator', { value: { locks: new WebLocks(), languages: ['en'], userAgent: '' } });

after(closeAll);

const callsOf = (one: Parley) => one.features.calls as UserCalls;
const rings = (one: Parley) => until(() => callsOf(one).incoming.value, 'ringing');
const DEVICE = 'b'.repeat(32);
const offer = (generation: number): Description => ({ from: 'a', generation, sdp: '203.0.113.7', candidates: [] });

async function invite(caller: Parley, chat: ChatId) {
  const invitation = { text: 'Call', isVideo: false, device: hex(env.random(16)), time: env.now(), node: 'x' };
  const handle = await callsOf(caller)['stored'].invite(chat, invitation, new AbortController().signal);
  await until(() => handle.call.value && !handle.unsent.value, 'the invitation');
  return handle;
}

const signallingOf = (one: Parley, chat: ChatId, device = DEVICE) =>
  new Signalling(callsOf(one)['context'], chat, device);

/** Collects the generations of the descriptions that a device accepts. */
function acceptedAt(one: Parley, chat: ChatId, device = DEVICE): number[] {
  const accepted: number[] = [];
  signallingOf(one, chat, device).subscribe((_, { generation }) => accepted.push(generation));
  return accepted;
}

async function groupWith(...members: Parley[]): Promise<ChatId> {
  const id = await admin.groups.create('group', 'Committee', members.map(addressOf));
  await say(await openGroup(admin, id), 'Hello');
  for (const one of members) await until(() => rowOf(one, id)?.unread, 'the group');
  return id;
}

test('a call still rings after a restart, and a decline stops all devices', async () => {
  const laptop = await colleague('Ben');
  const phone = await restored(laptop, node);
  const handle = await invite(admin, (await dialog(admin, laptop)).id);
  await Promise.all([laptop, phone].map(rings));

  const restarted = await reopened(laptop);
  await callsOf(restarted).decline(await rings(restarted));

  await until(() => !callsOf(phone).incoming.value && handle.call.value?.status === 'declined', 'the decline');
});

test('a decline silences all invitations of that caller so far', async () => {
  const ida = await colleague('Ida');
  const { id } = await dialog(admin, ida);
  await invite(admin, id);
  const { invitation } = await invite(admin, id);
  await until(() => callsOf(ida).incoming.value?.invitation.device === invitation.device, 'the second call');

  await callsOf(ida).decline(await rings(ida));

  assert.equal(callsOf(ida).incoming.value, undefined);
});

test('a device whose clock is an hour ahead rings', async () => {
  const cem = await colleague('Cem');
  environmentOf(cem).aheadMs = 60 * MINUTE;
  await callsOf(cem)['context'].session.api.node(true);

  await invite(admin, (await dialog(admin, cem)).id);

  await rings(cem);
});

test('a message request has no call until it is accepted', async () => {
  const [stranger, dora] = [await person('Stranger'), await person('Dora')];
  await invite(stranger, (await dialog(stranger, dora)).id);
  await until(() => dora.requests.value[0]?.last?.content.type === 'text', 'the request');

  assert.deepEqual(callsOf(dora).active.value, []);

  await dialog(dora, stranger);
  await rings(dora);
});

test('a group does not ring, and a heartbeat is an expiring record that is never unread', async () => {
  const eva = await colleague('Eva');
  const id = await groupWith(eva);
  const handle = await invite(admin, id);
  const { device, time } = handle.invitation;

  await handle.respond(encodePresence({ device, state: 'joined', joinedAt: time, updatedAt: time + 1 }), time + MINUTE);

  await until(() => callsOf(eva).active.value[0]?.present[0]?.updatedAt === time + 1, 'the heartbeat');
  const [record] = await allRecords(id);
  assert.deepEqual([record!.msg_type, record!.until], [19, time + MINUTE]);
  assert.deepEqual([callsOf(eva).incoming.value, rowOf(eva, id)!.unread], [undefined, 2]);
});

test('a description reaches its device in any tab, and nobody else can read it', async () => {
  const [finn, gil] = [await colleague('Finn'), await colleague('Gil')];
  const id = await groupWith(finn, gil);
  const tab = await browser(node, databaseOf(finn));
  await connected(tab);
  const accepted = [acceptedAt(tab, id), acceptedAt(finn, id, 'c'.repeat(32)), acceptedAt(gil, id)];

  await signallingOf(admin, id).send({ user: addressOf(finn), device: DEVICE }, offer(1));
  const [record] = await allRecords(id, addressOf(finn));
  callsOf(gil)['context'].session.store.publishEphemeral([record!]);

  await until(() => accepted[0]!.length, 'the description');
  await idle(finn, gil);
  assert.deepEqual(accepted, [[1], [], []]);
  assert.ok(!Buffer.from(unbase64(record!.control!)).includes(offer(1).sdp));
});

test('a description is dropped if it is malformed, has a swapped ciphertext, or is by a removed member', async () => {
  const hana = await colleague('Hana');
  const id = await groupWith(hana);
  await say(await openGroup(hana, id), 'Hello');
  const accepted = acceptedAt(admin, id);
  const send = (description: Description) =>
    signallingOf(hana, id).send({ user: addressOf(admin), device: DEVICE }, description);
  const { store } = callsOf(admin)['context'].session;
  await send({ ...offer(9), candidates: Array(65).fill('') });
  await send({ ...offer(8), sdp: '\nm=audio'.repeat(4) });
  await send(offer(1));
  await send(offer(2));
  await until(() => accepted.includes(2), 'the descriptions');
  const [second, first] = await allRecords(id, addressOf(admin));

  store.publishEphemeral([{ ...first!, control: second!.control! }]);
  await idle(admin);
  await admin.groups.remove(id, addressOf(hana));
  store.publishEphemeral([first!]);
  await idle(admin);

  assert.deepEqual(accepted, [1, 2]);
  await assert.rejects(signallingOf(admin, id).send({ user: addressOf(hana), device: DEVICE }, offer(1)));
});
