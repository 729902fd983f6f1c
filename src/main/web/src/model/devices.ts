import type { ReadonlySignal } from '@preact/signals';
import type { Problem } from './problems';
import type { Time } from './values';

/** One of the user's devices, as it describes itself. */
export interface OwnDevice {
  readonly id: string;
  readonly name: string;
  readonly added: Time;
  /** When the device was last connected; up to a day too early. */
  readonly seen: Time;
  readonly isThis: boolean;
  /** Whether the device logged in after this one, and the user has not dismissed the notice here. */
  readonly isNew: boolean;
}

export interface Devices {
  /** The user's devices: this one first, then the most recently seen. Briefly empty at startup. */
  readonly all: ReadonlySignal<readonly OwnDevice[]>;
  /** Renames this device. */
  rename(name: string): Promise<void>;
  /** Takes another device off the list until it connects again. This locks nobody out. */
  forget(id: string): Promise<void>;
  /** Dismisses the notice about a new device. */
  dismiss(id: string): Promise<void>;
  readonly transfers: ReadonlySignal<readonly HistoryTransfer[]>;
  /** Stops a transfer if it still runs, and takes it off the list. */
  endTransfer(id: string): Promise<void>;
  /** The account's move to another node. It stays set after this client has deleted its data. */
  readonly move: ReadonlySignal<Move | undefined>;
}

/** A move of the account to the web client of another node. */
export interface Move {
  /** The id of the move's history transfer. */
  readonly id: string;
  /** The base URL of the destination node. */
  readonly to: string;
  /**
   * `words` and `unsent`: only this client has the recovery words or some messages. `ready`: its data can be deleted.
   */
  readonly step: 'copying' | 'words' | 'unsent' | 'ready';
}

/** How a history transfer has ended. `no_space`: the node is out of space. `expired`: no progress for a week. */
export type TransferOutcome = 'done' | 'stopped' | 'no_space' | 'damaged' | 'expired';

/** The history on its way to a device that was just linked. */
export interface HistoryTransfer {
  readonly id: string;
  /** Which of the two devices this one is. */
  readonly role: 'old' | 'new';
  /** The progress, from 0 to 1. */
  readonly share: number;
  /** Absent while the transfer is running. */
  readonly outcome?: TransferOutcome | undefined;
}

export type OfferState =
  | { readonly step: 'waiting' | 'done' }
  /**
   * A device wants the keys. It is the user's if it shows the same digits. `confirm` gives the keys, `cancel` does not.
   */
  | { readonly step: 'asking'; readonly digits: string }
  /** The code is no longer valid, and no device got the keys. */
  | { readonly step: 'ended'; readonly problem: Problem };

export interface DeviceOffer {
  readonly code: string;
  /** The link for a QR code; absent if a phone could not open it. */
  readonly link?: string;
  readonly expires: Time;
  readonly state: ReadonlySignal<OfferState>;
  /** Why the latest poll for a new device has failed. The code stays valid. */
  readonly problem: ReadonlySignal<Problem | null>;
  confirm(): Promise<void>;
  cancel(): void;
}
