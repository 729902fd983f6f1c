/** Finds the chat key for the user's next message, or makes one. */
import { type Address, type ChatId, Refusal } from '../../../model';
import { Malformed } from '../../base/bytes';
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
/** The least time after a prepared key that the user has not written with. Each join may outdate that key. */
const PREPARE_EVERY_MS = MINUTE;

/** What typing has caused in a chat since the user's last message there. */
interface Preparation {
  /** On the monotonic clock. */
  readonly pausedUntil: number;
  /** The state for which a key was last prepared. */
  readonly state?: string | undefined;
}

/** Whether a message is one that later members may read. */
export type Sharing = (audience: Snapshot) => boolean;

/** A key to write with, and the conditions to send with the message. */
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
  /** The keys that are being made, by chat and by whether they are shared. */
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

  /** Usually this needs no request: the node refuses the message if the device has missed something. */
  async choose(chat: ChatAddress, isShared: Sharing): Promise<Choice> {
    const known = await this.find(chat, isShared);
    if (known) return known;
    await this.provide(chat, isShared);
    const provided = await this.find(chat, isShared);
    // A dishonest node would accept the outdated key.
    if (!provided) throw new ApiError(409, 'moved_on', 'the readers changed while the key was made', 0, undefined, []);
    return provided;
  }

  /** Does now what the user's next message would have to wait for. It may be called for each keystroke. */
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
      // Somebody else may have just made a key.
      this.history.fetchNewest(chat.id),
      !chat.peer && this.fetchIdentities([...readers]),
    ]);
    if (await this.find(chat, isShared)) return;
    await this.fetchIdentities([...(await this.audienceOf(chat)).readers].filter(one => !readers.has(one)));
    await this.make(chat, isShared);
  }

  /** The choice of a certain key, if it may still be written with. */
  async confirm(chat: ChatAddress, id: string, isShared: Sharing): Promise<Choice | undefined> {
    const audience = await this.audienceOf(chat);
    const key = (await this.keys.of(chat.id)).get(id);
    if (key?.shared !== isShared(audience)) return undefined;
    const isGood = chat.peer === this.session.self || mayWriteWith(key, audience, await this.writer());
    return isGood ? choiceOf(key, audience) : undefined;
  }

  /** Learns what a node's `moved_on` says has changed. */
  async catchUp(chat: ChatAddress, refusal: ApiError, keyId: string | undefined): Promise<void> {
    // The other readers may have lost their grants too.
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
    if (!audience.states.unshared) throw new Refusal({ code: 'no_key', person: people.at(peer!).peek() });
    return audience;
  }

  private async writer(): Promise<Writer> {
    const { api, env, self, store } = this.session;
    const messageDays = upcomingDays(store, (await api.node()).message_days);
    return { self, now: Math.round(env.now() + api.clockErrorMs), messageDays };
  }

  private async find(chat: ChatAddress, isShared: Sharing): Promise<Choice | undefined> {
    const audience = await this.audienceOf(chat);
    const keys = [...(await this.keys.of(chat.id)).values()];
    if (chat.peer === this.session.self) return choiceOf(keys[0]!, audience);
    const key = chooseKey(keys, isShared(audience), audience, await this.writer());
    return key && choiceOf(key, audience);
  }

  private async make(chat: ChatAddress, isShared: Sharing): Promise<void> {
    const { env, self } = this.session;
    const audience = await this.audienceOf(chat);
    const shared = isShared(audience);
    const key = newKey(stateFor(audience, shared)!, (await this.writer()).now, shared, env.random(32));
    const stored = storedKey(key, chat.id);
    await this.keys.add(chat.id, [stored]);
    const isCurrent = (later: Snapshot): boolean => isCurrentKey(key, later) && isShared(later) === shared;
    const grant = await this.grants.grant(chat, [key], [...audience.readers], audience, isCurrent);
    // A flood of grants may have displaced it meanwhile.
    await this.keys.add(chat.id, [{ ...stored, writers: [self] }]);
    await this.keys.change(chat.id, stored.id, old => ({ ...old, grant }));
  }

  /** A reader whose identity is invalid counts as one without a public key. */
  private async fetchIdentities(readers: readonly Address[]): Promise<void> {
    await this.people.refresh(readers).catch(e => {
      if (!(e instanceof Malformed)) throw e;
    });
  }

  /** Notes that the user writes with a key. */
  async use(chat: ChatAddress, { key, audience }: Choice): Promise<void> {
    this.preparations.delete(chat.id);
    await this.keys.noteUses(chat.id, [{ key, author: this.session.self }]);
    await this.keys.noteReaders(chat.id, [key], audience);
  }
}
