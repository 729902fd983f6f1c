/** Gets the keys of undecrypted messages: from the grants that the node has, and else by a key request. */
import { blake3 } from '@noble/hashes/blake3.js';
import type { Address, ChatId, Time } from '../../../model';
import { hex, utf8 } from '../../base/bytes';
import { required } from '../../base/errors';
import { KEY_REQUEST } from '../../protocol/content';
import { isForOthers, mayRespond, NOW } from '../../protocol/conversation/chat-facts';
import { encodeKeyRequest, type KeyRequest, MAX_ANSWERS, MAX_REQUESTED_KEYS } from '../../protocol/e2ee/key-request';
import { compareHlc, timeOf } from '../../protocol/records';
import { isCleared } from '../../store/chat-state';
import type { Chat, KeyRequests, SentRequest } from '../../store/documents';
import type { Messages } from '../../store/messages/messages';
import { expiryMs } from '../../store/retention';
import { cutoffOf, roundOf } from '../history-state';
import type { Ingest } from '../ingest';
import { postUnshown } from '../post';
import { isFormerDialog, type Session } from '../session';
import type { GrantReader } from './grant-reader';
import { KeySearch } from './key-search';
import { NO_REQUESTS } from './pending-requests';
import type { Waiting } from './undecrypted';

/** The grace period before a key request, since replication can reorder a grant and its message. */
const GRACE_MS = 5_000;
const REQUEST_EVERY_MS = 60_000;
/** More than one, so that no single member can suppress the others' answers with a junk grant. */
const FIRST_ANSWERS = 2;
/** For this long after joining, a user requests keys without a grace period, since no grants are in transit. */
const NEWCOMER_MS = 60_000;

/**
 * Orders missing key ids round-robin by author, newest first, so that one member's fake ids cannot starve the others.
 */
export function roundRobinKeyIds(newestFirst: readonly Pick<Waiting, 'author' | 'keyId'>[]): string[] {
  const byAuthor = new Map<Address, Set<string>>();
  const ranked = newestFirst.map(({ author, keyId }) => {
    const ids = byAuthor.get(author) ?? new Set();
    byAuthor.set(author, ids.add(keyId));
    return { keyId, rank: ids.size };
  });
  return [...new Set(ranked.sort((a, b) => a.rank - b.rank).map(({ keyId }) => keyId))].slice(0, MAX_REQUESTED_KEYS);
}

export interface KeyRequesterParts {
  readonly session: Session;
  readonly ingest: Ingest;
  readonly grants: GrantReader;
  readonly messages: Messages;
}

export class KeyRequester {
  /** Since when keys are missing in each chat. */
  private readonly missingSince = new Map<ChatId, Time>();

  constructor(private readonly parts: KeyRequesterParts) {}

  /** Searches for or requests a chat's missing keys. Returns the delay in milliseconds until the next run. */
  async run(id: ChatId, mayPost: boolean): Promise<number | undefined> {
    const { session, ingest, messages } = this.parts;
    const chat = session.store.tables.chat.peekRequired(id);
    await ingest.openWaiting(id);
    if (isFormerDialog(chat, session) || !(chat.peer ? chat.peer !== session.self : chat.role)) return undefined;
    const [notFound, facts] = [await this.searchGrants(chat), await messages.loadFacts(id)];
    const missing = roundRobinKeyIds(notFound.filter(one => !isForOthers(facts, one)));
    if (missing.length === 0) this.missingSince.delete(id);
    if (!mayPost || !mayRespond(facts, session.self, NOW)) return undefined;
    const requests = await this.loadRequests(id);
    if (missing.length > 0) return this.ask(chat, missing, requests);
    if (requests.sent?.answers) await this.send(chat, { answers: 0, keyIds: [] }, requests);
    return undefined;
  }

  /**
   * Reads the grants that could decrypt a waiting message. Returns the messages that are still undecryptable, newest
   * first.
   */
  private async searchGrants(chat: Chat): Promise<Waiting[]> {
    const { session, ingest, grants } = this.parts;
    const { account, keyRequests } = session.store.tables;
    const { failedSearch: previous } = (await keyRequests.read(chat.id)) ?? NO_REQUESTS;
    const secretHash = hex(blake3(utf8(account.at('me').peek()?.secret ?? '')));
    const search = new KeySearch(previous, secretHash, roundOf(session, chat), session.env.now());
    let waiting = await this.waitingIn(chat);
    while (await grants.readPage(chat, { since: search.since(waiting) })) {
      await ingest.openWaiting(chat.id);
      waiting = await this.waitingIn(chat);
    }
    const failedSearch = search.outcome(waiting);
    if (failedSearch !== previous) await keyRequests.change(chat.id, (old = NO_REQUESTS) => ({ ...old, failedSearch }));
    return waiting;
  }

  /** The undecrypted messages that the nodes still keep, the newest first. */
  private async waitingIn(chat: Chat): Promise<Waiting[]> {
    const { session, ingest } = this.parts;
    const [now, cutoff] = [session.env.now(), cutoffOf(session)];
    return (await ingest.undecrypted.of(chat.id))
      .filter(one => timeOf(one.hlc) >= cutoff || chat.pinCheck?.renewed.includes(one.id))
      .filter(one => (one.until ?? Infinity) > now && !isCleared(chat, one))
      .sort((a, b) => compareHlc(b.hlc, a.hlc));
  }

  /**
   * Loads a chat's key requests, and persists whether this device's was answered, since that grant is not reread after
   * a restart.
   */
  private async loadRequests(id: ChatId): Promise<KeyRequests> {
    const { session, grants } = this.parts;
    const { keyRequests } = session.store.tables;
    const requests = (await keyRequests.read(id)) ?? NO_REQUESTS;
    const { sent } = requests;
    if (!sent || sent.isAnswered || compareHlc(grants.lastAnswer(id), sent.hlc) <= 0) return requests;
    return keyRequests.change(id, (old = requests) => ({ ...old, sent: { ...sent, isAnswered: true } }));
  }

  private async ask(chat: Chat, keyIds: string[], requests: KeyRequests): Promise<number | undefined> {
    const now = this.parts.session.env.now();
    const since = this.missingSince.get(chat.id) ?? now;
    this.missingSince.set(chat.id, since);
    const answers = this.answersToAskFor(keyIds, requests);
    if (!answers) return undefined;
    const joined = timeOf(chat.joined ?? '0');
    const asked = Math.min(requests.sent?.asked ?? 0, now);
    // Exponential backoff from the join on: a newcomer's first answer may come from a member who lacks some keys.
    const interval = Math.min(REQUEST_EVERY_MS, Math.max(GRACE_MS, Math.abs(asked - joined)));
    const due = Math.max(now - joined < NEWCOMER_MS ? 0 : since + GRACE_MS, asked + interval);
    if (due > now) return due - now;
    await this.send(chat, { answers, keyIds }, requests);
    return undefined;
  }

  /** How many answers a new key request should ask for; 0 if the pending request suffices. */
  private answersToAskFor(keyIds: readonly string[], { sent, standing }: KeyRequests): number {
    const { session } = this.parts;
    if (!sent?.answers || session.env.now() - sent.asked > expiryMs(session.store)) return FIRST_ANSWERS;
    if (sent.isAnswered && sent.answers < MAX_ANSWERS) return Math.min(2 * sent.answers, MAX_ANSWERS);
    // Another device of the user may have withdrawn the request. If that device requests keys too, the answers reach
    // both.
    const isWithdrawn = standing.some(one => one.author === session.self && one.ts > sent.ts && one.answers === 0);
    return isWithdrawn || keyIds.some(key => !sent.keyIds.includes(key)) ? sent.answers : 0;
  }

  private async send(chat: Chat, request: KeyRequest, { sent: before }: KeyRequests): Promise<void> {
    const { session } = this.parts;
    const fields = { msg_type: KEY_REQUEST, text: '', control: encodeKeyRequest(request) };
    const replacedTs = Math.min(before?.ts ?? 0, session.env.now());
    const { msg_id: id, ts, hlc } = await postUnshown(session, chat, fields, { replacedTs });
    const sent: SentRequest = {
      ...request,
      id,
      ts,
      hlc,
      asked: request.answers ? ts : required(before, 'request').asked,
    };
    await session.store.tables.keyRequests.change(chat.id, (old = NO_REQUESTS) => ({ ...old, sent }));
  }
}
