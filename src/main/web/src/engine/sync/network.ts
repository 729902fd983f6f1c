/** The network's state as the node reports it, unverified. `roster.ts` has the signed ops. */
import { signal } from '@preact/signals';
import { type Address, type ChatId, Refusal, type Role } from '../../model';
import type { Network } from '../../network';
import { clampDays } from '../base/time';
import { clean } from '../protocol/names';
import { isAddress, isHash, require } from '../protocol/wire';
import type { ListedRoster } from '../store/documents';
import type { NodeInfo } from './node/api';
import type { Session } from './session';

/** The cap on listed join requests. A node allows 20, but concurrent joins at several nodes can exceed that. */
const MAX_WAITING = 100;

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
  readonly waiting: readonly Address[];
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
  /** The creator of the invite link, if `added_by` is one. */
  readonly inviter?: Address | null;
}

/** Creates the notice that the message retention was shortened. */
function shortened(old: ListedRoster | undefined, to: number): Pick<Network, 'shortened'> {
  const from = old?.shortened?.from ?? old?.settings.messageDays ?? to;
  return (to || Infinity) < (from || Infinity) ? { shortened: { from, to } } : {};
}

/**
 * Trust on first use: a device stays with its first private network. Another roster, or none, would make it forget
 * removals.
 */
export function requirePinned(pinned: ListedRoster | undefined, id: ChatId): void {
  if (pinned && pinned.id !== id) throw new Refusal({ code: 'other_network' });
}

function rosterOf(
  { id, name, root, people, waiting, role, stored, settings }: WireNetwork,
  old: ListedRoster | undefined,
): ListedRoster {
  const { message_days: messageDays, file_days: fileDays, quota, largest_file: largestFile } = settings;
  require(isHash(id) && isAddress(root) && typeof name === 'string', 'fields');
  require([people, stored, messageDays, fileDays, quota, largestFile].every(Number.isInteger), 'numbers');
  require(Array.isArray(waiting) && waiting.every(isAddress), 'addresses');
  requirePinned(old, id);
  return {
    id,
    root,
    name: clean(name),
    people,
    role: role === 'admin' ? role : 'member',
    stored,
    settings: { messageDays: clampDays(messageDays), fileDays: clampDays(fileDays), quota, largestFile },
    ...(role === 'admin' && waiting.length > 0 && { waiting: waiting.slice(0, MAX_WAITING) }),
    ...shortened(old, messageDays),
  };
}

export class NetworkState {
  /** The roster's nodes, as the node has listed them last. */
  readonly nodes = signal<readonly WireNode[] | undefined>(undefined);

  constructor(private readonly session: Session) {}

  private get table() {
    return this.session.store.tables.network;
  }

  get roster(): ListedRoster | undefined {
    return this.table.at('current').peek()?.roster;
  }

  /** Stores the node's access mode, unless a private network is already pinned. */
  async noteAccess({ access }: NodeInfo): Promise<void> {
    if (this.table.at('current').peek()?.access !== access && !this.roster && !this.session.api.isAway)
      await this.table.change('current', old => (old?.roster ? old : { ...old, access }));
  }

  async refreshIfPrivate(): Promise<void> {
    if (this.table.at('current').peek()?.access === 'private') await this.refresh();
  }

  /** Fetches the node's access mode and network. */
  async update(): Promise<void> {
    await this.noteAccess(await this.session.api.node(true));
    await this.refreshIfPrivate();
  }

  async refresh(): Promise<WireNetwork> {
    const wire = await this.session.api.get<WireNetwork>('/network');
    require(!this.session.api.isAway || wire.id === this.roster?.id, 'the same network');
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
}

const MEMBERS_PAGE = 500;
const MAX_MEMBERS_PAGES = 100;

/** Pages through a network's members as the node reports them, unverified. */
export async function* listedPeople({ api }: Session, roster: ChatId): AsyncGenerator<WireColleague[]> {
  for (let pages = 0, after = ''; pages < MAX_MEMBERS_PAGES; pages++) {
    const { members, next } = await api.get<{ members: WireColleague[]; next: unknown }>(
      `/groups/${roster}/members?limit=${MEMBERS_PAGE}${after}`,
    );
    yield members.slice(0, MEMBERS_PAGE).filter(({ address }) => isAddress(address));
    if (!isAddress(next)) return;
    after = `&after=${next}`;
  }
}

/** The cursor before an address, in a list that is ordered by address. */
const addressBefore = (address: Address): Address => `0x${(BigInt(address) - 1n).toString(16).padStart(40, '0')}`;

/** Fetches one member of a network as the node reports it, unverified. */
export async function listedPerson(
  { api }: Session,
  roster: ChatId,
  address: Address,
): Promise<WireColleague | undefined> {
  const path = `/groups/${roster}/members?limit=1&after=${addressBefore(address)}`;
  return (await api.get<{ members: WireColleague[] }>(path)).members.find(one => one.address === address);
}

/** Forgets the link by which the user has joined a group or the network. */
export async function forgetLink({ store }: Session, id: ChatId): Promise<void> {
  await store.tables.network.change('current', old =>
    old?.joinedBy?.[id] ? { ...old, joinedBy: { ...old.joinedBy, [id]: undefined } } : old,
  );
}
