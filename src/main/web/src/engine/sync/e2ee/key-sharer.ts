/** Gives earlier chat keys to the readers who may have them. */
import type { Address, ChatId, Time } from '../../../model';
import { Cache } from '../../base/cache';
import { tolerate } from '../../base/errors';
import { chunks } from '../../base/lists';
import { HOUR } from '../../base/time';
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

/** Devices answer at random within this time for each reader, so that most of them see that another has done it. */
const WAIT_MS_PER_READER = 100;
/** Nobody gets the same key again within this time. */
const GRANT_INTERVAL_MS = HOUR;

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
  /** The requests since whose arrival it has fetched the ops. */
  private readonly refreshedFor = new Cache<string, true>(10_000);
  /** When it gave which keys, by chat and reader. A reader's first new public key starts that again. */
  private readonly given = new Cache<string, Map<string, Time>>(10_000);

  constructor(private readonly parts: KeySharerParts) {}

  /**
   * Answers the standing requests of a chat whose turn has come. Returns the milliseconds until the next turn.
   * @param isWriting the user is about to write there, and may then go offline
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
      ({ id, ts, answers, isAnswered }) => answers && !isAnswered && ts > oldest && id !== sent?.id,
    );
  }

  /** The standing requests that name a key that this device may give to their author. */
  private async answerable(chat: ChatAddress): Promise<PendingKeyRequest[]> {
    const { chatKeys, audiences } = this.parts;
    const standing = this.pendingIn(chat.id);
    if (standing.length === 0) return [];
    const keys = await chatKeys.of(chat.id);
    const usedOf = ({ keyIds }: PendingKeyRequest) =>
      keyIds.flatMap(id => keys.get(id) ?? []).filter(key => key.writers);
    const candidates = standing.filter(request => usedOf(request).length > 0);
    if (candidates.length === 0) return [];
    // The asker may have joined, or a key may fit, by ops that this device lacks.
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

  /** How many other readers have answered a request, by the node's word. A wrong number only makes the asker ask again. */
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

  /** Grants a reader all keys that this device may give, except those that it has just given. */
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
    // The reader opens the newest grant first, so that gets the newest keys.
    for (const some of chunks(
      allowed.sort((a, b) => a.made - b.made),
      MAX_GRANTED_KEYS,
    )) {
      // What may be given can change with any op.
      await grantWriter.grant(chat, some, [to], audience, () => false);
      some.forEach(({ id }) => given.set(id, session.env.now()));
    }
  }

  /** Gives people whom the user has just added what they may read. After a failure they ask for it. */
  async welcome(chat: ChatAddress, people: readonly Address[]): Promise<void> {
    for (const person of people) await this.give(chat, person).catch(tolerate(this.parts.session.env));
  }
}
