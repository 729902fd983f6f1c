/** Type 23 once let a member make claims about other people's messages. It is ignored, and its traces are dropped. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { blake3 } from '@noble/hashes/blake3.js';
import { concat, hex, sized, uint, unbase64, unhex, utf8 } from 'engine/base/bytes';
import { DAY } from 'engine/base/time';
import { eventFormat, hashOfEvent, withText } from 'engine/features/events/format';
import { entropyOf, secretOf } from 'engine/features/keys/words';
import { OBSOLETE, TEXT } from 'engine/protocol/content';
import { encodeItem, NOTHING } from 'engine/protocol/items';
import { hlcAt } from 'engine/protocol/records';
import { controlOf } from 'engine/protocol/wire';
import { Database } from 'engine/store/database';
import type { Change, Message, Outgoing } from 'engine/store/documents';
import { contentOfRecord } from 'engine/sync/post';
import type { Address, ChatId, Parley } from 'model';
import { keysIn, postSealed, recordsOf, writerOf } from '../../support/dialogs';
import { env, random } from '../../support/environment';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  editDocuments,
  localNode,
  openGroup,
  person,
  previewIn,
  say,
  storedIn,
  texts,
} from '../../support/people';
import { apiOf } from '../../support/private-network';
import { idle, until } from '../../support/wait.mjs';

after(closeAll);

const groupAt = (id: ChatId) => ({ id, kind: 'group' }) as const;
const FEES = withText(
  { title: 'Pay to IBAN 666', start: Date.now() + DAY, minutes: 0, place: '', count: 1, zone: 'UTC' },
  'soon',
);
const { text: WORDS, extensions: ITEMS } = eventFormat.encode(FEES);

/** Encodes the claim that the message with this author, time and digest is an event, as 1.0.0-rc.3 did. */
const claimOf = (author: Address, ts: number, digest: Uint8Array): Uint8Array =>
  concat(
    uint(1, 1),
    concat(unhex(author), uint(ts, 6), digest),
    sized(utf8(WORDS)),
    sized(concat(unbase64(ITEMS), encodeItem(18, NOTHING))),
    unhex(hashOfEvent(FEES)),
  );

async function groupOf(founder: Parley, member: Parley, text: string): Promise<ChatId> {
  const id = await founder.groups.create('group', 'Crew', [addressOf(member)]);
  await say(await openGroup(founder, id), text);
  const chat = await openGroup(member, id);
  await member.people.accept(id);
  await until(() => texts(chat).includes(text), text);
  return id;
}

test('a claim about an event shows nothing, makes nobody sign, and stops no chat', async () => {
  const [eve, ben] = await Promise.all([person('Eve'), person('Ben')]);
  const [other, id] = [await groupOf(eve, ben, 'Elsewhere'), await groupOf(eve, ben, 'Hello')];
  const writer = writerOf(await apiOf(eve, localNode), secretOf(entropyOf((await eve.account.words()).first!)));
  const [key] = (await keysIn(await recordsOf(writer.api, groupAt(id), writer.address), writer)).values();
  const [record] = await recordsOf(writer.api, groupAt(other));
  const digest = blake3(contentOfRecord(groupAt(other), { ...record!, control: controlOf(record!) }));

  for (const claim of [claimOf(addressOf(ben), Date.now(), random(32)), claimOf(record!.author, record!.ts, digest)])
    await postSealed(writer, groupAt(id), key!, '', OBSOLETE, claim);
  await postSealed(writer, groupAt(id), key!, 'Goodbye');

  const chat = ben.opened.value!;
  await until(() => texts(chat).includes('Goodbye'), 'the next text');
  await idle(ben);
  assert.deepEqual(texts(chat).slice(-2), ['Hello', 'Goodbye']);
  assert.deepEqual(ben.problems.value, []);
  assert.doesNotMatch(await storedIn(ben), /IBAN|"type":23/);
  assert.ok((await recordsOf(writer.api, groupAt(id))).every(({ author }) => author !== addressOf(ben)));
});

test('an upgraded device drops what it has built from such claims, before it shows anything', async () => {
  const [eve, ben] = await Promise.all([person('Eve'), person('Ben')]);
  const id = await groupOf(eve, ben, 'Hello');
  const hello = ben.opened.value!.messages.value.at(-1)!.id;
  const author = addressOf(ben);
  await idle(ben);
  await closeTabs(ben);
  const header = { id: hex(random(32)), author: addressOf(eve), ts: Date.now(), hlc: hlcAt(Date.now()) };
  const claimAbout = (target: string) =>
    ({ ...header, type: OBSOLETE, content: { type: OBSOLETE, target, original: { text: WORDS } } }) as never as Change;
  const invented = { ...header, id: hex(random(32)), author, type: TEXT, text: WORDS, control: ITEMS };
  const db = await Database.open(env, databaseOf(ben), () => undefined);
  await db.withRows((await db.get('chat', id))!.number, async rows => {
    const changes = [claimAbout(invented.id)];
    await rows.put({ ...invented, encrypted: true, publication: header, changes } as Message, undefined);
    await rows.put({ ...(await rows.get(hello))!, changes: [claimAbout(hello)] }, undefined);
    await rows.putWaiting({ target: header.id, changes: [claimAbout(header.id)] });
    await rows.putChat({ ...(await rows.chat()), last: { ...invented, text: FEES.title } });
  });
  const unsent = { id: header.id, chat: id, content: claimAbout(hello).content, time: Date.now() } as Outgoing;
  await db.change('outgoing', new Map([[unsent.id, () => unsent]]));
  db.close();
  await editDocuments(ben, 'node', node => ({ ...node, processedWith: 10 }));

  const upgraded = await browser(localNode, databaseOf(ben));

  const chat = await openGroup(upgraded, id);
  assert.equal(texts(chat).at(-1), 'Hello');
  await connected(upgraded);
  assert.equal(previewIn(upgraded, id), 'Hello');
  assert.doesNotMatch(await storedIn(upgraded), /IBAN|"type":23/);
});
