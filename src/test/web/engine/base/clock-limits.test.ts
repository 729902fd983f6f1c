/** What a wrong or lying clock of the node causes, and what it cannot. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { HOUR, MINUTE } from 'engine/base/time';
import type { Parley, Refusal } from 'model';
import { recordsOf } from '../../support/dialogs';
import { Node, privateNetwork } from '../../support/nodes.mjs';
import { notificationFor } from '../../support/notified';
import { addressOf, browser, closeAll, closeTabs, connected, databaseOf } from '../../support/people';
import { environmentOf, openGroup, previewIn, rowOf, say, texts } from '../../support/people';
import { apiOf, codeOf, newcomer } from '../../support/private-network';
import { idle, until } from '../../support/wait.mjs';

after(closeAll);

async function club(name: string) {
  const [server] = await privateNetwork(new Node(name));
  const ada = await newcomer('Ada', { url: server.firstLink });
  const ben = await newcomer('Ben', await ada.links.forNetwork());
  const id = await ada.groups.create('group', 'Crew', [addressOf(ben)], true);
  await say(await openGroup(ada, id), 'Hello');
  /** Starts a page again, so that it compares the clocks. */
  const reopen = async (one: Parley): Promise<Parley> => {
    await closeTabs(one);
    const again = await browser(server.url, databaseOf(one));
    await connected(again);
    return again;
  };
  return { server, ada, ben, id, reopen };
}

const outcomeOf = (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => 'done',
    (e: Refusal) => e.problem?.code ?? String(e),
  );

test('with the server 45 seconds fast, a link that admits people can be turned off, but nobody removed', async () => {
  const { server, id, reopen, ...people } = await club('fast');
  const leaked = await people.ada.links.forNetwork({ uses: 100 });
  const applicant = await browser(server.url);
  await applicant.joining.join(codeOf(await people.ada.links.forPoster()), 'Junk');
  await server.setClock(45_000);
  const [ada, ben] = [await reopen(people.ada), await reopen(people.ben)];
  const admin = await ada.admin();

  const outcomes = {
    text: await outcomeOf(say(await openGroup(ben, id), 'I still write')),
    decline: await outcomeOf(admin.decline([addressOf(applicant)])),
    remove: await outcomeOf(admin.remove(addressOf(ben))),
    replace: await outcomeOf(admin.replace(addressOf(ben))),
    lockOut: await outcomeOf(ben.lostDevice.lockOut()),
    removeInvitees: await outcomeOf(ada.links.revoke(leaked, { removeInvitees: true })),
    firstStranger: await outcomeOf(newcomer('Stranger', leaked)),
    turnOff: await outcomeOf(ada.links.revoke(leaked)),
    secondStranger: await outcomeOf(newcomer('Stranger', leaked)),
  };

  assert.deepEqual(outcomes, {
    text: 'done',
    decline: 'clock',
    remove: 'clock',
    replace: 'clock',
    lockOut: 'clock',
    firstStranger: 'done',
    turnOff: 'done',
    secondStranger: 'link_ended',
    removeInvitees: 'clock',
  });
});

test('a disappearing text is hidden by the corrected clock, so a slow node shows it longer', async () => {
  const { server, ada, id, reopen, ...people } = await club('slow');
  await ada.opened.value!.setTimer(5);
  await until(() => rowOf(ada, id)?.timer === 5, 'the timer');
  await say(ada.opened.value!, 'The code is 4711');
  const end = Date.now() + 5_000;
  await until(() => previewIn(people.ben, id) === 'The code is 4711', 'the text');
  await Promise.all([ada, people.ben].map(closeTabs));
  await until(() => Date.now() > end + 2_000, 'its end');

  await server.setClock(-HOUR);
  const ben = await browser(server.url, databaseOf(people.ben));
  await until(() => environmentOf(ben).clock.skewMs.value < -MINUTE, 'the comparison');
  await idle(ben);

  assert.ok(texts(await openGroup(ben, id)).includes('The code is 4711'));
  await server.setClock(0);
  const corrected = await openGroup(await reopen(ben), id);
  await until(() => !texts(corrected).includes('The code is 4711'), 'that it is hidden');
});

test('a node cannot date the link that retires a key', async () => {
  const { server, ben, reopen, ...people } = await club('lying');
  const lost = addressOf(ben);
  await (await people.ada.admin()).remove(lost);
  await server.setClock(HOUR);
  const ada = await reopen(people.ada);

  assert.equal(await outcomeOf((await ada.admin()).replace(lost)), 'clock');
});

test('after a fast server is corrected, a new text causes a notification', async () => {
  const { server, id, reopen, ...people } = await club('corrected');
  await server.setClock(HOUR);
  let [ada, ben] = [await reopen(people.ada), await reopen(people.ben)];
  await say(await openGroup(ada, id), 'From the fast hour');
  const his = await openGroup(ben, id);
  await until(() => texts(his).includes('From the fast hour'), 'the text');
  his.markRead(his.messages.value.at(-1)!.id);
  await until(() => rowOf(ben, id)?.unread === 0, 'that all is read');
  await idle(ben);
  await server.setClock(0);
  await closeTabs(ben);
  ada = await reopen(ada);

  await say(await openGroup(ada, id), 'Training is cancelled');

  const all = await recordsOf(await apiOf(ada, server.url), { id, kind: 'group' });
  const newest = all.find(({ ts, msg_type }) => msg_type === 0 && ts < Date.now() + MINUTE);
  assert.equal(await notificationFor(ben, server.url, newest!), 'Training is cancelled');
});

test('an identity from a fast clock is used if there is no other, and does not block its successor', async () => {
  const { server, reopen, ...people } = await club('identities');
  await closeTabs(people.ben);
  await server.setClock(5 * MINUTE);
  const fast = await newcomer('Cen', await (await reopen(people.ada)).links.forNetwork());
  await idle(fast);
  const address = addressOf(fast);
  await closeTabs(fast);
  await server.setClock(0);
  const ben = await browser(server.url, databaseOf(people.ben));
  await connected(ben);
  assert.equal((await ben.people.lookUp(address)).name, 'Cen');
  const board = await ben.groups.create('group', 'Board', [address], false);
  await say(await openGroup(ben, board), 'Welcome');
  await closeTabs(ben);

  const cem = await browser(server.url, databaseOf(fast));
  await until(() => previewIn(cem, board) === 'Welcome', 'the text');
  await cem.account.rename('Cem');
  await until(() => cem.me.value!.name === 'Cem', 'his own name');
  await closeTabs(cem);
  await server.setClock(10 * MINUTE);

  const later = await browser(server.url, databaseOf(ben));
  await until(async () => (await later.people.lookUp(address)).name === 'Cem', 'the successor');
});
