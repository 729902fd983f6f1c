/** The cast of the stories about chat keys, at a private node. */
import type { TestContext } from 'node:test';
import { Malformed } from 'engine/base/bytes';
import { DAY } from 'engine/base/time';
import { entropyOf, secretOf } from 'engine/features/keys/words';
import { KEY_REQUEST } from 'engine/protocol/content';
import type { ChatKey } from 'engine/protocol/e2ee/chat-key';
import { encodeKeyRequest } from 'engine/protocol/e2ee/key-request';
import { isSealed, open, parse } from 'engine/protocol/e2ee/sealed';
import { controlOf, type WireMessage } from 'engine/protocol/wire';
import type { ChatAddress } from 'engine/store/documents';
import type { Address, ChatId, Parley } from 'model';
import { keysIn, postRecord, recordsOf, type Writer, writerOf } from './dialogs';
import { env } from './environment';
import { Node, privateNetwork, terminalUser } from './nodes.mjs';
import { addressOf, browser, closeTabs, connected, databaseOf, openGroup, say, texts } from './people';
import { apiOf, newcomer } from './private-network';
import { idle, until } from './wait.mjs';

export const [server] = await privateNetwork(new Node('keys'));
await server.keepMessagesFor(365);
export const node = server.url;

/** The network's admin, who also creates and changes the groups. */
export let admin = await newcomer('Admin', { url: server.firstLink }, node);
export const networkLink = () => admin.links.forNetwork({ uses: 1 });

export const colleague = async (name: string): Promise<Parley> => newcomer(name, await networkLink(), node);

export const groupAt = (id: ChatId): ChatAddress => ({ id, kind: 'group' });

/** Opens a browser again after its tabs were closed. */
export async function reopened(one: Parley): Promise<Parley> {
  if (one.phase.value !== 'removed') await closeTabs(one);
  const again = await browser(node, databaseOf(one));
  await connected(again);
  return again;
}

/** Closes a browser when its work is done. An open chat would keep it busy for seconds, waiting for late messages. */
export async function goOffline(one: Parley): Promise<void> {
  one.close();
  await idle(one);
  await closeTabs(one);
}

/** Runs `work` while the admin is offline, and so gives no keys. */
export async function withoutAdmin(work: () => Promise<void>): Promise<void> {
  await goOffline(admin);
  await work();
  admin = await reopened(admin);
}

/** Moves the clocks of the node and of all browsers. */
export async function pass(ms: number): Promise<void> {
  await server.setClock(env.aheadMs + ms);
  env.aheadMs = server.aheadMs;
}

/** The client whose writing a story is about. It is offline between the calls, so each one is also a restart. */
export interface Author {
  readonly address: Address;
  /** Resolves when the node has the texts. */
  say(chat: ChatId, ...lines: string[]): Promise<void>;
  /** Reads a chat, and answers its standing key requests. Resolves when `isDone`. */
  visit(chat: ChatId, isDone: () => unknown): Promise<void>;
}

async function pageAuthor(): Promise<Author> {
  const page = await colleague('Ada');
  const address = addressOf(page);
  await closeTabs(page);
  const online = async (work: (one: Parley) => Promise<unknown>): Promise<void> => {
    const one = await reopened(page);
    await work(one);
    await goOffline(one);
  };
  return {
    address,
    say: (chat, ...lines) => online(async one => say(await openGroup(one, chat), ...lines)),
    visit: (chat, isDone) => online(one => openGroup(one, chat).then(() => until(isDone, 'the answer'))),
  };
}

async function terminalAuthor(): Promise<Author> {
  const { address, chat } = await terminalUser(server);
  await chat('join', (await networkLink()).url!, '--name', `Ada ${address!.slice(-8)}`);
  return {
    address: address!,
    async say(id, ...lines) {
      for (const text of lines) await chat('send', id, text);
    },
    async visit(id, isDone) {
      await chat('read', id);
      await until(isDone, 'the answer');
    },
  };
}

/** Each story runs once for each of these. */
export const AUTHORS: Record<string, () => Promise<Author>> = { page: pageAuthor, terminal: terminalAuthor };

/** Somebody who has a browser's keys, closes it, and goes on by hand. */
export async function rogueOf(one: Parley): Promise<Writer> {
  const rogue = writerOf(await apiOf(one, node), secretOf(entropyOf((await one.account.words()).first!)));
  await closeTabs(one);
  return rogue;
}

export const rogue = async (name: string): Promise<Writer> => rogueOf(await colleague(name));

/** All records of a group, as a dishonest node would hand them out. */
export const allRecords = async (chat: ChatId, to?: Address): Promise<WireMessage[]> =>
  recordsOf(await apiOf(admin, node), groupAt(chat), to);

/** The ids of the keys that a group's messages were encrypted with, the oldest first. */
export async function keyIdsIn(chat: ChatId): Promise<string[]> {
  const sealed = (await allRecords(chat)).reverse().filter(wire => isSealed(wire.text, controlOf(wire)));
  return [...new Set(sealed.map(wire => parse(controlOf(wire)).keyId))];
}

/** The texts, oldest first, that somebody opens with all records of the node and all keys that they ever had. */
export async function readableBy(one: Writer, chat: ChatId, ...planted: ChatKey[]): Promise<string[]> {
  const keys = [...(await keysIn(await allRecords(chat, one.address), one)).values(), ...planted];
  const opened = (wire: WireMessage, key: ChatKey): string[] => {
    try {
      return [open(parse(controlOf(wire)), key, { chat, author: wire.author }).text];
    } catch (e) {
      if (e instanceof Malformed) return [];
      throw e;
    }
  };
  return (await allRecords(chat)).reverse().flatMap(wire => keys.flatMap(key => opened(wire, key)).slice(0, 1));
}

export const requestKeys = ({ api }: Writer, chat: ChatId, keyIds: readonly string[], answers = 1) =>
  postRecord(api, groupAt(chat), { msg_type: KEY_REQUEST, text: '', control: encodeKeyRequest({ answers, keyIds }) });

/** The texts of a group that a browser shows, with its lines for undecrypted ones. */
export async function shownAt(one: Parley, chat: ChatId): Promise<() => string> {
  const opened = await openGroup(one, chat);
  return () =>
    texts(opened)
      .filter(text => !['member', 'history', 'timer', 'title', 'renamed'].includes(text))
      .join();
}

export async function sees(one: Parley, chat: ChatId, expected: string): Promise<void> {
  const shown = await shownAt(one, chat);
  await until(() => shown() === expected, expected).catch(e => Promise.reject(new Error(`${e}, but ${shown()}`)));
}

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly body: string;
}

type Handler = (request: Request, send: (body?: string) => Promise<Response>) => Promise<Response>;

const handlers = new Map<Address | undefined, Handler>();
const { fetch: realFetch } = globalThis;

globalThis.fetch = (url, init = {}) => {
  const handle = handlers.get((init.headers as Record<string, string> | undefined)?.['X-User']);
  if (!handle) return realFetch(url, init);
  const request = {
    method: init.method!,
    path: (url as string).slice(node.length - 1),
    body: (init.body as string) ?? '',
  };
  return handle(request, body => realFetch(url, { ...init, ...(body && { body }) }));
};

/** Stands between a user and the node. `handle` may pass on another body, or answer by itself. Returns how to stop. */
export function intercept(context: TestContext, user: Address, handle: Handler): () => void {
  const stop = (): void => void handlers.delete(user);
  handlers.set(user, handle);
  context.after(stop);
  return stop;
}

/** Lets days pass, and has the node delete what has expired. */
export async function expireAfter(days: number): Promise<void> {
  await pass(days * DAY);
  await server.ask('confirm');
  await server.ask('expire');
}

/** Lets days pass while the admin is offline. Then she syncs. */
export async function passDays(days: number): Promise<void> {
  await withoutAdmin(() => expireAfter(days));
  await synced(admin);
}

/** Resolves when a browser has fetched all messages, and has done the work that follows. */
export async function synced(one: Parley): Promise<Parley> {
  await connected(one);
  await idle(one);
  return one;
}
