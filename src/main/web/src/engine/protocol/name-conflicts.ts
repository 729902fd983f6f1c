/**
 * Decides whom to mark when names look alike. Signed times can be backdated, so a name belongs to a person only if
 * this device saw it there at a time when the others cannot have had it.
 */
import type { Address, NameMark, Time } from '../../model';

export interface NameHistory {
  /** When this device first saw the key under its name. */
  readonly seen: Time;
  /** The key took its name no earlier than this; 0 if that is unknown. */
  readonly notBefore: Time;
}

export interface NameClaim extends NameHistory {
  /** The newest key of the person who uses the name. */
  readonly person: Address;
  readonly standing: 'member' | 'applicant' | 'former';
}

const precedes = (first: NameHistory, second: NameHistory): boolean =>
  first.seen <= second.notBefore && first.seen < second.seen;

/** Returns the marks of the people who claim one name. Only a member's claim counts against others. */
export function marksOf(claims: readonly NameClaim[]): Map<Address, NameMark> {
  const byPerson = new Map<Address, NameClaim>();
  for (const claim of claims) {
    const other = byPerson.get(claim.person) ?? claim;
    const [seen, notBefore] = [Math.min(claim.seen, other.seen), Math.min(claim.notBefore, other.notBefore)];
    byPerson.set(claim.person, { ...claim, seen, notBefore });
  }
  const marks = new Map<Address, NameMark>();
  if (byPerson.size < 2) return marks;
  const members = [...byPerson.values()].filter(({ standing }) => standing === 'member');
  const [first] = members.sort((a, b) => a.seen - b.seen);
  const isLate = (claim: NameClaim): boolean => first !== undefined && precedes(first, claim);
  const owners = members.filter(claim => !isLate(claim));
  for (const [person, claim] of byPerson) {
    if (isLate(claim)) marks.set(person, 'taken');
    else if (claim.standing === 'former') marks.set(person, 'former');
    else if (claim.standing === 'applicant' || owners.length > 1) marks.set(person, 'shared');
  }
  return marks;
}
