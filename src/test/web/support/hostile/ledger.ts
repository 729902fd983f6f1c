/** What the honest people have really written and done. A text is recorded before their devices send it. */
import type { Answer, ChatId, MessageId, Time } from 'model';
import type { Device } from '../histories/device';
import type { Person } from '../histories/record';

export interface Room {
  readonly id: ChatId;
  readonly name: string;
  readonly kind: 'group' | 'dm';
  /** The current honest members. */
  readonly members: Set<Person>;
  /** Those whom the attacker has removed, even if she has added them again. */
  readonly formerMembers: Set<Person>;
  /** Whether the attacker has founded the group. */
  readonly isHers?: true;
  /** The device of an honest group's most senior admin. */
  readonly seniorAdmin?: Device | undefined;
  /** The role that the attacker was given. At her second node she keeps it. */
  readonly attackerRole: 'admin' | 'member' | 'stranger';
  /** Set once the senior admin has demoted or removed her. */
  hasAttackerLostRole?: true;
  /** Since when she must get no key for this chat. */
  attackerIsOutSince?: Time;
}

export interface Text {
  readonly author: Person;
  readonly room: Room;
  /** The words as first written, and after each edit. No other text of this author in this chat has them. */
  readonly versions: string[];
  /** The members at the time, unless they were removed since. */
  readonly readers: Set<Person>;
  readonly form: 'text' | 'forward' | 'poll' | 'event';
}

/** A reaction or a response. */
export interface Change<T> {
  readonly author: Person;
  readonly room: Room;
  /** Undefined for a text of the attacker. */
  readonly target: Text | undefined;
  readonly value: T;
}

/** The second line of an event is its name, which no amendment changes. */
const EVENT = /^📅 (.*)\n(event \d+)(?:\n\n([^]*))?$/su;

export function partsOfEvent(words: string) {
  const [, title, name, description = ''] = EVENT.exec(words) ?? [];
  return title && name ? { title, name, description } : undefined;
}

export class Ledger {
  readonly rooms: Room[] = [];
  readonly texts: Text[] = [];
  readonly reactions: Change<string>[] = [];
  readonly responses: Change<Answer>[] = [];
  /** The attacker's texts that the network's admin has purged. */
  readonly purged = new Set<MessageId>();
  /** Who has blocked the attacker. */
  readonly blockedSince = new Map<Person, Time>();
  hasAttackerDeparted = false;
  attackerRetiredAt: Time = Infinity;
  /** How many actions the users have taken, pins and deletes included. */
  actions = 0;
  /**
   * How many times each device may have had to sign a record by itself, such as a grant: after each op of the attacker,
   * and in each chat after a change of her standing, a long pause or the setup of a device.
   */
  occasions = 0;

  /** Finds a text by the words of any version. An event is also found after an amendment. */
  find(author: string, room: Room, words: string): Text | undefined {
    const name = partsOfEvent(words)?.name;
    return this.texts.find(
      ({ versions, ...text }) =>
        text.author.address === author &&
        text.room === room &&
        (versions.includes(words) || (name && name === partsOfEvent(versions[0]!)?.name)),
    );
  }

  /** Whether a person can write in a chat. A dialog ends with a block, and when the other user is out. */
  mayWrite(room: Room, person: Person): boolean {
    const isOver = room.attackerIsOutSince !== undefined || this.blockedSince.has(person);
    return room.members.has(person) && !(room.kind === 'dm' && room.attackerRole !== 'stranger' && isOver);
  }

  /** Notes that a person is not in a group, so that its texts need not reach her. */
  remove(room: Room, person: Person): void {
    if (room.members.delete(person)) room.formerMembers.add(person);
    for (const text of this.texts) if (text.room === room) text.readers.delete(person);
  }
}
