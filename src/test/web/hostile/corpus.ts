/** Every message that the node has accepted, decrypted. The attacker draws from all of them, as if every chat leaked. */
import { blake3 } from '@noble/hashes/blake3.js';
import { hex, Malformed } from 'engine/base/bytes';
import { entropyOf, secretOf } from 'engine/features/keys/words';
import { type Content, decodeContent, type Fields, GRANT, TEXT } from 'engine/protocol/content';
import { type ChatKey, keyId, selfKey } from 'engine/protocol/e2ee/chat-key';
import { isSealed, open, parse } from 'engine/protocol/e2ee/sealed';
import { questionOf } from 'engine/protocol/extensions';
import { dialogId, messageContent } from 'engine/protocol/records';
import { controlOf, type WireMessage } from 'engine/protocol/wire';
import type { Address, ChatId } from 'model';
import { keysIn } from '../dialogs';
import type { Person } from '../histories/record';
import { type Filter, jsonIn } from '../histories/wire';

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
}

export class Corpus {
  readonly entries: Entry[] = [];
  private readonly keys = new Map<ChatId, Map<string, ChatKey>>();
  private readonly secrets = new Map<Address, Uint8Array>();
  private readonly ids = new Set<string>();
  private readonly unread: WireMessage[] = [];

  addReader({ address, recoveryWords }: Person): void {
    const secret = secretOf(entropyOf(recoveryWords));
    this.secrets.set(address, secret);
    this.addKey(dialogId(address, address), selfKey(secret));
  }

  addKey(chat: ChatId, key: ChatKey): void {
    this.keys.set(chat, (this.keys.get(chat) ?? new Map()).set(keyId(key, chat), key));
  }

  /** The keys of a chat, oldest first. */
  keysOf(chat: ChatId): ChatKey[] {
    return [...(this.keys.get(chat)?.values() ?? [])];
  }

  add(wire: WireMessage): void {
    if (!this.ids.has(wire.msg_id)) this.unread.push(wire);
    this.ids.add(wire.msg_id);
  }

  /** Adds the messages that honest devices post. No listing has all of them, since one with `to` needs its addressee. */
  readonly observe: Filter = async ({ line, init }, pass) => {
    const response = await pass();
    const [, path, target] = /^POST \/(groups|dialogs)\/(\w+)\/(messages|control)$/.exec(line) ?? [];
    if (!target || !response.ok) return response;
    const body = await response.text();
    const { msg_id, hlc } = JSON.parse(body);
    const header = (name: string) => new Headers(init.headers).get(name)!;
    const { if: _, ...fields } = jsonIn(init);
    const author = header('X-User');
    this.add({
      ...{ msg_type: TEXT, text: '', ...fields, msg_id, hlc, author },
      ...(path === 'groups'
        ? { kind: 'group', chat_id: target }
        : { kind: 'dm', chat_id: dialogId(author, target), peer: target }),
      ...{ ts: Number(header('X-Ts')), origin: header('X-Node') },
      ...{ sig: header('X-Sig'), sig_version: Number(header('X-Sig-Version')) },
    });
    return new Response(body, response);
  };

  /** Decrypts the messages that were added since the last call, and moves them to `entries`. */
  async update(): Promise<void> {
    const wires = this.unread.splice(0);
    for (const wire of wires) if (wire.msg_type === GRANT) await this.readGrant(wire);
    for (const wire of wires) {
      const fields = this.decrypt(wire);
      const content = fields && !wire.to ? decodeContent(fields) : undefined;
      const hash =
        content?.type === TEXT ? questionOf(content)?.hash : content && 'hash' in content ? content.hash : undefined;
      const digest = hex(blake3(messageContent({ ...wire, control: controlOf(wire) })));
      this.entries.push({ wire, digest, fields, content, hash });
    }
  }

  /** Opens one box only, because that is slow and all have the same keys. */
  private async readGrant(grant: WireMessage): Promise<void> {
    const address = grant.to?.find(one => this.secrets.has(one));
    if (!address) return;
    const keys = await keysIn([grant], { address, secret: this.secrets.get(address)! }).catch(ignoreMalformed);
    keys?.forEach(key => this.addKey(grant.chat_id, key));
  }

  private decrypt(wire: WireMessage): Fields | undefined {
    const { chat_id: chat, author, msg_type: type, text } = wire;
    const control = controlOf(wire);
    if (!isSealed(text, control)) return { type, text, control };
    try {
      const sealed = parse(control);
      const key = this.keys.get(chat)?.get(sealed.keyId);
      return key && open(sealed, key, { chat, author });
    } catch (error) {
      return ignoreMalformed(error);
    }
  }
}

function ignoreMalformed(error: unknown): undefined {
  if (error instanceof Malformed) return undefined;
  throw error;
}
