/** Decides who may start a group again: whose offer of a new group counts in the old one. */
import type { Address, Time } from '../../../model';
import { type GroupState, lastLeave, membershipsOf, type Op, roleOf } from '../group';
import { timeOf } from '../records';
import type { ChatFacts } from './chat-facts';
import type { Posted } from './posted';
import { counts } from './standing';

interface OfferFacts extends ChatFacts {
  readonly group: GroupState;
  readonly ops: readonly Op[];
  /** When the group has lost its last admin; undefined while it has one. */
  readonly withoutAdminSince: Time | undefined;
  isInNetwork(key: Address): boolean;
}

type Offer = Pick<Posted, 'author' | 'hlc'>;

export function isValidOffer(offer: Offer, facts: OfferFacts): boolean {
  const { author, hlc } = offer;
  return (
    counts('notice', { id: '', author, hlc, ts: timeOf(hlc) }, facts) &&
    facts.isInNetwork(author) &&
    (isByAdminInOffice(offer, facts) || isByRemainingMember(offer, facts))
  );
}

/** Whoever has been removed or demoted could backdate an offer, and then leave. */
function isByAdminInOffice({ author, hlc }: Offer, { group, ops, withoutAdminSince }: OfferFacts): boolean {
  if (roleOf(group, author, BigInt(hlc)) !== 'admin') return false;
  if (roleOf(group, author) === 'admin') return true;
  const leave = lastLeave(group, ops, author);
  const isLastToGo = leave !== undefined && withoutAdminSince !== undefined && timeOf(leave.hlc) >= withoutAdminSince;
  return (
    isLastToGo &&
    membershipsOf(group, author).some(({ role, endedBy }) => role === 'admin' && endedBy?.op_id === leave.op_id)
  );
}

/** An earlier offer would let a member wait for the day on which the admin loses a phone. */
function isByRemainingMember({ author, hlc }: Offer, { group, ops, withoutAdminSince }: OfferFacts): boolean {
  return (
    withoutAdminSince !== undefined &&
    timeOf(hlc) >= withoutAdminSince &&
    roleOf(group, author, BigInt(hlc)) !== undefined &&
    (roleOf(group, author) ?? lastLeave(group, ops, author)) !== undefined
  );
}
