/** The user's devices: linking, and the transfer of the history. */
import type { ReadonlySignal } from '@preact/signals';
import type { Problem } from './problems';
import type { Time } from './values';

/** One of the user's devices, as it describes itself. */
export interface OwnDevice {
  readonly id: string;
  readonly name: string;
  readonly added: Time;
  /** Up to a day before it was last connected. */
  readonly seen: Time;
  readonly isThis: boolean;
  /** It has logged in after this device, and the user has not dismissed that here. */
  readonly isNew: boolean;
}

export interface Devices {
  /** This device first, then the one that was seen last. Empty for a moment after the start. */
  readonly all: ReadonlySignal<readonly OwnDevice[]>;
  /** Renames this device. */
  rename(name: string): Promise<void>;
  /** Takes another device off the list until it connects again. This locks nobody out. */
  forget(id: string): Promise<void>;
  /** Ends `isNew`. */
  dismiss(id: string): Promise<void>;
  readonly transfers: ReadonlySignal<readonly HistoryTransfer[]>;
  /** Stops a transfer if it still runs, and takes it off the list. */
  endTransfer(id: string): Promise<void>;
  /** It stays after the page has deleted itself. */
  readonly move: ReadonlySignal<Move | undefined>;
}

/** The account on its way to the page of another node. */
export interface Move {
  /** Of its transfer. */
  readonly id: string;
  /** The base URL of that node. */
  readonly to: string;
  /** `words` and `unsent`: only this page has recovery words or messages. `ready`: it can be deleted. */
  readonly step: 'copying' | 'words' | 'unsent' | 'ready';
}

/** `no_space`: the node has no room for it. `expired`: it made no progress for a week. */
export type TransferOutcome = 'done' | 'stopped' | 'no_space' | 'damaged' | 'expired';

/** The history on its way to a device that was just linked. */
export interface HistoryTransfer {
  readonly id: string;
  /** Which of the two devices this one is. */
  readonly role: 'old' | 'new';
  /** From 0 to 1. */
  readonly share: number;
  /** Absent while it runs. */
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
  /** For a QR code; absent where a phone could not open it. */
  readonly link?: string;
  readonly expires: Time;
  readonly state: ReadonlySignal<OfferState>;
  /** Why the node could not be asked for new devices just now. The code stays valid. */
  readonly problem: ReadonlySignal<Problem | null>;
  confirm(): Promise<void>;
  cancel(): void;
}
