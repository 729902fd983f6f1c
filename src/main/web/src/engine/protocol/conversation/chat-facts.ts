/** The inputs of the conversation rules: the chat's membership and the local user. */
import type { Address, Time } from '../../../model';
import { type GroupState, mayRespond as mayRespondIn, mayWrite as mayWriteIn, membershipsOf, roleOf } from '../group';
import { laterHlc } from '../records';
import type { PersonMap } from '../rules/person-map';
import type { Purgeable, ReceivedPurge } from '../rules/purges';
import { bySignedTime, type Posted } from './posted';

export interface ChatFacts {
  /** The local user. */
  readonly self: Address;
  /** The other user of a dialog. */
  readonly peer: Address | undefined;
  /** The group's state. Undefined in a dialog, and while the ops are unknown: then nobody is an admin. */
  readonly group: GroupState | undefined;
  /** Undefined in a dialog, over which the network's admins have no power. */
  readonly roster: RosterFacts | undefined;
  /** Whether a key is the user's, or was. */
  readonly isMine: (key: Address) => boolean;
  /** Whether the user has blocked any key of a person. */
  readonly isBlocked: (key: Address) => boolean;
  /** Since when a retired key of a private network can no longer write, as far as this device knows. */
  readonly retiredSince: (key: Address) => Time | undefined;
}

interface RosterFacts {
  readonly people: PersonMap;
  /** Whether a key's owner has left the network, although a closed group may still list the key. */
  hasDeparted(key: Address): boolean;
  /** Whether the group is a listed one of this network, whose verified roster has never admitted a key. */
  isStranger(key: Address): boolean;
  /** Whether a key was an admin of the network at an HLC timestamp. */
  wasAdmin(key: Address, hlc: string): boolean;
  purgesOf(message: Purgeable): readonly Pick<ReceivedPurge, 'id' | 'by' | 'until' | 'receivedAt'>[];
}

/** Returns the current key of the person who has or had a key. */
export const personOf = ({ roster }: ChatFacts, key: Address): Address => roster?.people.currentKey(key) ?? key;

export const isPurged = ({ roster }: ChatFacts, message: Purgeable): boolean =>
  roster !== undefined && roster.purgesOf(message).length > 0;

/** Whether a person's change replaces another one. The newer key wins at any time, since a thief may have the older one. */
export function supersedes({ roster }: ChatFacts, change: Posted, other: Posted | undefined): boolean {
  if (!other) return true;
  const ageOf = ({ author }: Posted): number => roster?.people.chain(author).length ?? 1;
  return (ageOf(other) - ageOf(change) || bySignedTime(change, other)) > 0;
}

/** An HLC timestamp greater than all real ones. */
export const NOW = String(2n ** 63n);

const isInDialog = ({ self, peer }: ChatFacts, user: Address): boolean =>
  peer !== undefined && (user === self || user === peer);

/**
 * Whether a change of a text is by somebody who was an admin then. It stays in force when the role ends. Backdating it
 * to before the text gains nothing, so a former admin has no power over what was written after his term.
 */
export const isByAdmin = (
  { group }: ChatFacts,
  { author, hlc }: Pick<Posted, 'author' | 'hlc'>,
  text: Pick<Posted, 'hlc'>,
): boolean => group !== undefined && roleOf(group, author, BigInt(laterHlc(hlc, text.hlc))) === 'admin';

/** Whether a user has been an admin from an HLC timestamp until now. */
export const isAdminSince = ({ group }: ChatFacts, user: Address, hlc: string): boolean =>
  group !== undefined &&
  membershipsOf(group, user).some(
    ({ role, from, until }) => role === 'admin' && until === undefined && from <= BigInt(hlc),
  );

/** Whether a user is a member now, or was one at the given HLC timestamp. */
export const isMember = (facts: ChatFacts, user: Address, hlc?: string): boolean =>
  facts.group
    ? roleOf(facts.group, user, hlc === undefined ? undefined : BigInt(hlc)) !== undefined
    : isInDialog(facts, user);

/** Whether a user may post now, or was allowed to at an HLC timestamp. */
export const mayWrite = (facts: ChatFacts, user: Address, hlc: string): boolean =>
  facts.group ? mayWriteIn(facts.group, user, hlc) : facts.peer === undefined || isInDialog(facts, user);

/** Whether a user may react now, or was allowed to at an HLC timestamp. */
export const mayRespond = (facts: ChatFacts, user: Address, hlc: string): boolean =>
  facts.group ? mayRespondIn(facts.group, user, hlc) : mayWrite(facts, user, hlc);

/**
 * Whether a message is undecryptable by design: it was sent while the user was not a member, and its key is not shared.
 */
export const isForOthers = (facts: ChatFacts, message: { hlc: string; closed?: unknown; shared?: unknown }): boolean =>
  Boolean(message.closed) &&
  facts.group !== undefined &&
  !(message.shared && facts.group.history) &&
  !isMember(facts, facts.self, message.hlc);

type Authored = Pick<Posted, 'author' | 'hlc'>;

/**
 * Whether an amendment is by the text's author, or by somebody who was an admin then. It stays in force after its author
 * has left, or was blocked or purged, since the group has relied on it.
 */
export function mayAmend(facts: ChatFacts, change: Authored, text: Authored): boolean {
  if (personOf(facts, change.author) !== personOf(facts, text.author)) return isByAdmin(facts, change, text);
  return mayWrite(facts, change.author, laterHlc(change.hlc, text.hlc));
}
