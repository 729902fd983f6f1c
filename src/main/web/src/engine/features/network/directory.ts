/**
 * An in-memory directory of a private network's members. Signature checks are slow, so its names are unverified, and
 * serve only for searching and sorting. Callers must verify a name before displaying it.
 */
import { fold } from '../../../fold';
import type { Address } from '../../../model';
import { unbase64 } from '../../base/bytes';
import { required } from '../../base/errors';
import { pacer } from '../../base/pace';
import { nameOf, parseIdentity } from '../../protocol/identity';
import { skeleton } from '../../protocol/names';
import type { WireIdentity } from '../../protocol/wire';
import { listedPeople, type NetworkState, type WireColleague } from '../../sync/network';
import type { Session } from '../../sync/session';

/** The most identities that a node returns for one request. */
const BATCH = 256;
const NAMES_FRESH_MS = 600_000;

export interface Name {
  readonly identity: WireIdentity;
  /** The normalized name, for sorting and searching. */
  readonly folded: string;
  readonly skeleton: string;
}

export interface Listing {
  /** The members, excluding the root key. */
  readonly members: readonly WireColleague[];
  readonly names: ReadonlyMap<Address, Name>;
}

const directories = new WeakMap<Session, Directory>();

export interface DirectoryParts {
  readonly session: Session;
  readonly network: NetworkState;
}

export class Directory {
  private listing: Promise<Listing> | undefined;
  /** When the listing was complete; undefined while it is being fetched. */
  private listed: number | undefined;
  private pages = 0;
  private names = new Map<Address, Name>();
  private named = 0;

  private constructor(private readonly parts: DirectoryParts) {}

  static of(parts: DirectoryParts): Directory {
    if (!directories.has(parts.session)) directories.set(parts.session, new Directory(parts));
    return required(directories.get(parts.session), 'directory');
  }

  /** Returns the cached members and names. `maxAge` gives the cache lifetime for the listing's number of pages. */
  list(maxAge: (pages: number) => number): Promise<Listing> {
    if (this.listed !== undefined && Math.abs(this.parts.session.env.now() - this.listed) >= maxAge(this.pages))
      this.forget();
    if (this.listing) return this.listing;
    const listing = this.fetch();
    listing.then(
      () => this.listing === listing && (this.listed = this.parts.session.env.now()),
      () => this.listing === listing && this.forget(),
    );
    return (this.listing = listing);
  }

  /** Whether another member has this name or a lookalike. The user's current name is never taken. */
  async isNameTaken(name: string): Promise<boolean> {
    const [{ members, names }, wanted] = [await this.list(() => 0), skeleton(name)];
    const holders = members.map(({ address }) => address).filter(one => names.get(one)?.skeleton === wanted);
    return wanted !== '' && holders.length > 0 && !holders.includes(this.parts.session.self);
  }

  /** Invalidates the cached listing. */
  forget(): void {
    this.listing = this.listed = undefined;
  }

  /** Fetches all members from the node. */
  async members(): Promise<WireColleague[]> {
    const { roster } = this.parts.network;
    const all: WireColleague[] = [];
    if (!roster) return all;
    this.pages = 0;
    for await (const page of listedPeople(this.parts.session, roster.id)) {
      all.push(...page.filter(({ address }) => address !== roster.root));
      this.pages++;
    }
    return all;
  }

  /** Filters out the people whom the user cannot remove: the user, senior admins and non-members. */
  async removable(people: readonly Address[]): Promise<WireColleague[]> {
    const members = await this.members();
    const own = members.find(({ address }) => address === this.parts.session.self);
    const wanted = new Set(people);
    return members.filter(one => wanted.has(one.address) && (one.rank ?? Infinity) > (own?.rank ?? -1) && one !== own);
  }

  private async fetch(): Promise<Listing> {
    const members = await this.members();
    // Always refetch the names if they fit into one request.
    if (members.length <= BATCH || Math.abs(this.parts.session.env.now() - this.named) > NAMES_FRESH_MS) {
      this.names = new Map();
      this.named = this.parts.session.env.now();
    }
    const { names } = this;
    const missing = members.map(({ address }) => address).filter(address => !names.has(address));
    const pause = pacer(this.parts.session.env);
    for (let from = 0; from < missing.length; from += BATCH) {
      const addresses = missing.slice(from, from + BATCH);
      const answer = await this.parts.session.api.post<{ identities: WireIdentity[] }>('/identities', { addresses });
      for (const identity of answer.identities.slice(0, BATCH)) {
        const name = nameOf(parseIdentity(unbase64(identity.blob)));
        names.set(identity.address, { identity, folded: fold(name), skeleton: skeleton(name) });
        await pause();
      }
    }
    return { members, names };
  }
}
