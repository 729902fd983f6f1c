/** Decides who is expected to read the user's messages in a group, and whose read position confirms one. */
import type { Address } from '../../model';
import { append } from '../base/lists';
import { type GroupState, membershipsOf, roleOf } from '../protocol/group';
import { isBot } from '../protocol/identity';
import { compareHlc, timeOf } from '../protocol/records';
import type { Reading } from '../store/chat/reading';
import type { Preview } from '../store/chat/summary';
import type { Chat } from '../store/documents';
import { isOwn } from '../store/persons';
import { expiryMs } from '../store/retention';
import { identityOf } from './people';
import type { Session } from './session';

type Sent = Pick<Preview, 'hlc' | 'encrypted' | 'shared'>;

/** Whether a read position covers a message, which must not have expired before the reader came. */
export const covers = ({ position, time }: Reading, hlc: string, retentionMs: number): boolean =>
  position === hlc || (compareHlc(position, hlc) > 0 && time <= timeOf(hlc) + retentionMs);

/** A snapshot of the people in a group, without bots and the user. The constructor is reactive. */
export class Recipients {
  /** Each person's keys that are or were in the group, by the person's current key. */
  private readonly keys = new Map<Address, Address[]>();

  constructor(
    private readonly session: Session,
    private readonly group: GroupState,
  ) {
    const { tables, personMap } = session.store;
    const roster = new Set(tables.members.get(tables.network.get('current')?.roster?.id ?? ''));
    const isRecipient = (key: Address): boolean => {
      const person = tables.person.get(key);
      const isInNetwork = !person?.out && (roster.size === 0 || roster.has(key));
      // A successor that is not in the group yet stands in for its earlier keys.
      const isPresent = isInNetwork && (!!roleOf(group, key) || !group.byUser.has(key));
      return (isPresent || !!person?.succession) && !isOwn(session, key) && !isBot(identityOf(person));
    };
    for (const key of group.byUser.keys()) append(this.keys, personMap.value.currentKey(key), key);
    for (const key of this.keys.keys()) if (!isRecipient(key)) this.keys.delete(key);
  }

  /** Yields each person who was a member at the time of a message, and whether that person has read it. */
  *of({ hlc, encrypted, shared }: Sent, reads: Chat['reads']): Generator<[person: Address, hasRead: boolean]> {
    const at = BigInt(hlc);
    const retentionMs = expiryMs(this.session.store);
    const wasMember = (key: Address): boolean => roleOf(this.group, key, at) !== undefined;
    const hasRead = (key: Address): boolean => {
      const read = reads[key];
      // A read position also covers messages that its key cannot decrypt.
      if (!read || !covers(read, hlc, retentionMs) || (encrypted && !shared && !wasMember(key))) return false;
      // A read position at the key's own join only signals acceptance of the group.
      return !membershipsOf(this.group, key).some(({ from }) => String(from) === read.position);
    };
    // A key that has no successor yet is still expected to read what was sent before it was replaced.
    const wasInUse = (key: Address): boolean =>
      timeOf(hlc) < (this.session.store.tables.person.get(key)?.succession?.time ?? Infinity);
    for (const [person, keys] of this.keys)
      if (keys.some(wasMember) && wasInUse(person)) yield [person, keys.some(hasRead)];
  }

  /** Whether a message has recipients, and all have read it. */
  haveAllRead(message: Sent, reads: Chat['reads']): boolean {
    let hasRecipients = false;
    for (const [, hasRead] of this.of(message, reads)) {
      if (!hasRead) return false;
      hasRecipients = true;
    }
    return hasRecipients;
  }

  /** Updates `readByAll` if the chat's last message is the user's. */
  withReadByAll(chat: Chat, reads = chat.reads): Chat {
    const { last } = chat;
    if (!last || !isOwn(this.session, last.author)) return chat;
    const readByAll = this.haveAllRead(last, reads) ? last.hlc : undefined;
    return readByAll === chat.readByAll ? chat : { ...chat, readByAll };
  }
}
