/** What the thief of a key tries after its lock-out or replacement. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { DAY, MINUTE } from 'engine/base/time';
import { NOT_FOR_READING, RENEWAL } from 'engine/protocol/content';
import { writeTerms } from 'engine/protocol/terms';
import { sendOps } from 'engine/sync/op-sender';
import { postRecord, recordsOf } from '../../../support/dialogs';
import { env } from '../../../support/environment';
import {
  admin,
  allRecords,
  colleague,
  groupAt,
  pass,
  passDays,
  rogue,
  rogueOf,
  synced,
  withoutAdmin,
} from '../../../support/key-stories';
import { directory, Node, privateNetwork, quickCommand } from '../../../support/nodes.mjs';
import { addressOf, browser, closeAll, closeTabs, databaseOf, openGroup, say, texts } from '../../../support/people';
import { apiOf, newcomer } from '../../../support/private-network';
import { signedMessage } from '../../../support/raw-records';
import { idle, until } from '../../../support/wait.mjs';

after(closeAll);

test('a lock-out that a restored server has lost still undoes the thief’s deletion of the account', async () => {
  const [server] = await privateNetwork(new Node('restored'));
  server.keepPorts();
  const ada = await newcomer('Ada', { url: server.firstLink });
  const dora = await newcomer('Dora', await ada.links.forNetwork());
  const group = await ada.groups.create('group', 'Crew', [addressOf(dora)]);
  await say(await openGroup(dora, group), 'The minutes');
  const [thief, asAda] = [await apiOf(dora, server.url), await apiOf(ada, server.url)];
  const stolen = thief.signer.address;
  const backup = mkdtempSync(join(directory, 'backup-'));
  await quickCommand(['backup', '--data', server.data, '--to', backup]);
  await dora.lostDevice.lockOut();
  await until(async () => (await ada.people.lookUp(stolen)).outside, 'that Ada knows');
  await idle(ada);
  await Promise.all([ada, dora].map(closeTabs));
  await server.stop();
  rmSync(server.data, { recursive: true });
  await quickCommand(['restore', '--from', backup, '--data', server.data]);
  await server.start();
  const { id: roster } = await thief.get<any>('/network');
  const { own_adds: prev } = await thief.get<any>(`/groups/${roster}/invitations?limit=1`);
  const terms = writeTerms({ erase: new Uint8Array() });
  await sendOps(thief, roster, [{ op: 'remove', target: stolen, role: 'member', kind: 'network', terms }], prev);

  await browser(server.url, databaseOf(ada));

  await until(() => thief.get('/network').catch(e => e.members.reason === 'replaced'), 'the lock-out');
  await until(async () => (await recordsOf(asAda, groupAt(group))).some(one => one.author === stolen), 'her text');
});

test('an admin’s device does not re-upload a replaced key’s delete that a member has put into a renewal', async () => {
  const [flo, accomplice] = [await colleague('Flo'), await rogue('Gus')];
  const group = await admin.groups.create('group', 'Club', [addressOf(flo), accomplice.address], true);
  const newestId = async () => (await allRecords(group))[0]!.msg_id;
  await say(await openGroup(flo, group), 'The rules');
  const pinned = await newestId();
  const chat = await openGroup(admin, group);
  await until(() => texts(chat).includes('The rules'), 'the text');
  await chat.features.pins.set(pinned, true);
  await say(flo.opened.value!, 'The accounts');
  const target = await newestId();
  const thief = await rogueOf(flo);
  await passDays(80);
  await (await admin.admin()).replace(thief.address);

  // The node refuses the postdated delete until its time, which would make the device offer the backdated one again.
  for (const ts of [env.now() - DAY, env.now() + 300 * DAY]) {
    const erasure = { msg_type: NOT_FOR_READING, text: '', control: new Uint8Array(), erases: [target] };
    const text = JSON.stringify(await signedMessage(thief.api, group, erasure, ts));
    const renewal = { msg_type: RENEWAL, text, control: new Uint8Array(), to: [`0x${pinned.slice(0, 40)}`] };
    await postRecord(accomplice.api, groupAt(group), renewal);
  }
  // The pin becomes due, so the admin's device reads its renewals.
  await passDays(12);
  await withoutAdmin(() => pass(MINUTE));
  await synced(admin);

  assert.ok((await allRecords(group)).some(({ msg_id }) => msg_id === target));
});
