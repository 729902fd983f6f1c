/**
 * Decides whether a record counts, given the standing of its author: blocked, retired, purged, and so on. The checks of
 * roles are with the rules of each kind of record.
 */
import type { Address, Time } from '../../../model';
import { timeOf } from '../records';
import type { Purgeable } from '../rules/purges';
import { type ChatFacts, isPurged } from './chat-facts';

type SignedRecord = Purgeable & { readonly hlc: string };

const CIRCUMSTANCES = {
  /** The reader has blocked a key of the author, and the chat is a group. */
  blockedInGroup: ({ author }, { peer, isBlocked }) => peer === undefined && isBlocked(author),
  /** The reader has blocked a key of the author, and the chat is a dialog, which keeps its messages. */
  blockedInDialog: ({ author }, { peer, isBlocked }) => peer !== undefined && isBlocked(author),
  /** The key is retired by now. Its thief can backdate a record. */
  retired: ({ author }, facts) => facts.retiredSince(author) !== undefined,
  /** The record is dated after the key's retirement, so a thief has signed it. */
  afterRetirement: ({ author, hlc }, facts) => isRetiredAt(facts, author, timeOf(hlc)),
  /** A purge or an account deletion covers the record. */
  purged: (record, facts) => isPurged(facts, record),
  /** The author has left the network, although the group may still list her. */
  departed: ({ author }, { roster }) => roster?.hasDeparted(author) === true,
  /** The group is listed, so that a node can add any key, and the roster has never admitted this one. */
  stranger: ({ author }, { roster }) => roster?.isStranger(author) === true,
} satisfies Record<string, (record: SignedRecord, facts: ChatFacts) => boolean>;

type Circumstance = keyof typeof CIRCUMSTANCES;

export type RecordKind =
  /** A text, also one that is undecryptable or erased. */
  | 'text'
  /** A message other than a text that has a row, such as a dialog's timer. */
  | 'notice'
  | 'edit'
  | 'reaction'
  /** A response that is tallied among the group's members. */
  | 'vote'
  /** A response that is tallied only while its author is in the network, such as an answer to an event. */
  | 'answer'
  | 'amendment'
  | 'delete'
  | 'restore'
  /** A text as the cause of a notification. */
  | 'notification'
  /** A text as the cause of an automatic download. */
  | 'download';

const [COUNTS, IGNORED] = ['counts', 'ignored'] as const;

/** Every cell is required, so a new kind or circumstance does not compile until its rule is decided. */
// prettier-ignore
const POLICY: Record<RecordKind, Record<Circumstance, typeof COUNTS | typeof IGNORED>> = {
  // A purged text leaves a placeholder.
  text:         { blockedInGroup: IGNORED, blockedInDialog: COUNTS,  retired: COUNTS,  afterRetirement: IGNORED, purged: COUNTS,  departed: COUNTS,  stranger: IGNORED },
  notice:       { blockedInGroup: IGNORED, blockedInDialog: COUNTS,  retired: COUNTS,  afterRetirement: IGNORED, purged: IGNORED, departed: COUNTS,  stranger: IGNORED },
  // An edit is by the author of its text, and is hidden with that.
  edit:         { blockedInGroup: COUNTS,  blockedInDialog: COUNTS,  retired: COUNTS,  afterRetirement: IGNORED, purged: COUNTS,  departed: COUNTS,  stranger: IGNORED },
  reaction:     { blockedInGroup: IGNORED, blockedInDialog: COUNTS,  retired: COUNTS,  afterRetirement: IGNORED, purged: IGNORED, departed: COUNTS,  stranger: IGNORED },
  vote:         { blockedInGroup: IGNORED, blockedInDialog: COUNTS,  retired: COUNTS,  afterRetirement: IGNORED, purged: IGNORED, departed: COUNTS,  stranger: IGNORED },
  answer:       { blockedInGroup: IGNORED, blockedInDialog: COUNTS,  retired: COUNTS,  afterRetirement: IGNORED, purged: IGNORED, departed: IGNORED, stranger: IGNORED },
  // The whole group relies on these three.
  amendment:    { blockedInGroup: COUNTS,  blockedInDialog: COUNTS,  retired: COUNTS,  afterRetirement: IGNORED, purged: COUNTS,  departed: COUNTS,  stranger: IGNORED },
  delete:       { blockedInGroup: COUNTS,  blockedInDialog: COUNTS,  retired: COUNTS,  afterRetirement: IGNORED, purged: COUNTS,  departed: COUNTS,  stranger: IGNORED },
  restore:      { blockedInGroup: COUNTS,  blockedInDialog: COUNTS,  retired: COUNTS,  afterRetirement: IGNORED, purged: COUNTS,  departed: COUNTS,  stranger: IGNORED },
  notification: { blockedInGroup: IGNORED, blockedInDialog: IGNORED, retired: IGNORED, afterRetirement: IGNORED, purged: IGNORED, departed: COUNTS,  stranger: IGNORED },
  download:     { blockedInGroup: IGNORED, blockedInDialog: IGNORED, retired: COUNTS,  afterRetirement: IGNORED, purged: IGNORED, departed: COUNTS,  stranger: IGNORED },
};

const ALL = Object.keys(CIRCUMSTANCES) as Circumstance[];

/** Whether a record counts as one of a kind. It reads only the facts that matter for that kind. */
export const counts = (kind: RecordKind, record: SignedRecord, facts: ChatFacts): boolean =>
  ALL.every(circumstance => POLICY[kind][circumstance] === COUNTS || !CIRCUMSTANCES[circumstance](record, facts));

/** Whether a key was retired before a time. */
export const isRetiredAt = ({ retiredSince }: ChatFacts, key: Address, time: Time): boolean =>
  (retiredSince(key) ?? Infinity) < time;
