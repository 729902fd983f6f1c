/** Finds out which people are not in the private network. It is the node's word, and no event tells of it. */
import type { Address, ChatId } from '../../../model';
import type { People } from '../../sync/people';
import type { Session } from '../../sync/session';
import { isAddress } from '../../protocol/wire';
import type { WireColleague } from '../../sync/network';

const FRESH_MS = 10_000;
const PAGE = 500;
/** In a network of several pages, up to this many people are looked up one by one. */
const FEW = 50;
const MAX_REQUESTS = 100;

export class Departures {
  /** When the node was asked about each person. */
  private readonly asked = new Map<Address, number>();

  constructor(
    private readonly session: Session,
    private readonly people: People,
  ) {}

  /** Updates the mark `outside` of these people, unless that was done within `maxAge`. */
  async check(addresses: readonly Address[], maxAge = FRESH_MS): Promise<void> {
    const { network, person } = this.session.store.tables;
    const roster = network.at('current').peek()?.roster;
    const due = addresses.filter(one => Math.abs(this.session.env.now() - (this.asked.get(one) ?? 0)) >= maxAge);
    due.forEach(one => this.asked.set(one, this.session.env.now()));
    try {
      const limit = roster && (due.length === 1 || (due.length <= FEW && roster.people > PAGE)) ? 1 : PAGE;
      const missing = roster ? await this.findMissing(roster.id, due, limit) : new Set();
      for (const address of due.filter(one => missing.has(one) !== Boolean(person.at(one).peek()?.outside)))
        await this.people.change(address, old => ({ ...old, outside: missing.has(address) }));
    } catch (e) {
      due.forEach(one => this.asked.delete(one));
      throw e;
    }
  }

  /** The node lists members in the order of their addresses, so each request skips to the next one that is needed. */
  private async findMissing(roster: ChatId, addresses: readonly Address[], limit: number): Promise<Set<Address>> {
    const missing = new Set<Address>();
    let left = [...addresses].sort();
    for (let requests = 0; left.length > 0 && requests < MAX_REQUESTS; requests++) {
      const before = BigInt(left[0]!) - 1n;
      const after = before < 0n ? '' : `&after=0x${before.toString(16).padStart(40, '0')}`;
      const { members, next } = await this.session.api.get<{ members: WireColleague[]; next: unknown }>(
        `/groups/${roster}/members?limit=${limit}${after}`,
      );
      const listed = new Set(members.map(({ address }) => address));
      const isLater = (one: Address): boolean => isAddress(next) && one > next;
      left.filter(one => !isLater(one) && !listed.has(one)).forEach(one => missing.add(one));
      left = left.filter(isLater);
    }
    return missing;
  }
}
