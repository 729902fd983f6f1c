/** Encrypts the user's messages for their readers. */
import type { Address, ChatId } from '../../model';
import { Refusal } from '../../model';
import { hex, utf8 } from '../bytes';
import {
  type Content,
  type Context,
  earlierSource,
  MAX_CONTENT,
  MAX_READERS,
  type MessageKey,
  pairKey,
  pairSource,
  seal,
  slotSource,
} from './sealed';
import { membersOf } from '../group';
import type { Groups } from '../groups';
import { keyOf } from '../identity';
import { presentKey } from './keyring';
import { identityOf, type People } from '../people';
import type { Session } from '../session';
import type { RosterWatch } from '../succession/watch';
import type { Chat } from '../store/documents';

const DAY = 86_400_000;
const MINUTE = 60_000;
/**
 * A reader's identity is fetched again if it is older, so that messages stop going to a key soon after it was reset.
 */
const MAX_KEY_AGE = MINUTE;
const MAX_USES = 200;

/** A key that the members of a group have from an earlier message. */
interface SharedKey {
  readonly key: MessageKey;
  /** The signed time of the message with the key; unknown until the node has accepted it. */
  readonly ts?: number;
  /** The heads of the group, its members and their keys. */
  readonly readers: string;
  readonly uses: number;
}

export interface Encrypted {
  /** The `control` of the record. */
  readonly control: Uint8Array;
  /** In a group, who can decrypt it. */
  readonly sealedFor?: readonly Address[];
}

export class Sealer {
  private readonly shared = new Map<ChatId, SharedKey>();

  constructor(
    private readonly session: Session,
    private readonly people: People,
    private readonly groups: Groups,
    private readonly roster: Pick<RosterWatch, 'withoutOut'>,
  ) {}

  /**
   * Encrypts a message; returns undefined if it is sent unencrypted.
   * @param plain whether the user agreed to send this message unencrypted
   * @param reader the only reader besides the user
   */
  async seal(chat: Chat, content: Content, plain: boolean, reader?: Address): Promise<Encrypted | undefined> {
    const length = utf8(content.text).length + content.control.length + 9;
    if (length > MAX_CONTENT) throw new Refusal({ code: 'too_long', bytes: length, limit: MAX_CONTENT });
    const context = { chat: chat.id, author: this.session.self, dialog: chat.kind === 'dm' };
    if (reader) return this.sealForOne(chat, context, content, reader);
    return chat.kind === 'dm'
      ? this.sealForPeer(chat, context, content, plain)
      : this.sealForMembers(chat, context, content, plain);
  }

  private get own() {
    return presentKey(this.session.store.tables.account.at('me').peek()!.secrets.at(-1)!);
  }

  private async sealForPeer(
    chat: Chat,
    context: Context,
    content: Content,
    plain: boolean,
  ): Promise<Encrypted | undefined> {
    const isToSelf = chat.peer === this.session.self;
    if (!isToSelf && (await this.roster.withoutOut([chat.peer!])).length === 0)
      throw new Refusal({ code: 'no_reader' });
    await this.people.askAll([chat.peer!], MAX_KEY_AGE);
    const peer = this.session.store.tables.person.at(chat.peer!).peek();
    const agreed = plain || (chat.plain && !peer?.hadKey);
    const to = keyOf(identityOf(peer)) ?? (agreed ? undefined : await this.requireKey(chat.peer!));
    if (!to) return undefined;
    const own = this.own;
    return {
      control: seal(
        pairKey(own, own.public, to, context),
        pairSource(own.public, to),
        context,
        content,
        this.session.env.random,
      ),
    };
  }

  /**
   * Asks for a key again. After `no_key` the page offers plain text, so that needs a clear answer from a node that has
   * caught up.
   */
  private async requireKey(address: Address): Promise<Uint8Array> {
    const { network } = await this.session.api.node(true);
    const peer = await this.people.ask(address, 0);
    const key = keyOf(identityOf(peer));
    if (key) return key;
    if (network.catching_up) throw new Refusal({ code: 'catching_up' });
    throw new Refusal({ code: 'no_key', withdrawn: peer?.hadKey ?? false, people: [this.people.at(address).peek()] });
  }

  /** Encrypts for one reader, who must be in this chat now. Never falls back to plaintext. */
  private async sealForOne(chat: Chat, context: Context, content: Content, reader: Address): Promise<Encrypted> {
    const isHere = context.dialog ? chat.peer === reader : membersOf(await this.groups.current(chat.id)).has(reader);
    // Bypasses the cache: a reader who lost their keys has just published new ones.
    await this.people.ask(reader, 0);
    const keys = await this.keysOf([reader]);
    const to = keys.get(reader);
    if (!isHere || !to) throw new Refusal({ code: 'no_reader' });
    const own = this.own;
    if (context.dialog)
      return {
        control: seal(
          pairKey(own, own.public, to, context),
          pairSource(own.public, to),
          context,
          content,
          this.session.env.random,
        ),
      };
    const key = this.session.env.random(32);
    return {
      control: seal(key, slotSource(key, own, keys, context), context, content, this.session.env.random),
      sealedFor: [...keys.keys()],
    };
  }

  private async sealForMembers(
    chat: Chat,
    context: Context,
    content: Content,
    plain: boolean,
  ): Promise<Encrypted | undefined> {
    // The create is signed: a node cannot pass off a group as a channel.
    if ((await this.groups.state(chat.id))?.create.kind === 'channel') return undefined;
    // Asks before each message, since the event of a removal may be late or lost.
    const state = await this.groups.current(chat.id);
    const members = membersOf(state);
    if (members.size > MAX_READERS) {
      if (plain || chat.plain) return undefined;
      throw new Refusal({ code: 'too_many' });
    }
    // Whoever has just joined by a link, or with a new account, publishes a key a moment later.
    const newcomers = state.memberships
      .filter(({ from, user }) => members.has(user) && this.session.env.now() - Number(from >> 16n) < MINUTE)
      .map(({ user }) => user)
      .filter(user => !keyOf(identityOf(this.session.store.tables.person.at(user).peek())));
    await this.people.askAll(newcomers, 0);
    const keys = await this.keysOf([...members.keys()]);
    const { heads } = state;
    const readers = JSON.stringify([heads, [...keys].map(([address, key]) => address + hex(key))]);
    const now = this.session.env.now();
    const known = this.shared.get(context.chat);
    if (
      known?.ts !== undefined &&
      known.readers === readers &&
      known.uses < MAX_USES &&
      expireTogether(known.ts, now)
    ) {
      this.shared.set(context.chat, { ...known, uses: known.uses + 1 });
      return {
        control: seal(known.key, earlierSource(known.ts), context, content, this.session.env.random),
        sealedFor: [...keys.keys()],
      };
    }
    const key = this.session.env.random(32);
    this.shared.set(context.chat, { key, readers, uses: 0 });
    return {
      control: seal(key, slotSource(key, this.own, keys, context), context, content, this.session.env.random),
      sealedFor: [...keys.keys()],
    };
  }

  /** The public keys of the members who have one and are not out of the network, including the user. */
  async keysOf(members: readonly Address[]): Promise<Map<Address, Uint8Array>> {
    const keys = new Map([[this.session.self, this.own.public]]);
    const others = await this.roster.withoutOut(members.filter(member => member !== this.session.self).sort());
    await this.people.askAll(others, MAX_KEY_AGE);
    for (const member of others) {
      const key = keyOf(identityOf(this.session.store.tables.person.at(member).peek()));
      if (key) keys.set(member, key);
    }
    return keys;
  }

  /** Notes that the node has accepted the message with the group's key, so later messages can refer to it. */
  accepted(chat: ChatId, ts: number): void {
    const known = this.shared.get(chat);
    if (known && known.ts === undefined) this.shared.set(chat, { ...known, ts });
  }
}

/** Whether two messages are deleted on the same day, so that none outlives its key. */
const expireTogether = (earlier: number, now: number): boolean =>
  Math.floor((earlier - MINUTE) / DAY) === Math.floor((now + MINUTE) / DAY);
