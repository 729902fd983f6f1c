/**
 * Provides the chat key with which the outbox encrypts a message. If no key is current, for example after a removal, it
 * rotates: it creates a key and grants it to all readers. Concurrent calls for one chat share that work.
 */
import { type Address, type ChatId, Refusal } from '../../../model';
import { Malformed } from '../../base/bytes';
import { required } from '../../base/errors';
import { MINUTE } from '../../base/time';
import type { History } from '../history';
import { ApiError } from '../node/api';
import type { People } from '../people';
import type { Session } from '../session';
import type { ChatAddress, Conditions } from '../../store/documents';
import { upcomingDays } from '../../store/retention';
import { MAX_READERS } from '../../protocol/e2ee/audience';
import { type Audiences, hasChanged, identitiesOf, type Snapshot } from './audiences';
import { newKey } from '../../protocol/e2ee/chat-key';
import type { GrantWriter } from './grant-writer';
import { chooseKey, isCurrentKey, type HeldKey, mayWriteWith, type Writer } from '../../protocol/e2ee/key-rules';
import { type KeyStore, storedKey } from './key-store';
import { announcedSecret } from './own-key';

/** While the user types, the chat's key is checked at most this often. */
const CHECK_EVERY_MS = 3_000;
/** Throttles speculative key creation while the last prepared key is unused, since each join may outdate it. */
const PREPARE_EVERY_MS = MINUTE;

/** The state of speculative key creation, which typing triggers, since the user's last message in a chat. */
interface Preparation {
  /** The end of the throttle interval, on the monotonic clock. */
  readonly pausedUntil: number;
  /** The membership hash for which a key was last prepared. */
  readonly state?: string | undefined;
}

/** Whether a message is one that later members may read. */
export type Sharing = (audience: Snapshot) => boolean;

/** A chat key to encrypt with, and the preconditions to send with the message. */
export interface Choice {
  readonly key: HeldKey;
  readonly audience: Snapshot;
  readonly conditions: Conditions;
}

const choiceOf = (key: HeldKey, audience: Snapshot): Choice => ({
  key,
  audience,
  conditions: { ...audience.conditions, record: key.grant },
});

const stateFor = (audience: Snapshot, shared: boolean): string | undefined =>
  audience.states[shared ? 'shared' : 'unshared'];

export class Sealer {
  /** The key creations in flight, by chat and by whether the key is shared. */
  private readonly inFlight = new Map<string, Promise<void>>();
  private readonly preparations = new Map<ChatId, Preparation>();

  constructor(
    private readonly session: Session,
    private readonly people: People,
    private readonly audiences: Audiences,
    private readonly keys: KeyStore,
    private readonly grants: GrantWriter,
    private readonly history: History,
  ) {}

  /**
   * Chooses a key optimistically, usually without a request: the node rejects the message if the local state is stale.
   */
  async choose(chat: ChatAddress, isShared: Sharing): Promise<Choice> {
    const known = await this.find(chat, isShared);
    if (known) return known;
    await this.provide(chat, isShared);
    const provided = await this.find(chat, isShared);
    // Fail locally, since a dishonest node would accept a message with the outdated key.
    if (!provided) throw new ApiError(409, 'moved_on', 'the readers changed while the key was made', 0, undefined, []);
    return provided;
  }

  /** Prepares the chat key ahead of the user's next message. Throttled, so it may be called on each keystroke. */
  async prepare(chat: ChatAddress, isShared: Sharing): Promise<void> {
    const now = this.session.env.monotonic();
    const last = this.preparations.get(chat.id);
    if (last && now < last.pausedUntil) return;
    this.preparations.set(chat.id, { ...last, pausedUntil: now + CHECK_EVERY_MS });
    const audience = await this.audiences.of(chat);
    const state = stateFor(audience, isShared(audience));
    if (
      !state ||
      state === last?.state ||
      !audience.readers.has(chat.peer ?? this.session.self) ||
      (await this.find(chat, isShared))
    )
      return;
    this.preparations.set(chat.id, { state, pausedUntil: now + PREPARE_EVERY_MS });
    await this.provide(chat, isShared);
  }

  /** Gets a current key, or joins the call that is doing so. */
  private async provide(chat: ChatAddress, isShared: Sharing): Promise<void> {
    const audience = await this.audienceOf(chat);
    const id = `${chat.id} ${isShared(audience)}`;
    if (!this.inFlight.has(id))
      this.inFlight.set(
        id,
        this.fetchOrCreate(chat, audience, isShared).finally(() => this.inFlight.delete(id)),
      );
    await this.inFlight.get(id);
  }

  private async fetchOrCreate(chat: ChatAddress, { readers }: Snapshot, isShared: Sharing): Promise<void> {
    await Promise.all([
      this.audiences.refresh(chat),
      // Another member may have just created a current key.
      this.history.fetchNewest(chat.id),
      !chat.peer && this.fetchIdentities([...readers]),
    ]);
    if (await this.find(chat, isShared)) return;
    await this.fetchIdentities([...(await this.audienceOf(chat)).readers].filter(one => !readers.has(one)));
    await this.make(chat, isShared);
  }

  /** Returns a specific key with fresh preconditions, if it may still encrypt new messages. */
  async confirm(chat: ChatAddress, id: string, isShared: Sharing): Promise<Choice | undefined> {
    const audience = await this.audienceOf(chat);
    const key = (await this.keys.of(chat.id)).get(id);
    if (key?.shared !== isShared(audience)) return undefined;
    const isGood = chat.peer === this.session.self || mayWriteWith(key, audience, await this.writer());
    return isGood ? choiceOf(key, audience) : undefined;
  }

  /** Refreshes the state that a node's `moved_on` error reports as changed. */
  async catchUp(chat: ChatAddress, refusal: ApiError, keyId: string | undefined): Promise<void> {
    // The node has lost the key's grant, so other readers may not have the key. Stop encrypting with it.
    if (keyId && hasChanged(refusal, 'record'))
      await this.keys.change(chat.id, keyId, old => ({ ...old, grant: undefined }));
    await this.audiences.refresh(chat, refusal);
  }

  /** The audience of a chat. Fails with the reason if nothing can be encrypted for it. */
  async audienceOf(chat: ChatAddress): Promise<Snapshot> {
    const { session, people, audiences } = this;
    const { peer } = chat;
    if (!announcedSecret(session)) throw new Refusal({ code: 'keys_unknown' });
    if (peer === session.self) {
      const conditions = { identities: identitiesOf(session, [peer]) };
      return { readers: new Set([peer]), removals: [], history: false, states: {}, knows: () => false, conditions };
    }
    if (peer && !audiences.publicKeyOf(peer)) await people.ask(peer, 0);
    let audience = await audiences.of(chat);
    const isWrong = ({ readers }: Snapshot): boolean =>
      !readers.has(peer ?? session.self) || readers.size > MAX_READERS;
    if (isWrong(audience)) audience = await audiences.refresh(chat).then(() => audiences.of(chat));
    if (audience.readers.size > MAX_READERS) throw new Refusal({ code: 'too_many', limit: MAX_READERS });
    if (isWrong(audience)) throw new Refusal({ code: peer ? 'no_reader' : 'not_member' });
    if (!audience.states.unshared)
      throw new Refusal({ code: 'no_key', person: people.at(required(peer, 'peer')).peek() });
    return audience;
  }

  private async writer(): Promise<Writer> {
    const { api, env, self, store } = this.session;
    const messageDays = upcomingDays(store, (await api.node()).message_days);
    return { self, now: env.now(), messageDays };
  }

  private async find(chat: ChatAddress, isShared: Sharing): Promise<Choice | undefined> {
    const audience = await this.audienceOf(chat);
    const keys = [...(await this.keys.of(chat.id)).values()];
    if (chat.peer === this.session.self) return choiceOf(required(keys[0], 'key'), audience);
    const key = chooseKey(keys, isShared(audience), audience, await this.writer());
    return key && choiceOf(key, audience);
  }

  private async make(chat: ChatAddress, isShared: Sharing): Promise<void> {
    const { env, self } = this.session;
    const audience = await this.audienceOf(chat);
    const shared = isShared(audience);
    const key = newKey(
      required(stateFor(audience, shared), 'state'),
      (await this.writer()).now,
      shared,
      env.random(32),
    );
    const stored = storedKey(key, chat.id);
    await this.keys.add(chat.id, [stored]);
    const isCurrent = (later: Snapshot): boolean => isCurrentKey(key, later) && isShared(later) === shared;
    const grant = await this.grants.grant(chat, [key], [...audience.readers], audience, isCurrent);
    // Store the key again, since a flood of grants may have evicted it meanwhile.
    await this.keys.add(chat.id, [{ ...stored, writers: [self] }]);
    await this.keys.change(chat.id, stored.id, old => ({ ...old, grant }));
  }

  /** Fetches the readers' identities. A reader with an invalid identity is treated as having no public key. */
  private async fetchIdentities(readers: readonly Address[]): Promise<void> {
    await this.people.refresh(readers).catch(e => {
      if (!(e instanceof Malformed)) throw e;
    });
  }

  /** Records that the user encrypts with a key. */
  async use(chat: ChatAddress, { key, audience }: Choice): Promise<void> {
    this.preparations.delete(chat.id);
    await this.keys.noteUses(chat.id, [{ key, author: this.session.self }]);
    await this.keys.noteReaders(chat.id, [key], audience);
  }
}
