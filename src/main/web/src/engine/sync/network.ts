/** What this device knows about its node's network. It is the node's word: only `node-list.ts` resolves the roster. */
import { signal } from '@preact/signals';
import type { Address, ChatId, Role } from '../../model';
import type { Network } from '../../network';
import { clean } from '../protocol/names';
import type { NodeInfo } from './node/api';
import type { People } from './people';
import type { Session } from './session';
import type { Roster } from '../store/documents';
import { isAddress, isHash, require } from '../protocol/wire';
import { Departures } from '../features/network/departures';

/** Changes of the settings come in no event. */
const REFRESH_MS = 60_000;
/** How long nodes keep messages unless their private network says otherwise. */
const USUAL_DAYS = 30;
export const FOR_EVER_DAYS = 36_500;
/** The most senders of requests about whom the node is asked at once. */
const MAX_ASKED = 50;

export interface WireNode {
  readonly address: Address;
  readonly peer_id?: string | null;
  readonly name?: string | null;
  readonly url?: string | null;
  readonly addresses?: readonly string[];
  readonly this?: boolean;
  readonly connected?: boolean;
  readonly last_seen?: number | null;
}

export interface WireNetwork {
  readonly id: ChatId;
  readonly name: string;
  readonly root: Address;
  readonly people: number;
  readonly role: Role;
  readonly stored: number;
  readonly settings: {
    readonly message_days: number;
    readonly file_days: number;
    readonly quota: number;
    readonly largest_file: number;
  };
  readonly nodes: readonly WireNode[];
}

export interface WireColleague {
  readonly address: Address;
  readonly role: Role;
  readonly rank?: number;
  readonly since_ts: number;
  readonly added_by: Address;
  /** The maker of the link, if `added_by` is a link. */
  readonly inviter?: Address | null;
}

/** For how many days a node may still deliver a message. No node can make this device assume less than is usual. */
export function keptDays({ store }: Session): number {
  const days = store.tables.network.at('current').peek()?.roster?.settings.messageDays ?? USUAL_DAYS;
  return Math.min(FOR_EVER_DAYS, Math.max(USUAL_DAYS, days || Infinity));
}

/** After how long nodes delete a message, as far as this device knows. */
export function expiryMs({ store }: Session): number {
  const days = store.tables.network.at('current').peek()?.roster?.settings.messageDays ?? USUAL_DAYS;
  return (days || Infinity) * 86_400_000;
}

/** The notice that messages are kept for a shorter time than the user knows. */
function shortened(old: Roster | undefined, to: number): Pick<Network, 'shortened'> {
  const from = old?.shortened?.from ?? old?.settings.messageDays ?? to;
  return (to || Infinity) < (from || Infinity) ? { shortened: { from, to } } : {};
}

function rosterOf({ id, name, root, people, role, stored, settings }: WireNetwork, old: Roster | undefined): Roster {
  const { message_days: messageDays, file_days: fileDays, quota, largest_file: largestFile } = settings;
  require(isHash(id) && isAddress(root) && typeof name === 'string', 'fields');
  require([people, stored, messageDays, fileDays, quota, largestFile].every(Number.isInteger), 'numbers');
  return {
    id,
    root,
    name: clean(name),
    people,
    role: role === 'admin' ? role : 'member',
    stored,
    settings: { messageDays, fileDays, quota, largestFile },
    ...shortened(old?.id === id ? old : undefined, messageDays),
  };
}

export class NetworkState {
  readonly departures: Departures;
  /** The roster's nodes, as the node has listed them last. */
  readonly nodes = signal<readonly WireNode[] | undefined>(undefined);
  private refreshed = 0;

  constructor(
    private readonly session: Session,
    private readonly people: People,
  ) {
    this.departures = new Departures(session, people);
  }

  private get table() {
    return this.session.store.tables.network;
  }

  get roster(): Roster | undefined {
    return this.table.at('current').peek()?.roster;
  }

  /** Stores who may use the node. At a private node it also asks for the network, unless it has just done so. */
  async update({ access }: NodeInfo, fresh: boolean): Promise<void> {
    if (this.table.at('current').peek()?.access !== access) {
      // Only the page's own node can lead it into another network.
      if (this.session.api.isAway) return;
      await this.table.change('current', old => ({ ...old, access, roster: undefined }));
    }
    if (access === 'private' && (fresh || Math.abs(this.session.env.now() - this.refreshed) > REFRESH_MS))
      await this.refresh();
  }

  async refresh(): Promise<WireNetwork> {
    const wire = await this.session.api.get<WireNetwork>('/network');
    require(!this.session.api.isAway || wire.id === this.roster?.id, 'the same network');
    this.refreshed = this.session.env.now();
    if (JSON.stringify(rosterOf(wire, this.roster)) !== JSON.stringify(this.roster)) {
      await this.table.change('current', old => ({ ...old, roster: rosterOf(wire, old?.roster) }));
    }
    this.nodes.value = wire.nodes;
    return wire;
  }

  async dismissNotice(): Promise<void> {
    await this.table.change('current', old => {
      if (!old?.roster) return old;
      const { shortened: _, ...roster } = old.roster;
      return { ...old, roster };
    });
  }

  /**
   * Finds out which of these people are in the network, so that their chats are no requests. A sender need not be: a
   * hostile node can bring messages of any key. One who was not is asked about again, since a join can arrive late.
   */
  async findColleagues(peers: readonly Address[]): Promise<void> {
    const { roster, session } = this;
    if (!roster) return;
    const known = (peer: Address) => session.store.tables.person.at(peer).peek()?.colleague;
    const open = [undefined, false].flatMap(answer => [...new Set(peers)].filter(peer => known(peer) === answer));
    for (const peer of open.slice(0, MAX_ASKED)) {
      // The list is in the order of the addresses.
      const before = `0x${(BigInt(peer) - 1n).toString(16).padStart(40, '0')}`;
      const path = `/groups/${roster.id}/members?limit=1&after=${before}`;
      const [member] = (await session.api.get<{ members: WireColleague[] }>(path)).members;
      const colleague = member?.address === peer;
      if (colleague !== known(peer)) await this.people.change(peer, old => ({ ...old, colleague }));
    }
  }
}
