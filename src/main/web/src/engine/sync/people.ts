/** This device's knowledge of other users. It trusts only what they signed, never the node's claims. */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { Address, Person, Time } from '../../model';
import { equal, Malformed, unbase64 } from '../base/bytes';
import { Cache } from '../base/cache';
import { MAX_CORRECTION_MS } from '../base/corrected-clock';
import { chunks } from '../base/lists';
import { keepValid } from '../base/pace';
import { computedFor } from '../base/signals';
import { DAY } from '../base/time';
import { type Identity, isBot, keyOf, nameOf, parseIdentity, pictureOf } from '../protocol/identity';
import { isMisleading } from '../protocol/names';
import { pictureUrl } from '../protocol/profile-picture';
import { identityDigest, isNewerIdentity } from '../protocol/records';
import { checkIdentity, isAhead, isBase64, type WireIdentity } from '../protocol/wire';
import type { Person as Known } from '../store/documents';
import { isBlocked } from '../store/persons';
import { NameMarks, withNameHistory } from './name-marks';
import { hasCode } from './node/api';
import type { Session } from './session';

/** The cache lifetime of a stranger's identity, which no event updates. */
export const FRESH_MS = 60_000;
const WITHOUT_KEY_MS = 10_000;
/** The most identities that a node returns for one request. */
const BATCH = 256;

const identities = new Cache<string, Identity | null>(10_000);

export const identityOf = (person: Pick<Known, 'blob'> | undefined): Identity | undefined =>
  person && (identities.of(person.blob, () => parseIdentity(unbase64(person.blob)) ?? null) ?? undefined);

const UNKNOWN: Omit<Known, 'address'> = { blob: '', ts: 0, asked: 0 };

export const newPerson = (address: Address): Known => ({ ...UNKNOWN, address });

type Version = Pick<WireIdentity, 'blob' | 'ts'>;

const isSame = (one: Version, other: Version): boolean => one.ts === other.ts && one.blob === other.blob;

/** An identity of the future is better than none. But it neither replaces a sound one, nor blocks its successor. */
function supersedes(identity: Version, known: Omit<Known, 'address'>, now: Time): boolean {
  const isNewer = isNewerIdentity(identity, known);
  if (isAhead(identity, now)) return isNewer && (known.ts === 0 || known.isProvisional === true);
  const maySucceed = identity.ts < known.ts && identity.ts >= known.ts - MAX_CORRECTION_MS;
  return isNewer || (maySucceed && known.isProvisional === true);
}

/** Updates a person with a fetched and verified identity, or with its absence. */
export function withIdentity(old: Known, identity: Version | undefined, now: Time): Known {
  const asked = now;
  if (!identity) return { ...old, asked };
  const isProvisional = isAhead(identity, now) || undefined;
  // A node moves the corrected clock, so a sound identity never becomes provisional.
  if (isSame(identity, old)) return { ...old, asked, isProvisional: old.isProvisional && isProvisional };
  // An identity of the future that is not used yet must be fetched again.
  if (!supersedes(identity, old, now)) return isProvisional ? old : { ...old, asked };
  const parsed = parseIdentity(unbase64(identity.blob));
  const formerKey = keyOf(identityOf(old));
  const isKeyReplaced = formerKey && !equal(formerKey, keyOf(parsed) ?? new Uint8Array());
  return {
    ...withNameHistory(old, nameOf(identityOf(old)), nameOf(parsed), identity.ts, now),
    blob: identity.blob,
    ts: identity.ts,
    isProvisional,
    asked,
    ...(isKeyReplaced && { keyChanged: now }),
  };
}

export class People {
  /** The view model of a person. It keeps its object identity while it is unchanged. */
  readonly at: (address: Address) => ReadonlySignal<Person> = computedFor((address, old) => {
    const person = this.showAsCurrent(address);
    return old && JSON.stringify(person) === JSON.stringify(old) ? old : person;
  });

  /** The downloads in progress, with the people that each asks for. */
  private readonly downloads = new Map<Promise<void>, ReadonlySet<Address>>();

  private readonly nickname = computedFor(address => this.session.store.tables.person.get(address)?.nickname);
  private readonly chosenName = computedFor(
    address => this.nickname(address).value ?? nameOf(this.identity(address).value),
  );
  private readonly shownName = computedFor(address => {
    const name = this.chosenName(address).value;
    return !this.nickname(address).value && isMisleading(name) ? '' : name;
  });

  private readonly identity = computedFor(address => identityOf(this.session.store.tables.person.get(address)));
  private readonly chosenPicture = computedFor(address => pictureUrl(pictureOf(this.identity(address).value)));
  /**
   * The profile picture to show. Those of strangers and blocked people are hidden, since they can offend or attack a
   * decoder. Admins see those of people who request to join.
   */
  private readonly shownPicture = computedFor(address => {
    if (!pictureOf(this.identity(address).value)) return undefined;
    if (this.isPurged(address)) return undefined;
    const isKnown = this.isColleague(address) || address === this.session.self || this.isContact(address);
    return !this.isBlocked(address) && (isKnown || this.isApplicant(address))
      ? this.chosenPicture(address).value
      : undefined;
  });

  private readonly rosterId = computed(() => this.session.store.tables.network.get('current')?.roster?.id);

  private readonly roster = computed(() => {
    const members = this.rosterId.value && this.session.store.tables.members.get(this.rosterId.value);
    return members ? new Set(members) : undefined;
  });

  /** Whether a user is in the roster; undefined outside a private network, and until the members are known. */
  private readonly isInRoster = computedFor(address => this.roster.value?.has(address));

  private readonly isOutside = computedFor(
    address => this.isInRoster(address).value === false || this.session.store.tables.person.get(address)?.out === true,
  );

  private readonly marks: NameMarks;

  /** @param isContact must be reactive */
  constructor(
    private readonly session: Session,
    private readonly isContact: (address: Address) => boolean,
  ) {
    this.marks = new NameMarks(session, {
      chosenName: address => this.chosenName(address).value,
      profileName: address => nameOf(this.identity(address).value),
      isApplicant: address => this.isApplicant(address),
      isOutside: address => this.isOutside(address).value,
    });
  }

  /** Whether a purge covers the identity that this device has of a key. */
  private isPurged(address: Address): boolean {
    const { purges, tables } = this.session.store;
    return purges.value.ofAuthor(address, tables.person.get(address)?.ts ?? 0).length > 0;
  }

  private isApplicant(address: Address): boolean {
    return this.session.store.tables.network.get('current')?.roster?.waiting?.includes(address) === true;
  }

  /** Builds a key's view model with the name and picture that its person has today. */
  private showAsCurrent(address: Address): Person {
    const person = this.show(address);
    if (person.outside && !person.isMe && this.isPurged(address))
      return { ...person, name: '', profileName: undefined, nameMark: undefined, deleted: true };
    const current = person.replaced ? this.session.store.personMap.value.currentKey(address) : address;
    if (current === address) return person;
    const { name, profileName, nameMark, picture } = this.show(current);
    const keepsName = !name || (person.profileName !== undefined && profileName === undefined);
    return { ...person, current, picture, ...(!keepsName && { name, profileName, nameMark }) };
  }

  /** Builds one key's view model. A blocked person's name is hidden, except in the list of blocked people. */
  show(address: Address, evenIfBlocked = false): Person {
    const known = this.session.store.tables.person.at(address).value;
    const blocked = this.isBlocked(address);
    const name = blocked && !evenIfBlocked ? '' : this.shownName(address).value;
    const nameMark = name && this.marks.of(address).value;
    const picture = this.shownPicture(address).value;
    return {
      address,
      name,
      ...(name && known?.nickname && { profileName: this.profileName(address) }),
      ...(picture && { picture }),
      ...(nameMark && { nameMark }),
      ...(known?.admin && { admin: true }),
      ...(isBot(this.identity(address).value) && { bot: true }),
      // A replaced signing or encryption key ends the verified mark, since the account may be compromised.
      ...(known?.checked &&
        known.checked >= (known.keyChanged ?? 0) &&
        !known.succession && { verified: known.checked }),
      ...(known?.succession && { replaced: true }),
      ...(blocked && { blocked: true }),
      ...(address === this.session.self && { isMe: true }),
      ...(this.isOutside(address).value && { outside: true }),
    };
  }

  private profileName(address: Address): string {
    const name = nameOf(this.identity(address).value);
    return isMisleading(name) ? '' : name;
  }

  /** Whether somebody is in the user's private network. It is reactive. */
  isColleague(address: Address): boolean {
    return this.isInRoster(address).value === true;
  }

  /** Whether the user has blocked any key of a person. It is reactive. */
  isBlocked(address: Address): boolean {
    return isBlocked(this.session, address);
  }

  /** Stores an identity from a node, if its user signed it and it supersedes the known one. */
  async learn(identity: WireIdentity): Promise<void> {
    checkIdentity(identity, this.session.env.now());
    await this.change(identity.address, old => withIdentity(old, identity, this.session.env.now()));
  }

  /**
   * Like `learn`, for many. It skips invalid identities, and does not verify those that are known.
   * @param areFresh false if they may have been fetched minutes ago
   */
  async learnAll(identities: readonly WireIdentity[], areFresh = false): Promise<void> {
    const { person } = this.session.store.tables;
    const incoming = identities.filter(one => {
      const known = person.at(one.address).peek() ?? UNKNOWN;
      return isBase64(one.blob) && (known.isProvisional ?? isNewerIdentity(one, known));
    });
    const valid = await keepValid(this.session.env, incoming, one => checkIdentity(one, this.session.env.now()));
    // Sort by time, so that the newest version of an identity is stored last.
    valid.sort((a, b) => a.ts - b.ts);
    const edit = (one: WireIdentity) => (old: Known | undefined) => ({
      ...withIdentity(old ?? { ...UNKNOWN, address: one.address }, one, this.session.env.now()),
      ...(!areFresh && { asked: old?.asked ?? 0 }),
    });
    if (valid.length > 0) await person.changeAll(new Map(valid.map(one => [one.address, edit(one)])));
  }

  change(address: Address, edit: (old: Known) => Known): Promise<Known | undefined> {
    return this.session.store.tables.person.change(address, old => edit(old ?? { ...UNKNOWN, address }));
  }

  /**
   * Whether a person was fetched within `maxAge`. People without a key are fetched sooner: they may get one at any
   * moment.
   */
  private isFresh(address: Address, maxAge: number): boolean {
    const known = this.session.store.tables.person.at(address).peek();
    const patience = keyOf(identityOf(known)) ? maxAge : Math.min(maxAge, WITHOUT_KEY_MS);
    return known !== undefined && Math.abs(this.session.env.now() - known.asked) < patience;
  }

  /**
   * Fetches the people who are not fresh, in few requests. If an identity is invalid, it fails after storing the
   * others.
   */
  async askAll(addresses: readonly Address[], maxAge = DAY): Promise<void> {
    const stale = (): Address[] => [...new Set(addresses)].filter(address => !this.isFresh(address, maxAge));
    const inFlight = maxAge > 0 ? this.downloadsOf(stale()) : [];
    if (inFlight.length > 0) await Promise.allSettled(inFlight);
    const wanted = stale();
    const download = this.fetchAll(wanted);
    this.downloads.set(download, new Set(wanted));
    await download.finally(() => this.downloads.delete(download));
  }

  /** Returns the in-flight downloads for these people. Awaiting them avoids duplicate downloads and verification. */
  private downloadsOf(addresses: readonly Address[]): Promise<void>[] {
    return [...this.downloads].flatMap(([download, wanted]) =>
      addresses.some(one => wanted.has(one)) ? download : [],
    );
  }

  private async fetchAll(addresses: readonly Address[]): Promise<void> {
    let valid = true;
    for (const batch of chunks(addresses, BATCH)) valid = (await this.fetchBatch(batch)) && valid;
    if (!valid) throw new Malformed('an invalid identity');
  }

  /** Fetches the authors of new messages, unless events keep them up to date. */
  async meet(authors: readonly Address[]): Promise<void> {
    const getsEvents = (one: Address): boolean => this.isColleague(one) || this.isContact(one);
    await this.askAll(
      authors.filter(one => !this.isFresh(one, getsEvents(one) ? DAY : FRESH_MS)),
      0,
    );
  }

  /** Fetches the newest identities in one round trip, and stores only those that have changed and are valid. */
  async refresh(addresses: readonly Address[]): Promise<void> {
    await Promise.allSettled(this.downloadsOf(addresses));
    await Promise.all(chunks(addresses, BATCH).map(async batch => this.learnAll(await this.fetchNewer(batch), true)));
  }

  /** Returns, unverified, the identities that differ from those on this device. */
  private async fetchNewer(addresses: readonly Address[]): Promise<WireIdentity[]> {
    const { person } = this.session.store.tables;
    const asked = addresses.map(address => person.at(address).peek() ?? { ...UNKNOWN, address });
    // The node would leave out the successor of a provisional identity, which may look older.
    const isSettled = (one: Known): boolean => one.ts > 0 && !one.isProvisional;
    const body = {
      addresses: asked.filter(one => !isSettled(one)).map(({ address }) => address),
      known: asked.filter(isSettled).map(one => ({ address: one.address, ts: one.ts, digest: identityDigest(one) })),
    };
    const { identities: all } = await this.session.api.post<{ identities: WireIdentity[] }>('/identities', body);
    if (!all.every(({ address }) => addresses.includes(address))) throw new Malformed('the identity of somebody else');
    return all;
  }

  /** Fetches and stores a batch of identities. Returns whether all were valid. */
  private async fetchBatch(addresses: readonly Address[]): Promise<boolean> {
    const { person } = this.session.store.tables;
    const served = new Map((await this.fetchNewer(addresses)).map(identity => [identity.address, identity]));
    const valid = await keepValid(this.session.env, addresses, address => {
      const identity = served.get(address);
      if (identity) checkIdentity(identity, this.session.env.now());
    });
    await person.changeAll(
      new Map(
        valid.map(address => [
          address,
          old => withIdentity(old ?? { ...UNKNOWN, address }, served.get(address), this.session.env.now()),
        ]),
      ),
    );
    return valid.length === addresses.length;
  }

  /** Returns a person, fetched again unless fresh. */
  async ask(address: Address, maxAge = DAY): Promise<Known | undefined> {
    if (!this.isFresh(address, maxAge)) await this.fetch(address);
    return this.session.store.tables.person.at(address).peek();
  }

  /** Fetches and learns an identity. Returns what the node has, which may be older than what this device knows. */
  async fetch(address: Address): Promise<WireIdentity | undefined> {
    try {
      const identity = await this.session.api.get<WireIdentity>(`/identity/${address}`);
      if (identity.address !== address) throw new Malformed('the identity of somebody else');
      await this.learn(identity);
      return identity;
    } catch (e) {
      if (!hasCode(e, 'not_found')) throw e;
      await this.change(address, old => ({ ...old, asked: this.session.env.now() }));
      return undefined;
    }
  }
}
