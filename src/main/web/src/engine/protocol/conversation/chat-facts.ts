/** What the rules need to know about a chat and its reader. */
import type { Address } from '../../../model';
import { type GroupState, mayRespond as mayRespondIn, mayWrite as mayWriteIn, membershipsOf, roleOf } from '../group';

export interface ChatFacts {
  /** The reader. */
  readonly self: Address;
  /** The other user of a dialog. */
  readonly peer?: Address | undefined;
  /** Absent in a dialog, and while the group's ops are unknown: then nobody is an admin. */
  readonly group?: GroupState | undefined;
  /** Whether the reader has blocked a user. */
  readonly blocked: (user: Address) => boolean;
}

/** A stamp after all others. */
export const NOW = String(2n ** 63n);

const isInDialog = ({ self, peer }: ChatFacts, user: Address): boolean =>
  peer !== undefined && (user === self || user === peer);

/**
 * Whether a user is an admin now, and has been one since a stamp. A former admin could backdate a stamp, and a new
 * admin's earlier deletes must not begin to count.
 */
export const isAdminSince = ({ group }: ChatFacts, user: Address, hlc: string): boolean =>
  group !== undefined &&
  membershipsOf(group, user).some(
    ({ role, from, until }) => role === 'admin' && until === undefined && from <= BigInt(hlc),
  );

/** Whether a user is a member now, or was one at a stamp if that is given. */
export const isMember = (facts: ChatFacts, user: Address, hlc?: string): boolean =>
  facts.group
    ? roleOf(facts.group, user, hlc === undefined ? undefined : BigInt(hlc)) !== undefined
    : isInDialog(facts, user);

/** Whether a user may write now, or might at a stamp. */
export const mayWrite = (facts: ChatFacts, user: Address, hlc: string): boolean =>
  facts.group ? mayWriteIn(facts.group, user, hlc) : facts.peer === undefined || isInDialog(facts, user);

/** Whether a user may react now, or might at a stamp. */
export const mayRespond = (facts: ChatFacts, user: Address, hlc: string): boolean =>
  facts.group ? mayRespondIn(facts.group, user, hlc) : mayWrite(facts, user, hlc);

/** Whether a message is undecrypted because it was written while the reader was no member, and not for later ones. */
export const isForOthers = (facts: ChatFacts, message: { hlc: string; closed?: unknown; shared?: unknown }): boolean =>
  Boolean(message.closed) &&
  facts.group !== undefined &&
  !(message.shared && facts.group.history) &&
  !isMember(facts, facts.self, message.hlc);

/** Blocking hides what a user writes in groups. A dialog keeps what it has. */
export const isHidden = (facts: ChatFacts, user: Address): boolean => facts.peer === undefined && facts.blocked(user);
