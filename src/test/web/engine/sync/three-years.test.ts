/** A club's first three years, with two nodes that really delete what has expired. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as userActions from '../../support/histories/user-actions';
import { type Device, KINDS } from '../../support/histories/device';
import { inWorld, runOracle } from '../../support/histories/oracle';
import { passMonths } from '../../support/histories/months';
import type { Room } from '../../support/histories/record';
import { say, shown } from '../../support/histories/story';
import type { Tab } from '../../support/histories/tab';
import type { Node } from '../../support/nodes.mjs';
import { startPushService } from '../../support/push-service';
import { until } from '../../support/wait.mjs';

async function pinsOn({ app, world }: Device, room: Room): Promise<string[]> {
  // The Java client asks for the key of a pin when its user first looks.
  await app.scrollThrough(room.id);
  await world.settle();
  const { messages, pins } = await app.scrollThrough(room.id);
  return messages.flatMap(({ id, content }) => (pins.includes(id) && content.type === 'text' ? content.text : []));
}

test('after three years, pins, keys and notifications still work', () =>
  inWorld('three-years', 2, async world => {
    const service = await startPushService();
    for (const node of world.servers.nodes) Object.assign(node.settings, service.settings);
    const [a, b] = world.servers.nodes as [Node, Node];
    const [ada, ben, cem] = (await userActions.found(world, { Ada: 'page', Ben: 'page', Cem: 'page' })) as [
      Device,
      Device,
      Device,
    ];
    const general = (await userActions.createGroup(ada, 'General', [ben.person, cem.person], true))!;
    await userActions.makeLink(ada, general);
    const dialog = await userActions.dialogOf(ben.person, cem.person);

    await world.settle();
    const rules = await say(cem, general, { name: 'rules' });
    assert.ok(await userActions.pin(ada, rules, true));
    await passMonths(world, 250);
    assert.ok(await userActions.edit(cem, rules));
    for (const days of [250, 230]) await passMonths(world, days);

    // The dialog's key will be older than the retention, and nobody will be there to grant it again.
    await say(ben, dialog, { name: 'hello' });
    await passMonths(world, 25);
    await say(cem, dialog, { name: 'goodbye' });
    await userActions.expel(ada, cem.person);
    await passMonths(world, 200);
    await say(ben, general, { name: 'autumn' });
    const pushes = await service.subscribe((ben.app as Tab).parley, b.url, world.clock.now);
    await passMonths(world, 150, async () => {
      await ada.start();
      await world.settle();
      await say(ada, general, { name: 'spring' });
      await until(() => pushes() > 0, 'a push to the phone that was off all winter');
    });
    ben.kill();

    for (const kind of KINDS) {
      const phone = (await userActions.anotherDevice(ben, kind, b))!;
      await world.settle();
      const { messages } = await phone.app.scrollThrough(dialog.id);
      assert.deepEqual(
        messages.flatMap(({ content }) => (content.type === 'text' ? content.text : [])),
        ['goodbye'],
        kind,
      );
      phone.kill();
    }
    for (const kind of KINDS) {
      const newcomer = (await userActions.newcomer(world, `Newcomer with ${kind}`, kind, a, general))!;
      await world.settle();
      assert.deepEqual(await pinsOn(newcomer, general), ['rules edit 1'], kind);
    }

    const verdict = await runOracle(world);
    assert.deepEqual([...verdict.exemptions.keys()], ['it had expired before the device could fetch it']);
    assert.deepEqual(shown(verdict, ben, dialog), ['hello', 'goodbye']);
  }));
