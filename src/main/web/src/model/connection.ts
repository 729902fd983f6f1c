/** The connection to the node, and the progress of fetching the history. */
import type { ReadonlySignal } from '@preact/signals';
import type { Period, Time } from './values';

/** `local`: everybody on the node's machine. `private`: the people of its network. `open`: everybody. */
export type Access = 'local' | 'private' | 'open';

export interface Connection {
  readonly state: 'connecting' | 'live' | 'offline';
  /** The number of nodes known to have the same messages, including this node. */
  readonly nodes: number;
  /** The node is still fetching messages of its network. */
  readonly catchingUp: boolean;
  /** For how many days the node says that it keeps messages; absent if for ever, or if it has not answered yet. */
  readonly messageDays?: number;
  /** `exposed`: plain HTTP from another machine, where others in the network can take the key. */
  readonly origin: 'this_machine' | 'https' | 'exposed';
  /** Set while the page uses another node than its own, or is at a former URL of its own. */
  readonly elsewhere?: Elsewhere | undefined;
}

export interface Elsewhere {
  /** The base URLs of the node in use, and of the one that has served the page. */
  readonly url: string;
  readonly home: string;
  /** Only then is the user urged to move. A mere outage could be the work of the node that would get the user's keys. */
  readonly isHomeRemoved: boolean;
  /** Whether `url` is the new address of the page's own node. Then the user is asked to move too. */
  readonly isNewUrl: boolean;
  /** Set if `parley web` serves the page. Then no move is offered. */
  readonly isSelfHosted?: boolean;
}

/** The device fetches all messages of the accepted chats in the background. */
export interface Backfill {
  /** Undefined if nothing is left to fetch. */
  readonly fetching: ReadonlySignal<Fetching | undefined>;
  /** The newest period whose messages had expired before this device could fetch them, until `dismissMissing`. */
  readonly missing: ReadonlySignal<Period | undefined>;
  dismissMissing(): void;
}

export interface Fetching {
  /** In chats. */
  readonly done: number;
  readonly of: number;
  /** All messages after this time are here. */
  readonly reached: Time;
}
