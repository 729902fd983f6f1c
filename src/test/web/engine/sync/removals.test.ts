/** Removals and leaves hold after a restore, and against hostile admins and nodes. */
import assert from 'node:assert/strict';
import { leaveClub } from '../../support/histories/account-actions';
import { addBackdated, hideRemovals, lieTo } from '../../support/histories/adversaries';
import { nameIn } from '../../support/histories/app';
import { MINUTE, SECOND } from '../../support/histories/clock';
import * as userActions from '../../support/histories/user-actions';
import type { Device } from '../../support/histories/device';
import { endRound, runOracle, runOracleAfterRestart } from '../../support/histories/oracle';
import { KeyOracle } from '../../support/histories/key-oracle';
import type { Room } from '../../support/histories/record';
import { say, shown, story, storyOfBoth } from '../../support/histories/story';
import { pageOf, type Tab } from '../../support/histories/tab';
import { badGateway, jsonIn, MESSAGE, type Request } from '../../support/histories/wire';
import { codeOf } from '../../support/private-network';

storyOfBoth('a removed member gets no key from a device that has a join which the admin never saw', 1, async cast => {
  const { world, kind, a, ada, ben, club } = cast;
  await world.servers.backUp(a);
  ada.setOnline(false);
  const dora = (await userActions.newcomer(world, 'Dora', kind, a, club))!;
  await world.settle();
  await say(ben, club);
  await world.servers.restore(a);
  await world.settle(2 * MINUTE);
  ada.setOnline(true);
  await world.settle(2 * MINUTE);
  assert.ok(await userActions.remove(ada, club, dora.person));
  await world.settle();
  await say(ben, club);

  assert.deepEqual((await runOracleAfterRestart(world)).keyExceptions, new Map());
});

storyOfBoth('a removed member stays out although her device joins again after a restore', 1, async cast => {
  const { world, kind, a, ada, ben, cem, club } = cast;
  await world.servers.backUp(a);
  const dora = (await userActions.newcomer(world, 'Dora', kind, a, club))!;
  await endRound(world);
  dora.setOnline(false);
  await userActions.remove(ada, club, dora.person);
  await world.settle();
  for (const device of [ada, ben, cem]) device.setOnline(false);
  await world.servers.restore(a);
  dora.setOnline(true);
  await world.settle();
  await world.heal();
  await world.settle(2 * MINUTE);
  await say(ada, club);

  const verdict = await runOracleAfterRestart(world);
  assert.deepEqual(shown(verdict, dora, club), []);
  assert.deepEqual(verdict.keyExceptions, new Map());
});

for (const type of ['closed', 'listed'])
  storyOfBoth(`a join of a ${type} group fails while the node lacks the user’s leave`, 1, async cast => {
    const { world, a, ada, ben, cem, club } = cast;
    const group = type === 'closed' ? club : await userActions.createListed(ada, 'Juniors');
    if (group.isListed) await userActions.join(ben, group);
    await endRound(world);
    await world.servers.backUp(a);
    await userActions.leave(ben, group);
    await endRound(world);
    for (const device of [ada, cem]) device.setOnline(false);
    ben.trap(/^POST \/records/, Infinity, badGateway);
    await world.servers.restore(a);
    await world.settle();

    assert.equal(await userActions.join(ben, group), false);
    await endRound(world);
    assert.equal(ben.rowOf(group)?.role, undefined);
    assert.ok(await userActions.join(ben, group));
    await runOracle(world);
  });

storyOfBoth('an admin’s backdated add outlasts an earlier removal, but not the next one', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await userActions.remove(ada, club, cem.person);
  await say(ben, club);
  assert.ok(await addBackdated(ada, club, cem.person));
  const { name } = await say(ben, club);
  await endRound(world);
  await userActions.remove(ada, club, cem.person);
  await world.settle();
  await say(ben, club);

  const verdict = await runOracle(world);
  assert.deepEqual([...verdict.keyExceptions.keys()], ['an admin’s add is concurrent with the removal']);
  assert.ok(shown(verdict, cem, club).every(text => text === name || text === '?'));
});

storyOfBoth('a node that forges adds and ignores conditions gets a removed member no key', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await say(ben, club);
  lieTo(ben, 'forges adds');
  lieTo(ben, 'ignores conditions');
  await userActions.remove(ada, club, cem.person);
  await world.settle();
  await say(ben, club);

  assert.deepEqual((await runOracle(world)).keyExceptions, new Map());
});

storyOfBoth('an unanswered text is encrypted again if a removal arrives before its retry', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await say(ben, club);
  ben.trap(MESSAGE, Infinity, badGateway);
  await userActions.write(ben, club);
  await world.quiet();
  await userActions.remove(ada, club, cem.person);
  await world.quiet();
  await world.clock.skip(2 * SECOND);
  await world.quiet();
  await ben.recover();
  lieTo(ben, 'ignores conditions');
  // The steps are short, so that the first signature is still valid at the retry.
  for (let step = 0; step < 5; step++) {
    await world.clock.skip(3 * SECOND);
    await world.quiet();
  }

  assert.deepEqual(shown(await runOracle(world), ada, club), ['t1', 't2']);
});

/** Writes a text that needs a new key, and returns the addresses to which the device grants that key. */
async function granteesOfText(device: Device, room: Room): Promise<Set<string>> {
  const grantees: string[] = [];
  device.trap(/^POST \/groups\/\w+\/(messages|control)$/, Infinity, (request, pass) => {
    grantees.push(...(jsonIn(request.init).to ?? []));
    return pass();
  });
  lieTo(device, 'ignores conditions');
  await say(device, room);
  return new Set(grantees);
}

const addressesOf = (...devices: Device[]) => new Set(devices.map(({ person }) => person.address));

async function lockOut(device: Device): Promise<void> {
  await device.app.finish(pageOf(device).lostDevice.lockOut());
  await device.world.settle();
}

async function comeBack(device: Device, admin: Device): Promise<void> {
  const { app, world, person } = device;
  const link = await admin.app.finish((await pageOf(admin).admin()).replace(person.address));
  await app.finish(pageOf(device).joining.join(codeOf(link!), '', { replaces: person.address }));
  await world.settle();
  Object.assign(person, await app.account());
}

storyOfBoth('a node cannot hide a removal from the network from its author', 1, async cast => {
  const { world, ada, ben, cem } = cast;
  const trip = (await userActions.createGroup(ben, 'Trip', [ada.person, cem.person], false))!;
  await hideRemovals(ada);
  await userActions.expel(ada, cem.person);
  // The Java client goes on writing if it cannot download the roster.
  if (cast.kind === 'Java') ada.trap(/^GET \/network\/successors/, Infinity, async () => Response.json({}));
  await world.settle();

  assert.deepEqual(await granteesOfText(ada, trip), addressesOf(ada, ben));
});

for (const hlc of [undefined, '1'])
  storyOfBoth(`a removal holds for its author although the node confirms it with the HLC ${hlc}`, 1, async cast => {
    const { ada, ben, cem, club } = cast;
    await hideRemovals(ada);
    ada.trap(/^POST \/groups\/\w+\/ops$/, 1, async (_, pass) => {
      const { results } = await (await pass()).json();
      return Response.json({ results: [{ ...results[0], hlc }] });
    });
    assert.ok(await userActions.remove(ada, club, cem.person));

    assert.deepEqual(await granteesOfText(ada, club), addressesOf(ada, ben));
  });

story('a node cannot hide a lock-out from the device that has made it', 1, async ({ ada, ben }) => {
  const juniors = await userActions.createListed(ada, 'Juniors');
  await userActions.join(ben, juniors);
  await hideRemovals(ben);
  await lockOut(ben);
  await comeBack(ben, ada);

  assert.deepEqual(await granteesOfText(ben, juniors), addressesOf(ada, ben));
});

story('a restore loses neither the removals nor the group of an admin who has a new key', 1, async cast => {
  const { world, a, ada, ben, cem } = cast;
  const trip = (await userActions.createGroup(ben, 'Trip', [ada.person, cem.person], false))!;
  await world.settle();
  await world.servers.backUp(a);
  await userActions.remove(ben, trip, cem.person);
  await lockOut(ben);
  await comeBack(ben, ada);
  await world.servers.restore(a);
  await world.settle(2 * MINUTE);
  const laptop = (await userActions.anotherDevice(ada, 'Java', a))!;
  await world.settle();

  assert.deepEqual(await granteesOfText(laptop, trip), addressesOf(ada, ben));
  const { name } = await say(ben, trip);
  assert.ok((await userActions.enter(ada, trip))!.messages.map(nameIn).includes(name));
});

story('a device that waits for a link retires its key again after a restore', 1, async ({ world, a, ada, ben }) => {
  await world.servers.backUp(a);
  await lockOut(ben);
  await world.servers.restore(a);
  await world.settle(2 * MINUTE);

  const laptop = (await userActions.anotherDevice(ada, 'page', a))!;
  await world.settle();

  assert.deepEqual(
    pageOf(laptop).colleagues.lockedOut.value.map(({ address }) => address),
    [ben.person.address],
  );
  await comeBack(ben, laptop);
  assert.equal(pageOf(ben).network.value?.role, 'member');
});

story('a removal from the network holds after an undo has voided the join that it revoked', 1, async cast => {
  const { world, a, ada, ben, cem } = cast;
  const admin = await (ada.app as Tab).parley.admin();
  await ada.app.finish(admin.setRole(cem.person.address, 'admin'));
  await world.settle(2 * MINUTE);
  const undoSince = world.clock.now() - SECOND;
  world.networkLink = await cem.app.makeLink();
  const dora = (await userActions.newcomer(world, 'Dora', 'page', a))!;
  await world.settle();
  const writers = [ben, (await userActions.anotherDevice(ben, 'Java', a))!];
  const groups: Room[] = [];
  for (const { kind } of writers) groups.push((await userActions.createGroup(ben, kind, [dora.person], true))!);
  await userActions.expel(ada, dora.person);
  await ada.app.finish(admin.replace(cem.person.address, { undoSince }));
  await world.settle();

  for (const [i, writer] of writers.entries())
    assert.deepEqual(await granteesOfText(writer, groups[i]!), addressesOf(ben), writer.kind);
  assert.deepEqual(await granteesOfText(ben, groups[1]!), new Set(), 'both clients compute the same state');
  await assert.rejects(dora.app.finish(dora.app.join(await ada.app.makeLink(), 'Dora')));
});

story('the key oracle finds a grant and a text for the members before a removal', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const requests: Request[] = [];
  ben.trap(/^POST \/groups\/\w+\/messages$/, Infinity, (request, pass) => (requests.push(request), pass()));
  await say(ben, club);
  await userActions.remove(ada, club, cem.person);
  await world.settle();

  const oracle = new KeyOracle(world);
  await oracle.sample();
  for (const request of requests) oracle.observe(request)();

  assert.deepEqual(
    (await oracle.verdict()).findings.map(({ what }) => what),
    [
      'it granted a key to Cem, whose removal it had',
      `Cem, whose removal it had, decrypts its "t1" with a key from Ben's phone`,
    ],
  );
});

story('the texts and reactions of somebody who leaves the club without deleting stay', 1, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  await userActions.react(cem, await say(ada, club));
  const text = await say(cem, club);
  await leaveClub(cem, { deletesData: false });
  await world.settle();
  await say(ada, club);
  await userActions.anotherDevice(ben, 'page', a);

  const verdict = await runOracle(world);
  assert.deepEqual([text.deletes, [...verdict.exemptions.keys()]], [[], []]);
});
