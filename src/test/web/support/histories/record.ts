/** The oracle's own record of what people did, and of what the nodes have lost. Times are those of the world's clock. */
import type { Address, ChatId, Role, Time } from 'model';
import type { Node } from '../nodes.mjs';
import type { Device } from './device';

export interface Key {
  address: Address;
  recoveryWords: string;
}

/** A key that a person has locked out and replaced. */
export interface FormerKey extends Key {
  readonly retired: Moment;
  readonly replaced: Moment;
}

export interface Person extends Key {
  readonly name: string;
  readonly devices: Device[];
  readonly formerKeys: FormerKey[];
  /** The removal from the network, once an admin or the person has tried it. Nobody comes back from that. */
  removal?: Change;
  /** Set if that removal is the person's own leave, which deletes all her records. */
  accountDeletion?: Delete;
  /** The lock-out of the current key, once the person has tried it. */
  lockOut?: UserAction | undefined;
  replacementLink?: string | undefined;
  /** Whether the person has asked to join, and no verdict has found her approved. */
  isApplicant?: boolean;
  /** An admin's latest attempt to approve her. */
  approval?: UserAction;
  /** Whether the last verdict found the person out of the network. */
  isOut?: boolean;
}

/** Whether a person is in the network, and nobody has tried to change that. */
export const isColleague = ({ removal, lockOut, isApplicant, approval }: Person): boolean =>
  !removal && !lockOut && (!isApplicant || approval?.done !== undefined);

export const keysOf = (person: Person): Key[] => [...person.formerKeys, person];

export const isKeyOf = (person: Person, key: Address): boolean => keysOf(person).some(({ address }) => address === key);

export interface Moment {
  readonly round: number;
  readonly time: Time;
}

/** A node has lost what it had got after `since`. */
export interface Loss extends Moment {
  readonly node: Node;
  readonly since: Moment;
}

/** Something that a user did in a chat. */
export interface UserAction extends Moment {
  readonly device: Device;
  /** The members that the device showed then. */
  readonly shown: ReadonlySet<Person>;
  /** Set if the engine said that it was done. After a refusal or a kill it may have been done all the same. */
  done?: { readonly time: Time; readonly node: Node };
}

/** Somebody comes into a chat, or goes. */
export interface Change extends UserAction {
  readonly person: Person;
  readonly isIn: boolean;
  readonly isBackdated?: boolean;
  /** Set for an admin's lock-out, which puts her new key into a closed group. */
  isHandover?: boolean;
  /** The role that a promotion or demotion gives. */
  readonly role?: Role;
}

/** A new value of something that has one value at a time: the words of a text, a person's reaction or vote, a title. */
export interface Update extends UserAction {
  readonly value: string;
  /** The value that the device showed then. */
  readonly replaces: string;
}

export interface Delete extends UserAction {
  /** Whether an admin of the network has purged the text. */
  readonly isPurge?: boolean;
  /** Set once an admin has tried to undo the purge. */
  undo?: UserAction;
}

/** A user has read a chat to its end. */
export interface Reading extends UserAction {
  readonly room: Room;
  /** The names of the texts that the device showed then. */
  readonly seen: ReadonlySet<string>;
  /** The timestamps of the texts that were waiting for their keys, and of which the user is a recipient. */
  readonly waiting: readonly Time[];
}

/** A user blocks or unblocks a person. */
export interface Block extends UserAction {
  readonly person: Person;
  readonly isBlocked: boolean;
  /** Set once the oracle has lifted all blocks. */
  isOver?: boolean;
}

export interface Search extends UserAction {
  /** The beginning of a word. With a filter, it may be empty. */
  readonly words: string;
  readonly room: Room | undefined;
  readonly author: Person | undefined;
  readonly mentions: boolean;
}

/** A read position that a node has accepted. */
export interface ReadReceipt extends Moment {
  readonly device: Device;
  /** The id of the group, or the address of the other person. */
  readonly chat: string;
  readonly position: Time;
}

export interface Text extends UserAction {
  readonly room: Room;
  /** Its first word, which no other text has. Its edits begin with it too. */
  readonly name: string;
  readonly words: string;
  readonly isPoll: boolean;
  readonly isEvent: boolean;
  readonly replyTo: Text | undefined;
  readonly file: string | undefined;
  /** Whether the device showed a timer for the chat. */
  readonly hadTimer: boolean;
  readonly edits: Update[];
  readonly reactions: Update[];
  readonly votes: Update[];
  readonly deletes: Delete[];
  readonly restores: UserAction[];
  /** Of an event. */
  readonly cancellations: UserAction[];
  readonly titles: Update[];
  readonly answers: Update[];
  readonly pins: (UserAction & { readonly isPinned: boolean })[];
  /** The times that devices show for it. A text that was sent twice has two. */
  readonly timestamps: Set<Time>;
  /** When devices say that it disappears; `Infinity` for never. Absent until a verdict has seen it. */
  disappears?: Time;
  /** Set once a verdict has found it deleted on all devices of the members. */
  wasDeleted?: boolean;
  /** Set once it has expired on the nodes: the devices that showed it then. */
  keptBy?: ReadonlySet<Device>;
}

/** A dialog or a group. */
export interface Room {
  readonly id: ChatId;
  readonly name: string;
  /** The creator of a group, who stays its senior admin and never leaves it. Other admins come and go. */
  readonly admin?: Person;
  readonly hasHistory: boolean;
  readonly isListed?: boolean;
  /** Who was in it when each round began. */
  readonly members: Map<number, ReadonlySet<Person>>;
  readonly changes: Change[];
  readonly titles: Update[];
  /** When somebody first tried to set a timer. */
  timerSince?: Time;
  link?: string;
  /** When the link was created. */
  linkSince?: Time;
}

/** `either`: the record allows both. */
export type MembershipStatus = 'in' | 'out' | 'either';

/** How a node has accepted a message. */
interface Receipt {
  readonly node: Node;
  /** The message's timestamp, corrected for the error of the node's clock. */
  readonly time: Time;
  /** Whether the node has checked that the writer knew its ops. */
  readonly hadConditions: boolean;
}

export class HistoryLog {
  /** A round ends with a verdict. Then all nodes and devices know all that has happened. */
  round = 0;
  readonly people: Person[] = [];
  readonly rooms: Room[] = [];
  readonly texts = new Map<string, Text>();
  readonly losses: Loss[] = [];
  /** The rounds in which a node's clock was wrong by more than a client postdates a change. */
  readonly roundsWithWrongClock = new Set<number>();
  readonly readings: Reading[] = [];
  readonly readReceipts: ReadReceipt[] = [];
  readonly blocks: Block[] = [];
  readonly searches: Search[] = [];
  /** After a clock was put back, many messages of an author have the same time, since the HLC does not go back. */
  private readonly receipts = new Map<string, Receipt[]>();

  /** Notes that a node has taken a message. */
  stamped(author: Person, timestamp: Time, receipt: Receipt): void {
    this.receipts.getOrInsert(`${author.name} ${timestamp}`, []).push(receipt);
  }

  private receiptOf({ device, time }: UserAction, timestamp: Time): Partial<Receipt> {
    const all = this.receipts.get(`${device.person.name} ${timestamp}`) ?? [];
    return all.find(one => one.time >= time) ?? all[0] ?? {};
  }

  wasIn(room: Room, person: Person, round = this.round): boolean {
    return room.members.get(round)?.has(person) ?? false;
  }

  changesOf(room: Room, person: Person, round = this.round): Change[] {
    return room.changes.filter(change => change.person === person && change.round === round);
  }

  /** Whether a node has taken all these changes, one after the other, and still had them at `time`. */
  private wereAt(node: Node | undefined, changes: readonly Change[], time: Time): boolean {
    return (
      changes.every(({ done }) => done && done.node === node && done.time < time) &&
      !this.losses.some(loss => loss.node === node && loss.time >= changes[0]!.time && loss.time <= time)
    );
  }

  /** Whether a node may have lost a change in this round. */
  mayHaveLost({ done }: Change): boolean {
    return this.losses.some(({ round, since }) => round === this.round && since.time <= (done?.time ?? Infinity));
  }

  /** Whether a change is a join that an earlier removal revokes. A node that lacks the removal accepts such a join. */
  private isRevoked(room: Room, join: Change): 'yes' | 'no' | 'maybe' {
    const { person, device, isIn, time } = join;
    if (!isIn || device.person !== person) return 'no';
    const byAdmins = room.changes.filter(one => one.person === person && one.device.person !== person);
    const removals = byAdmins.filter(one => !one.isIn && one.time < time && one.time > (room.linkSince ?? 0));
    const liftsOf = (removal: Change) => byAdmins.filter(one => room.isListed && one.isIn && one.time > removal.time);
    if (removals.some(removal => removal.done && liftsOf(removal).length === 0)) return 'yes';
    return removals.every(removal => liftsOf(removal).some(add => add.done && !add.isBackdated)) ? 'no' : 'maybe';
  }

  /** Whether a person must be in a chat when this round ends. Of changes at two nodes, either may win. */
  outcome(room: Room, person: Person): MembershipStatus {
    const changes = this.changesOf(room, person).filter(change => this.isRevoked(room, change) !== 'yes');
    const last = changes.at(-1);
    if (!last) return this.wasIn(room, person) ? 'in' : 'out';
    if (this.isRevoked(room, last) === 'maybe') return 'either';
    const isSure = last.done && (changes.length === 1 || this.wereAt(last.done.node, changes, last.done.time + 1));
    return isSure ? (last.isIn ? 'in' : 'out') : 'either';
  }

  /**
   * Whether the writer of a message has counted a person as a reader. She knows of a change if her device showed it, or
   * if the node that took the message had it, since that node refuses a message for other readers.
   */
  membership(room: Room, person: Person, action: UserAction, timestamps: Iterable<Time> = []): MembershipStatus {
    const all = new Set([...timestamps].map(timestamp => this.membershipAt(room, person, action, timestamp)));
    if (all.size === 0) return this.membershipAt(room, person, action, Infinity);
    return all.size === 1 ? [...all][0]! : 'either';
  }

  private membershipAt(room: Room, person: Person, action: UserAction, timestamp: Time): MembershipStatus {
    const wasIn = this.wasIn(room, person, action.round);
    const isShown = action.shown.has(person);
    const { node, time = timestamp, hadConditions } = this.receiptOf(action, timestamp);
    const changes = this.changesOf(room, person, action.round).filter(change => change.time <= time);
    const last = changes.at(-1);
    if (!last) {
      // A new device knows only what its node has.
      const isMisled = action.device.round === action.round && this.losses.some(({ round }) => round === action.round);
      return isMisled && isShown !== wasIn ? 'either' : wasIn ? 'in' : 'out';
    }
    if (this.isRevoked(room, last) !== 'no') return 'either';
    const wasSeen = changes.length === 1 && last.time < action.time && isShown === last.isIn && isShown !== wasIn;
    if (!wasSeen && !(hadConditions && this.wereAt(node, changes, time))) return 'either';
    return last.isIn ? 'in' : 'out';
  }

  /** Whether all nodes may have lost a message. Until its round has ended, only the node that took it surely has it. */
  mayBeLost(action: UserAction, nodes: readonly Node[], timestamps: Iterable<Time> = []): boolean {
    const losses = this.losses.filter(({ time }) => time >= action.time);
    const first = Math.min(...timestamps);
    const { node: took, time = first } = this.receiptOf(action, first);
    const atOnce = losses.some(
      ({ node, since, round }) => round === action.round && (took ?? node) === node && since.time <= time,
    );
    return atOnce || nodes.every(node => losses.some(loss => loss.node === node && loss.since.round <= action.round));
  }
}
