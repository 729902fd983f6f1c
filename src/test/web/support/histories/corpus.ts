/** Every message that a node has accepted, decrypted. */
import { blake3 } from '@noble/hashes/blake3.js';
import { hex, Malformed } from 'engine/base/bytes';
import { entropyOf, secretOf } from 'engine/features/keys/words';
import { type Content, decodeContent, EDIT, type Fields, GRANT, TEXT } from 'engine/protocol/content';
import { type ChatKey, keyId, selfKey } from 'engine/protocol/e2ee/chat-key';
import { isSealed, open, parse } from 'engine/protocol/e2ee/sealed';
import { decodeErasure } from 'engine/protocol/erasure';
import { questionOf } from 'engine/protocol/extensions';
import { dialogId, messageContent } from 'engine/protocol/records';
import { controlOf, type WireMessage } from 'engine/protocol/wire';
import type { Address, ChatId, Time } from 'model';
import { keysIn } from '../dialogs';
import { firstWordOf } from './app';
import type { Device } from './device';
import type { Key, Text } from './record';
import { jsonIn, type Request } from './wire';

export interface Entry {
  readonly wire: WireMessage;
  /** With the author and the signed time, the preimage of the id. */
  readonly digest: string;
  /** The plaintext; undefined if nobody can decrypt the message. */
  readonly fields: Fields | undefined;
  /** Undefined if the message is malformed, has addressees, or is of a type without a codec. */
  readonly content: Content | undefined;
  /** The content hash that a response to this message names, or that this message names. */
  readonly hash: string | undefined;
  /** The key that encrypts the message; undefined for plaintext. */
  readonly key: { readonly keyId: string; readonly shared: boolean } | undefined;
  /** Undefined if a modified client has posted the message. */
  readonly device?: Device | undefined;
}

export function entryOf(wire: WireMessage, fields: Fields | undefined, key: Entry['key']): Entry {
  const meant = wire.erases ? decodeErasure(wire, wire.erases) : fields;
  const content = meant && !wire.to ? decodeContent(meant) : undefined;
  const hash =
    content?.type === TEXT ? questionOf(content)?.hash : content && 'hash' in content ? content.hash : undefined;
  const digest = hex(blake3(messageContent({ ...wire, control: controlOf(wire) })));
  return { wire, digest, fields, content, hash, key: wire.erases ? undefined : key };
}

interface KnownKey {
  readonly key: ChatKey;
  /** The author of its first grant. */
  readonly creator: Address;
  /** When it was last granted to each reader, by a grant that is certainly well-formed. */
  readonly grantedAt: Map<Address, Time>;
}

export class Corpus {
  readonly entries: Entry[] = [];
  private readonly keys = new Map<ChatId, Map<string, KnownKey>>();
  private readonly secrets = new Map<Address, Uint8Array>();
  private readonly byName = new Map<string | undefined, Entry[]>();
  private readonly ids = new Set<string>();
  private readonly unread: Pick<Entry, 'wire' | 'device'>[] = [];

  /** @param accounts returns those whose grants can be opened */
  constructor(private readonly accounts: () => readonly Key[] = () => []) {}

  addReader({ address, recoveryWords }: Key): void {
    if (this.secrets.has(address)) return;
    const secret = secretOf(entropyOf(recoveryWords));
    this.secrets.set(address, secret);
    this.addKey(selfKey(secret), { chat_id: dialogId(address, address), author: address, ts: 0 });
  }

  addKey(key: ChatKey, { chat_id, author, ts, to = [] }: Pick<WireMessage, 'chat_id' | 'author' | 'ts' | 'to'>): void {
    const keys = this.keys.getOrInsert(chat_id, new Map());
    const { grantedAt } = keys.getOrInsert(keyId(key, chat_id), { key, creator: author, grantedAt: new Map() });
    for (const reader of to) grantedAt.set(reader, ts);
  }

  /** The keys of a chat, oldest first. */
  keysOf(chat: ChatId): ChatKey[] {
    return [...(this.keys.get(chat)?.values() ?? [])].map(({ key }) => key);
  }

  /** Returns who has the key that encrypts a message; undefined if no grant has that key. */
  holdersOf({ wire, key }: Entry): Omit<KnownKey, 'key'> | undefined {
    return key && this.keys.get(wire.chat_id)?.get(key.keyId);
  }

  /** The attempts and the edits of a history's text. */
  recordsOf({ name }: Text): readonly Entry[] {
    return this.byName.get(name) ?? [];
  }

  add(wire: WireMessage, device?: Device): void {
    if (!this.ids.has(wire.msg_id)) this.unread.push({ wire, device });
    this.ids.add(wire.msg_id);
  }

  /** Adds the message that a request has posted. No listing has all messages, since one with `to` needs its addressee. */
  observe({ app, line, init }: Request, response: Buffer): void {
    const [, path, target] = /^POST \/(groups|dialogs)\/(\w+)\/(messages|control)$/.exec(line) ?? [];
    if (!target) return;
    const { msg_id, hlc } = JSON.parse(response.toString());
    const header = (name: string) => new Headers(init.headers).get(name)!;
    const { if: _, ...fields } = jsonIn(init);
    const author = header('X-User');
    const wire = {
      ...{ msg_type: TEXT, text: '', ...fields, msg_id, hlc, author },
      ...(path === 'groups'
        ? { kind: 'group', chat_id: target }
        : { kind: 'dm', chat_id: dialogId(author, target), peer: target }),
      ...{ ts: Number(header('X-Ts')), origin: header('X-Node') },
      ...{ sig: header('X-Sig'), sig_version: Number(header('X-Sig-Version')) },
    };
    this.add(wire, app.device);
  }

  /** Decrypts the messages that were added since the last call, and moves them to `entries`. */
  async update(): Promise<void> {
    const posted = this.unread.splice(0);
    for (const account of this.accounts()) this.addReader(account);
    for (const { wire, device } of posted) if (wire.msg_type === GRANT) await this.readGrant(wire, device);
    for (const { wire, device } of posted) {
      const entry = { ...this.decrypt(wire), device };
      this.entries.push(entry);
      if (entry.content?.type === TEXT || entry.content?.type === EDIT)
        this.byName.getOrInsert(firstWordOf(entry.content.text), []).push(entry);
    }
  }

  /** Opens one box only, because that is slow. In the grant of an honest device, all boxes have the same keys. */
  private async readGrant(grant: WireMessage, device: Device | undefined): Promise<void> {
    const address = grant.to?.find(one => this.secrets.has(one));
    if (!address) return;
    const keys = await keysIn([grant], { address, secret: this.secrets.get(address)! }).catch(ignoreMalformed);
    keys?.forEach(key => this.addKey(key, device ? grant : { ...grant, to: [] }));
  }

  private decrypt(wire: WireMessage): Entry {
    const { chat_id: chat, author, msg_type: type, text } = wire;
    const control = controlOf(wire);
    if (!isSealed(text, control)) return entryOf(wire, { type, text, control }, undefined);
    try {
      const sealed = parse(control);
      const known = this.keys.get(chat)?.get(sealed.keyId);
      return entryOf(wire, known && open(sealed, known.key, { chat, author }), sealed);
    } catch (error) {
      return entryOf(wire, ignoreMalformed(error), undefined);
    }
  }
}

function ignoreMalformed(error: unknown): undefined {
  if (error instanceof Malformed) return undefined;
  throw error;
}
