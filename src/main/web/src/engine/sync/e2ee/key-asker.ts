/** Gets the keys of undecrypted messages: from the grants that the node has, and else by a key request. */
import type { Address, ChatId, Time } from '../../../model';
import { KEY_REQUEST } from '../../protocol/content';
import { isForOthers, mayRespond, NOW } from '../../protocol/conversation/chat-facts';
import { encodeKeyRequest, type KeyRequest, MAX_ANSWERS, MAX_REQUESTED_KEYS } from '../../protocol/e2ee/key-request';
import { compareHlc, timeOf } from '../../protocol/records';
import { isDeleted } from '../../store/chat-state';
import type { Chat, KeyRequests, SentRequest } from '../../store/documents';
import type { Messages } from '../../store/messages/messages';
import { expiryMs } from '../../store/retention';
import type { Ingest } from '../ingest';
import { postUnshown } from '../post';
import { isFormerDialog, type Session } from '../session';
import type { GrantReader } from './grant-reader';
import { NO_REQUESTS } from './standing-requests';
import type { Waiting } from './undecrypted';

/** A grant and its message can overtake each other between nodes. */
const PATIENCE_MS = 5_000;
const REQUEST_EVERY_MS = 60_000;
/** Somebody who has just joined has no grants to wait for. */
const NEWCOMER_MS = 60_000;

/** Each author's newest key, then each author's next, and so on: one member's made-up ids crowd out no others. */
export function idsInTurn(newestFirst: readonly Pick<Waiting, 'author' | 'keyId'>[]): string[] {
  const byAuthor = new Map<Address, Set<string>>();
  const ranked = newestFirst.map(({ author, keyId }) => {
    const ids = byAuthor.get(author) ?? new Set();
    byAuthor.set(author, ids.add(keyId));
    return { keyId, rank: ids.size };
  });
  return [...new Set(ranked.sort((a, b) => a.rank - b.rank).map(({ keyId }) => keyId))].slice(0, MAX_REQUESTED_KEYS);
}

export interface AskerParts {
  readonly session: Session;
  readonly ingest: Ingest;
  readonly grants: GrantReader;
  readonly messages: Messages;
}

export class KeyAsker {
  /** Since when keys are missing in each chat. */
  private readonly missingSince = new Map<ChatId, Time>();

  constructor(private readonly parts: AskerParts) {}

  /** Does what is due in a chat. Returns after how many milliseconds more may be due. */
  async run(id: ChatId, mayPost: boolean): Promise<number | undefined> {
    const { session, ingest, grants } = this.parts;
    const chat = session.store.tables.chat.at(id).peek()!;
    await ingest.openWaiting(id);
    if (isFormerDialog(chat, session) || !(chat.peer ? chat.peer !== session.self : chat.role)) return undefined;
    let missing = await this.missingIn(chat);
    while (missing.length > 0 && (await grants.readPage(chat))) {
      await ingest.openWaiting(id);
      missing = await this.missingIn(chat);
    }
    if (missing.length === 0) this.missingSince.delete(id);
    if (!mayPost || !mayRespond(await this.parts.messages.loadFacts(id), session.self, NOW)) return undefined;
    const requests = (await session.store.tables.keyRequests.read(id)) ?? NO_REQUESTS;
    if (missing.length > 0) return this.ask(chat, missing, requests);
    if (requests.sent?.answers) await this.send(chat, { answers: 0, keyIds: [] }, requests);
    return undefined;
  }

  /** The ids of the keys that the user should have and lacks. */
  private async missingIn(chat: Chat): Promise<string[]> {
    const { session, ingest, messages } = this.parts;
    const waiting = await ingest.undecrypted.of(chat.id);
    if (waiting.length === 0) return [];
    const [facts, now] = [await messages.loadFacts(chat.id), session.env.now()];
    const wanted = waiting
      .filter(one => (one.until ?? Infinity) > now && !isForOthers(facts, one) && !isDeleted(chat, one))
      .sort((a, b) => compareHlc(b.hlc, a.hlc));
    return idsInTurn(wanted);
  }

  private async ask(chat: Chat, keyIds: string[], requests: KeyRequests): Promise<number | undefined> {
    const now = this.parts.session.env.now();
    if (!this.missingSince.has(chat.id)) this.missingSince.set(chat.id, now);
    const answers = this.answersToAskFor(chat.id, keyIds, requests);
    if (!answers) return undefined;
    const isNewcomer = now - timeOf(chat.joined ?? '0') < NEWCOMER_MS;
    const due = Math.max(
      isNewcomer ? 0 : this.missingSince.get(chat.id)! + PATIENCE_MS,
      Math.min(requests.sent?.asked ?? 0, now) + REQUEST_EVERY_MS,
    );
    if (due > now) return due - now;
    await this.send(chat, { answers, keyIds }, requests);
    return undefined;
  }

  /** The `answers` of the request that is due; 0 if the standing one will do. */
  private answersToAskFor(id: ChatId, keyIds: readonly string[], { sent, standing }: KeyRequests): number {
    const { session, grants } = this.parts;
    if (!sent?.answers || session.env.now() - sent.asked > expiryMs(session.store)) return 1;
    const isAnswered = compareHlc(grants.lastAnswer(id), sent.hlc) > 0;
    if (isAnswered && sent.answers < MAX_ANSWERS) return Math.min(2 * sent.answers, MAX_ANSWERS);
    // Another device of the user may have withdrawn it. If that one asks too, its answers reach both.
    const isWithdrawn = standing.some(one => one.author === session.self && one.ts > sent.ts && one.answers === 0);
    return isWithdrawn || keyIds.some(key => !sent.keyIds.includes(key)) ? sent.answers : 0;
  }

  private async send(chat: Chat, request: KeyRequest, { sent: before }: KeyRequests): Promise<void> {
    const { session } = this.parts;
    const fields = { msg_type: KEY_REQUEST, text: '', control: encodeKeyRequest(request) };
    const replacedTs = Math.min(before?.ts ?? 0, session.env.now());
    const { msg_id: id, ts, hlc } = await postUnshown(session, chat, fields, { replacedTs });
    const sent: SentRequest = { ...request, id, ts, hlc, asked: request.answers ? ts : before!.asked };
    await session.store.tables.keyRequests.change(chat.id, (old = NO_REQUESTS) => ({ ...old, sent }));
  }
}
