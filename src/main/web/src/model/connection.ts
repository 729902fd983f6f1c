/** The connection to the node, and the progress of fetching the history. */
import type { ReadonlySignal } from '@preact/signals';
import type { Period, Time } from './values';

/**
 * Who may use the node. `local`: everybody on its machine. `private`: the members of its network. `open`: everybody.
 */
export type Access = 'local' | 'private' | 'open';

export interface Connection {
  readonly state: 'connecting' | 'live' | 'offline';
  /** The number of nodes known to have the same messages, including this node. */
  readonly nodes: number;
  /** The node is still fetching messages of its network. */
  readonly catchingUp: boolean;
  /** For how many days the node says that it keeps messages; absent if for ever, or if it has not answered yet. */
  readonly messageDays?: number;
  /**
   * How the client was loaded. `exposed`: by plain HTTP from another machine, where an on-path attacker can steal the
   * keys.
   */
  readonly origin: 'this_machine' | 'https' | 'exposed';
  /** Set after a failover, or if the client was loaded from a former URL of its home node. */
  readonly elsewhere?: Elsewhere | undefined;
}

export interface Elsewhere {
  /** The base URLs of the node in use, and of the home node, which has served the web client. */
  readonly url: string;
  readonly home: string;
  /**
   * Whether the home node was removed from the network. A mere outage does not prompt a move, since the node that would
   * receive the user's keys could have caused it.
   */
  readonly isHomeRemoved: boolean;
  /** Whether `url` is the home node's new URL. That also prompts the user to move. */
  readonly isNewUrl: boolean;
  /** Set if `parley web` serves the web client. No move is offered then. */
  readonly isSelfHosted?: boolean;
}

/** The device fetches all messages of the accepted chats in the background. */
export interface Backfill {
  /** The progress of the backfill; undefined if it is complete. */
  readonly fetching: ReadonlySignal<Fetching | undefined>;
  /** The newest period whose messages had expired before this device could fetch them, until `dismissMissing`. */
  readonly missing: ReadonlySignal<Period | undefined>;
  dismissMissing(): void;
}

export interface Fetching {
  /** The number of chats that are complete, out of `of`. */
  readonly done: number;
  readonly of: number;
  /** All messages after this time are stored on this device. */
  readonly reached: Time;
}
