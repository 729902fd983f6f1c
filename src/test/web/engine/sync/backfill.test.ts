import assert from 'node:assert/strict';
import { after, before, describe, test, type TestContext } from 'node:test';
import { signal } from '@preact/signals';
import type { Parley, SearchFilter } from 'model';
import { fill, sender } from '../../support/dialogs';
import {
  afterLongAbsence,
  arrivalsAt,
  browser,
  closeAll,
  closeTabs,
  databaseOf,
  environmentOf,
  localNode,
  texts,
} from '../../support/people';
import { eventually, until } from '../../support/wait.mjs';

after(closeAll);

describe('a new device', () => {
  /** The newest dialog needs the list's page and two more. */
  const [DIALOGS, MESSAGES, LONG] = [3, 22, 275];
  let filled: Awaited<ReturnType<typeof fill>>;
  const isLong = (url: string): boolean => url.includes(filled.friends.at(-1)!.api.signer.address);

  before(async () => {
    filled = await fill(localNode, DIALOGS, MESSAGES);
    const send = sender(filled.friends.at(-1)!, filled.user);
    for (let i = MESSAGES; i < LONG; i++) await send(`Later ${i + 1}`);
  });

  /** Records the pages that are fetched in the background. `answer` may reply in place of the node. */
  function watchPages(context: TestContext, answer: (url: string) => Promise<Response> | undefined = () => undefined) {
    const pages = signal<readonly string[]>([]);
    const { fetch } = globalThis;
    context.mock.method(globalThis, 'fetch', (url: string, init: RequestInit) => {
      if (!url.includes('/messages?limit=250')) return fetch(url, init);
      pages.value = [...pages.peek(), url];
      return answer(url) ?? fetch(url, init);
    });
    return pages;
  }

  async function signIn(context: TestContext): Promise<Parley> {
    const device = await browser();
    context.after(() => device.account.remove());
    await device.account.startWithWords(filled.words);
    await until(() => device.conversations.value.length === DIALOGS, 'the list');
    return device;
  }

  const fetched = (device: Parley) => until(() => !device.backfill.fetching.value, 'all messages');

  async function search(device: Parley, text: string, filter?: SearchFilter): Promise<number> {
    device.search(text, filter);
    await until(() => device.found.value?.searching === false, 'the end of the search');
    return device.found.value!.messages.length;
  }

  /** The user has written the oldest message of each dialog, and no other. */
  const oldest = (device: Parley) => search(device, 'Message', { author: device.me.value });

  test('fetches all chats past one that fails, quietly, and the search says what it has not seen', async context => {
    let fails = true;
    const pages = watchPages(context, url =>
      fails && isLong(url) ? Promise.resolve(Response.json({ code: 'internal' }, { status: 500 })) : undefined,
    );
    const device = await signIn(context);
    const arrivals = arrivalsAt(device);
    const unread = () => device.conversations.value.map(({ unread }) => unread);
    const counts = unread();

    await until(() => device.backfill.fetching.value?.done === DIALOGS - 1, 'the other chats');
    assert.ok(isLong(pages.value[0]!), 'the newest comes first');
    assert.equal(await oldest(device), DIALOGS - 1);
    await eventually(() => assert.deepEqual(device.found.value!.unfetched, device.backfill.fetching.value));

    fails = false;
    await until(() => device.found.value!.messages.length === DIALOGS, 'that the search is repeated');
    await eventually(() => assert.equal(device.found.value!.unfetched, undefined));
    assert.deepEqual([unread(), arrivals.value], [counts, []]);
  });

  test('resumes where it was closed, also without its cursor', async context => {
    let hangs = true;
    const pages = watchPages(context, () =>
      hangs && pages.peek().length > DIALOGS ? new Promise(() => undefined) : undefined,
    );
    const device = await signIn(context);
    await until(() => pages.value.length > DIALOGS, 'the last page');
    await closeTabs(device);
    const last = pages.value.at(-1);
    hangs = false;
    pages.value = [];

    const again = await browser(localNode, databaseOf(device));
    await until(() => again.backfill.fetching.value, 'the progress');
    await fetched(again);
    assert.deepEqual(pages.value, [last]);

    await closeTabs(again);
    const send = sender(filled.friends[0]!, filled.user);
    for (let i = 0; i < 22; i++) await send(`Missed ${i}`);
    const later = await afterLongAbsence(again);
    context.after(() => later.account.remove());
    assert.deepEqual([await search(later, 'Missed'), await oldest(later)], [22, DIALOGS]);
  });

  test('says when the storage is full, loses no message, and goes on when there is room', async context => {
    let isFull = false;
    let hasBeenFull = false;
    watchPages(context, () => void (isFull ||= !hasBeenFull));
    const { put } = IDBObjectStore.prototype;
    context.mock.method(IDBObjectStore.prototype, 'put', function (this: IDBObjectStore, ...args: [unknown]) {
      if (isFull && this.name !== 'documents') throw new DOMException('full', 'QuotaExceededError');
      return put.apply(this, args);
    });
    const device = await signIn(context);

    await until(() => device.problems.value.length > 0, 'the problem');
    assert.deepEqual(device.problems.value, [{ code: 'storage_full' }]);
    await sender(filled.friends[1]!, filled.user)('While it was full');
    await until(() => device.connection.value.state === 'offline', 'that the event is put off');
    assert.equal(device.backfill.fetching.value!.done, 0);
    [isFull, hasBeenFull] = [false, true];
    environmentOf(device).runIntervals(5_000);

    await fetched(device);
    await eventually(() => assert.deepEqual(device.problems.value, []));
    assert.deepEqual([await search(device, 'While it was full'), await oldest(device)], [1, DIALOGS]);
  });

  test('is not kept busy by a node whose pages do not advance', async context => {
    const pages = watchPages(context, url =>
      isLong(url)
        ? Promise.resolve(Response.json({ messages: [], next: new URL(url).searchParams.get('after') }))
        : undefined,
    );
    const device = await signIn(context);

    await until(() => device.backfill.fetching.value?.done === DIALOGS - 1, 'the other chats');
    assert.equal(pages.value.filter(isLong).length, 1);
  });

  // It comes last, since the user's other devices delete the chat too.
  test('does not bring back a chat that was deleted meanwhile', async context => {
    let release = (): void => undefined;
    const released = new Promise<void>(resolve => (release = resolve));
    const { fetch } = globalThis;
    const pages = signal(0);
    context.mock.method(globalThis, 'fetch', async (url: string, init: RequestInit) => {
      const response = await fetch(url, init);
      if (url.includes('limit=250') && isLong(url) && ++pages.value) await released;
      return response;
    });
    const device = await signIn(context);
    await until(() => pages.value > 0, 'the page');
    const { id } = device.conversations.value.find(({ peer }) => isLong(peer!.address))!;

    await device.chats.delete(id).commit();
    release();

    await fetched(device);
    await device.open(id);
    assert.deepEqual([texts(device.opened.value!), pages.value], [[], 1]);
  });
});
