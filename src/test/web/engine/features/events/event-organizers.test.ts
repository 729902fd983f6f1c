/** The changes of an event when their author loses the role, the key or the account, or has a wrong clock. */
import assert from 'node:assert/strict';
import { after, test, type TestContext } from 'node:test';
import { eventFormat, withText } from 'engine/features/events/format';
import type { ChatId, Parley } from 'model';
import { admin, allRecords, colleague, intercept, node, reopened } from '../../../support/key-stories';
import {
  addressOf,
  closeAll,
  closeTabs,
  connected,
  environmentOf,
  openGroup,
  restored,
  rowOf,
  say,
  texts,
} from '../../../support/people';
import { changeKey } from '../../../support/private-network';
import { eventually, idle, until } from '../../../support/wait.mjs';

after(closeAll);

const TRAINING = withText(
  {
    title: 'Training',
    start: Date.UTC(2031, 2, 15, 9),
    minutes: 90,
    place: 'Pier',
    count: 2,
    zone: 'UTC',
  },
  'Saturdays',
);

async function viewAt(one: Parley, id: ChatId) {
  const all = await (await one.features.events()).upcoming();
  const find = () => all.value.find(({ chat, isSent }) => chat.id === id && isSent);
  await until(find, 'the event');
  return find()!;
}

const relocate = async (one: Parley, id: ChatId, place: string, index = 0): Promise<void> =>
  (await one.features.events()).change(
    await viewAt(one, id),
    [{ type: 'relocate', index, andFollowing: true, place }],
    `To ${place}`,
  );

const shows = (one: Parley, id: ChatId, places: string) =>
  eventually(async () => {
    const { occurrences, hasUnsent } = await viewAt(one, id);
    assert.deepEqual([occurrences.map(({ place }) => place).join(), hasUnsent], [places, false]);
  });

/** A group with the first admin's event, which a second admin has moved to the hall. */
async function movedToHall(name: string, aheadMs = 0) {
  const coach = await colleague(name);
  const id = await admin.groups.create('group', name, [addressOf(coach)]);
  await admin.groups.setRole(id, addressOf(coach), 'admin');
  const chat = await openGroup(admin, id);
  await chat.send(eventFormat.encode(TRAINING));
  await say(chat);
  await until(() => rowOf(coach, id)?.role === 'admin', 'the role');
  environmentOf(coach).aheadMs = aheadMs;
  await relocate(coach, id, 'Hall');
  await Promise.all([admin, coach].map(one => shows(one, id, 'Hall,Hall')));
  return { coach, id, chat };
}

const holdMessages = (context: TestContext, one: Parley) =>
  intercept(context, addressOf(one), ({ method, path }, send) =>
    method === 'POST' && /\/messages(\?|$)/.test(path) ? Promise.reject(new TypeError('offline')) : send(),
  );

test('an admin who was demoted while offline sends neither the change nor its notice, and is told', async context => {
  const { coach, id } = await movedToHall('Ben');
  const [address, release] = [addressOf(coach), holdMessages(context, coach)];
  await relocate(coach, id, 'Gym');
  await closeTabs(coach);
  await admin.groups.setRole(id, address, 'member');
  release();

  const again = await reopened(coach);

  const chat = await openGroup(again, id);
  await shows(again, id, 'Hall,Hall');
  assert.equal(chat.refused.value?.change, 'eventChange');
  assert.doesNotMatch(texts(chat).join(), /Gym/);
});

test('a change that waits in the outbox at a lock-out is sent with its notice', async context => {
  const { coach, id, chat } = await movedToHall('Cem');
  holdMessages(context, coach);
  await relocate(coach, id, 'Gym');

  await changeKey(coach, admin);

  await shows(admin, id, 'Gym,Gym');
  await until(() => texts(chat).join().includes('To Gym'), 'the notice');
});

test('a change that is refused because the lock-out has left its group is sent with the new key', async context => {
  const { coach, id } = await movedToHall('Cyd');
  const hasLeft = () => !rowOf(coach, id)?.role;
  let isRefused = false;
  intercept(context, addressOf(coach), async ({ method, path }, send) => {
    if (method !== 'POST') return send();
    if (path.includes('/messages')) {
      await until(hasLeft, 'the leave of the group');
      return send().finally(() => (isRefused = true));
    }
    if (path.includes('/ops') && hasLeft()) await until(() => isRefused, 'the refusal');
    return send();
  });
  await relocate(coach, id, 'Gym');

  await changeKey(coach, admin);

  await shows(admin, id, 'Gym,Gym');
});

test('a change supersedes that of an admin whose clock is ahead', async () => {
  const { id } = await movedToHall('Dan', 20_000);

  await relocate(admin, id, 'Gym');

  await shows(admin, id, 'Gym,Gym');
});

test('a change outlasts the account of its author on the devices that have it, and overrides no later one', async () => {
  const { coach, id } = await movedToHall('Eve');
  const address = addressOf(coach);
  await relocate(admin, id, 'Gym', 1);
  await shows(admin, id, 'Hall,Gym');

  await coach.colleagues.leave({ deletesData: true });
  await until(async () => (await allRecords(id)).every(({ author }) => author !== address), 'the purge');
  await idle(admin);

  const laptop = await restored(admin, node);
  await connected(laptop);
  await shows(laptop, id, 'Pier,Gym');
  await shows(admin, id, 'Hall,Gym');
});
