import {
  type BackupLock,
  type Copy,
  type DeviceOffer,
  type PasskeyRequest,
  Refusal,
  type Time,
  type UnlockedPasskey,
  type UnsavedWords,
} from '../../../model';
import { hex, unhex } from '../../base/bytes';
import { activeUser, required } from '../../base/errors';
import { keyOf, NO_IDENTITY } from '../../protocol/identity';

import { addressOf } from '../../protocol/signing';
import { originOf } from '../../protocol/urls';
import { backupKeyOf, backupKeysOf } from '../../store/backup-keys';
import type { Account as Stored, Transfer } from '../../store/documents';
import { publicUrlOf } from '../../sync/node/failover';
import { isSecretOf } from '../../sync/e2ee/own-key';
import { identityOf } from '../../sync/people';
import type { ArchiveParts } from '../archive/contents';
import type { RestoreParts } from '../archive/index';
import { Merge } from '../archive/merge';
import { type Host, startAndPersist } from '../host';
import { addPasskey, isAdded, type PasskeyParts, preparePasskey, startWithAddedPasskey } from '../keys/added-passkey';
import { readKeyFile } from '../keys/key-file';
import { readBackup, writeBackup } from '../keys/linked-backup';
import { parseCode } from '../keys/device-code';
import { join, Offer } from '../keys/link';
import { backupOf, beginAccount } from '../keys/new-account';
import { requireAccount } from '../keys/recover';

import { entropyOf, entropyOfPasskey, newEntropy, secretOf, signingKey, wordsOf } from '../keys/words';

/** A generous size limit for a key file, so that a video picked by mistake is not read into memory. */
const MAX_KEY_FILE_BYTES = 64 * 1024;

const ignore = (_share: number): void => undefined;

export interface KeyParts extends ArchiveParts, RestoreParts, PasskeyParts {
  readonly checkKeys: () => void;
}

/** Imports, exports and resets the user's keys. */
export class KeyActions {
  constructor(private readonly device: Host<KeyParts>) {}

  private get stored(): Stored {
    return this.device.store.tables.account.peekRequired('me');
  }

  /** Empty before the user has signed in. */
  private get backupKeys(): string[] {
    return backupKeysOf(this.device.store.tables.account.at('me').peek());
  }

  /** Refuses plain HTTP from another machine: others in the network could steal the secrets entered here. */
  private requireSafePage(): void {
    if (originOf(this.device.base) === 'exposed') throw new Refusal({ code: 'exposed' });
  }

  async startWithPasskey(passkey: UnlockedPasskey): Promise<void> {
    this.requireSafePage();
    if (isAdded(passkey)) return startWithAddedPasskey(this.device, passkey);
    const entropy = entropyOfPasskey(passkey.secret);
    const key = await signingKey(entropy);
    await requireAccount(this.device.env, this.device.base, key, 'passkey');
    await beginAccount(this.device, { key, secret: secretOf(entropy) }, backupOf(entropy, passkey));
  }

  preparePasskey(): Promise<PasskeyRequest> {
    return preparePasskey(activeUser(this.device.user.peek()));
  }

  addPasskey(passkey: UnlockedPasskey): Promise<void> {
    return addPasskey(activeUser(this.device.user.peek()), passkey);
  }

  async wordsOfPasskey(passkey: UnlockedPasskey): Promise<string> {
    const entropy = entropyOfPasskey(passkey.secret);
    if (addressOf(await signingKey(entropy)) !== this.stored.address) throw new Refusal({ code: 'passkey_wrong' });
    return wordsOf(entropy);
  }

  async backupLock(file: Blob): Promise<BackupLock> {
    const { isArchive, unlock } = await import('../archive');
    if (!(await isArchive(file))) return 'passphrase';
    return (await unlock(file, this.backupKeys)) ? 'none' : 'words';
  }

  async checkBackup(file: Blob, phrase = '', progress = ignore): Promise<Copy> {
    this.requireSafePage();
    const { isArchive, openArchive, unlock } = await import('../archive');
    if (await isArchive(file)) {
      const fileKey = await unlock(file, phrase ? [backupKeyOf(secretOf(entropyOf(phrase)))] : this.backupKeys);
      if (!fileKey) throw new Refusal({ code: 'wrong_words' });
      return openArchive(this.device, file, fileKey, progress);
    }
    const keys = await readKeyFile(await file.slice(0, MAX_KEY_FILE_BYTES).text(), phrase);
    const address = addressOf(keys.key);
    const present = this.device.store.tables.account.at('me').peek();
    return {
      address,
      replaces: present !== undefined && present.address !== address,
      use: () => beginAccount(this.device, keys),
    };
  }

  async createBackup(progress = ignore): Promise<Blob> {
    const user = activeUser(this.device.user.peek());
    const { secret } = this.stored;
    if (!secret) throw new Refusal({ code: 'keys_unknown' });
    return (await import('../archive')).saveArchive(user, backupKeyOf(unhex(secret)), progress);
  }

  async words(): Promise<UnsavedWords> {
    const { entropy, secondEntropy } = this.stored;
    return { first: entropy && wordsOf(unhex(entropy)), second: secondEntropy && wordsOf(unhex(secondEntropy)) };
  }

  async confirmWords(words: string): Promise<void> {
    const entropy = entropyOf(words);
    const { address, secret } = this.stored;
    const areFirst = addressOf(await signingKey(entropy)) === address;
    if (!areFirst && hex(secretOf(entropy)) !== secret) throw new Refusal({ code: 'wrong_words' });
    // An interrupted join may also have stored the recovery words.
    await this.device.store.tables.joining.change('current', old => old && { ...old, entropy: undefined });
    await activeUser(this.device.user.peek()).identity.change(old => ({
      ...old,
      ...(old.entropy === hex(entropy) && { entropy: undefined }),
      ...(old.secondEntropy === hex(entropy) && { secondEntropy: undefined }),
      ...(areFirst && old.passkey && { passkey: { ...old.passkey, areWordsSaved: true } }),
    }));
  }

  async startWithWords(words: string, { anyway = false } = {}): Promise<void> {
    this.requireSafePage();
    const entropy = entropyOf(words);
    const key = await signingKey(entropy);
    if (!anyway) await requireAccount(this.device.env, this.device.base, key, 'words');
    await beginAccount(this.device, { key, secret: secretOf(entropy) });
  }

  /** Imports the current encryption secret from recovery words, after another device has replaced it. */
  async useWords(words: string): Promise<void> {
    this.requireSafePage();
    const user = activeUser(this.device.user.peek());
    const secret = hex(secretOf(entropyOf(words)));
    const known = await user.people.ask(user.session.self, 0);
    if (!known || !isSecretOf(secret, keyOf(identityOf(known)))) throw new Refusal({ code: 'wrong_words' });
    await user.identity.change(old => ({
      ...old,
      secret,
      secondEntropy: undefined,
      identityTs: known.ts,
      formerBackupKeys: backupKeysOf(old),
    }));
    user.checkKeys();
  }

  /**
   * Replaces the published encryption key with a new one, or publishes this device's key if there is none. Local
   * messages and chat keys are kept.
   */
  async resetEncryptionKey(): Promise<void> {
    const { people, session, identity: own } = activeUser(this.device.user.peek());
    const served = await people.fetch(session.self);
    const identity = identityOf(session.store.tables.person.at(session.self).peek()) ?? NO_IDENTITY;
    const { secret } = this.stored;
    const keepsSecret = keyOf(identity) ? !served && isSecretOf(secret, keyOf(identity)) : secret !== undefined;
    if (keepsSecret) return own.publish(identity);
    const entropy = newEntropy(session.env.random);
    // Store the new secret first: the node may publish its public key even if the response is lost.
    const fresh = { secret: hex(secretOf(entropy)), secondEntropy: hex(entropy) };
    const stored = await own.change(old => ({ ...old, next: old.next ?? fresh }));
    await own.publish(identity, required(stored?.next, 'secret').secret);
  }

  async offerDevice(purpose: 'link' | 'move' = 'link'): Promise<DeviceOffer> {
    this.requireSafePage();
    const { session } = activeUser(this.device.user.peek());
    const { isSelfHosted } = session.env;
    if (isSelfHosted && purpose === 'move') throw new Refusal({ code: 'refused', detail: 'the page is self-hosted' });
    const url = isSelfHosted ? session.api.base : publicUrlOf(session);
    const { transfer, settings } = this.device.store.tables;
    const [id, history] = [hex(this.device.env.random(16)), hex(this.device.env.random(32))];
    const movesTo = purpose === 'move' ? url : undefined;
    return Offer.start(new URL(url), session.api, purpose, async () => {
      await transfer.change(id, old => old ?? { ...newTransfer('old', history, this.device.env.now()), movesTo });
      const { key, secret } = this.stored;
      const backup = purpose === 'link' && writeBackup(this.stored, this.device.base);
      return JSON.stringify({
        key,
        secret,
        history,
        file_budget: settings.at('settings').peek()?.fileBudget,
        ...backup,
      });
    });
  }

  async joinDevice(code: string, show: (digits: string) => void, signal?: AbortSignal): Promise<void> {
    this.requireSafePage();
    const answer = JSON.parse(await join(this.device.env, this.device.base, parseCode(code), show, signal));
    const { key, secret, history, file_budget: fileBudget } = answer;
    const { store } = this.device;
    const address = addressOf(unhex(key));
    const backup = readBackup(answer, this.device.base);
    // The account and the pending history transfer are stored atomically.
    const merged = await store.db.write(async write => {
      const merge = new Merge(store, write, address);
      await merge.change('transfer', hex(this.device.env.random(16)), () =>
        newTransfer('new', history, this.device.env.now()),
      );
      // Adopt the old device's file budget, since a lower one would evict files as they arrive.
      if (fileBudget >= 0) await merge.change('settings', 'settings', old => ({ ...old, fileBudget }));
      const fresh = { address, key, secret, madeHere: false, identityTs: 0, ...backup };
      const kept = required(await merge.change('account', 'me', old => old ?? fresh), 'account').value;
      if (kept.address !== address) throw new Refusal({ code: 'other_user' });
      // If the secrets differ, the old client would delete one that is missing here, or it belongs to a thief from
      // before a key reset.
      if (kept.secret !== secret) throw new Refusal({ code: 'other_secret' });
      return merge;
    });
    merged.publish();
    await startAndPersist(this.device);
  }
}

function newTransfer(role: Transfer['role'], secret: string, now: Time): Transfer {
  return { role, secret, began: now, active: now, count: 0, share: 0 };
}
