/** Fetches, verifies and decrypts the key grants addressed to the user, and stores their chat keys for `Opener`. */
import type { ChatId, Time } from '../../../model';
import { Malformed, unhex } from '../../base/bytes';
import { Cache } from '../../base/cache';
import { required, tolerate } from '../../base/errors';
import { processIsolated } from '../../base/isolation';
import { keepValid, pacer } from '../../base/pace';
import { GRANT } from '../../protocol/content';
import { hlcOf, isCursor } from '../../protocol/cursors';
import type { Audience } from '../../protocol/e2ee/audience';
import { openGrant, parseGrant } from '../../protocol/e2ee/grant';
import type { StoredKey } from '../../protocol/e2ee/key-rules';
import { privateKeyOf } from '../../protocol/e2ee/keys';
import { laterHlc, LATEST, pathOf, timeOf } from '../../protocol/records';
import { checkMessage, controlOf, require, type WireMessage } from '../../protocol/wire';
import type { ChatAddress } from '../../store/documents';
import { roundOf } from '../history-state';
import type { Session } from '../session';
import { noteUnprocessed } from '../unprocessed';
import type { Audiences } from './audiences';
import { type KeyStore, storedKey } from './key-store';

/** Pages are small: the newest grants usually have the missing key, and a large group's grant takes 24 KB. */
const [MIN_PAGE, MAX_PAGE] = [4, 16];
/** Bounds the pagination, since a hostile node could send pages forever. */
const MAX_PAGES = 1_000;
/** The maximum number of unknown ops to record as prerequisites for sharing a grant's keys. */
const MAX_AWAITED_OPS = 8;

/**
 * The pagination state of a chat's key grants. Events deliver newer ones, so it is valid for one sync round and secret.
 */
interface Search {
  readonly validFor: string;
  /** The cursor of the next page; null after the last. */
  next: string | null;
  pages: number;
  /** How many grants were requested so far. The page size grows with this number. */
  grants: number;
  running?: Promise<void> | undefined;
}

export class GrantReader {
  private readonly searches = new Map<ChatId, Search>();
  /** The secret with which each grant was already decrypted. */
  private readonly opened = new Cache<string, string>(100_000);
  private readonly answers = new Map<ChatId, string>();
  private readonly listeners = new Set<(chat: ChatId) => void>();

  /** @param audiences absent while reading a push, which never shares keys */
  constructor(
    private readonly session: Session,
    private readonly keys: KeyStore,
    private readonly audiences?: Audiences,
  ) {}

  private get secret(): string | undefined {
    return this.session.store.tables.account.at('me').peek()?.secret;
  }

  /** The HLC timestamp of the newest grant addressed only to the user, which is how key requests are answered. */
  lastAnswer(chat: ChatId): string {
    return this.answers.get(chat) ?? '0';
  }

  /** Calls `listener` when `lastAnswer` may have changed. Returns an unsubscribe function. */
  onAnswer(listener: (chat: ChatId) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Reads the next page of grants, from the newest to the oldest. Returns false if none since that time was left. */
  async readPage(chat: ChatAddress, { since = 0, limit }: { since?: Time; limit?: number } = {}): Promise<boolean> {
    const validFor = `${roundOf(this.session, this.session.store.tables.chat.at(chat.id).peek() ?? {})} ${this.secret}`;
    if (this.searches.get(chat.id)?.validFor !== validFor)
      this.searches.set(chat.id, { validFor, next: '', pages: 0, grants: 0 });
    const search = required(this.searches.get(chat.id), 'search');
    if (search.next === null || !this.secret || chat.peer === this.session.self) return false;
    if (since > (search.next ? timeOf(hlcOf(search.next)) : LATEST)) return false;
    limit ??= Math.min(MAX_PAGE, Math.max(MIN_PAGE, 2 * search.grants));
    await (search.running ??= this.fetchPage(chat, search, limit).finally(() => (search.running = undefined)));
    return true;
  }

  private async fetchPage(chat: ChatAddress, search: Search, limit: number): Promise<void> {
    const { messages, next } = await this.session.api.get<{ messages: WireMessage[]; next?: string | null }>(
      `${pathOf(chat)}/messages?to=${this.session.self}&limit=${limit}${search.next && `&after=${search.next}`}`,
    );
    require(Array.isArray(messages), 'a list of messages');
    await this.take(chat, messages.slice(0, limit));
    search.grants += limit;
    search.next = isCursor(next) && ++search.pages < MAX_PAGES ? next : null;
  }

  /**
   * Stores the keys from the grants among these messages. Any sender is accepted, since a wrong key has a different id.
   */
  async take(chat: ChatAddress, wires: readonly WireMessage[]): Promise<void> {
    const { env, self } = this.session;
    const { secret } = this;
    if (!secret || chat.peer === self) return;
    const pause = pacer(env);
    const unread = wires.filter(
      ({ chat_id, kind, msg_type, msg_id }) =>
        chat_id === chat.id && kind === chat.kind && msg_type === GRANT && this.opened.get(msg_id) !== secret,
    );
    const genuine = await keepValid(env, unread, wire => checkMessage(wire, self), pause);
    const grants = genuine.filter(({ to }) => to?.includes(self));
    if (grants.length === 0) return;
    const audience = chat.peer ? undefined : await this.audiences?.of(chat).catch(tolerate(env));
    const keys: StoredKey[] = [];
    const failed: WireMessage[] = [];
    // Add the oldest first, since the key store evicts in insertion order.
    for (const wire of grants.sort((a, b) => a.ts - b.ts)) {
      const open = async (): Promise<void> => void keys.push(...(await this.keysIn(wire, secret, audience)));
      failed.push(...(await processIsolated(env, [wire], open)));
      await pause();
    }
    if (keys.length > 0) await this.keys.add(chat.id, keys);
    await noteUnprocessed(
      this.session,
      chat.id,
      failed.map(({ msg_id }) => msg_id),
    );
    for (const { msg_id, hlc, to } of grants.filter(wire => !failed.includes(wire))) {
      this.opened.set(msg_id, secret);
      if (required(to, 'readers').length === 1) this.answers.set(chat.id, laterHlc(hlc, this.lastAnswer(chat.id)));
    }
    this.listeners.forEach(listener => listener(chat.id));
  }

  private async keysIn(wire: WireMessage, secret: string, audience: Audience | undefined): Promise<StoredKey[]> {
    const { chat_id: chat, msg_id: id, author, to = [] } = wire;
    try {
      const grant = parseGrant(controlOf(wire), to.length);
      const keys = await openGrant(grant, { chat, author }, to, this.session.self, privateKeyOf(unhex(secret)));
      const unknown = grant.seen.filter(op => !audience?.knows(op));
      const awaits = unknown.length <= MAX_AWAITED_OPS ? unknown : undefined;
      return keys.map(key => ({ ...storedKey(key, chat), grant: id, awaits }));
    } catch (e) {
      if (!(e instanceof Malformed)) throw e;
      return [];
    }
  }
}
