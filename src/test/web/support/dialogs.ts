/** People without a browser, who follow only the rules that a test wants them to. */
import { base64 } from 'engine/base/bytes';
import { newEntropy, secretOf, signingKey, wordsOf } from 'engine/features/keys/words';
import { GRANT } from 'engine/protocol/content';
import { dialogAudience } from 'engine/protocol/e2ee/audience';
import { type ChatKey, keyId, newKey } from 'engine/protocol/e2ee/chat-key';
import { encodeGrant, grantInfo, openGrant, parseGrant } from 'engine/protocol/e2ee/grant';
import { publicKeyOf, sealBox } from 'engine/protocol/e2ee/hpke';
import { privateKeyOf } from 'engine/protocol/e2ee/keys';
import { seal } from 'engine/protocol/e2ee/sealed';
import { encodeIdentity, keyOf, parseIdentity, withName } from 'engine/protocol/identity';
import { dialogId, identityContent, pathOf } from 'engine/protocol/records';
import { keySigner, newPrivateKey } from 'engine/protocol/signing';
import { controlOf, type WireMessage } from 'engine/protocol/wire';
import type { ChatAddress } from 'engine/store/documents';
import { Api } from 'engine/sync/node/api';
import { contentOfRecord, type Fields } from 'engine/sync/post';
import type { Address } from 'model';
import { env, random } from './environment';

export interface Reader {
  readonly address: Address;
  readonly publicKey: Uint8Array;
}

export interface Writer extends Reader {
  readonly api: Api;
  readonly secret: Uint8Array;
}

export const publishBlob = async (api: Api, blob: Uint8Array): Promise<unknown> =>
  api.write(await api.prepare('PUT', '/identity', { blob: base64(blob) }, 'identity', identityContent(blob)));

export function writerOf(api: Api, secret: Uint8Array): Writer {
  return { api, secret, address: api.signer.address, publicKey: publicKeyOf(privateKeyOf(secret)) };
}

/** Publishes an identity with the key of this secret. */
export async function announce(api: Api, secret: Uint8Array, name: string): Promise<Writer> {
  const writer = writerOf(api, secret);
  await publishBlob(api, encodeIdentity(withName({ key: writer.publicKey, items: [] }, name)));
  return writer;
}

/** Publishes an identity that has the mark of a bot, and a key. */
export const publishBot = (api: Api) =>
  publishBlob(
    api,
    encodeIdentity({ key: writerOf(api, random(32)).publicKey, items: [{ type: 3, value: new Uint8Array() }] }),
  );

export const newWriter = (node: string, name: string): Promise<Writer> =>
  announce(new Api(env, node, keySigner(newPrivateKey(random))), random(32), name);

/** A user with the key that the node has. */
export async function readerAt(api: Api, address: Address): Promise<Reader> {
  const { blob } = await api.get<{ blob: string }>(`/identity/${address}`);
  return { address, publicKey: keyOf(parseIdentity(controlOf({ control: blob })))! };
}

export async function postRecord(api: Api, chat: ChatAddress, fields: Fields): Promise<{ msg_id: string }> {
  const body = { ...fields, control: fields.control.length > 0 ? base64(fields.control) : undefined };
  return api.write(
    await api.prepare('POST', `${pathOf(chat)}/messages`, body, 'message', contentOfRecord(chat, fields)),
  );
}

export async function postGrant(from: Writer, chat: ChatAddress, content: Uint8Array, readers: readonly Reader[]) {
  const sorted = [...readers].sort((a, b) => (a.address < b.address ? -1 : 1));
  const context = { chat: chat.id, author: from.address };
  const boxes = await Promise.all(
    sorted.map(({ address, publicKey }) => sealBox({ publicKey, info: grantInfo(context, address, []), content })),
  );
  const [to, control] = [sorted.map(({ address }) => address), encodeGrant({ seen: [], boxes })];
  await postRecord(from.api, chat, { msg_type: GRANT, text: '', control, to });
}

export function postSealed(
  from: Writer,
  chat: ChatAddress,
  key: ChatKey,
  text: string,
  type = 0,
  bytes: Uint8Array = new Uint8Array(),
) {
  const control = seal(key, { chat: chat.id, author: from.address }, { type, text, control: bytes }, random);
  return postRecord(from.api, chat, { msg_type: 0, text: '', control });
}

/** The newest messages of a chat; with `to`, those for that user. */
export async function recordsOf(api: Api, chat: ChatAddress, to?: Address): Promise<WireMessage[]> {
  const path = `${pathOf(chat)}/messages?limit=500${to ? `&to=${to}` : ''}`;
  return (await api.get<{ messages: WireMessage[] }>(path)).messages;
}

/** The keys that a secret opens in these grants, by id. */
export async function keysIn(grants: readonly WireMessage[], { address, secret }: Pick<Writer, 'address' | 'secret'>) {
  const keys = new Map<string, ChatKey>();
  for (const { chat_id: chat, author, to = [], ...wire } of grants) {
    const grant = parseGrant(controlOf(wire), to.length);
    for (const key of await openGrant(grant, { chat, author }, to, address, privateKeyOf(secret)))
      keys.set(keyId(key, chat), key);
  }
  return keys;
}

/** Returns a function that sends an encrypted text, or any other content. Its first call grants a new key. */
export function sender(from: Writer, to: Reader) {
  const chat = { id: dialogId(from.address, to.address), kind: 'dm', peer: to.address } as const;
  const { states } = dialogAudience(new Map([from, to].map(({ address, publicKey }) => [address, publicKey])));
  const key = newKey(states.unshared!, env.now(), false, random(32));
  let granted: Promise<void> | undefined;
  return async (text: string, type?: number, bytes?: Uint8Array): Promise<unknown> => {
    await (granted ??= postGrant(from, chat, key.bytes, [from, to]));
    return postSealed(from, chat, key, text, type, bytes);
  };
}

/**
 * The user begins each dialog. Then "Friend 7" writes until "Message 20 of dialog 7" is the last, if `messages` is 20.
 */
export async function fill(node: string, dialogs: number, messages: number) {
  const entropy = newEntropy(random);
  const user = await announce(new Api(env, node, keySigner(await signingKey(entropy))), secretOf(entropy), 'Ada');
  const friends: Writer[] = [];
  for (let dialog = 1; dialog <= dialogs; dialog++) {
    const friend = await newWriter(node, `Friend ${dialog}`);
    await sender(user, friend)(`Message 1 of dialog ${dialog}`);
    const send = sender(friend, user);
    await Promise.all(Array.from({ length: messages - 2 }, (_, i) => send(`Message ${i + 2} of dialog ${dialog}`)));
    await send(`Message ${messages} of dialog ${dialog}`);
    friends.push(friend);
  }
  return { user, friends, words: wordsOf(entropy) };
}
