/** Finds the people of a private network. */
import { fold } from '../../../fold';
import type { Address } from '../../../model';
import type { Colleague, ColleagueQuery, Colleagues, LeaveOptions, LeavePreview } from '../../../network';
import { reportIfUnexpected, required } from '../../base/errors';
import { append } from '../../base/lists';
import { isAddress, type WireReading } from '../../protocol/wire';
import type { Chats } from '../../sync/chats';
import type { WireColleague } from '../../sync/network';
import { Directory, type DirectoryParts, type Listing } from './directory';
import { explained } from './invitations';
import { leave, type LeaveParts, previewLeave } from './leave';

/** The cache lifetime of the member list during a search, so that typing does not refetch it. */
const SEARCH_FRESH_MS = 60_000;
/** The cache lifetime of the member list outside a search, per page beyond the first. */
const PAGE_FRESH_MS = 3_000;
/** Limits on the listed people with duplicate names, and on the groups in which their activity is looked up. */
const MAX_NAMESAKES = 50;
const MAX_GROUPS_ASKED = 16;

export interface WireStorage {
  readonly strangers: number;
  readonly authors: readonly { readonly address: Address; readonly bytes: number }[];
  readonly peers: readonly {
    readonly address: Address | null;
    readonly bytes: number;
    readonly stranger_bytes: number;
  }[];
}

/** Caches the stored bytes per author for the lifetime of a member listing. */
const storages = new WeakMap<Listing, Promise<ReadonlyMap<Address, number>>>();

interface ColleagueParts extends DirectoryParts, LeaveParts {
  readonly chats: Chats;
}

export class ColleagueActions implements Pick<Colleagues, 'find' | 'namesakes' | 'previewLeave' | 'leave'> {
  constructor(private readonly parts: ColleagueParts) {}

  find({ text = '', adminsOnly, order = 'name', limit }: ColleagueQuery): ReturnType<Colleagues['find']> {
    return explained(this.parts.session.env, async () => {
      const words = fold(text).split(/\s+/).filter(Boolean);
      const listing = await Directory.of(this.parts).list(pages =>
        words.length > 0 ? SEARCH_FRESH_MS : (pages - 1) * PAGE_FRESH_MS,
      );
      const isAdmin = this.parts.network.roster?.role === 'admin';
      // Storage sizes are optional, unless the list is sorted by them.
      const stored = isAdmin
        ? await this.storage(listing).catch(e =>
            order === 'stored' ? Promise.reject(e) : reportIfUnexpected(this.parts.session.env, e),
          )
        : undefined;
      const nameOf = ({ address }: WireColleague): string => listing.names.get(address)?.folded ?? '';
      const bytesOf = ({ address }: WireColleague): number => stored?.get(address) ?? 0;
      const { compare } = new Intl.Collator();
      const orders: Record<typeof order, (a: WireColleague, b: WireColleague) => number> = {
        name: (a, b) => Number(!nameOf(a)) - Number(!nameOf(b)) || compare(nameOf(a), nameOf(b)),
        joined: (a, b) => b.since_ts - a.since_ts,
        stored: (a, b) => bytesOf(b) - bytesOf(a),
      };
      const matches = (one: WireColleague) => (word: string) =>
        nameOf(one).includes(word) || (word.startsWith('0x') && one.address.startsWith(word));
      const all = listing.members
        .filter(one => (!adminsOnly || one.role === 'admin') && words.every(matches(one)))
        .sort(orders[order]);
      const shown = all.slice(0, limit);
      await this.verify(listing, shown);
      const colleagues = shown.map(one => ({ ...this.show(one), ...(stored && { stored: bytesOf(one) }) }));
      return { colleagues, total: all.length };
    });
  }

  namesakes(): ReturnType<Colleagues['namesakes']> {
    return explained(this.parts.session.env, async () => {
      const listing = await Directory.of(this.parts).list(() => SEARCH_FRESH_MS);
      const bySkeleton = new Map<string, WireColleague[]>();
      for (const one of listing.members) append(bySkeleton, listing.names.get(one.address)?.skeleton ?? '', one);
      const shown = [...bySkeleton]
        .flatMap(([name, alike]) => (name && alike.length > 1 ? alike.sort((a, b) => a.since_ts - b.since_ts) : []))
        .slice(0, MAX_NAMESAKES);
      if (shown.length === 0) return [];
      const [readings] = await Promise.all([this.readingsInListedGroups(), this.verify(listing, shown)]);
      return shown.map(one => {
        const named = required(listing.names.get(one.address), 'name').identity.ts;
        const read = readings.map(all => all.get(one.address)?.ts ?? 0).filter(Number.isSafeInteger);
        return { ...this.show(one), active: Math.max(one.since_ts, named, ...read) };
      });
    });
  }

  /** Fetches read positions as an estimate of people's last activity, which nodes do not record. */
  private readingsInListedGroups(): Promise<ReadonlyMap<Address, WireReading>[]> {
    const { chat } = this.parts.session.store.tables;
    const groups = chat.ids.peek().filter(id => chat.peekRequired(id).listed && chat.peekRequired(id).role);
    return Promise.all(groups.slice(0, MAX_GROUPS_ASKED).map(id => this.parts.chats.fetchReadMarks(id)));
  }

  private storage(listing: Listing): Promise<ReadonlyMap<Address, number>> {
    if (!storages.has(listing)) {
      const asked = this.parts.session.api.get<WireStorage>('/network/storage?limit=10000');
      asked.catch(() => storages.delete(listing));
      storages.set(
        listing,
        asked.then(({ authors }) => new Map(authors.map(({ address, bytes }) => [address, bytes]))),
      );
    }
    return required(storages.get(listing), 'storage');
  }

  private inviterOf({ address, inviter, added_by: author }: WireColleague): Address | undefined {
    const by = inviter ?? author;
    // A successor joins by an invitation of the person's own earlier key.
    if (this.parts.session.store.personMap.peek().chain(by).includes(address)) return undefined;
    return isAddress(by) && by !== this.parts.network.roster?.root ? by : undefined;
  }

  /** Verifies the names that are shown, and for each of them one more that looks alike, so that the conflict is marked. */
  private async verify({ names }: Listing, shown: readonly WireColleague[]): Promise<void> {
    const addresses = new Set(shown.flatMap(one => [one.address, this.inviterOf(one) ?? one.address]));
    const skeletons = new Set([...addresses].map(address => names.get(address)?.skeleton));
    for (const [address, { skeleton }] of names) {
      if (skeleton && !addresses.has(address) && skeletons.delete(skeleton)) addresses.add(address);
    }
    await this.parts.people.learnAll([...addresses].flatMap(address => names.get(address)?.identity ?? []));
  }

  private show(member: WireColleague): Colleague {
    const inviter = this.inviterOf(member);
    return {
      person: this.parts.people.at(member.address).peek(),
      role: member.role,
      since: member.since_ts,
      ...(inviter && { invitedBy: this.parts.people.at(inviter).peek() }),
    };
  }

  previewLeave(): Promise<LeavePreview> {
    return explained(this.parts.session.env, () => previewLeave(this.parts));
  }

  leave(options: LeaveOptions): Promise<void> {
    return explained(this.parts.session.env, () => leave(this.parts, options));
  }
}
