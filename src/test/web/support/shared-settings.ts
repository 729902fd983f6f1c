/** Reads and forges the messages in which a user's devices share their map. */
import { base64, unhex } from 'engine/base/bytes';
import { SHARED } from 'engine/protocol/content';
import { decodeEntries, encodeEntries, type Entry, Kind } from 'engine/protocol/shared-entries';
import { selfKey } from 'engine/protocol/e2ee/chat-key';
import { open, parse, seal } from 'engine/protocol/e2ee/sealed';
import { Api } from 'engine/sync/node/api';
import { dialogId, messageContent } from 'engine/protocol/records';
import { keySigner } from 'engine/protocol/signing';
import { Database } from 'engine/store/database';
import type { DocumentType } from 'engine/store/documents';
import { controlOf, type WireMessage } from 'engine/protocol/wire';
import type { Address, Parley } from 'model';
import { env, random } from './environment';
import { databaseOf, localNode } from './people';
import { until } from './wait.mjs';

export async function documentsOf<T extends DocumentType>(one: Parley, type: T) {
  const db = await Database.open(env, databaseOf(one), () => undefined);
  const all = await db.all(type);
  db.close();
  return all.map(({ value }) => value);
}

/** What somebody has who takes a device now. */
export interface Keys {
  readonly api: Api;
  readonly secret: Uint8Array;
}

export async function keysOf(one: Parley): Promise<Keys> {
  const [account] = await documentsOf(one, 'account');
  return { api: new Api(env, localNode, keySigner(unhex(account!.key))), secret: unhex(account!.secret!) };
}

export const blocking = (address: Address, time = Date.now()): Entry => ({
  kind: Kind.blocked,
  key: address.slice(2),
  time,
  value: '01',
});

interface Forgery {
  readonly peer?: Address;
  readonly plain?: boolean;
}

export async function post({ api, secret }: Keys, entries: readonly Entry[] | Uint8Array, how: Forgery = {}) {
  const { peer = api.signer.address, plain } = how;
  const context = { chat: dialogId(api.signer.address, peer), author: api.signer.address };
  const inner = entries instanceof Uint8Array ? entries : encodeEntries(entries);
  const key = selfKey(secret);
  const control = plain ? inner : seal(key, context, { type: SHARED, text: '', control: inner }, random);
  const message = { msg_type: plain ? SHARED : 3, text: '' };
  const content = messageContent({ ...message, control, chat_id: context.chat, kind: 'dm', peer });
  const body = { ...message, control: base64(control) };
  await api.write(await api.prepare('POST', `/dialogs/${peer}/messages`, body, 'message', content));
}

/** The entries of each message at the node that is sealed to this key, the newest message first. */
export async function atNode({ api, secret }: Keys): Promise<Entry[][]> {
  const self = api.signer.address;
  const context = { chat: dialogId(self, self), author: self };
  const key = selfKey(secret);
  const { messages } = await api.get<{ messages: WireMessage[] }>(`/dialogs/${self}/messages?limit=500`);
  return messages.flatMap(wire => {
    try {
      const { type, control } = open(parse(controlOf(wire)), key, context);
      return type === SHARED ? [decodeEntries(control)] : [];
    } catch {
      return [];
    }
  });
}

/** Waits until a device has sent an entry that fits. */
export const sent = (one: Parley, fits: (entry: Entry) => boolean) =>
  until(async () => (await documentsOf(one, 'entry')).find(entry => entry.sent > 0 && fits(entry)), 'the entry');
