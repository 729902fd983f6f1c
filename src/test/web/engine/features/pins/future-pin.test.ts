/** A group's admin cannot bring in a text from the future as the renewal of a pin, whose content no node checks. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { DAY } from 'engine/base/time';
import { RENEWAL, TEXT } from 'engine/protocol/content';
import { encodePins } from 'engine/protocol/group-info';
import { writeTerms } from 'engine/protocol/terms';
import { sendOps } from 'engine/sync/op-sender';
import type { Chat, ChatId, Parley } from 'model';
import { postRecord, recordsOf, type Writer } from '../../../support/dialogs';
import { env } from '../../../support/environment';
import { colleague, goOffline, groupAt, node, rogueOf } from '../../../support/key-stories';
import { notificationFor } from '../../../support/notified';
import { addressOf, closeAll, openGroup, rowOf, say, texts } from '../../../support/people';
import { apiOf } from '../../../support/private-network';
import { signedMessage } from '../../../support/raw-records';
import { idle, until } from '../../../support/wait.mjs';

after(closeAll);

/** A team whose creator has made Eve an admin too. */
async function team() {
  const [coach, mia, helper] = [await colleague('Coach'), await colleague('Mia'), await colleague('Eve')];
  const id = await coach.groups.create('group', 'Lions', [mia, helper].map(addressOf), true);
  await coach.groups.setRole(id, addressOf(helper), 'admin');
  await say(await openGroup(coach, id), 'Hello');
  return { coach, mia, id, eve: await rogueOf(helper) };
}

async function renewAndPin({ api, address }: Writer, id: ChatId, dates: Record<string, number>): Promise<void> {
  const pins = [];
  for (const [text, ts] of Object.entries(dates)) {
    const fields = { msg_type: TEXT, text, control: new Uint8Array() };
    const record = await signedMessage(api, id, fields, ts);
    const to = [`0x${record.msg_id.slice(0, 40)}`];
    await postRecord(api, groupAt(id), { ...fields, msg_type: RENEWAL, text: JSON.stringify(record), to });
    // The date in a pin is only a claim. An old one makes every device read the renewals at once.
    pins.push({ id: record.msg_id, ts: env.now() - 200 * DAY });
  }
  const terms = writeTerms({ pins: encodePins(pins) });
  const { heads } = await api.get<{ heads: string[] }>(`/groups/${id}/ops`);
  await sendOps(api, id, [{ op: 'configure', target: address, role: 'member', kind: 'group', terms }], heads);
}

/** Eve pins texts of the future, and one of today, whose arrival shows that the device has read the renewals. */
async function pinTextOfNextYear(eve: Writer, id: ChatId, reader: Parley): Promise<Chat> {
  const chat = await openGroup(reader, id);
  await renewAndPin(eve, id, {
    'Of next year': env.now() + 365 * DAY,
    'Of the next minute': env.now() + 59_000,
    'Of today': env.now(),
  });
  await until(() => texts(chat).includes('Of today'), 'the sound renewal');
  await idle(reader);
  return chat;
}

test('the creator can demote and remove an admin who has pinned a text from the future', async () => {
  const { coach, id, eve } = await team();
  const chat = await pinTextOfNextYear(eve, id, coach);

  await coach.groups.setRole(id, eve.address, 'member');
  await coach.groups.remove(id, eve.address);

  assert.ok(!texts(chat).includes('Of next year'));
});

test('a member who has read that chat still gets notifications', async () => {
  const { coach, mia, id, eve } = await team();
  const hers = await pinTextOfNextYear(eve, id, mia);
  hers.markRead(hers.messages.value.findLast(({ content }) => content.type === 'text')!.id);
  await until(() => rowOf(mia, id)?.unread === 0, 'that all is read');
  await goOffline(mia);

  await say(coach.opened.value!, 'Training is cancelled');

  const [newest] = await recordsOf(await apiOf(coach, node), groupAt(id));
  assert.equal(await notificationFor(mia, node, newest!), 'Training is cancelled');
});
