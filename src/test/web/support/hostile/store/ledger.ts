/** What has really happened in a seed of the store fuzzer: all records, and the standing of each key. */
import { compareHlc } from 'engine/protocol/records';
import type { ReceivedPurge } from 'engine/protocol/rules/purges';
import type { WireMessage } from 'engine/protocol/wire';
import type { Address, ChatId, MessageId, Role, Time } from 'model';
import type { Entry } from '../../histories/corpus';
import type { StoreDevice } from '../../store-device';
import { ExpectedChat } from '../expected-chat';

const keyOf = (digit: number): Address => `0x${String(digit).repeat(40)}`;

/** The user of the device. */
export const READER = keyOf(1);
/** Signs all ops, and nothing else. In a listed group it is the node. */
export const CREATOR = keyOf(2);
export const ADMIN = keyOf(3);
export const MEMBER = keyOf(4);
export const ATTACKER = keyOf(5);
/** The honest owner of the attacker's key, once that is retired and replaced. */
export const SUCCESSOR = keyOf(6);

export const NAMES = new Map(
  Object.entries({ READER, CREATOR, ADMIN, MEMBER, ATTACKER, SUCCESSOR }).map(([name, key]) => [key, name]),
);

export interface Chat {
  readonly id: ChatId;
  readonly kind: 'dialog' | 'closed group' | 'listed group' | 'channel';
  readonly device: StoreDevice;
  /** Each change of a role, oldest first. A removal has no role. */
  readonly roles: { readonly key: Address; readonly role: Role | undefined; readonly hlc: string }[];
}

export class Ledger {
  now: Time = Date.UTC(2027, 0);
  readonly chats: Chat[] = [];
  readonly entries: Entry[] = [];
  /** When the device first got each record, decrypted. */
  readonly receivedAt = new Map<MessageId, Time>();
  readonly purges = new Set<ReceivedPurge>();
  /** The attacker's standing outside of the groups. */
  readonly attacker = { isBlocked: false, isAdmitted: true, retiredAt: Infinity, isReplaced: false };

  roleIn({ roles }: Chat, key: Address, hlc?: string): Role | undefined {
    return roles.findLast(one => one.key === key && (hlc === undefined || compareHlc(one.hlc, hlc) <= 0))?.role;
  }

  purgesOf({ kind, msg_id, author, ts }: WireMessage): ReceivedPurge[] {
    return [...this.purges].filter(
      ({ records, authors, until }) =>
        kind !== 'dm' && (records.includes(msg_id) || (authors.includes(author) && ts <= until)),
    );
  }

  /** Whether the reader has blocked a key's person. */
  isBlocked(key: Address): boolean {
    return this.attacker.isBlocked && (key === ATTACKER || (key === SUCCESSOR && this.attacker.isReplaced));
  }

  expected(chat: Chat): ExpectedChat {
    const { attacker } = this;
    const isGroup = chat.kind !== 'dialog';
    return new ExpectedChat(
      this.entries.filter(({ wire }) => wire.chat_id === chat.id),
      {
        isChannel: chat.kind === 'channel',
        roleOf: (key, hlc) => this.roleIn(chat, key, hlc),
        isBlocked: key => isGroup && this.isBlocked(key),
        isStranger: key => chat.kind === 'listed group' && key === ATTACKER && !attacker.isAdmitted,
        hasDeparted: () => false,
        retiredAt: key => (key === ATTACKER ? attacker.retiredAt : Infinity),
        currentKey: key => (isGroup && key === ATTACKER && attacker.isReplaced ? SUCCESSOR : key),
        isPurged: wire => this.purgesOf(wire).length > 0,
      },
      ATTACKER,
    );
  }
}
