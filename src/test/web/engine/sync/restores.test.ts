/** Devices bring back what a node has lost, and agree after nodes were apart. The oracle of the histories ends each story. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { effect } from '@preact/signals';
import * as accountActions from '../../support/histories/account-actions';
import { isSent, nameIn } from '../../support/histories/app';
import { MINUTE, SECOND } from '../../support/histories/clock';
import * as userActions from '../../support/histories/user-actions';
import type { Device } from '../../support/histories/device';
import { GuaranteeViolation, endRound, runOracle, runOracleAfterRestart } from '../../support/histories/oracle';
import { type Cast, newDevice, say, shown, story, storyOfBoth } from '../../support/histories/story';
import { pageOf, type Tab } from '../../support/histories/tab';
import { viewOf } from '../../support/histories/view';
import { badGateway, type Filter, killBeforeResponse, loseResponse, MESSAGE } from '../../support/histories/wire';
import { until } from '../../support/wait.mjs';

const tabOf = (device: Device) => device.app as Tab;

storyOfBoth('a restore undoes no removal, and the admin can go on changing the group', 1, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  const dora = (await userActions.newcomer(world, 'Dora', cast.kind, a, club))!;
  await endRound(world);
  await world.servers.backUp(a);
  ben.setOnline(false);
  await userActions.remove(ada, club, cem.person);
  await userActions.expel(ada, dora.person);
  await world.servers.restore(a);
  await world.settle();

  const { name } = (await userActions.write(ben, club))!;
  await userActions.rename(ada, club);
  const verdict = await runOracleAfterRestart(world);
  assert.deepEqual(
    [ada, ben, cem, dora].map(device => shown(verdict, device, club)),
    [[name], [name], [], []],
  );
  assert.equal(ben.rowOf(club)!.title, 'Club 2');
});

storyOfBoth('a removal fails at a node that has lost the join, since the person will be back', 1, async cast => {
  const { world, a, ada, club } = cast;
  await world.servers.backUp(a);
  const dora = (await userActions.newcomer(world, 'Dora', cast.kind, a, club))!;
  await endRound(world);
  dora.setOnline(false);
  ada.trap(/^POST \/records$/, Infinity, badGateway);
  await world.servers.restore(a);

  await userActions.expel(ada, dora.person);

  assert.equal(dora.person.removal!.done, undefined);
  await runOracleAfterRestart(world);
});

storyOfBoth('a restore undoes no leave whose event has not come', 1, async ({ world, a, ada, ben, cem, club }) => {
  await world.servers.backUp(a);
  for (const device of [ada, ben, cem]) device.setOnline(false);
  ben.trap(/^GET \/events/, Infinity, badGateway);
  ben.setOnline(true);
  assert.ok(await userActions.leave(ben, club));
  await world.servers.restore(a);

  await runOracle(world);
  assert.equal(ben.rowOf(club)?.role, undefined);
});

/** Ben is offline all the time. Two texts are in the backup, and all that follows is lost. */
async function restoreWhileBenIsAway({ world, a, ada, ben, cem, club }: Cast) {
  const regretted = await say(ada, club);
  ben.setOnline(false);
  const saved = await say(cem, club);
  await say(cem, club);
  await world.servers.backUp(a);
  const lost = await say(ada, club, { hasFile: true });
  await userActions.erase(ada, regretted);
  await say(ada, (await userActions.createGroup(ada, 'Trip', [ben.person], false))!);
  await world.servers.restore(a);
  return { saved, lost };
}

storyOfBoth('a text, its file, a delete and a new group come back after a restore', 1, async cast => {
  await restoreWhileBenIsAway(cast);
  const verdict = await runOracleAfterRestart(cast.world);
  assert.deepEqual(shown(verdict, cast.ben, cast.club), ['t2', 't3', 't4']);
});

/** Each of these makes devices believe that there is nothing to do. */
const SABOTAGE: Record<string, { misses: 'saved' | 'lost'; filter: Filter }> = {
  'handing back': {
    misses: 'lost',
    filter: async ({ line }, pass) =>
      line === 'POST /records/missing' ? Response.json({ messages: [], ops: [], files: [] }) : pass(),
  },
  comparing: {
    misses: 'saved',
    async filter({ line, app }, pass) {
      const answer = await pass();
      if (line !== 'GET /events' || app.device.person.name !== 'Ben') return answer;
      const withoutResync = new TransformStream<Uint8Array, Uint8Array>({
        transform: (chunk, out) => out.enqueue(Buffer.from(Buffer.from(chunk).toString().replace('resync', 'unknown'))),
      });
      return new Response(answer.body!.pipeThrough(withoutResync), answer);
    },
  },
};

for (const [what, { misses, filter }] of Object.entries(SABOTAGE))
  story(`without ${what}, the oracle misses a text`, 1, async cast => {
    cast.world.filters.push(filter);
    const text = (await restoreWhileBenIsAway(cast))[misses];
    await assert.rejects(
      runOracle(cast.world),
      error =>
        error instanceof GuaranteeViolation &&
        error.findings.some(one => one.kind === 'lost' && one.device === cast.ben && one.text === text),
    );
  });

story('who joined after the backup comes back by her link or by an admin, and was never removed', 1, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  for (const device of [ben, cem]) device.setOnline(false);
  await world.servers.backUp(a);
  const dora = (await userActions.newcomer(world, 'Dora', 'page', a, club))!;
  await world.settle();
  dora.setOnline(false);
  // Only Ada and Eli know of this link.
  await userActions.makeLink(ada, club);
  const eli = (await userActions.newcomer(world, 'Eli', 'page', a, club))!;
  await say(eli, club);
  const told = new Set<string>();
  for (const { app, person } of [dora, eli])
    effect(() => {
      for (const problem of app.problems) if (problem.code === 'not_invited' && problem.removed) told.add(person.name);
    });
  ada.setOnline(false);
  await world.servers.restore(a);
  dora.setOnline(true);
  await world.settle();

  assert.ok(dora.isLive);
  assert.deepEqual(eli.app.problems, [{ code: 'not_invited', lost: true }]);
  eli.trap(/^POST \/join/, Infinity, badGateway);
  ada.setOnline(true);
  await world.settle();
  assert.ok(eli.isLive);
  await runOracle(world);
  assert.deepEqual([...told], []);
});

storyOfBoth(
  'who comes back into the network by the link of a group that she has left stays out of it',
  1,
  async cast => {
    const { world, a, ada, club } = cast;
    await world.servers.backUp(a);
    const dora = (await userActions.newcomer(world, 'Dora', cast.kind, a, club))!;
    await endRound(world);
    await userActions.leave(dora, club);
    await world.settle();
    ada.setOnline(false);
    await world.servers.restore(a);
    await world.settle();

    assert.ok(dora.isLive);
    await runOracle(world);
  },
);

story('a lost join that only a member has costs no text, and ends when its link is revoked', 1, async cast => {
  const { world, a, ada, ben, cem } = cast;
  const laptop = await newDevice(ben, 'Java');
  const team = (await userActions.createGroup(ada, 'Team', [ben.person], true))!;
  await userActions.makeLink(ada, team);
  await endRound(world);
  await world.servers.backUp(a);
  // Neither the admin's device nor the joiner's learns of the join.
  ada.kill();
  cem.trap(/^POST \/join/, 1, killBeforeResponse);
  await userActions.join(cem, team);
  await world.settle();
  await world.servers.restore(a);
  await world.heal();
  await world.settle();
  const devices = [ada, ben, laptop];
  for (const device of devices) await say(device, team);
  const views = await Promise.all(devices.map(device => viewOf(device, team)));
  assert.deepEqual(
    views.map(({ members, texts }) => [members.length, texts.size]),
    [
      [2, 3],
      [3, 3],
      [3, 3],
    ],
  );

  const { links } = tabOf(ada).parley;
  for (const link of await links.list(team.id)) await ada.app.finish(links.revoke(link));

  await runOracleAfterRestart(world);
});

storyOfBoth('a member who was added again is not fooled by a backup from when he was out', 1, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  await userActions.leave(ben, club);
  await world.servers.backUp(a);
  await userActions.join(ben, club);
  await endRound(world);
  // Only an admin can hand his join back, and his link is of no use.
  ada.setOnline(false);
  ben.trap(/^POST \/join/, Infinity, badGateway);
  await world.servers.restore(a);
  await userActions.write(ben, club, { hasFile: true });
  await userActions.write(ben, club);
  await say(cem, club);

  if (cast.kind === 'page') assert.ok(tabOf(ben).rowOf(club.id)!.joinLost);
  assert.deepEqual(shown(await runOracle(world), ben, club).sort(), ['t1', 't2', 't3']);
});

storyOfBoth('a member who is added again re-uploads what was lost while he was out', 1, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  cem.setOnline(false);
  await world.servers.backUp(a);
  const { name } = await say(ben, club);
  await userActions.remove(ada, club, ben.person);
  await world.settle();
  ben.setOnline(false);
  await world.servers.restore(a);
  await world.settle();
  assert.deepEqual([...(await runOracle(world)).exemptions.keys()], ['the nodes have lost it, and its author is out']);

  await world.clock.skip(10 * MINUTE);
  await userActions.add(ada, club, ben.person);
  assert.deepEqual(shown(await runOracle(world), cem, club), [name]);
});

storyOfBoth('a delete reaches a member who was out for a moment', 1, async ({ world, ada, ben, club }) => {
  const code = await say(ada, club);
  await userActions.leave(ben, club);
  await userActions.erase(ada, code);
  await world.settle();
  await userActions.add(ada, club, ben.person);
  assert.deepEqual(shown(await runOracle(world), ben, club), []);
});

storyOfBoth('a reaction whose answer was lost does not undo that of another device', 1, async cast => {
  const { world, a, ada, ben, club } = cast;
  const laptop = (await userActions.anotherDevice(ben, cast.kind, a))!;
  const text = await say(ada, club);
  await userActions.react(ben, text);
  await endRound(world);

  ben.trap(/^POST .*\/(messages|control)$/, 1, killBeforeResponse);
  await userActions.react(ben, text);
  await world.settle();
  await userActions.react(laptop, text);
  await world.settle(2 * MINUTE);
  // No event tells the device that its reaction has arrived.
  ben.trap(/^GET \/events/, Infinity, badGateway);
  await ben.start();
  await world.settle();

  assert.deepEqual(
    text.reactions.map(({ replaces }) => replaces).slice(1),
    text.reactions.map(({ value }) => value).slice(0, -1),
  );
  await runOracle(world);
});

storyOfBoth('a text whose answer was lost stays in the outbox until the device has a copy', 1, async cast => {
  const { world, a, ada, ben, club } = cast;
  await say(ben, club);
  await world.servers.backUp(a);
  ben.trap(MESSAGE, 1, killBeforeResponse);
  await say(ben, club);
  ben.trap(/^GET \/events|^GET .*\/messages$|^GET \/conversations/, Infinity, badGateway);
  await ben.start();
  await world.settle(2 * MINUTE);
  await world.servers.restore(a);

  const verdict = await runOracle(world);
  for (const device of [ada, ben]) assert.deepEqual(shown(verdict, device, club), ['t1', 't2']);
});

story('a file that the node has lost while its text was waiting is uploaded again', 1, async cast => {
  const { world, a, ada, club } = cast;
  await say(ada, club);
  await world.servers.backUp(a);
  ada.trap(MESSAGE, Infinity, badGateway);
  await say(ada, club, { hasFile: true });
  await world.servers.restore(a);
  await world.settle();

  assert.equal((await runOracle(world)).exemptions.size, 0);
});

story('a newcomer reads and writes although requests for keys fail', 1, async ({ world, a, ada, club }) => {
  for (const [name, fault] of Object.entries({ Dora: badGateway, Eli: loseResponse, Fay: killBeforeResponse })) {
    const device = (await userActions.newcomer(world, name, 'page', a, club, one =>
      one.trap(/^PUT \/identity/, 1, fault),
    ))!;
    ada.trap(/^(GET|POST) \/identit/, 2, badGateway);
    await world.settle();
    await userActions.write(ada, club);
    await device.recover();
    await say(device, club);
  }
  assert.equal((await runOracle(world)).exemptions.size, 0);
});

storyOfBoth('a device that is killed while 30 texts arrive has them in order, and unread', 1, async cast => {
  const { world, ada, ben, club } = cast;
  ben.killAtWrite(10);
  for (let i = 0; i < 30; i++) await userActions.write(ada, club);
  await world.settle();
  assert.ok(!ben.isRunning);
  assert.deepEqual(shown(await runOracle(world), ben, club), [...world.record.texts.keys()]);
  assert.equal(ben.rowOf(club)!.unread, 30);
});

story('a group with 1 000 ops does not delay a text', 1, async ({ world, ada, ben, cem, club }) => {
  let release!: () => void;
  const released = new Promise<void>(resolve => (release = resolve));
  let isHeld = false;
  ben.filters.push(async ({ line }, pass) => {
    if (!line.startsWith('GET /groups/') || line.includes(club.id)) return pass();
    isHeld = true;
    return released.then(pass);
  });
  const crowd = Array.from({ length: 998 }, () => `0x${randomBytes(20).toString('hex')}`);
  const id = await cem.app.createGroup('Crowd', [...crowd, ben.person.address], false);
  await until(() => isHeld, 'the request for the ops');

  const { name } = (await userActions.write(ada, club))!;
  await until(() => nameIn(ben.rowOf(club)!.last!) === name, 'the text');
  release();
  await world.settle();
  // A device looks idle while it verifies the ops.
  await until(() => ben.rowOf({ ...club, id })?.title === 'Crowd', 'the large group');
});

storyOfBoth('a text that a node takes away unanswered is shown once, and its changes apply', 2, async cast => {
  const { world, a, ada, ben, cem, club } = cast;
  await userActions.rename(ada, club);
  await say(cem, club);
  await world.servers.isolate(a);
  cem.trap(MESSAGE, 1, killBeforeResponse);
  const text = (await userActions.write(cem, club))!;
  await until(() => !cem.isRunning, 'the request');
  ada.setOnline(false);
  await world.servers.takeDown(a);
  await world.settle();
  await cem.recover();
  await world.settle();
  await userActions.edit(cem, text);
  await userActions.react(ben, text);

  const verdict = await runOracleAfterRestart(world);
  assert.deepEqual(shown(verdict, ada, club), ['t1', 't2 edit 1']);
  await userActions.erase(cem, text);
  assert.deepEqual(shown(await runOracle(world), ada, club), ['t1']);
});

storyOfBoth('a text and a delete that are three days late arrive without scrolling', 2, async cast => {
  const { world, a, b, ada, ben, cem, club } = cast;
  const regretted = await say(ada, club);
  cem.setOnline(false);
  await world.servers.isolate(a);
  const late = await say(ada, club);
  await userActions.erase(ada, regretted);
  await world.settle();
  ada.kill();
  await world.servers.takeDown(a);
  await world.clock.skip(3 * 24 * 60 * MINUTE);
  await cem.recover();
  await say(ben, club);
  await cem.app.markRead(club.id);
  await world.settle();
  // So no event of the other node tells Cem.
  cem.setOnline(false);
  await world.servers.bringBack(a);
  await world.rest();
  await world.servers.takeDown(b);
  await cem.recover();
  await world.settle();

  assert.equal(cem.rowOf(club)!.unread, 1);
  const chat = (await userActions.enter(cem, club))!;
  assert.deepEqual(
    chat.messages.flatMap(message => (nameIn(message) ? [[nameIn(message), message.late]] : [])),
    [
      [late.name, true],
      ['t3', undefined],
    ],
  );
});

storyOfBoth('all hide what a member wrote on one side of a split after his removal on the other', 2, async cast => {
  const { world, a, b, ada, ben, cem, club } = cast;
  const laptop = (await userActions.anotherDevice(cem, cast.kind, b))!;
  await endRound(world);
  await world.servers.isolate(a);
  await userActions.remove(ada, club, ben.person);
  const { name } = await say(ben, club);
  assert.equal(nameIn((await viewOf(laptop, club)).row!.last!), name);

  const verdict = await runOracleAfterRestart(world);
  assert.deepEqual(verdict.exemptions, new Map([['its author was no member', new Set([name])]]));
});

storyOfBoth(
  'who joins across a split reads the shared texts of the other side, and sees that there are more',
  2,
  async cast => {
    const { world, a, b, ada, ben, cem, club } = cast;
    const trip = (await userActions.createGroup(ada, 'Trip', [ben.person], true))!;
    const laptop = (await userActions.anotherDevice(cem, cast.kind, b))!;
    await userActions.leave(cem, club);
    await endRound(world);
    await world.servers.isolate(a);
    for (const room of [club, trip]) await userActions.add(ada, room, cem.person);
    const [closed, shared] = [await say(ben, club), await say(ben, trip)];

    const verdict = await runOracleAfterRestart(world);
    for (const device of [cem, laptop])
      assert.deepEqual([shown(verdict, device, trip), shown(verdict, device, club)], [[shared.name], ['?']]);
    assert.deepEqual(verdict.exemptions, new Map([['its writer did not know of the reader', new Set([closed.name])]]));
  },
);

storyOfBoth('a listed group comes back to its node from a member who is no admin', 1, async cast => {
  const { world, a, ada, ben, cem } = cast;
  await world.servers.backUp(a);
  const juniors = await userActions.createListed(ben, 'Juniors');
  await userActions.join(cem, juniors);
  const before = await say(cem, juniors);
  await endRound(world);
  for (const device of [ada, ben]) device.setOnline(false);
  await world.servers.restore(a);
  await world.settle();

  const after = await say(cem, juniors);
  assert.ok((await viewOf(cem, juniors)).texts.get(after.name)!.every(isSent));
  await ada.recover();
  assert.ok(await userActions.join(ada, juniors));
  assert.deepEqual(shown(await runOracle(world), ada, juniors), [before.name, after.name]);
});

storyOfBoth('people join a listed group and its admin removes them while its node is away', 2, async cast => {
  const { world, a, b, ada, ben, cem } = cast;
  const laptop = (await userActions.anotherDevice(ben, cast.kind, a))!;
  const juniors = await userActions.createListed(ben, 'Juniors');
  const { name } = await say(ben, juniors);
  await endRound(world);
  ben.kill();
  await world.servers.takeDown(b);

  for (const device of [ada, cem]) assert.ok(await userActions.join(device, juniors));
  await world.settle();
  assert.deepEqual([...(await viewOf(cem, juniors)).texts.keys()], [name]);
  assert.ok(await userActions.remove(laptop, juniors, cem.person));
  assert.ok(!(await userActions.join(cem, juniors)));
  assert.ok(!(await userActions.add(ada, juniors, cem.person)), 'only the group’s node makes her an admin');

  await endRound(world);
  assert.ok(await userActions.add(ada, juniors, cem.person));
  await runOracle(world);
});

story('a member recreates a listed group that has lost its node and its admin', 2, async cast => {
  const { world, b, ada, ben, cem } = cast;
  const juniors = await userActions.createListed(ben, 'Juniors');
  await world.rest();
  await userActions.join(cem, juniors);
  await endRound(world);
  ben.kill();
  await world.servers.takeDown(b);
  await userActions.expel(ada, ben.person);
  await userActions.enter(cem, juniors);
  await world.settle();
  const { opened, groups } = tabOf(cem).parley;
  // While its node is in the network, an admin of the network could still take the group over.
  assert.equal(opened.value!.withoutAdmin.value, undefined);

  const admin = await tabOf(ada).parley.admin();
  const { nodes } = (await ada.app.finish(admin.overview()))!;
  await ada.app.finish(admin.removeNode(nodes.find(({ isThis }) => !isThis)!.address));
  await world.settle();

  assert.ok(opened.value!.withoutAdmin.value);
  const next = (await cem.app.finish(groups.recreate(juniors.id, [])))!;
  assert.equal(cem.rowOf({ ...juniors, id: next })!.role, 'admin');
});

story('an idle page makes no request, although it knows another node', 2, async ({ world, ada, club }) => {
  await userActions.enter(ada, club);
  await world.settle(2 * MINUTE);
  const requests: string[] = [];
  world.filters.push(({ line }, pass) => (requests.push(line), pass()));

  await world.settle(10 * MINUTE);

  assert.deepEqual(requests, []);
});

story('a text goes to another node before its request to a hanging one has timed out', 2, async cast => {
  const { world, b, ada, club } = cast;
  await say(ada, club);
  const hanging = new Map<string, AbortSignal>();
  const reached: string[] = [];
  let hadTimedOut: boolean | undefined;
  ada.filters.push(async ({ url, init: { signal }, line }, pass) => {
    if (line === 'GET /node') return pass();
    if (world.servers.at(url) === b) {
      hadTimedOut ??= hanging.get('text')!.aborted;
      reached.push(line);
      return pass();
    }
    hanging.set(MESSAGE.test(line) ? 'text' : line, signal!);
    await once(signal!, 'abort');
    throw signal!.reason;
  });

  await userActions.write(ada, club);
  for (const request of ['text', 'GET /conversations']) {
    await until(() => hanging.has(request), `the request "${request}"`);
    await world.clock.skip(2.5 * SECOND);
  }

  await until(() => reached.some(line => MESSAGE.test(line)), 'the text at the other node');
  assert.equal(hadTimedOut, false);
});

story('an applicant asks again, with her name, if the node has lost her request', 1, async ({ world, a, ada }) => {
  await accountActions.makePoster(ada);
  await world.settle();
  await world.servers.backUp(a);
  await accountActions.apply(world, 'Fay', a);
  await world.settle();
  const fay = pageOf(world.devices.at(-1)!);

  await world.servers.restore(a);
  await world.settle(MINUTE);

  assert.equal(fay.joining.request.value?.state, 'waiting');
  assert.deepEqual(
    pageOf(ada).colleagues.waiting.value.map(({ name }) => name),
    ['Fay'],
  );
});
