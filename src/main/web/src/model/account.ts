import type { DeviceOffer } from './devices';
import type { Address, PictureUrl } from './values';

export interface Me {
  readonly address: Address;
  readonly name: string;
  readonly picture?: PictureUrl;
  /** Set if the recovery words derive from a passkey. */
  readonly passkey?: OwnPasskey;
  /** Whether the user's published identity has a passkey that was added at this host. */
  readonly hasAddedPasskey?: boolean;
  readonly locked: boolean;
  /** False while the user should write down recovery words: those that this device has, and an admin's in any case. */
  readonly saved: boolean;
  /** Why the user should save the recovery words now: somebody has replied, or the browser may evict its data. */
  readonly copyDue?: 'answered' | 'may_forget';
  /**
   * `running` while a lost device is being locked out, and then `waiting` for an admin's link, or `done` for an admin.
   * `returned` if this user was removed and has rejoined with a new key, and `replaced` after a join by an admin's link.
   * `LostDevice.dismiss` clears the last three.
   */
  readonly lockOut?: 'running' | 'waiting' | 'done' | 'replaced' | 'returned';
  /** The credential ids of the user's passkeys for this host. */
  readonly passkeyIds?: readonly string[];
  /** The id of this browser's push subscription at the node; undefined if push is off. */
  readonly push?: string | undefined;
  /** The user's invite link. */
  readonly invitation: string;
}

export interface OwnPasskey {
  /** The credential id, in base64. */
  readonly id: string;
  /** Whether the user has confirmed the passkey's recovery words on this device. */
  readonly areWordsSaved: boolean;
}

/** A passkey, after the user has unlocked it. */
export interface UnlockedPasskey {
  readonly id: string;
  /** The output of the passkey's WebAuthn PRF extension. */
  readonly secret: Uint8Array;
  /** Whether the passkey outlives this device, as in the keychain of Apple or Google. */
  readonly isBackedUp: boolean;
  /** The credential's user id, which a login returns. */
  readonly userId?: Uint8Array;
}

/** What is needed to create a passkey for an existing account. */
export interface PasskeyRequest {
  readonly userId: Uint8Array;
  /** The credential ids of the added passkeys. They have the same user id, so a new one would overwrite them. */
  readonly existing: readonly string[];
  /** Whether the account replaces an earlier one. The user's passkey provider may then still sync to a thief. */
  readonly followsLoss: boolean;
}

/** The recovery words that this device has, and the user has not written down yet. Twelve each, with spaces. */
export interface UnsavedWords {
  readonly first?: string | undefined;
  /** The second set of words, which exists after a reset of the encryption key, or for a signing key without words. */
  readonly second?: string | undefined;
}

/** Creates, imports, exports and locks the user's keys. */
export interface Account {
  /**
   * Chooses the keys and the picture of the account that `start` or `Joining.join` will create. Without a passkey the
   * keys are random. Keys that were chosen before stay: the server may know them already.
   */
  prepare(passkey: UnlockedPasskey | undefined, picture?: Uint8Array): Promise<void>;
  /** Whether keys were chosen, also before a reload. */
  isPrepared(): Promise<boolean>;
  start(name: string): Promise<void>;
  /** Signs in. Rejects with `passkey_no_account` if the node does not know its user. */
  startWithPasskey(passkey: UnlockedPasskey): Promise<void>;
  /** Checks that a passkey can be added now. */
  preparePasskey(): Promise<PasskeyRequest>;
  /** Lets a passkey that was created for a `PasskeyRequest` open the account. Resolves once the node has stored that. */
  addPasskey(passkey: UnlockedPasskey): Promise<void>;
  /** Rejects with `name_taken` if another member of the private network has that name or a lookalike. */
  rename(name: string): Promise<void>;
  /** Sets or removes the picture. It must pass `profilePictureIn`. */
  setPicture(picture: Uint8Array | undefined): Promise<void>;

  backupLock(file: Blob): Promise<BackupLock>;
  /**
   * Validates an archive or a key file, and identifies its owner.
   * @param phrase what `backupLock` asks for
   * @param progress receives a fraction from 0 to 1
   */
  checkBackup(file: Blob, phrase?: string, progress?: (share: number) => void): Promise<Copy>;
  /** Creates an archive of the keys, the history and the saved files, which the newest recovery words open. */
  createBackup(progress?: (share: number) => void): Promise<Blob>;

  words(): Promise<UnsavedWords>;
  /** Derives the recovery words from a passkey. Rejects with `passkey_wrong` unless they are the user's. */
  wordsOfPasskey(passkey: UnlockedPasskey): Promise<string>;
  /** Checks that these are the user's first or second words. Then this device forgets them. */
  confirmWords(words: string): Promise<void>;
  /**
   * Signs in with recovery words. Rejects with `words_no_account` if the node does not know the user, unless `anyway`
   * is set.
   */
  startWithWords(words: string, options?: { anyway?: boolean }): Promise<void>;
  /** Imports the encryption key that another device uses now, from the words that it derives from. */
  useWords(words: string): Promise<void>;
  /** Replaces the encryption key with one from a second set of words. Others then give the chat keys again. */
  resetEncryptionKey(): Promise<void>;

  /** Encrypts keys and history on this device; an empty passphrase removes the encryption. */
  lock(passphrase: string): Promise<void>;
  unlock(passphrase: string): Promise<void>;
  /** Rejects with `wrong_passphrase` unless this passphrase locks the device. */
  verifyPassphrase(passphrase: string): Promise<void>;
  /** In the phase `unreadable`: deletes the history and the outbox of this device, and keeps the account. */
  discardUnreadable(): Promise<void>;

  /**
   * Starts to link another device. In a move, the new device is the current node's web client, and this one deletes its
   * data afterwards.
   */
  offerDevice(purpose?: 'link' | 'move'): Promise<DeviceOffer>;
  /**
   * Links this device as the new one. `code` is the code that the first device shows, or a link that contains it.
   * `show` gets the digits that the user compares on both devices. After `signal` is aborted, it rejects and takes no keys.
   */
  joinDevice(code: string, show: (digits: string) => void, signal?: AbortSignal): Promise<void>;

  /** Deletes everything of Parley in this browser, in all tabs. */
  remove(): Promise<void>;
}

/** What the user must enter to open a file on this device. Key files have a passphrase. */
export type BackupLock = 'none' | 'words' | 'passphrase';

export interface Copy {
  readonly address: Address;
  /** Whether this browser already has another user's key; `use` then fails with `other_user`. */
  readonly replaces: boolean;
  /** Imports the account, and merges an archive's content, atomically. */
  use(progress?: (share: number) => void): Promise<void>;
}
