/** Finds the chat key for the user's next message, or makes one. */
import { Refusal } from '../../../model';
import { Malformed } from '../../base/bytes';
import type { History } from '../history';
import type { ApiError } from '../node/api';
import type { People } from '../people';
import type { Session } from '../session';
import type { ChatAddress, Conditions } from '../../store/documents';
import { MAX_READERS } from '../../protocol/e2ee/audience';
import { type Audiences, hasChanged, identitiesOf, type Snapshot } from './audiences';
import { newKey } from '../../protocol/e2ee/chat-key';
import type { GrantWriter } from './grant-writer';
import { chooseKey, fits, type HeldKey, mayWriteWith, type Writer } from '../../protocol/e2ee/key-rules';
import { type KeyStore, storedKey } from './key-store';
import { announcedSecret } from './own-key';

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

export class Sealer {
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
    // Somebody else may have just made a key.
    await Promise.all([this.audiences.refresh(chat), this.history.fetchNewest(chat.id)]);
    return (await this.find(chat, isShared)) ?? this.make(chat, isShared);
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
    // A shorter time that an admin has set comes into force only later, but then for the grants of today too.
    const days = [
      (await api.node()).message_days,
      store.tables.network.at('current').peek()?.roster?.settings.messageDays,
    ];
    const messageDays = Math.min(...days.map(one => one || Infinity));
    return { self, now: Math.round(env.now() + api.clockErrorMs), messageDays };
  }

  private async find(chat: ChatAddress, isShared: Sharing): Promise<Choice | undefined> {
    const audience = await this.audienceOf(chat);
    const keys = [...(await this.keys.of(chat.id)).values()];
    if (chat.peer === this.session.self) return choiceOf(keys[0]!, audience);
    const key = chooseKey(keys, isShared(audience), audience, await this.writer());
    return key && choiceOf(key, audience);
  }

  private async make(chat: ChatAddress, isShared: Sharing): Promise<Choice> {
    const { env, self } = this.session;
    if (!chat.peer) await this.fetchIdentities(await this.audienceOf(chat));
    let audience = await this.audienceOf(chat);
    const shared = isShared(audience);
    const state = shared ? audience.states.shared! : audience.states.unshared!;
    const key = newKey(state, (await this.writer()).now, shared, env.random(32));
    const stored = storedKey(key, chat.id, env.now());
    await this.keys.add(chat.id, [stored]);
    const grant = await this.grants.grant(chat, [key], [...audience.readers], audience, later => {
      audience = later;
      return fits(key, later) && isShared(later) === shared;
    });
    // A flood of grants may have displaced it meanwhile.
    await this.keys.add(chat.id, [{ ...stored, writers: [self] }]);
    await this.keys.change(chat.id, stored.id, old => ({ ...old, grant }));
    return choiceOf((await this.keys.of(chat.id)).get(stored.id)!, audience);
  }

  /** A reader whose identity is invalid counts as one without a public key. */
  private async fetchIdentities({ readers }: Snapshot): Promise<void> {
    await this.people.askAll([...readers], 0).catch(e => {
      if (!(e instanceof Malformed)) throw e;
    });
  }

  /** Notes that the user writes with a key. */
  async use(chat: ChatAddress, { key, audience }: Choice): Promise<void> {
    await this.keys.noteUses(chat.id, [{ key, author: this.session.self, ts: this.session.env.now() }]);
    await this.keys.noteReaders(chat.id, [key], audience);
  }
}
