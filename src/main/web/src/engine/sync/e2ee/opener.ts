/**
 * The decryption step of the receive path, after signature verification and before storage. It uses only the local chat
 * keys, and yields to the event loop between messages. A message whose key is missing stays `waiting`.
 */
import type { Address } from '../../../model';
import { base64, Malformed, unbase64 } from '../../base/bytes';
import { SHARED } from '../../protocol/content';
import { pacer } from '../../base/pace';
import type { Closed } from '../../store/chat/summary';
import type { Session } from '../session';
import type { ChatAddress, Message } from '../../store/documents';
import type { Audiences } from './audiences';
import type { HeldKey } from '../../protocol/e2ee/key-rules';
import type { KeyStore } from './key-store';
import { announcedSecret } from './own-key';
import { open, OtherVersion, parse } from '../../protocol/e2ee/sealed';

export class Opener {
  /** @param audiences absent in the service worker, which never shares keys */
  constructor(
    private readonly session: Session,
    private readonly keys: KeyStore,
    private readonly audiences?: Audiences,
  ) {}

  /** Decrypts the verified messages that are `waiting`. Where that fails, `closed` has the reason. */
  async open(chat: ChatAddress, messages: readonly Message[], pause = pacer(this.session.env)): Promise<Message[]> {
    if (!messages.some(({ closed }) => closed === 'waiting')) return [...messages];
    const keys = await this.keys.of(chat.id);
    const uses: { key: HeldKey; author: Address }[] = [];
    const results: Message[] = [];
    for (const message of messages) {
      const [result, key] = message.closed === 'waiting' ? this.openOne(chat, message, keys) : [message];
      results.push(result);
      if (key) uses.push({ key, author: message.author });
      await pause();
    }
    await this.keys.noteUses(chat.id, uses);
    if (uses.length > 0 && chat.peer !== this.session.self)
      this.session.background(this.noteReaders(chat, new Set(uses.map(({ key }) => key))));
    return results;
  }

  private async noteReaders(chat: ChatAddress, keys: Iterable<HeldKey>): Promise<void> {
    if (this.audiences) await this.keys.noteReaders(chat.id, keys, await this.audiences.of(chat));
  }

  private openOne(chat: ChatAddress, message: Message, keys: ReadonlyMap<string, HeldKey>): [Message, HeldKey?] {
    try {
      const sealed = parse(unbase64(message.control));
      const key = keys.get(sealed.keyId);
      const { closed: _, ...known } = { ...message, ...(sealed.shared && { shared: true }) };
      if (!key) return [{ ...known, closed: 'waiting' }];
      const { type, text, control } = open(sealed, key, { chat: chat.id, author: message.author });
      // The key of the user's own dialog derives from this device's secret. Do not trust it if that secret was
      // replaced.
      if (type === SHARED && chat.peer === this.session.self && !announcedSecret(this.session)) return [message];
      return [{ ...known, type, text, control: base64(control) }, key];
    } catch (e) {
      return [{ ...message, closed: reasonOf(e) }];
    }
  }
}

/** Returns why a message could not be decrypted. */
export function reasonOf(e: unknown): Closed {
  if (!(e instanceof Malformed)) throw e;
  if (!(e instanceof OtherVersion)) return 'damaged';
  return e.isNewer ? 'newer_version' : 'unavailable';
}
