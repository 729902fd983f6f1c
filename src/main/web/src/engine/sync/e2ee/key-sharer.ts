/** Answers key requests: grants earlier chat keys to the readers who are entitled to them. */
import type { Address, ChatId, Time } from '../../../model';
import { Cache } from '../../base/cache';
import { tolerate } from '../../base/errors';
import { chunks } from '../../base/lists';
import { DAY, HOUR } from '../../base/time';
import { GRANT } from '../../protocol/content';
import { MAX_GRANTED_KEYS } from '../../protocol/e2ee/grant';
import { MAX_ANSWERS } from '../../protocol/e2ee/key-request';
import { type HeldKey, mayShare } from '../../protocol/e2ee/key-rules';
import { compareHlc, pathOf, timeOf } from '../../protocol/records';
import { isHlc, type WireMessage } from '../../protocol/wire';
import type { ChatAddress, PendingKeyRequest } from '../../store/documents';
import { expiryMs } from '../../store/retention';
import type { People } from '../people';
import type { Session } from '../session';
import { type Audiences, isPreconditionFailure, MAX_REFUSALS, type Snapshot } from './audiences';
import type { GrantWriter } from './grant-writer';
import type { KeyStore } from './key-store';

/**
 * The window of the random delay before answering, per reader. Most devices then see another's answer, and suppress
 * their own.
 */
const WAIT_MS_PER_READER = 100;
/** The minimum interval between two grants of the same key to the same user. */
const GRANT_INTERVAL_MS = HOUR;
/** Beyond this, a user's requests wait for the next day. Otherwise planted keys could use up the granter's quota. */
const MAX_KEYS_PER_USER_AND_DAY = 5_000;

interface KeySharerParts {
  readonly session: Session;
  readonly people: People;
  readonly audiences: Audiences;
  readonly chatKeys: KeyStore;
  readonly grantWriter: GrantWriter;
}

export class KeySharer {
  /** When this device will answer each request. */
  private readonly turns = new Cache<string, Time>(10_000);
  /** The key requests after whose arrival the group's ops were refreshed. */
  private readonly refreshedFor = new Cache<string, true>(10_000);
  /** When each key was last granted, by chat and reader. A reader's first change of public key resets this. */
  private readonly given = new Cache<string, Map<string, Time>>(10_000);
  /** How many keys were granted in all chats, by `userAndDay`. */
  private readonly granted = new Cache<string, number>(10_000);

  constructor(private readonly parts: KeySharerParts) {}

  /**
   * Answers the pending key requests whose delay has elapsed. Returns the milliseconds until the next is due.
   * @param isWriting whether the user is about to post in the chat, and may then go offline
   */
  async answerDue(chat: ChatAddress, isWriting: boolean): Promise<number | undefined> {
    const { session, audiences } = this.parts;
    const requests = await this.answerable(chat);
    if (requests.length === 0) return undefined;
    const { readers } = await audiences.of(chat);
    const share = (): number => new DataView(session.env.random(2).slice().buffer).getUint16(0) / 2 ** 16;
    let next = Infinity;
    for (const request of requests) {
      const turn = this.turns.of(
        request.id,
        () => session.env.monotonic() + share() * WAIT_MS_PER_READER * readers.size,
      );
      if (turn > session.env.monotonic() && !isWriting) next = Math.min(next, turn);
      // A request may have been withdrawn while another was answered.
      else if (this.pendingIn(chat.id).some(({ id }) => id === request.id)) await this.answer(chat, request);
    }
    return next === Infinity ? undefined : Math.max(0, next - session.env.monotonic());
  }

  private pendingIn(chat: ChatId): PendingKeyRequest[] {
    const { session } = this.parts;
    const { standing = [], sent } = session.store.tables.keyRequests.at(chat).peek() ?? {};
    const oldest = session.env.now() - expiryMs(session.store);
    return standing.filter(
      ({ id, author, ts, answers, isAnswered }) =>
        answers &&
        !isAnswered &&
        ts > oldest &&
        id !== sent?.id &&
        this.grantedToday(author) < MAX_KEYS_PER_USER_AND_DAY,
    );
  }

  private userAndDay(user: Address): string {
    return `${user} ${Math.floor(this.parts.session.env.now() / DAY)}`;
  }

  private grantedToday(user: Address): number {
    return this.granted.get(this.userAndDay(user)) ?? 0;
  }

  /** Returns the pending requests for a key that this device may grant to the requester. */
  private async answerable(chat: ChatAddress): Promise<PendingKeyRequest[]> {
    const { chatKeys, audiences } = this.parts;
    const standing = this.pendingIn(chat.id);
    if (standing.length === 0) return [];
    const keys = await chatKeys.of(chat.id);
    const usedOf = ({ keyIds }: PendingKeyRequest) =>
      keyIds.flatMap(id => keys.get(id) ?? []).filter(key => key.writers);
    const candidates = standing.filter(request => usedOf(request).length > 0);
    if (candidates.length === 0) return [];
    // Refresh first: ops that this device is missing may have added the requester, or made a key current.
    if (candidates.some(({ id }) => !this.refreshedFor.has(id))) await audiences.refresh(chat);
    candidates.forEach(({ id }) => this.refreshedFor.set(id, true));
    const audience = await audiences.of(chat);
    const answerable: PendingKeyRequest[] = [];
    for (const request of candidates)
      if ((await this.allowed(chat.id, usedOf(request), request.author, audience)).length > 0) answerable.push(request);
    return answerable;
  }

  private async allowed(chat: ChatId, keys: readonly HeldKey[], to: Address, audience: Snapshot): Promise<HeldKey[]> {
    const { chatKeys } = this.parts;
    const used = keys.filter(({ writers }) => writers);
    await chatKeys.noteReaders(chat, used, audience);
    const allowed: HeldKey[] = [];
    for (const key of used) if (mayShare(key, await chatKeys.notedReaders(chat, key), to, audience)) allowed.push(key);
    return allowed;
  }

  private async answer(chat: ChatAddress, request: PendingKeyRequest): Promise<void> {
    if ((await this.answersTo(chat, request)) < Math.min(request.answers, MAX_ANSWERS))
      await this.give(chat, request.author);
    await this.parts.session.store.tables.keyRequests.change(chat.id, old => {
      const done = (one: PendingKeyRequest) => (one.id === request.id ? { ...one, keyIds: [], isAnswered: true } : one);
      return old && { ...old, standing: old.standing.map(done) };
    });
  }

  /**
   * How many other readers have answered a request, according to the node. A false count only causes another request.
   */
  private async answersTo(
    chat: ChatAddress,
    { author: asker, hlc: asked, answers }: PendingKeyRequest,
  ): Promise<number> {
    const { api, self } = this.parts.session;
    const limit = 4 * Math.min(answers, MAX_ANSWERS);
    const { messages } = await api.get<{ messages: WireMessage[] }>(
      `${pathOf(chat)}/messages?to=${asker}&from_ts=${timeOf(asked)}&limit=${limit}`,
    );
    const { readers } = await this.parts.audiences.of(chat);
    const isAnswer = ({ msg_type, to, hlc, author }: WireMessage): boolean =>
      msg_type === GRANT &&
      to?.length === 1 &&
      author !== self &&
      readers.has(author) &&
      isHlc(hlc) &&
      compareHlc(hlc, asked) > 0;
    return new Set(messages.filter(isAnswer).map(({ author }) => author)).size;
  }

  /** Grants a reader all permitted keys, except those granted recently. */
  async give(chat: ChatAddress, to: Address): Promise<void> {
    for (let refusals = 1; ; refusals++) {
      try {
        return await this.grantOnce(chat, to);
      } catch (e) {
        if (!isPreconditionFailure(e) || refusals >= MAX_REFUSALS) throw e;
      }
    }
  }

  private async grantOnce(chat: ChatAddress, to: Address): Promise<void> {
    const { session, people, audiences, chatKeys, grantWriter } = this.parts;
    const keys = [...(await chatKeys.of(chat.id)).values()];
    if (keys.length === 0) return;
    const person = await people.ask(to, 0);
    if (!person || !audiences.publicKeyOf(to)) return;
    const audience = await audiences.of(chat);
    const given = this.given.of(`${chat.id} ${to} ${person.keyChanged !== undefined}`, () => new Map());
    const isDue = ({ id }: HeldKey): boolean => session.env.now() - (given.get(id) ?? -Infinity) >= GRANT_INTERVAL_MS;
    const allowed = await this.allowed(chat.id, keys.filter(isDue), to, audience);
    // The reader decrypts the newest grant first, so the newest keys are posted last.
    for (const some of chunks(
      allowed.sort((a, b) => a.made - b.made),
      MAX_GRANTED_KEYS,
    )) {
      // Abort if the audience changes, since any op can change which keys may be granted.
      await grantWriter.grant(chat, some, [to], audience, () => false);
      some.forEach(({ id }) => given.set(id, session.env.now()));
      this.granted.set(this.userAndDay(to), this.grantedToday(to) + some.length);
    }
  }

  /** Grants newly added members the keys that they may have. If that fails, they send a key request. */
  async welcome(chat: ChatAddress, people: readonly Address[]): Promise<void> {
    for (const person of people) await this.give(chat, person).catch(tolerate(this.parts.session.env));
  }
}
