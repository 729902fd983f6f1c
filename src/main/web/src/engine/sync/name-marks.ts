/** Tracks since when people have their names, and marks those whose names look alike. */
import { computed } from '@preact/signals';
import type { Address, Time } from '../../model';
import { required } from '../base/errors';
import { append } from '../base/lists';
import { computedFor } from '../base/signals';
import { DAY } from '../base/time';
import { marksOf, type NameClaim } from '../protocol/name-conflicts';
import { skeleton } from '../protocol/names';
import type { Person as Known } from '../store/documents';
import type { Session } from './session';

const MAX_FORMER_NAMES = 8;
/** How long a lost account keeps its name: the lifetime of the link that replaces it. */
const REPLACEMENT_MS = 7 * DAY;

/** Records the name in a person's new identity, which was signed at `ts`. */
export function withNameHistory(old: Known, former: string, name: string, ts: Time, now: Time): Known {
  if (!former) return { ...old, named: { seen: now, notBefore: old.named?.seen ?? 0 } };
  if (name === former) return old;
  const history = required(old.named, 'name history');
  // The signed time can be backdated, but not the times at which this device still saw the former name.
  const until = Math.min(now, Math.max(ts, old.asked, history.seen));
  const all = [...(old.formerNames ?? []), { name: former, until }];
  return {
    ...old,
    named: skeleton(name) === skeleton(former) ? history : { seen: now, notBefore: until },
    // The first name stays, so that many renames cannot hide it.
    formerNames: [...all.slice(0, 1), ...all.slice(1).slice(1 - MAX_FORMER_NAMES)],
  };
}

/** All functions must be reactive. */
interface NamedPeople {
  /** The nickname, or else the profile name. */
  chosenName(address: Address): string;
  profileName(address: Address): string;
  isApplicant(address: Address): boolean;
  isOutside(address: Address): boolean;
}

export class NameMarks {
  private readonly skeleton = computedFor(address => skeleton(this.people.chosenName(address)));
  private readonly profileSkeleton = computedFor(address => skeleton(this.people.profileName(address)));

  /** The marks of people whose names look alike, by the name's skeleton. A nickname does not free the profile name. */
  private readonly marks = computed(() => {
    const bySkeleton = new Map<string, Address[]>();
    for (const address of this.session.store.tables.person.ids.value) {
      const names = new Set([this.skeleton(address).value, this.profileSkeleton(address).value]);
      for (const name of names) if (name) append(bySkeleton, name, address);
    }
    const conflicts = [...bySkeleton].filter(([, keys]) => keys.length > 1);
    return new Map(conflicts.map(([name, keys]) => [name, marksOf(keys.map(key => this.claimOf(key, name)))]));
  });

  /** The end of a key's chain of successors. */
  private readonly newestKey = computedFor(address => this.session.store.personMap.value.currentKey(address));

  readonly of = computedFor(address => {
    const marks = this.marks.value.get(this.skeleton(address).value);
    return marks?.get(address) ?? marks?.get(this.newestKey(address).value);
  });

  constructor(
    private readonly session: Session,
    private readonly people: NamedPeople,
  ) {}

  private standingOf(key: Address): NameClaim['standing'] {
    if (this.people.isApplicant(key)) return 'applicant';
    const { succession } = this.session.store.tables.person.getRequired(key);
    const awaitsReplacement =
      succession && !succession.next && this.session.env.now() - succession.time < REPLACEMENT_MS;
    return awaitsReplacement || !this.people.isOutside(key) ? 'member' : 'former';
  }

  private claimOf(key: Address, name: string): NameClaim {
    const known = this.session.store.tables.person.getRequired(key);
    const hasKeptName = (later: Address): boolean => {
      const { named, formerNames } = this.session.store.tables.person.getRequired(later);
      // A new key may publish its identity before its first name, as a bot does.
      const wasRenamed = !!named?.notBefore && formerNames !== undefined;
      return !wasRenamed && [this.profileSkeleton, this.skeleton].some(of => of(later).value === name);
    };
    const successors = this.session.store.personMap.value.chain(key).slice(1);
    // Otherwise a retired key could reserve a name for its successor.
    const person = successors.every(hasKeptName) ? this.newestKey(key).value : key;
    const standing = this.standingOf(person);
    // A nickname says nothing about who had a name first.
    if (name !== this.profileSkeleton(key).value) return { person, standing, seen: Number.MAX_VALUE, notBefore: 0 };
    const { seen, notBefore } = required(known.named, 'name history');
    return { person, standing, seen, notBefore: Math.max(notBefore, known.joined ?? 0) };
  }
}
