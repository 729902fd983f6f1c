/** The chat keys on this device. Every tab reads and writes them. */
import type { Address, ChatId, Time } from '../../../model';
import { hex, unhex } from '../../base/bytes';
import { required } from '../../base/errors';
import { append } from '../../base/lists';
import { DAY } from '../../base/time';
import type { Audience } from '../../protocol/e2ee/audience';
import { type ChatKey, keyId, parseKey, selfKey } from '../../protocol/e2ee/chat-key';
import { isCurrentKey, type HeldKey, type StoredKey } from '../../protocol/e2ee/key-rules';
import { dialogId } from '../../protocol/records';
import type { Session } from '../session';

/** The limit per chat on keys that have not decrypted any message, since anybody can grant such keys. */
const MAX_UNUSED_KEYS = 2_048;
/** The limit per chat on keys that have decrypted a message, since a member could use a new key for each. */
const MAX_USED_KEYS = 8_192;
/** After a user replaces their public key, having been a reader entitles them only to chat keys up to this age. */
const REPAIRED_DAYS = 30;

/** The id of the document with a key's recorded readers. */
export const readersId = (chat: ChatId, key: string): string => `${chat} ${key}`;

export const storedKey = (key: ChatKey, chat: ChatId): StoredKey => ({
  id: keyId(key, chat),
  key: hex(key.bytes),
});

/** Adds keys to those of a chat. A known key keeps its grant, which may have been cleared on purpose. */
export function withKeys(old: readonly StoredKey[], added: readonly StoredKey[]): StoredKey[] {
  const all = new Map(old.map(key => [key.id, key]));
  for (const key of added) {
    const known = all.get(key.id) ?? key;
    const writers = [...new Set([...(known.writers ?? []), ...(key.writers ?? [])])];
    all.set(key.id, {
      ...known,
      writers: writers.length > 0 ? writers : undefined,
      awaits: (key.awaits?.length ?? Infinity) < (known.awaits?.length ?? Infinity) ? key.awaits : known.awaits,
    });
  }
  const keys = [...all.values()];
  const unused = keys.filter(({ writers }) => !writers);
  const dropped = new Set([...unused.slice(0, -MAX_UNUSED_KEYS), ...excessOf(keys.filter(({ writers }) => writers))]);
  return keys.filter(key => !dropped.has(key));
}

/** The used keys to evict: the oldest of the writer with most keys. A key is charged to its writer with fewest. */
function excessOf(used: readonly StoredKey[]): StoredKey[] {
  if (used.length <= MAX_USED_KEYS) return [];
  const counts = new Map<Address, number>();
  const countOf = (writer: Address): number => counts.get(writer) ?? 0;
  for (const writer of used.flatMap(key => required(key.writers, 'writers'))) counts.set(writer, countOf(writer) + 1);
  const charged = new Map<Address, StoredKey[]>();
  for (const key of used) {
    const payer = required(key.writers, 'writers').reduce((a, b) => (countOf(b) < countOf(a) ? b : a));
    append(charged, payer, key);
  }
  const longest = () => [...charged.values()].reduce((a, b) => (b.length > a.length ? b : a));
  return Array.from({ length: used.length - MAX_USED_KEYS }, () => required(longest().shift(), 'key'));
}

export class KeyStore {
  private readonly parsed = new WeakMap<readonly StoredKey[], ReadonlyMap<string, HeldKey>>();
  private readonly ownDialog: ChatId;

  constructor(private readonly session: Session) {
    this.ownDialog = dialogId(session.self, session.self);
  }

  private get tables() {
    return this.session.store.tables;
  }

  async of(chat: ChatId): Promise<ReadonlyMap<string, HeldKey>> {
    const stored = chat === this.ownDialog ? this.ofOwnDialog() : ((await this.tables.keys.read(chat)) ?? []);
    if (!this.parsed.has(stored))
      this.parsed.set(
        stored,
        new Map(stored.map(({ key, ...rest }) => [rest.id, { ...required(parseKey(unhex(key)), 'key'), ...rest }])),
      );
    return required(this.parsed.get(stored), 'keys');
  }

  private ofOwnDialog(): StoredKey[] {
    const secret = this.tables.account.at('me').peek()?.secret;
    return secret ? [storedKey(selfKey(unhex(secret)), this.ownDialog)] : [];
  }

  /**
   * Stores keys, and deletes the recorded readers of evicted ones. Keys never expire, since that would mean trusting a
   * node's claims.
   */
  async add(chat: ChatId, keys: readonly StoredKey[]): Promise<void> {
    let dropped: StoredKey[] = [];
    await this.tables.keys.change(chat, (old = []) => {
      const kept = withKeys(old, keys);
      const ids = new Set(kept.map(({ id }) => id));
      dropped = old.filter(({ id }) => !ids.has(id));
      return kept;
    });
    if (dropped.length > 0)
      await this.tables.keyReaders.changeAll(new Map(dropped.map(({ id }) => [readersId(chat, id), () => undefined])));
  }

  async change(chat: ChatId, id: string, edit: (old: StoredKey) => StoredKey): Promise<void> {
    await this.tables.keys.change(chat, old => old?.map(key => (key.id === id ? edit(key) : key)));
  }

  /** Records who has encrypted with which keys. Usually that is known already, and nothing is stored. */
  async noteUses(chat: ChatId, uses: readonly { key: HeldKey; author: Address }[]): Promise<void> {
    const incoming = uses.filter(({ key, author }) => !key.writers?.includes(author));
    if (incoming.length === 0 || chat === this.ownDialog) return;
    const used = incoming.map(({ key: { id, bytes }, author }) => ({ id, key: hex(bytes), writers: [author] }));
    await this.add(chat, used);
  }

  /**
   * Records the current readers for each of these keys that is current. Each must have encrypted or decrypted a
   * message.
   */
  async noteReaders(chat: ChatId, keys: Iterable<HeldKey>, audience: Audience): Promise<void> {
    for (const { id } of [...keys].filter(key => isCurrentKey(key, audience))) {
      const noted = new Set(await this.tables.keyReaders.read(readersId(chat, id)));
      if ([...audience.readers].every(reader => noted.has(reader))) continue;
      await this.tables.keyReaders.change(readersId(chat, id), (old = []) => [
        ...new Set([...old, ...audience.readers]),
      ]);
    }
  }

  /** Returns a key's recorded readers; undefined if the key was never current on this device. */
  async notedReaders(chat: ChatId, { id, made }: HeldKey): Promise<Address[] | undefined> {
    const noted = await this.session.store.db.get('keyReaders', readersId(chat, id));
    const changedAt = (reader: Address): Time => this.tables.person.at(reader).peek()?.keyChanged ?? 0;
    return noted?.value.filter(reader => made >= changedAt(reader) - REPAIRED_DAYS * DAY);
  }
}
