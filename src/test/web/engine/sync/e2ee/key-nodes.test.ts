/** Messages open without a tap after a node has lost records, and after nodes were apart. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { KEY_REQUEST } from 'engine/protocol/content';
import type { Parley } from 'model';
import {
  admin,
  allRecords,
  AUTHORS,
  colleague,
  goOffline,
  keyIdsIn,
  reopened,
  sees,
  server,
  shownAt,
  withoutAdmin,
} from '../../../support/key-stories';
import { converged, directory, Node, quickCommand } from '../../../support/nodes.mjs';
import { addressOf, browser, closeAll, connected, databaseOf, openGroup, say } from '../../../support/people';
import { codeOf, newcomer } from '../../../support/private-network';
import { until } from '../../../support/wait.mjs';

after(closeAll);

/** Runs `work` while a node is stopped. */
async function without(node: Node, work: () => Promise<unknown>): Promise<void> {
  await node.keepPorts().stop();
  await work();
  await node.start();
}

for (const [client, newAuthor] of Object.entries(AUTHORS))
  test(`what the ${client} writes after a node's restore opens while nobody else is online`, async () => {
    const [ada, ben] = [await newAuthor(), await colleague('Ben')];
    const club = () => admin.groups.create('group', 'Club', [ada.address, addressOf(ben)]);
    const [losesKey, losesOpToo] = [await club(), await club()];
    await goOffline(ben);
    const backups = mkdtempSync(join(directory, 'backups-'));
    await withoutAdmin(() => without(server, () => quickCommand(['backup', '--data', server.data, '--to', backups])));
    await admin.groups.rename(losesOpToo, 'Rowers');
    for (const id of [losesKey, losesOpToo]) await ada.say(id, 'lost');

    await withoutAdmin(async () => {
      await without(server, async () => {
        rmSync(server.data, { recursive: true });
        await quickCommand(['restore', '--from', backups, '--data', server.data]);
      });
      for (const id of [losesKey, losesOpToo]) await ada.say(id, 'after');

      const again = await reopened(ben);
      for (const id of [losesKey, losesOpToo]) await sees(again, id, client === 'page' ? 'lost,after' : 'after');
      await goOffline(again);
    });
  });

describe('after a partition', () => {
  let other: Node;
  before(async () => void (other = await server.add(new Node('other'))));

  async function colleagueAtOther(name: string): Promise<Parley> {
    const link = await admin.links.forNetwork({ uses: 1 });
    await converged(server, other);
    return newcomer(name, link, other.url);
  }

  for (const [client, newAuthor] of Object.entries(AUTHORS))
    test(`the ${client} gives a newcomer the history of both sides`, async () => {
      const [ada, ben, mara] = [await newAuthor(), await colleagueAtOther('Ben'), await colleague('Mara')];
      await converged(server, other);
      const id = await admin.groups.create('group', 'Club', [ada.address], true);
      await admin.groups.add(id, [addressOf(ben)], 'admin');
      const link = await admin.links.forGroup(id);
      await ada.say(id, 'before');
      await sees(ben, id, 'before');
      await Promise.all([ben, mara].map(goOffline));
      await converged(server, other);

      // The nodes take turns, so neither hears of the other. An op on each side ends the key.
      await other.keepPorts().stop();
      await admin.groups.rename(id, 'Here');
      await ada.say(id, 'here');
      await withoutAdmin(async () => {
        await without(server, async () => {
          await other.start();
          const again = await browser(other.url, databaseOf(ben));
          await connected(again);
          await again.groups.rename(id, 'There');
          await say(await openGroup(again, id), 'there');
          await sees(again, id, 'before,there');
          await goOffline(again);
        });
        await converged(server, other);
        await ada.say(id, 'after');
        assert.equal((await keyIdsIn(id)).length, 4);

        const phone = await reopened(mara);
        await phone.joining.join(codeOf(link));
        const shown = await shownAt(phone, id);
        await until(async () => (await allRecords(id)).some(({ msg_type }) => msg_type === KEY_REQUEST), 'the request');
        await ada.visit(id, () => shown() === 'before,here,there,after');
        await goOffline(phone);
      });
    });
});
