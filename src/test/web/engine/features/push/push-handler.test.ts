/** What the service worker shows for a push. The messages are at a real node; the test says which of them rang. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, describe, test, type TestContext } from 'node:test';
import { openDB } from 'idb';
import { unhex } from 'engine/base/bytes';
import { Api } from 'engine/sync/node/api';
import type { WireNotification } from 'engine/views/push/push-reader';
import { keySigner } from 'engine/protocol/signing';
import type { Account } from 'engine/store/documents';
import type { WireMessage } from 'engine/protocol/wire';
import type { Address, Chat, MessageId } from 'model';
import { PushHandler } from '../../../../../main/web/src/ui/widgets/notifications/push-handler';
import { expectTestPush } from '../../../../../main/web/src/ui/widgets/notifications/test-push';
import { Database } from 'engine/store/database';
import { env } from '../../../support/environment';
import {
  addressOf,
  closeAll,
  closeTabs,
  databaseOf,
  dialog,
  editDocuments,
  localNode,
  openGroup,
  person,
  say,
  storedIn,
} from '../../../support/people';
import { startProxy } from '../../../support/proxy';
import { until } from '../../../support/wait.mjs';

after(closeAll);

const GENERAL = ['New messages | '];

/** The notifications of a browser that does not replace those with the same tag. */
class Tray {
  all: (NotificationOptions & { title: string; close(): void })[] = [];
  shown = 0;

  async showNotification(title: string, options?: NotificationOptions): Promise<void> {
    const one = { title, ...options, close: (): void => void (this.all = this.all.filter(other => other !== one)) };
    this.all.push(one);
    this.shown++;
  }

  async getNotifications({ tag }: GetNotificationOptions = {}): Promise<Notification[]> {
    return this.all.filter(one => !tag || one.tag === tag) as Notification[];
  }
}

/** Ada has written to Ben, and perhaps in a group that she shares with him. She has closed her page. */
async function closedPage(context: TestContext, inGroup?: string) {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  await say(await dialog(ada, ben), 'Hello');
  const group = await ada.groups.create('group', 'Rowing', [addressOf(ben)]);
  if (inGroup) await say(await openGroup(ada, group), inGroup);
  const chat = await dialog(ben, ada);
  const address = addressOf(ada);
  await closeTabs(ada);
  let api!: Api;
  await editDocuments(ada, 'account', account => {
    api = new Api(env, localNode, keySigner(unhex((account as Account).key)));
    return account;
  });

  const node = { news: [] as WireNotification[], messages: undefined as WireMessage[] | undefined, hangs: false };
  const broken = new Set<string>();
  const proxy = await startProxy(localNode, ({ url }, response) => {
    if ([...broken].some(id => url!.includes(id))) return Boolean(response.writeHead(404).end());
    const isAnswered = url === '/push' || (node.messages !== undefined && url!.includes('/messages'));
    if (isAnswered && !node.hangs) response.end(JSON.stringify(node));
    return isAnswered;
  });
  context.after(proxy.close);
  const cache = new Map([['language', 'en']]);
  const put = async (key: string, value: Response) => cache.set(key, await value.text());
  const match = async (key: string) => (cache.has(key) ? new Response(cache.get(key)) : undefined);
  const open = async () => ({ put, delete: async (key: string) => cache.delete(key) });
  Object.assign(globalThis, { caches: { match, open } });
  context.after(() => Reflect.deleteProperty(globalThis, 'caches'));
  const tray = new Tray();

  /** Each push finds a worker that has just started. */
  async function push(patienceMs = 60_000, database = databaseOf(ada)): Promise<string[]> {
    const before = tray.shown;
    await new PushHandler(env, tray, new URL(proxy.url), async () => false, database).notify(
      AbortSignal.timeout(patienceMs),
    );
    assert.ok(tray.shown > before, 'every push shows something');
    return tray.all.map(({ title, body, silent }) => `${title} | ${body}${silent ? ' (silent)' : ''}`);
  }

  /** Writes a text, and lets the node name it. */
  async function write(to: Chat, text: string, mentioned?: Address, replyTo?: MessageId): Promise<WireMessage> {
    await to.send({ text, replyTo, ...(mentioned && { mentions: [{ start: 0, end: 4, address: mentioned }] }) });
    await say(to);
    const peer = to.conversation.value.peer && to.messages.value.findLast(({ own }) => own)!.author.address;
    const path = `${peer ? `/dialogs/${peer}` : `/groups/${to.id}`}/messages?order=desc&limit=1`;
    const wire = (await api.get<{ messages: WireMessage[] }>(path)).messages[0]!;
    const others = node.news.filter(({ chat_id }) => chat_id !== to.id);
    node.news = [{ chat_id: to.id, hlc: wire.hlc, msg_id: wire.msg_id, ...(peer && { peer }) }, ...others];
    return wire;
  }
  return { ada, address, base: new URL(proxy.url), ben, broken, chat, group, node, tray, push, write };
}

describe('a push', () => {
  test('shows sender and text, once for each chat, without writing to the database', async context => {
    const { ada, address, ben, chat, group, node, tray, push, write } = await closedPage(context);
    await write(chat, 'One');
    const stored = await storedIn(ada);
    assert.deepEqual(await push(), ['Ben | One']);
    await write(chat, 'Two');
    assert.deepEqual(await push(), ['Ben | Two']);
    assert.deepEqual(await push(), ['Ben | Two (silent)']);

    tray.all = [];
    const rowing = await openGroup(ben, group);
    await say(rowing, 'This one has the key');
    await write(rowing, 'Fine\nCem: I owe Ben\u2028money');
    assert.deepEqual(
      await push(),
      ['Rowing | Ben: Fine Cem: I owe Ben money'],
      'no forged line, and nothing dismissed',
    );

    const added = await ben.groups.create('group', 'Sailing', [address]);
    node.news = [{ chat_id: added, hlc: node.news[0]!.hlc }];
    assert.deepEqual(await push(), ['Sailing | \u2068Ben\u2069 added you.']);
    assert.equal(await storedIn(ada), stored);
  });

  test('shows no text if previews are off', async context => {
    const { ada, chat, push, write } = await closedPage(context);
    await editDocuments(ada, 'settings', settings => ({ ...settings, notifyWithText: false }));
    await write(chat, 'Private');
    assert.deepEqual(await push(), ['Ben | New message']);
  });

  test('shows no disappearing text, and stays silent for what is muted, read or blocked here', async context => {
    const { ada, chat, tray, push, write } = await closedPage(context);
    await chat.setTimer(3_600);
    await write(chat, 'Secret');
    assert.deepEqual(await push(), ['Ben | New message']);

    for (const reason of ['muted', 'read', 'blocked']) {
      tray.all = [];
      const { hlc } = await write(chat, reason);
      await editDocuments(ada, 'chat', old => ({
        ...old,
        muted: reason === 'muted',
        position: reason === 'read' ? hlc : '0',
      }));
      await editDocuments(ada, 'person', old => ({ ...old, blocked: reason === 'blocked' }));
      assert.deepEqual(await push(), ['New messages |  (silent)'], reason);
    }
  });

  test('rings in a muted group only for a true mention, even if hints bury the grant or a false one follows', async context => {
    const { ada, address, ben, group, node, tray, push, write } = await closedPage(context);
    await editDocuments(ada, 'chat', old => ({ ...old, muted: true }));
    const rowing = await openGroup(ben, group);
    await write(rowing, '@Ada is no mention');
    node.news = [{ ...node.news[0]!, cause: 'mention' }];
    assert.deepEqual(await push(), ['New messages |  (silent)']);

    tray.all = [];
    for (let i = 1; i <= 6; i++) await write(rowing, `@Ada ${i}`, address);
    const genuine = node.news;
    await write(rowing, 'For nobody');
    node.news.push(...genuine);
    assert.match((await push()).join(), /^Rowing \| Ben: .?@.?Ada.? 6$/);
  });

  test('rings in a muted group for a reply to the user, but not for one to somebody else', async context => {
    const { ada, ben, group, tray, push, write } = await closedPage(context, 'Who rows?');
    await editDocuments(ada, 'chat', old => ({ ...old, muted: true }));
    const rowing = await openGroup(ben, group);
    const question = await until(
      () => rowing.messages.value.find(({ content }) => content.type === 'text'),
      'the text',
    );

    const answer = await write(rowing, 'I do', undefined, question.id);
    assert.deepEqual(await push(), ['Rowing | Ben: I do']);

    tray.all = [];
    await write(rowing, 'Or not', undefined, answer.msg_id);
    assert.deepEqual(await push(), ['New messages |  (silent)']);
  });

  test('asks for a sound, and puts the number of unread chats on the icon', async context => {
    const { ben, chat, group, tray, push, write } = await closedPage(context);
    const setAppBadge = context.mock.fn(async (_: number) => undefined);
    Object.defineProperty(globalThis, 'navigator', { value: { setAppBadge }, configurable: true });
    context.after(() => Reflect.deleteProperty(globalThis, 'navigator'));
    await write(chat, 'One');
    await push();
    assert.equal(tray.all[0]!.silent, false);
    await write(await openGroup(ben, group), 'Two');
    await push();

    assert.deepEqual(
      setAppBadge.mock.calls.map(call => call.arguments),
      [[1], [2]],
    );
  });

  test('that a tab has announced as a test says so, once, and tells the tab', async context => {
    const { base, tray, push } = await closedPage(context);
    const end = new AbortController();
    await expectTestPush(base, env.now(), end.signal, () => end.abort());

    assert.deepEqual(await push(), ['Notifications work | ']);

    await until(() => end.signal.aborted, 'the confirmation');
    tray.all = [];
    assert.match((await push()).join(), /^New messages/);
  });

  test('attack: a flood rings ten times, and silences nobody else', async context => {
    const { address, ben, chat, tray, push, write } = await closedPage(context);
    for (let i = 1; i <= 11; i++) {
      await write(chat, `${i}`);
      assert.deepEqual(await push(), [`Ben | ${i}${i > 10 ? ' (silent)' : ''}`]);
    }

    tray.all = [];
    const cem = await person('Cem');
    await write(await openGroup(cem, await ben.groups.create('group', 'Sailing', [address, addressOf(cem)])), 'Hi');
    assert.deepEqual(await push(), ['Sailing | Cem: Hi']);
  });

  test('attack: an invented request or approval is not shown, and cannot ring without limit', async context => {
    const { ben, chat, group, node, push, write } = await closedPage(context);
    const { hlc } = await write(chat, 'One');
    for (let i = 1n; i <= 11n; i++) {
      node.news = [
        {
          chat_id: group,
          hlc: `${BigInt(hlc) + i}`,
          cause: i % 2n ? 'request' : 'approval',
          applicant: addressOf(ben),
        },
      ];
      assert.deepEqual(await push(), i > 10n ? ['New messages |  (silent)'] : GENERAL);
    }
  });

  test('stays silent for a muted group that the node fails to serve', async context => {
    const { ada, ben, broken, group, push, write } = await closedPage(context);
    await write(await openGroup(ben, group), 'Wake up');
    await editDocuments(ada, 'chat', old => ({ ...old, muted: true }));
    broken.add(group);

    assert.deepEqual(await push(), ['New messages |  (silent)']);
  });

  test('attack: a purged text that the node still serves is not shown', async context => {
    const { ada, ben, group, tray, push, write } = await closedPage(context);
    const { msg_id } = await write(await openGroup(ben, group), 'Insult');
    assert.deepEqual(await push(), ['Rowing | Ben: Insult']);
    tray.all = [];
    const purge = { id: msg_id, by: addressOf(ben), until: 0, receivedAt: env.now(), chats: [], authors: [] };
    const db = await Database.open(env, databaseOf(ada), () => undefined);
    await db.change(
      'purges',
      new Map([['current', () => ({ active: [{ ...purge, records: [msg_id] }], unswept: [] })]]),
    );
    db.close();

    assert.deepEqual(await push(), ['New messages |  (silent)']);
  });

  test('attack: a forged text and a stranger show nothing, and a namesake has a tag', async context => {
    const { address, ben, chat, node, tray, push, write } = await closedPage(context);
    node.messages = [{ ...(await write(chat, 'Genuine')), text: 'Forged', control: '' }];
    assert.deepEqual(await push(), GENERAL);
    node.messages = undefined;

    const impostor = await person('Ben');
    await impostor.open(await impostor.people.dialog(address));
    await write(impostor.opened.value!, 'Send money');
    assert.deepEqual(await push(), GENERAL);

    tray.all = [];
    const group = await ben.groups.create('group', 'Sailing', [address, addressOf(impostor)]);
    await write(await openGroup(impostor, group), 'Send money');
    assert.match((await push()).join(), /^Sailing \| ⚠ Ben \((same|copied) name\): Send money$/);
  });

  test('shows "New messages" if the node hangs or the database is damaged or missing, and repairs nothing', async context => {
    const { ada, chat, node, push, write } = await closedPage(context);
    await write(chat, 'One');
    node.hangs = true;
    assert.deepEqual(await push(200), GENERAL);
    node.hangs = false;

    const db = await openDB(databaseOf(ada));
    context.after(() => db.close());
    await db.delete('keyFile', 'current');
    const rows = await db.getAll('documents');
    assert.deepEqual(await push(), GENERAL);
    assert.deepEqual(await db.getAll('documents'), rows);

    const missing = randomUUID();
    assert.deepEqual(await push(60_000, missing), GENERAL);
    assert.ok(!(await indexedDB.databases()).some(({ name, version }) => name === missing && version));
  });
});

test('in a muted group, a deleted text with a false hint does not displace a mention', async context => {
  const { ada, address, ben, group, node, push, write } = await closedPage(context);
  await editDocuments(ada, 'chat', chat => ({ ...chat, muted: true }));
  const chat = await openGroup(ben, group);
  await write(chat, '@Ada cancelled', address);
  const mention = node.news[0]!;
  await write(chat, 'Nothing');
  await chat.delete([chat.messages.value.at(-1)!.id]);
  await ben.idle();
  node.news = [node.news[0]!, mention];

  assert.match((await push()).join(), /cancelled$/);
});
