/** What an admin has deleted stays deleted, whatever becomes of that admin. Only another admin can restore it. */
import assert from 'node:assert/strict';
import { DAY } from 'engine/base/time';
import * as accountActions from '../../../support/histories/account-actions';
import { MINUTE } from '../../../support/histories/clock';
import type { Device } from '../../../support/histories/device';
import { passMonths } from '../../../support/histories/months';
import { endRound, runOracle } from '../../../support/histories/oracle';
import { purge, restoreText } from '../../../support/histories/page-actions';
import type { Room, Text } from '../../../support/histories/record';
import {
  type Cast,
  erase,
  linesOf,
  linesOn,
  newDevice,
  say,
  setClockErrors,
  setRole,
  shown,
  story,
  storyOfBoth,
} from '../../../support/histories/story';
import { pageOf } from '../../../support/histories/tab';
import * as userActions from '../../../support/histories/user-actions';
import { badGateway, MESSAGE } from '../../../support/histories/wire';

/** Ben, a junior admin, deletes a text of Cem. */
async function deletedByBen({ world, ada, ben, cem, club }: Cast): Promise<Text> {
  await userActions.setRole(ada, club, ben.person, 'admin');
  await endRound(world);
  const text = await say(cem, club);
  assert.ok(await userActions.erase(ben, text));
  await endRound(world);
  return text;
}

/** The lines of a chat, followed by its preview. */
async function linesAndPreviewOn(device: Device, { id }: Room): Promise<string[]> {
  const { row, messages } = await device.app.scrollThrough(id);
  return linesOf([...messages, row.last!]);
}

const ENDS: Record<string, (cast: Cast) => Promise<unknown>> = {
  leaves: ({ ben, club }) => userActions.leave(ben, club),
  'is demoted': ({ ada, ben, club }) => userActions.setRole(ada, club, ben.person, 'member'),
};

for (const [end, endTerm] of Object.entries(ENDS))
  storyOfBoth(`a text stays deleted when the admin ${end}, also on a new device`, 1, async cast => {
    const { world, ada, club } = cast;
    await deletedByBen(cast);

    await endTerm(cast);
    const laptop = await newDevice(ada);

    const verdict = await runOracle(world);
    for (const device of [ada, laptop]) assert.deepEqual(shown(verdict, device, club), []);
  });

story('a text stays deleted when the admin locks out a lost phone', 1, async cast => {
  const { world, ada, ben, club } = cast;
  await deletedByBen(cast);

  await world.clock.finish(pageOf(ben).lostDevice.lockOut());
  await world.settle();

  for (const device of [ada, await newDevice(ada)])
    assert.deepEqual(await linesAndPreviewOn(device, club), ['deleted', 'deleted']);
});

story('a text stays deleted on new devices when the admin’s data is purged', 1, async cast => {
  const { world, ada, ben, club } = cast;
  const old = await deletedByBen(cast);
  await world.clock.skip(8 * DAY);
  await endRound(world);
  const recent = await say(old.device, club);
  assert.ok(await userActions.erase(ben, recent));
  await world.settle();

  await world.clock.finish(
    (await pageOf(ada).admin()).remove(ben.person.address, { purge: true, withUsedLinks: false }),
  );
  await world.settle();

  for (const kind of ['page', 'Java'] as const)
    assert.deepEqual(
      await linesAndPreviewOn(await newDevice(old.device, kind), club),
      ['deleted', 'deleted', 'deleted'],
      kind,
    );
  assert.ok(await restoreText(ada, recent));
  await world.settle();
  for (const device of old.device.person.devices)
    assert.deepEqual(await linesAndPreviewOn(device, club), ['deleted', recent.name, recent.name], device.name);
});

story('an admin restores what a former admin has deleted, but not what a current one has', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const text = await deletedByBen(cast);
  const java = await newDevice(cem, 'Java');
  assert.equal(await restoreText(ada, text), false);
  await userActions.remove(ada, club, ben.person);
  await endRound(world);
  assert.equal(await restoreText(cem, text), false);

  assert.ok(await restoreText(ada, text));

  const verdict = await runOracle(world);
  for (const device of [ada, cem, java]) assert.deepEqual(shown(verdict, device, club), [text.name]);
});

story('an admin restores all that one former admin has deleted, and nothing that another has', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const texts = [await say(ada, club), await say(ada, club), await say(ada, club)];
  for (const { person } of [ben, cem]) await userActions.setRole(ada, club, person, 'admin');
  await endRound(world);
  for (const [i, deleter] of [ben, ben, cem].entries()) assert.ok(await userActions.erase(deleter, texts[i]!));
  await endRound(world);
  for (const { person } of [ben, cem]) await userActions.setRole(ada, club, person, 'member');
  await endRound(world);

  assert.ok(await restoreText(ada, texts[0]!, true));

  await world.settle();
  assert.deepEqual(await linesAndPreviewOn(cem, club), [texts[0]!.name, texts[1]!.name, 'deleted', 'deleted']);
});

story('a device that was off for a week does not erase a text that was restored meanwhile', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const text = await deletedByBen(cast);
  const java = await newDevice(cem, 'Java');
  await userActions.remove(ada, club, ben.person);
  await endRound(world);
  for (const device of [cem, java]) device.kill();
  assert.ok(await restoreText(ada, text));
  await world.settle();

  await world.clock.skip(8 * DAY);
  // The event stream would deliver the restore at about the time of the erasure.
  cem.trap(/^GET \/events$/, 1, async () => new Response('Bad Gateway', { status: 502 }));
  await cem.start();
  await world.quiet();

  const verdict = await runOracle(world);
  for (const device of [cem, java]) assert.deepEqual(shown(verdict, device, club), [text.name]);
});

story('a delete that waits in the outbox at a lock-out is carried out', 1, async cast => {
  const { world, ada, cem, club } = cast;
  const text = await say(cem, club);
  ada.trap(MESSAGE, Infinity, badGateway);
  assert.ok(await userActions.erase(ada, text));
  await world.quiet();
  assert.deepEqual(await linesOn(ada, club), ['deleted']);

  await world.clock.finish(pageOf(ada).lostDevice.lockOut());
  await world.heal();
  await world.settle(2 * MINUTE);

  assert.deepEqual(await linesOn(cem, club), ['deleted']);
});

story('a delete stays when its admin leaves after a clock was put back', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const java = await newDevice(cem, 'Java');
  await setRole(cast, ben, 'admin');
  const text = await say(cem, club);
  await world.clock.skip(20 * MINUTE);
  await world.settle();
  await erase(ben, text);
  await setClockErrors(cast, -5 * MINUTE, ben);

  await userActions.leave(ben, club);
  await world.heal();
  await world.settle();

  assert.deepEqual([await linesOn(ada, club), await linesOn(java, club)], [['deleted'], ['deleted']]);
});

story('restoring all of one account on a new device restores nothing of another purged admin', 1, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  const dora = (await userActions.newcomer(world, 'Dora', 'page', a, club))!;
  await world.settle();
  const [good, insult] = [await say(dora, club), await say(dora, club)];
  for (const one of [ben, cem]) await setRole(cast, one, 'admin');
  await erase(ben, good);
  await erase(cem, insult);
  for (const { person } of [ben, cem]) {
    const admin = await pageOf(ada).admin();
    await world.clock.finish(admin.remove(person.address, { purge: true, withUsedLinks: false }));
    await world.settle();
  }

  assert.ok(await restoreText(await newDevice(ada), good, true), 'setup');
  await world.settle();

  assert.deepEqual(await linesOn(dora, club), ['t1', 'deleted']);
});

story('restoring all of one account undoes no delete of another former admin', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const [good, insult] = [await say(ada, club), await say(ada, club)];
  for (const one of [ben, cem]) await setRole(cast, one, 'admin');
  await erase(ben, good);
  cem.setOnline(false);
  await erase(ben, insult);
  await erase(cem, insult);
  cem.setOnline(true);
  await world.settle();
  for (const one of [ben, cem]) await setRole(cast, one, 'member');

  assert.ok(await restoreText(ada, good, true));
  await world.settle();

  assert.deepEqual(await linesOn(cem, club), ['t1', 'deleted']);
});

story('a replaced key cannot delete what was written after its retirement', 2, async cast => {
  const { world, b, ada, ben, cem, club } = cast;
  const laptop = await newDevice(cem, 'page', b);
  await setRole(cast, ben, 'admin');
  await world.clock.skip(20 * MINUTE);
  await world.settle();
  await world.servers.isolate(b);
  await accountActions.makeReplacementLink(ada, ben.person);
  await world.settle();
  const text = await say(cem, club);
  // An accomplice, or a node, hands the text to the thief.
  await userActions.write(laptop, club);
  await world.settle();
  const later = world.record.texts.get('t2')!;
  await world.servers.setClockError(b, -10 * MINUTE);
  ben.setClockError(-10 * MINUTE);
  assert.ok(await userActions.erase(ben, later), 'setup');
  await world.quiet();
  await world.heal();
  await world.settle();

  for (const device of [ada, await newDevice(ada, 'Java')])
    assert.deepEqual(await linesOn(device, club), [text.name, later.name], device.name);
});

storyOfBoth('a delete outlasts its admin’s account, although no other admin has received it', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await setRole(cast, ben, 'admin');
  const text = await say(cem, club);
  ada.kill();
  await erase(ben, text);

  await accountActions.leaveClub(await newDevice(ben, 'page'));
  await world.settle(2 * MINUTE);

  assert.deepEqual(await linesOn(await newDevice(cem), club), ['deleted']);
});

storyOfBoth('a new admin’s device re-uploads the lost deletes of one who has left', 1, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  const [ofCem, ofAda] = [await say(cem, club), await say(ada, club)];
  await world.servers.backUp(a);
  for (const text of [ofCem, ofAda]) await erase(ada, text);
  await setRole(cast, ben, 'admin');
  await userActions.leave(ada, club);
  await world.settle();

  await world.servers.restore(a);
  await world.settle(3 * MINUTE);

  // The node erases Ada's own text, which then leaves no placeholder.
  assert.deepEqual(await linesOn(await newDevice(ben), club), ['deleted']);
});

story('an admin re-uploads the lost delete of her former key', 1, async ({ world, a, ada, cem, club }) => {
  const text = await say(cem, club);
  await world.servers.backUp(a);
  await erase(ada, text);
  await world.clock.finish(pageOf(ada).lostDevice.lockOut());
  await world.settle();

  await world.servers.restore(a);
  await world.settle(3 * MINUTE);

  assert.deepEqual(await linesOn(await newDevice(cem), club), ['deleted']);
});

story('deletes and restores reach a member who has waited for her replacement link for days', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await setRole(cast, ben, 'admin');
  const [insult, good] = [await say(ada, club), await say(ada, club)];
  await accountActions.lockOut(cem);
  await world.settle();
  for (const text of [insult, good]) await erase(ben, text);
  await setRole(cast, ben, 'member');
  assert.ok(await restoreText(ada, good));
  await world.settle();
  await world.clock.skip(3 * DAY);
  await world.settle();

  await accountActions.makeReplacementLink(ada, cem.person);
  await accountActions.replaceKey(cem, cem.person.replacementLink!);
  assert.ok(await userActions.add(ada, club, cem.person));
  await world.settle(3 * MINUTE);

  assert.deepEqual(await linesOn(cem, club), ['deleted', good.name]);
});

story('an admin’s new device cannot restore what the other devices have erased', 1, async cast => {
  const { world, ada, ben } = cast;
  const text = await deletedByBen(cast);
  await setRole(cast, ben, 'member');
  await world.clock.skip(8 * DAY);
  await world.settle();

  assert.equal(await restoreText(await newDevice(ada), text), false);
});

story('an admin who was offline for a week cannot restore what the other devices have erased', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await setRole(cast, ben, 'admin');
  const text = await say(cem, club);
  ada.kill();
  await erase(ben, text);
  await userActions.leave(ben, club);
  await world.clock.skip(8 * DAY);
  await ada.start();
  await world.settle();

  assert.deepEqual(await linesOn(ada, club), ['deleted']);
  assert.equal(await restoreText(ada, text), false);
});

story('a restore outlasts its admin’s account', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const text = await say(ada, club);
  for (const one of [ben, cem]) await setRole(cast, one, 'admin');
  await erase(ben, text);
  await setRole(cast, ben, 'member');
  assert.ok(await restoreText(cem, text));
  await world.settle();

  await accountActions.leaveClub(cem);
  await world.settle(2 * MINUTE);

  for (const kind of ['page', 'Java'] as const)
    assert.deepEqual(await linesOn(await newDevice(ada, kind), club), [text.name], kind);
});

story('an admin re-uploads the lost restore of one who has left', 1, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  const text = await deletedByBen(cast);
  await setRole(cast, ben, 'member');
  await setRole(cast, cem, 'admin');
  await world.servers.backUp(a);
  assert.ok(await restoreText(ada, text));
  await world.settle();
  await userActions.leave(ada, club);
  await world.settle();

  await world.servers.restore(a);
  await world.settle(3 * MINUTE);

  assert.deepEqual(await linesOn(await newDevice(cem), club), [text.name]);
});

story('a deleted text is not unread, unless it is restored', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await setRole(cast, ben, 'admin');
  const [byAuthor, byAdmin, purged] = [await say(ben, club), await say(ada, club), await say(ben, club)];
  assert.equal(cem.rowOf(club)?.unread, 3);

  await erase(ben, byAuthor);
  await erase(ben, byAdmin);
  assert.ok(await purge(ada, purged));
  await world.settle();
  for (const device of [cem, await newDevice(cem)]) assert.equal(device.rowOf(club)?.unread, 0, device.name);

  await setRole(cast, ben, 'member');
  assert.ok(await restoreText(ada, byAdmin));
  await world.settle();
  assert.equal(cem.rowOf(club)?.unread, 1);
});

storyOfBoth('a device that starts offline erases an admin’s delete as soon as it is online', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await erase(ada, await say(ben, club));

  await passMonths(world, 20, async () => {
    cem.setOnline(false);
    await cem.start();
    await world.settle();
  });

  assert.doesNotMatch(await cem.app.storedText(), /"t1"/);
});

story('a former member keeps an admin’s delete hidden, since it might be restored', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await erase(ada, await say(ben, club));
  await endRound(world);
  await userActions.remove(ada, club, cem.person);

  await passMonths(world, 20);

  assert.deepEqual(await linesOn(cem, club), ['deleted']);
  assert.match(await cem.app.storedText(), /"t1"/);
});
