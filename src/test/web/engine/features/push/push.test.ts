import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { after, beforeEach, describe, test } from 'node:test';
import { startProxy } from '../../../support/proxy';
import { browser, closeAll, connected, localNode, person } from '../../../support/people';
import { eventually, until } from '../../../support/wait.mjs';

/** The push service of a browser, with one subscription at most. */
class FakePushManager {
  subscription: {
    endpoint: string;
    options: { applicationServerKey: ArrayBuffer };
    unsubscribe(): Promise<boolean>;
  } | null = null;
  fails: DOMException | undefined;
  private made = 0;

  getSubscription = async () => this.subscription;

  subscribe = async ({ applicationServerKey }: { applicationServerKey: Uint8Array<ArrayBuffer> }) => {
    if (this.fails) throw this.fails;
    // Browsers refuse a second key.
    if (this.subscription) throw new DOMException('another key', 'InvalidStateError');
    const unsubscribe = async () => {
      this.subscription = null;
      return true;
    };
    this.subscription = {
      endpoint: `https://push.example/${++this.made}`,
      options: { applicationServerKey: applicationServerKey.buffer },
      unsubscribe,
    };
    return this.subscription;
  };
}

/** The part of a node that pushes. */
class FakePushes {
  key = Buffer.from([4, 251, 255, 190, 7]);
  readonly subscriptions = new Map<string, string>();
  /** The subscriptions for which the push service answers with 410. */
  readonly ended = new Set<string>();
  readonly requests: string[] = [];
  /** The key is told after this. */
  ready: Promise<void> = Promise.resolve();
  refuses: { status: number; code: string } | undefined;

  answers = (request: IncomingMessage, response: ServerResponse): boolean => {
    if (!request.url!.startsWith('/push')) return false;
    void this.answer(request, response);
    return true;
  };

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    assert.ok(request.headers['x-sig']);
    const say = (status: number, body: object): void =>
      void response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(body));
    this.requests.push(`${request.method} ${request.url}`);
    let body = '';
    for await (const part of request) body += part;
    if (request.method === 'GET') await this.ready;
    const subscriptions = [...this.subscriptions.keys()].map(id => ({ id }));
    if (request.method === 'GET') return say(200, { key: this.key.toString('base64url'), subscriptions });
    if (request.url!.endsWith('/test')) {
      const id = request.url!.split('/')[2]!;
      const isGone = this.ended.has(id) && this.subscriptions.delete(id);
      return say(200, { host: 'push.example', result: isGone ? 'gone' : 'sent' });
    }
    if (request.method === 'DELETE') {
      const id = request.url!.slice('/push/'.length);
      return this.subscriptions.delete(id)
        ? say(200, { id })
        : say(404, { code: 'not_found', detail: 'no such subscription' });
    }
    // The upload of the mute list hangs.
    if (request.method === 'PUT') return;
    if (this.refuses) return say(this.refuses.status, { code: this.refuses.code, detail: 'no' });
    const { endpoint } = JSON.parse(body) as { endpoint: string };
    const id = endpoint.split('/').at(-1)!;
    this.subscriptions.set(id, endpoint);
    say(200, { id });
  }
}

let push: FakePushManager;
let pushes: FakePushes;

beforeEach(() => {
  push = new FakePushManager();
  pushes = new FakePushes();
  const registration = {
    pushManager: push,
    update: async () => undefined,
    addEventListener: () => undefined,
    unregister: async () => true,
  };
  const serviceWorker = {
    ready: Promise.resolve(registration),
    register: async () => registration,
    getRegistration: async (scope: string) => ({ ...registration, scope }),
  };
  Object.defineProperty(globalThis, 'navigator', { value: { serviceWorker }, configurable: true });
});
after(closeAll);
after(() => Reflect.deleteProperty(globalThis, 'navigator'));

/**
 * The first tab of a new user. It connects before it subscribes, since it would otherwise renew the subscription then.
 */
async function subscribedTab(node: string, name: string) {
  const tab = await browser(node, name);
  await tab.account.start('Ada');
  await connected(tab);
  await tab.setPush(true);
  return tab;
}

describe('push notifications', () => {
  test('are turned on and off in both the browser and the node', async () => {
    const link = await startProxy(localNode, pushes.answers);
    const ada = await person('Ada', link.url);
    assert.equal(ada.me.value!.push, undefined);
    await ada.setPush(true);
    assert.equal(ada.me.value!.push, '1');
    assert.deepEqual([...pushes.subscriptions], [['1', push.subscription!.endpoint]]);
    assert.deepEqual(Buffer.from(push.subscription!.options.applicationServerKey), pushes.key);

    await ada.setPush(false);
    assert.equal(ada.me.value!.push, undefined);
    assert.equal(push.subscription, null);
    await until(() => pushes.subscriptions.size === 0, 'the end of the subscription at the node');
    link.close();
  });

  test('end when everything is removed from the browser', async () => {
    const link = await startProxy(localNode, pushes.answers);
    const ada = await person('Ada', link.url);
    await ada.setPush(true);
    await ada.account.remove();
    assert.equal(push.subscription, null);
    await until(() => pushes.subscriptions.size === 0, 'the end of the subscription at the node');
    link.close();
  });

  test('subscribe again when the node has a new key', async () => {
    const link = await startProxy(localNode, pushes.answers);
    const name = randomUUID();
    await subscribedTab(link.url, name);
    pushes.key = Buffer.from([4, 1, 2, 3]);
    const next = await browser(link.url, name);
    await until(() => next.me.value?.push === '2', 'the new subscription');
    assert.deepEqual(Buffer.from(push.subscription!.options.applicationServerKey), pushes.key);
    link.close();
  });

  test('get a new subscription if the node has dropped a dead one that the browser still has', async () => {
    const link = await startProxy(localNode, pushes.answers);
    const name = randomUUID();
    await subscribedTab(link.url, name);
    pushes.subscriptions.clear();

    const next = await browser(link.url, name);

    await until(() => next.me.value?.push === '2', 'the new subscription');
    link.close();
  });

  test('remember a new subscription before they upload the mutes, so that a closed page leaves no second one', async () => {
    const link = await startProxy(localNode, pushes.answers);
    const tab = await person('Ada', link.url);
    tab.chats.mute(await tab.groups.create('group', 'Crew', []), Infinity);
    await until(() => pushes.requests.includes('GET /push'), 'the first attempt to upload the mute');

    tab.setPush(true).catch(() => undefined);

    await until(() => pushes.requests.includes('PUT /push'), 'the upload');
    assert.equal(tab.me.value?.push, '1');
    link.close();
  });

  test('are tested again with a new subscription if the test finds a dead one', async () => {
    const link = await startProxy(localNode, pushes.answers);
    const tab = await subscribedTab(link.url, randomUUID());
    pushes.ended.add('1');

    assert.equal((await tab.testPush()).result, 'sent');

    assert.deepEqual([tab.me.value!.push, [...pushes.subscriptions.keys()]], ['2', ['2']]);
    link.close();
  });

  test('stay off where the browser or the node refuses, and say why', async () => {
    const link = await startProxy(localNode, pushes.answers);
    const ada = await person('Ada', link.url);
    push.fails = new DOMException('denied', 'NotAllowedError');
    await assert.rejects(ada.setPush(true), { message: 'push_forbidden' });
    push.fails = new DOMException('no service', 'AbortError');
    await assert.rejects(ada.setPush(true), { message: 'push_failed' });
    push.fails = undefined;
    pushes.refuses = { status: 400, code: 'validation' };
    await assert.rejects(ada.setPush(true), { message: 'push_unknown' });
    pushes.refuses = { status: 429, code: 'rate_limited' };
    await assert.rejects(ada.setPush(true), { message: 'push_full' });
    assert.equal(push.subscription, null);
    link.setConnected(false);
    await assert.rejects(ada.setPush(true), { message: 'offline' });
    assert.equal(ada.me.value!.push, undefined);
    link.close();
  });

  test('stay off if they are switched off while another tab renews them', async () => {
    const link = await startProxy(localNode, pushes.answers);
    const name = randomUUID();
    const tab = await subscribedTab(link.url, name);
    let tellKey = (): void => undefined;
    pushes.ready = new Promise(resolve => (tellKey = resolve));
    const next = await browser(link.url, name);
    await until(
      () => pushes.requests.filter(request => request === 'GET /push').length === 2,
      'the second request for the key',
    );
    await tab.setPush(false);
    tellKey();
    await until(
      () => pushes.requests.includes('DELETE /push/2') && pushes.subscriptions.size === 0 && push.subscription === null,
      'the end of both subscriptions',
    );
    await eventually(() => assert.equal(next.me.value!.push, undefined));
    link.close();
  });

  test('subscribe again at the next page load after a temporary failure of the push service', async () => {
    const link = await startProxy(localNode, pushes.answers);
    const name = randomUUID();
    await subscribedTab(link.url, name);
    push.fails = new DOMException('no service', 'AbortError');
    pushes.key = Buffer.from([4, 1, 2, 3]);
    const next = await browser(link.url, name);
    await until(() => push.subscription === null, 'the end of the subscription in the browser');
    await connected(next);
    assert.equal(next.me.value!.push, '1');

    push.fails = undefined;
    const third = await browser(link.url, name);
    await until(() => third.me.value?.push === '2', 'the new subscription');
    assert.equal(pushes.subscriptions.get('2'), push.subscription!.endpoint);
    link.close();
  });
});
