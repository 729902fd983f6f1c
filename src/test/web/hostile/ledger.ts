/** What the honest people have really written. It is recorded before their devices send it. */
import type { Answer, ChatId } from 'model';
import type { Person } from '../histories/record';

export interface Room {
  readonly id: ChatId;
  readonly name: string;
  readonly kind: 'group' | 'dm';
  /** The current honest members. */
  readonly members: Set<Person>;
  /** The attacker is an admin only of the groups that she has founded. */
  readonly attackerRole: 'admin' | 'member' | 'stranger';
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
  /** How many actions the users have taken, pins and deletes included. */
  actions = 0;
  /** Each op of the attacker counts, since it can force a new chat key. A new device counts once for each chat. */
  membershipChanges = 0;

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

  /** Notes that a person is not in a group, so that its texts need not reach her. */
  remove(room: Room, person: Person): void {
    room.members.delete(person);
    for (const text of this.texts) if (text.room === room) text.readers.delete(person);
  }
}
