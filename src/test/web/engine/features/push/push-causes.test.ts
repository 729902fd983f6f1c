/** Mention hints, join requests and approvals, between real clients and a private node. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { DAY } from 'engine/base/time';
import { eventFormat, withText } from 'engine/features/events/format';
import { checkMessage, type WireMessage } from 'engine/protocol/wire';
import { PushReader, type WireNotification } from 'engine/views/push/push-reader';
import type { Arrival, Chat, Parley } from 'model';
import { env } from '../../../support/environment';
import { Node, privateNetwork } from '../../../support/nodes.mjs';
import {
  addressOf,
  arrivalsAt,
  browser,
  closeAll,
  closeTabs,
  databaseOf,
  openGroup,
  rowOf,
  say,
  storedIn,
  texts,
} from '../../../support/people';
import { apiOf, codeOf, newcomer } from '../../../support/private-network';
import { startProxy } from '../../../support/proxy';
import { startPushService } from '../../../support/push-service';
import { eventually, until } from '../../../support/wait.mjs';

const service = await startPushService();
const [node] = await privateNetwork(new Node('club', { ...service.settings, PARLEY_FIRST_GROUP: 'General' }));
let ada: Parley;

before(async () => {
  ada = await newcomer('Ada', { url: node.firstLink });
  await until(() => ada.network.value?.role === 'admin', 'the first admin');
});
after(closeAll);

async function hintsForAda(group: string): Promise<WireMessage[]> {
  const api = await apiOf(ada, node.url);
  const { messages } = await api.get<{ messages: WireMessage[] }>(`/groups/${group}/messages?to=${addressOf(ada)}`);
  return messages.filter(({ msg_type }) => msg_type === 0);
}

const mentionAda = (chat: Chat) =>
  chat.send({ text: '@Ada', mentions: [{ start: 0, end: 4, address: addressOf(ada) }] });

/** A member who sends a mention, and whose node responds to its hint with an error. */
async function failHint(name: string, status: number, code: string) {
  let posts = -Infinity;
  const proxy = await startProxy(node.plainUrl, ({ method, url }, response) => {
    if (method !== 'POST' || !/^\/groups\/\w+\/messages(\?|$)/.test(url!) || ++posts !== 2) return false;
    response.writeHead(status, { 'Retry-After': 3_600 }).end(JSON.stringify({ code }));
    return true;
  });
  after(proxy.close);
  const sender = await newcomer(name, await ada.links.forNetwork(), proxy.url);
  const chat = await openGroup(sender, await sender.groups.create('group', name, [addressOf(ada)]));
  await say(chat, 'First');
  posts = 0;
  await mentionAda(chat);
  await until(() => posts === 2, 'the hint');
  return { sender, chat, url: proxy.url };
}

test('a page that closes between a text and its hint sends only the hint when it opens again', async () => {
  const { sender, chat, url } = await failHint('Ben', 429, 'rate_limited');
  await closeTabs(sender);
  assert.deepEqual(await hintsForAda(chat.id), []);

  const reopened = await browser(url, databaseOf(sender));
  await say(await openGroup(reopened, chat.id), 'Last');

  const received = await openGroup(ada, chat.id);
  await eventually(() => assert.deepEqual(texts(received).slice(-3), ['First', '@Ada', 'Last']));
  const hints = await hintsForAda(chat.id);
  assert.deepEqual(
    hints.map(({ text }) => text),
    [received.messages.value.at(-2)!.id],
  );
  const hint = hints[0]!;
  checkMessage(hint, addressOf(ada));
  assert.ok(hint.until! <= hint.ts + DAY);
  assert.ok(!(await storedIn(reopened)).includes(hint.sig), 'no copy for a re-upload');
});

test('a refused hint neither fails its text nor holds up the next one', async () => {
  const { chat } = await failHint('Cem', 400, 'validation');

  await say(chat, 'Last');

  assert.deepEqual(texts(chat).slice(-3), ['First', '@Ada', 'Last']);
  assert.deepEqual(await hintsForAda(chat.id), []);
});

test('a member’s cancellation is followed by a hint for all members, whatever they have answered', async () => {
  const coach = await newcomer('Coach', await ada.links.forNetwork());
  const player = await newcomer('Player', await ada.links.forNetwork());
  const id = await ada.groups.create('group', 'Team', [coach, player].map(addressOf));
  const event = withText(
    { title: 'Match', start: env.now() + DAY, minutes: 0, place: '', count: 1, zone: 'UTC' },
    'soon',
  );
  const events = await coach.features.events();
  const view = await events.watch(id, await (await openGroup(coach, id)).send(eventFormat.encode(event)));

  await events.change(view.value!, [{ type: 'cancel', index: 0, andFollowing: false, isCancelled: true }], 'Off');

  await eventually(async () =>
    assert.deepEqual(
      (await hintsForAda(id)).map(({ to }) => to),
      [[ada, player].map(addressOf).sort()],
    ),
  );
});

test('a reply is followed by a hint for the author of the quoted message, and passes her mute', async () => {
  const dana = await newcomer('Dana', await ada.links.forNetwork());
  const id = await dana.groups.create('group', 'Replies', [addressOf(ada)]);
  const [theirs, own] = [await openGroup(dana, id), await openGroup(ada, id)];
  await say(own, 'Who rows?');
  ada.chats.mute(id, Infinity);
  ada.close();
  await until(() => rowOf(ada, id)?.muted, 'the mute');
  const arrivals = arrivalsAt(ada);
  await until(() => texts(theirs).includes('Who rows?'), 'the question');
  const question = theirs.messages.value.at(-1)!;

  await say(theirs, 'Not for her');
  await theirs.send({ text: 'I do', replyTo: question.id });

  await until(() => arrivals.value.length > 0, 'the arrival');
  const [{ message, addressesUser }] = arrivals.value as [Arrival];
  assert.equal(addressesUser, true);
  await eventually(async () =>
    assert.deepEqual(
      (await hintsForAda(id)).map(({ text }) => text),
      [message.id],
    ),
  );
});

async function applicant(name: string) {
  const one = await browser(node.url);
  await one.joining.join(codeOf(await ada.links.forPoster()), name);
  const [address, api, pushes] = [addressOf(one), await apiOf(one, node.url), await service.subscribe(one, node.url)];
  await until(() => ada.colleagues.waiting.value.some(person => person.name === name), 'the identity');
  await closeTabs(one);
  const causes = async () => (await api.get<{ news: WireNotification[] }>('/push')).news.map(({ cause }) => cause);
  return { address, api, pushes, causes, database: databaseOf(one) };
}

test('an applicant is pushed the approval once, and a declined one loses the subscription', async () => {
  const [mara, eve] = [await applicant('Mara'), await applicant('Eve')];
  const admin = await ada.admin();
  const general = await openGroup(ada, (await ada.listed.list())[0]!.id);
  const saved = () => readFileSync(join(node.data, 'push'), 'utf8');
  await say(general, 'Members only');
  await eventually(() => assert.ok(saved().includes(eve.address)));
  assert.deepEqual(await mara.causes(), []);
  await assert.rejects(mara.api.request('PUT', '/push', '{}'), { code: 'not_invited' });

  await admin.decline([eve.address]);
  await until(() => !saved().includes(eve.address), 'the end of the subscription');
  await admin.approve([mara.address]);
  await until(() => mara.pushes() === 1, 'the approval');
  await ada.groups.add(general.id, [mara.address]);
  await admin.setRole(mara.address, 'admin');
  await say(general, 'Welcome');

  await eventually(async () => assert.deepEqual(await mara.causes(), ['text', 'approval']));
  await eventually(() => assert.deepEqual([mara.pushes(), eve.pushes()], [2, 0]));

  // Her page has not been open since, so her service worker knows neither the roster nor the group.
  const [welcome, invented] = await PushReader.use(
    env,
    mara.database,
    new URL(node.url),
    new AbortController().signal,
    async reader => {
      const [text, approval] = await reader.list();
      return [await reader.read(text!), await reader.read({ ...approval!, cause: 'request', applicant: eve.address })];
    },
  );
  assert.ok(welcome && 'message' in welcome && welcome.message.content.type === 'text');
  assert.deepEqual([welcome.chat.title, welcome.message.content.text, invented], ['General', 'Welcome', undefined]);
});
