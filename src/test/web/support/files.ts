/** What the tests of files share. */
import assert from 'node:assert/strict';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { TestContext } from 'node:test';
import { signal } from '@preact/signals';
import { openDB } from 'idb';
import { unhex } from 'engine/base/bytes';
import { keySigner } from 'engine/protocol/signing';
import { Database } from 'engine/store/database';
import type { StoredFile } from 'engine/store/schema';
import { Api } from 'engine/sync/node/api';
import type { Chat, ChatFile, FileState, Message, NewFile, Parley } from 'model';
import { env } from './environment';
import { browser, closeTabs, databaseOf, dialog, localNode, person, say } from './people';
import { startProxy } from './proxy';
import { until } from './wait.mjs';

export const SLICE = 262_128;

/** The bytes of the files in the published examples. */
export function pattern(size: number): Buffer<ArrayBuffer> {
  const bytes = Buffer.alloc(size);
  for (let i = 0; i < size; i++) bytes[i] = 7 * i + (i >> 8);
  return bytes;
}

export const newFile = (bytes: string | Uint8Array, about: Partial<NewFile> = {}): NewFile => ({
  ...{ name: 'notes.txt', width: 0, height: 0, milliseconds: 0, preview: '' },
  blob: new Blob([bytes as BlobPart]),
  ...about,
});

export const picture = (size: number, name = 'pier.png'): NewFile =>
  newFile(pattern(size), { name, width: 4, height: 3 });

/** Loads a file, and returns its final state. */
export async function settled(file: ChatFile): Promise<FileState> {
  file.load();
  await until(() => ['here', 'failed'].includes(file.state.value.state), 'the end of the download');
  return file.state.value;
}

export async function loaded(file: ChatFile): Promise<Buffer> {
  const state = await settled(file);
  assert.ok(state.state === 'here', JSON.stringify(state));
  return Buffer.from(await state.file.arrayBuffer());
}

export const isStored = ({ state: { value } }: ChatFile): boolean => value.state === 'absent' && value.stored;

/** Waits for the message with this text. */
export async function messageWith(chat: Chat, text: string): Promise<Message> {
  const find = () => chat.messages.value.find(({ content }) => content.type === 'text' && content.text === text);
  await until(find, `the message "${text}"`);
  return find()!;
}

export const fileWith = async (chat: Chat, text: string, index = 0): Promise<ChatFile> =>
  chat.file((await messageWith(chat, text)).id, index);

/** The files of which a browser has pieces, and the number of all pieces and lists. */
export async function heldBy(one: Parley | string): Promise<{ files: StoredFile[]; pieces: number }> {
  const db = await openDB(typeof one === 'string' ? one : databaseOf(one));
  const tx = db.transaction(['held', 'pieces']);
  const [files, pieces] = await Promise.all([tx.objectStore('held').getAll(), tx.objectStore('pieces').count()]);
  db.close();
  return { files, pieces };
}

export const NOTHING_HELD = { files: [], pieces: 0 };

type Answer = (request: IncomingMessage, response: ServerResponse) => boolean;

/** A proxy that notes the requests for lists and pieces. A test takes some of them by setting `answer`. */
export async function fileProxy(context: TestContext) {
  const requests = signal<readonly { method: string; url: string; bytes: number }[]>([]);
  const link = await startProxy(localNode, (request, response) => {
    const { method = '', url = '', headers } = request;
    if (/^\/files\/.*\/(list|pieces\/\d+)$/.test(url))
      requests.value = [...requests.value, { method, url, bytes: Number(headers['content-length'] ?? 0) }];
    return proxy.answer(request, response);
  });
  context.after(() => link.close());
  const proxy = {
    ...link,
    answer: (() => false) as Answer,
    /** The requests for pieces so far. It is reactive. */
    pieces: (method: string) => requests.value.filter(one => one.method === method && one.url.includes('/pieces/')),
    requests,
  };
  return proxy;
}

export const isPiece = ({ method, url = '' }: IncomingMessage, wanted: string): boolean =>
  method === wanted && url.includes('/pieces/');

export function refuse(response: ServerResponse, status: number, code: string): true {
  response.writeHead(status, { 'Content-Type': 'application/problem+json' }).end(JSON.stringify({ code }));
  return true;
}

/** Ada and Ben have both accepted their dialog. */
export async function talk(adasNode?: string, bensNode?: string) {
  const [ada, ben] = await Promise.all([person('Ada', adasNode), person('Ben', bensNode)]);
  const [atAda, atBen] = [await dialog(ada, ben), await dialog(ben, ada)];
  await say(atBen, 'hello');
  await messageWith(atAda, 'hello');
  return { ada, ben, atAda, atBen, id: atAda.id };
}

/** Makes the files that a browser holds so many days older. */
export async function backdate(one: Parley, days: number): Promise<void> {
  const db = await openDB(databaseOf(one));
  const tx = db.transaction('held', 'readwrite');
  for (const file of await tx.store.getAll()) await tx.store.put({ ...file, time: file.time - days * 86_400_000 });
  await tx.done;
  db.close();
}

export async function reloaded(one: Parley, chat: string, node?: string) {
  await closeTabs(one);
  const again = await browser(node, databaseOf(one));
  await again.open(chat);
  return [again, again.opened.value!] as const;
}

/** Asks the node as this user. Resolves to the code of a refusal, or to `live`. */
export async function stateAtNode(one: Parley, url: string): Promise<string> {
  const db = await Database.open(env, databaseOf(one), () => undefined);
  const { key } = (await db.get('account', 'me'))!.value;
  db.close();
  return new Api(env, localNode, keySigner(unhex(key))).get(url.replace(/\/(list|pieces.*)$/, '')).then(
    () => 'live',
    e => e.code,
  );
}

/** Resolves when a browser has noted so many withdrawals, and the node has answered all of them. */
export async function withdrawals(one: Parley, count: number): Promise<void> {
  const tabs = new BroadcastChannel(databaseOf(one));
  const done = signal(0);
  tabs.onmessage = ({ data: { documents } }) => {
    if (documents?.type === 'withdrawal') done.value += [...documents.changed.values()].filter(one => !one).length;
  };
  await until(() => done.value >= count, 'the withdrawals').finally(() => tabs.close());
}
