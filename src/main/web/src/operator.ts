/** The node's state for the operator's dashboard. The fields are those of `GET /operator`: see openapi.json. */
import type { ReadonlySignal } from '@preact/signals';
import type { Address, Time } from './model';

export interface Operator {
  readonly view: ReadonlySignal<View>;
  refresh(): Promise<void>;
  /** Makes the user the operator, with the code that the node prints in its terminal. */
  enterCode(code: string): Promise<void>;
  addBootstrap(address: string): Promise<void>;
  removeBootstrap(peer: string): Promise<void>;
  block(peer: string): Promise<void>;
  unblock(peer: string): Promise<void>;
  /** Who stores the most, and who is blocked. Only for a local or open node. */
  authors(): Promise<Authors>;
  blockUser(address: Address): Promise<void>;
  unblockUser(address: Address): Promise<void>;
  /** Starts a check that reads all stored data; the result appears in `state.check`. */
  checkStore(): Promise<void>;
  /** Deletes the copies of purged records, with which a purge can be undone. */
  deletePurged(): Promise<void>;
  log(level: LogLevel, minutes: number): Promise<void>;
  /** The text for a bug report. */
  report(): Promise<string>;
}

export interface Authors {
  /** The authors who store the most, largest first. */
  readonly largest: readonly { readonly address: Address; readonly bytes: number }[];
  readonly blocked: readonly Address[];
}

export interface View {
  /** `stranger`: the user is not an operator of this node. `claimable`: the node waits for its code. */
  readonly access: 'unknown' | 'stranger' | 'claimable' | 'operator';
  readonly state?: NodeState;
  /** Since when the node has not answered. */
  readonly silentSince?: Time;
  /** How far the node's clock is ahead of this device's, if it refuses requests for that reason. */
  readonly clockAheadMs?: number;
}

export interface NodeState {
  readonly state: 'well' | 'attention' | 'failing';
  readonly problems: readonly NodeProblem[];
  readonly survival: readonly RecoveryCheck[];
  readonly node: {
    readonly peer_id: string;
    readonly version: string;
    readonly started: Time;
    readonly now: Time;
    readonly log: { readonly level: LogLevel; readonly until: Time | null } | null;
  };
  /** New records from other nodes since the start. */
  readonly records_received: number;
  readonly peer_count: number;
  readonly peers: readonly Peer[];
  readonly bootstrap: readonly Bootstrap[];
  readonly blocked: readonly { readonly peer_id: string; readonly by: Origin }[];
  readonly messages: { readonly total: number | null; readonly per_minute: number | null };
  readonly commit_ms: { readonly median: number; readonly p99: number } | null;
  readonly disk: {
    readonly used: number | null;
    readonly free: number | null;
    readonly purged: number | null;
    readonly files_missing: number;
    readonly full_in_ms: number | null;
  };

  readonly join: readonly string[];
  readonly check: StoreCheck | null;
}

export const LOG_LEVELS = ['error', 'warn', 'info', 'debug', 'trace'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

/** Where a peer was configured: in the settings, which the web client cannot change, or by an operator. */
export type Origin = 'settings' | 'operator';

export interface NodeProblem {
  readonly code: string;
  readonly level: 'error' | 'warning' | 'note';
  readonly since: Time | null;
  readonly title: string;
  readonly reason: string;
  readonly remedy: string;
  /** The path of a page of the documentation, without the node's prefix. */
  readonly help: string | null;
}

/** One check of the network's readiness for disaster recovery. */
export interface RecoveryCheck {
  readonly code: 'admins' | 'nodes' | 'pool' | 'backup' | 'copy' | 'root_key' | 'restore' | 'version';
  readonly risk: 'ok' | 'note' | 'warning';
  readonly text: string;
  readonly step: string | null;
  readonly help: string;
}

export interface Peer {
  readonly peer_id: string;
  readonly address: string | null;
  readonly direction: 'inbound' | 'outbound' | null;
  readonly agent: string | null;
  /** `behind`: the peer lacks records of this node. `ahead`: this node lacks records of the peer. */
  readonly state: 'same' | 'behind' | 'ahead' | 'silent' | 'new';
  readonly since: Time | null;
  readonly round_trip_ms: number | null;
  readonly equal_ms_ago: number | null;
  readonly to_fetch: number;
  readonly to_send: number;
  /** How far the peer's clock is ahead of the node's. */
  readonly clock_ms: number | null;
  readonly lost: Time | null;
  readonly last_comparison: string;
}

/** Why a node cannot be reached; `other` also if the node must not reveal the reason. */
export type DialError = 'refused' | 'timeout' | 'wrong_peer' | 'denied' | 'other';

export interface Bootstrap {
  readonly peer_id: string;
  readonly addresses: readonly string[];
  readonly connected: boolean;
  readonly by: Origin;
  readonly error: DialError | null;
}

export interface StoreCheck {
  readonly running: boolean;
  readonly started: Time;
  readonly tables: number;
  readonly read: number;
  readonly damaged: readonly string[];
}
