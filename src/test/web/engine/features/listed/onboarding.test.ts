/** An approval brings the newcomer into the groups for everyone, with their shared keys. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { pollFormat, voteFor } from 'engine/features/polls/format';
import { GRANT } from 'engine/protocol/content';
import type { ChatId, Parley } from 'model';
import { publishBot } from '../../../support/dialogs';
import { joinedApi } from '../../../support/crowd';
import {
  admin,
  allRecords,
  colleague,
  goOffline,
  intercept,
  node,
  passDays,
  reopened,
  sees,
  withoutAdmin,
} from '../../../support/key-stories';
import {
  addressOf,
  arrivalsAt,
  browser,
  closeAll,
  closeTabs,
  openGroup,
  restored,
  rowOf,
  say,
  texts,
} from '../../../support/people';
import { codeOf, follow } from '../../../support/private-network';
import { votesIn } from '../../../support/votes';
import { eventually, idle, until } from '../../../support/wait.mjs';

after(closeAll);

/** Asks to join, and closes the page. */
async function applicant(name: string) {
  const device = await browser(node);
  await device.joining.join(codeOf(await admin.links.forPoster()), name);
  const address = addressOf(device);
  await until(() => admin.colleagues.waiting.value.some(one => one.name === name), 'the request');
  await closeTabs(device);
  return { device, address };
}

async function groupForEveryone(founder: Parley, kind: 'group' | 'channel', history = true): Promise<ChatId> {
  for (const { id, forEveryone } of await admin.listed.list())
    if (forEveryone) await admin.listed.setForEveryone(id, false);
  const id = await founder.listed.create(kind, 'Everyone', history);
  await admin.listed.setForEveryone(id, true);
  await say(await openGroup(founder, id), 'earlier');
  return id;
}

const approve = async (...people: string[]) => (await admin.admin()).approve(people);
const membersOf = async (id: ChatId) => (await admin.listed.list()).find(one => one.id === id)!.members;
const grantsTo = async (id: ChatId, user: string) =>
  (await allRecords(id, user)).filter(({ msg_type, to }) => msg_type === GRANT && to!.length === 1);
const offline = () => Promise.reject(new TypeError('offline'));

test('with nobody online, newcomers find the history, a renewed pin, votes and an unread welcome', async () => {
  const id = await groupForEveryone(admin, 'group');
  let chat = await openGroup(admin, id);
  await chat.features.pins.set(chat.messages.value[texts(chat).indexOf('earlier')]!.id, true);
  for (const days of [200, 200]) await passDays(days);
  chat = await openGroup(admin, id);
  await chat.respond(
    await chat.send(pollFormat.encode({ question: 'When?', options: ['Sat', 'Sun'], several: false })),
    voteFor([1]),
  );
  await say(chat, 'Training is at six');
  const newcomers = [await applicant('Mara'), await applicant('Noor')];

  await approve(...newcomers.map(({ address }) => address));
  await say(chat, 'Welcome');

  for (const { address } of newcomers) assert.equal((await grantsTo(id, address)).length, 1);
  await withoutAdmin(async () => {
    for (const { device } of newcomers) {
      const one = await reopened(device);
      assert.equal(await one.listed.arrive(), id);
      await eventually(() => assert.deepEqual([rowOf(one, id)?.unread, one.requests.value], [1, []]));
      const shown = await openGroup(one, id);
      await until(() => ['Training is at six', 'Welcome'].every(text => texts(shown).includes(text)), 'the texts');
      await until(() => shown.features.pins.all.value[0]?.text === 'earlier', 'the pin');
      await until(() => shown.messages.value.some(message => votesIn(message)?.byOption[1]!.length === 1), 'the vote');
      await goOffline(one);
    }
  });
});

test('history that a newcomer had to wait for marks the chat as unread, without a notification', async () => {
  const id = await groupForEveryone(admin, 'group');
  const link = await admin.links.forNetwork({ uses: 1 });
  const pia = await browser(node);
  const arrivals = arrivalsAt(pia);
  await withoutAdmin(async () => {
    await follow(pia, link, 'Pia');
    await pia.listed.arrive();
    const waiting = await openGroup(pia, id);
    await until(() => waiting.messages.value.some(({ content }) => content.type === 'closed'), 'the placeholder');
    await idle(pia);
    assert.equal(rowOf(pia, id)!.markedUnread, undefined);
  });

  await until(() => texts(pia.opened.value!).includes('earlier'), 'the history');
  await idle(pia);
  assert.deepEqual([rowOf(pia, id)!.markedUnread, arrivals.value], [true, []]);

  pia.opened.value!.markRead(pia.opened.value!.messages.value.at(-1)!.id);
  await until(() => !rowOf(pia, id)!.markedUnread, 'that the chat is read');
  await idle(pia);
  const laptop = await restored(pia, node);
  await until(() => rowOf(laptop, id)?.last?.content.type === 'text', 'the preview');
  await idle(laptop);
  await until(() => !rowOf(laptop, id)!.markedUnread, 'that the chat is read on the new device too');
  await Promise.all([pia, laptop].map(goOffline));
});

test('what was written without history stays unreadable', async () => {
  const id = await groupForEveryone(admin, 'channel', false);
  await admin.groups.setHistory(id, true);
  await say(await openGroup(admin, id), 'shared');
  const { device, address } = await applicant('Lou');

  await approve(address);

  await withoutAdmin(async () => {
    const lou = await reopened(device);
    await sees(lou, id, 'shared');
    await goOffline(lou);
  });
});

for (const [step, suffix] of [
  ['join', '/join'],
  ['grant', '/messages'],
] as const)
  test(`an approval that is interrupted before the ${step} resumes at the next start`, async context => {
    const id = await groupForEveryone(admin, 'group');
    const { device, address } = await applicant(`Ida ${step}`);
    const restore = intercept(context, addressOf(admin), ({ method, path }, send) =>
      method === 'POST' && path.includes(suffix) ? offline() : send(),
    );
    await approve(address);
    assert.deepEqual(await grantsTo(id, address), []);

    await withoutAdmin(async () => restore());

    await until(async () => (await grantsTo(id, address)).length === 1, 'the grant');
    await withoutAdmin(async () => {
      const ida = await reopened(device);
      await sees(ida, id, 'earlier');
      await goOffline(ida);
    });
  });

test('a resumed approval does not bring back somebody who has left meanwhile', async context => {
  const id = await groupForEveryone(admin, 'group');
  const { device, address } = await applicant('Tom');
  const restore = intercept(context, addressOf(admin), ({ path }, send) =>
    path.includes('/join') ? offline() : send(),
  );
  await approve(address);

  await withoutAdmin(async () => {
    restore();
    const tom = await reopened(device);
    await openGroup(tom, id);
    await tom.groups.leave(id);
    await goOffline(tom);
  });

  await idle(admin);
  assert.deepEqual([await membersOf(id), await grantsTo(id, address)], [1, []]);
});

test('a bot joins no group by its approval', async () => {
  const id = await groupForEveryone(admin, 'group');
  const api = await joinedApi(await admin.links.forPoster());
  await publishBot(api);

  await approve(api.signer.address);

  assert.equal(await membersOf(id), 1);
});

test('an approver who has left a group still joins the newcomer, who gets the keys from a member', async () => {
  const ben = await colleague('Ben');
  const id = await groupForEveryone(ben, 'group');
  await until(() => rowOf(admin, id)?.role === 'admin', 'the appointment by the node');
  await admin.groups.leave(id);
  const { device, address } = await applicant('Zoe');

  await approve(address);

  assert.equal(await membersOf(id), 2);
  await sees(await reopened(device), id, 'earlier');
});
