/** People with a browser each, in one process. */
import 'fake-indexeddb/auto';
import { randomUUID } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { effect, type ReadonlySignal, signal } from '@preact/signals';
import { openDB } from 'idb';
import type { Device } from 'engine/device';
import { openParley } from 'engine/index';
import { entropyOf, signingKey } from 'engine/features/keys/words';
import { Database } from 'engine/store/database';
import type { DocumentType } from 'engine/store/documents';
import { RowCipher } from 'engine/store/row-cipher';
import { openVault } from 'engine/store/vault';
import type { Address, Arrival, Chat, ChatId, Conversation, Parley } from 'model';
import { env, random, TestEnvironment } from './environment';
import { keyFile } from './key-file';
import { Node } from './nodes.mjs';
import { idle, until, watchSignals } from './wait.mjs';

// Many parts of the engine listen for its end.
setMaxListeners(50);
watchSignals(effect);

/** The node that people use unless a test names another. */
export const localNode = (await new Node('local').start()).plainUrl;

/** The open tabs, with the names of their databases. */
const open = new Map<Parley, string>();
const environments = new WeakMap<Parley, TestEnvironment>();

export const environmentOf = (one: Parley): TestEnvironment => environments.get(one)!;

export async function browser(node = localNode, name: string = randomUUID()): Promise<Parley> {
  const own = new TestEnvironment(() => env.now());
  const parley = await openParley(own, new URL(node), name);
  environments.set(parley, own);
  open.set(parley, name);
  return parley;
}

/** Waits for the connection, and for the work that follows it: else that would race with the test's next step. */
export async function connected(one: Parley): Promise<void> {
  await until(() => one.connection.value.state === 'live', 'the connection');
  await idle(one);
}

/** Waits as `connected` does, for a test that reaches into the engine. */
export async function deviceConnected(device: Device): Promise<void> {
  const { status } = device.user.value!;
  await until(() => status.value.state === 'live', 'the connection');
  await idle(device);
}

export async function person(name: string, node = localNode): Promise<Parley> {
  const parley = await browser(node);
  await parley.account.start(name);
  await connected(parley);
  return parley;
}

/** Opens the conversation with another one. */
export async function dialog(one: Parley, other: Parley): Promise<Chat> {
  await one.open(await one.people.dialog(other.me.value!.address));
  return one.opened.value!;
}

export const addressOf = (one: Parley): Address => one.me.value!.address;

/** A chat in any of the lists. */
export const rowOf = (one: Parley, id: ChatId): Conversation | undefined =>
  [...one.conversations.value, ...one.archived.value, ...one.requests.value].find(chat => chat.id === id);

export async function openGroup(one: Parley, id: ChatId): Promise<Chat> {
  await until(() => rowOf(one, id)?.role, 'the group');
  await one.open(id);
  return one.opened.value!;
}

/** Sends messages, and waits until the node has them. */
export async function say(chat: Chat, ...lines: string[]): Promise<void> {
  for (const text of lines) await chat.send({ text });
  // A chat that is still loading has no messages yet, but its row in the list knows the outbox.
  const shown = () => [...chat.messages.value, chat.conversation.value.last];
  await until(
    () => shown().every(one => one?.delivery?.state !== 'waiting' && one?.delivery?.state !== 'sending'),
    'that all is sent',
  );
}

/** The text of a chat's last message in the list. */
export function previewIn(one: Parley, id: ChatId): string | undefined {
  const content = rowOf(one, id)?.last?.content;
  return content?.type === 'text' ? content.text : content?.type;
}

/** Collects what is announced from now on. */
export function arrivalsAt(one: Parley): ReadonlySignal<readonly Arrival[]> {
  const arrivals = signal<readonly Arrival[]>([]);
  one.onArrival(arrival => (arrivals.value = [...arrivals.value, arrival]));
  return arrivals;
}

/** Another device of the same user. */
export async function restored(user: Parley, node = localNode): Promise<Parley> {
  const words = await user.account.words();
  const device = await loggedIn(words.first!, node);
  if (words.second) await device.account.useWords(words.second);
  return device;
}

/** A new device of a user whose other devices may be closed. */
export async function loggedIn(words: string, node: string): Promise<Parley> {
  const device = await browser(node);
  await device.account.startWithWords(words);
  return device;
}

export const signingKeyOf = async (user: Parley): Promise<Uint8Array> =>
  signingKey(entropyOf((await user.account.words()).first!));

/** A device that has a signing key from a wallet's file, and no secret for encryption. */
export async function withImportedKey(key: Uint8Array): Promise<Parley> {
  const device = await browser();
  await (await device.account.checkBackup(new Blob([keyFile({ key }, '')]), '')).use();
  return device;
}

export const texts = (chat: Chat): string[] =>
  chat.messages.value.map(({ content }) =>
    content.type === 'text' ? content.text : content.type === 'closed' ? `closed: ${content.reason}` : content.type,
  );

export const databaseOf = (one: Parley): string => open.get(one)!;

/** Closes all tabs of a browser without warning. Its data stays. */
export async function closeTabs(one: Parley): Promise<void> {
  const channel = new BroadcastChannel(databaseOf(one));
  channel.postMessage({ removed: true });
  await until(() => one.phase.value === 'removed', 'that the tab is closed');
  channel.close();
}

/** Changes the stored documents of a type while no tab is open. */
export async function editDocuments(one: Parley, type: DocumentType, edit: (value: object) => object | undefined) {
  const db = await Database.open(env, databaseOf(one), () => undefined);
  await db.change(type, new Map((await db.all(type)).map(({ id, value }) => [id, () => edit(value) as never])));
  db.close();
}

/** Opens a browser again after so long that the node no longer has its events. Resolves when it has caught up. */
export async function afterLongAbsence(one: Parley): Promise<Parley> {
  await editDocuments(one, 'node', () => undefined);
  const tabs = new BroadcastChannel(databaseOf(one));
  let isListed = false;
  tabs.onmessage = ({ data }) => (isListed ||= data.documents?.changed.get('current')?.value.listed);
  const again = await browser(localNode, databaseOf(one));
  await until(() => isListed, 'the list of chats');
  tabs.close();
  await until(() => !again.backfill.fetching.value, 'all messages');
  return again;
}

/** Ends everything, so that the process can. */
export async function closeAll(): Promise<void> {
  const all = [...open.keys()];
  open.clear();
  await Promise.all(all.map(parley => parley.account.remove()));
}

/** What somebody with a copy of a database without a passphrase has: its rows, and the keys for them. */
export async function copyOf(name: string) {
  const db = await openDB(name);
  const tx = db.transaction([...db.objectStoreNames]);
  const [file, ...stores] = await Promise.all([
    tx.objectStore('keyFile').get('current'),
    ...['documents', 'messages', 'changes'].map(store => tx.objectStore(store).getAll()),
  ]);
  db.close();
  return { rows: stores.flat(), cipher: new RowCipher(random, openVault, new Uint8Array(await file.arrayBuffer())) };
}

/** Everything in a browser's database, decrypted, as text. */
export async function storedIn(one: Parley): Promise<string> {
  const { rows, cipher } = await copyOf(databaseOf(one));
  const plain = rows.map(row => (row.slot === undefined ? row : { ...row, data: cipher.openBytes(row) }));
  return plain
    .map(
      ({ data, tag }) => `${tag} ${data instanceof Uint8Array ? Buffer.from(data).toString() : JSON.stringify(data)}`,
    )
    .join('\n');
}
