import type { Account } from '../../model';
import { Refusal } from '../../model';
import { hex, random } from '../bytes';
import type { Device } from '../device';
import type { UserSecret } from '../e2ee/keys';
import { lineOf, newLine } from '../e2ee/keyring';
import { clean } from '../names';
import { addressOf } from '../signing';
import type { Account as Stored } from '../store/documents';

/** Imported keys. */
export interface Keys {
  readonly key: Uint8Array;
  readonly entropy?: Uint8Array;
  readonly secret?: UserSecret | undefined;
}

/** Creates and locks the user's keys. */
export class AccountActions implements Account {
  constructor(private readonly device: Device) {}

  readonly hasWallet = 'ethereum' in globalThis;

  readonly startWithWallet: Account['startWithWallet'] = async (...args) =>
    (await this.keys()).startWithWallet(...args);
  readonly readCopy: Account['readCopy'] = async (...args) => (await this.keys()).readCopy(...args);
  readonly saveCopy: Account['saveCopy'] = async (...args) => (await this.keys()).saveCopy(...args);
  readonly proposePassphrase: Account['proposePassphrase'] = async (...args) =>
    (await this.keys()).proposePassphrase(...args);
  readonly words: Account['words'] = async (...args) => (await this.keys()).words(...args);
  readonly startWithWords: Account['startWithWords'] = async (...args) => (await this.keys()).startWithWords(...args);
  readonly useWords: Account['useWords'] = async (...args) => (await this.keys()).useWords(...args);
  readonly resetEncryptionKey = async () => (await this.keys()).resetEncryptionKey();
  readonly offerDevice: Account['offerDevice'] = async (...args) => (await this.keys()).offerDevice(...args);
  readonly joinDevice: Account['joinDevice'] = async (...args) => (await this.keys()).joinDevice(...args);

  /** Loaded lazily: users who already have an account rarely import or export keys. */
  private async keys() {
    return new (await import('./keys')).KeyActions(this.device, this);
  }

  async start(name: string, entropy: Uint8Array = random(32)): Promise<void> {
    const key = await (await import('../keys/words')).signingKey(entropy);
    await this.begin({ key, entropy }, { madeHere: true, secrets: [newLine(1)], name: clean(name) });
  }

  /** Stores the first keys of this browser, unless another tab was faster. */
  async begin({ key, entropy, secret }: Keys, about: Partial<Stored> = {}): Promise<void> {
    const address = addressOf(key);
    const account: Stored = {
      address,
      key: hex(key),
      ...(entropy && { entropy: hex(entropy) }),
      wallet: false,
      madeHere: false,
      secrets: secret ? [lineOf(secret)] : [],
      identityTs: 0,
      ...about,
    };
    const kept = await this.device.store.tables.account.change('me', old => old ?? account);
    if (kept!.address !== address && !about.madeHere) throw new Refusal({ code: 'other_user', address: kept!.address });
    await this.device.start();
    void globalThis.navigator?.storage?.persist?.().catch(() => false);
  }

  async rename(name: string): Promise<void> {
    await this.device.user.peek()!.identity.rename(clean(name));
  }

  setPicture(picture: Uint8Array | undefined): Promise<void> {
    return this.device.user.peek()!.identity.setPicture(picture);
  }

  async markSaved(): Promise<void> {
    await this.device.store.tables.account.change('me', old => old && { ...old, copied: Date.now() });
  }

  lock(passphrase: string): Promise<void> {
    return this.device.lock(passphrase);
  }

  unlock(passphrase: string): Promise<void> {
    return this.device.unlock(passphrase);
  }

  remove(): Promise<void> {
    return this.device.remove();
  }
}
