import { activeUser } from '../../base/errors';
import type { Account } from '../../../model';
import { Refusal } from '../../../model';
import { hex } from '../../base/bytes';
import type { Device } from '../../device';
import { clean } from '../../protocol/names';
import { addressOf } from '../../protocol/signing';
import type { Account as Stored } from '../../store/documents';

/** Imported keys. */
export interface Keys {
  readonly key: Uint8Array;
  readonly secret?: Uint8Array | undefined;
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
  readonly confirmWords: Account['confirmWords'] = async (...args) => (await this.keys()).confirmWords(...args);
  readonly useWords: Account['useWords'] = async (...args) => (await this.keys()).useWords(...args);
  readonly resetEncryptionKey = async () => (await this.keys()).resetEncryptionKey();
  readonly offerDevice: Account['offerDevice'] = async (...args) => (await this.keys()).offerDevice(...args);
  readonly joinDevice: Account['joinDevice'] = async (...args) => (await this.keys()).joinDevice(...args);

  /** Loaded lazily: users who already have an account rarely import or export keys. */
  private async keys() {
    return new (await import('./keys')).KeyActions(this.device, this);
  }

  async start(name: string, chosen?: Uint8Array): Promise<void> {
    await this.create({ name: clean(name) }, chosen);
  }

  /** Makes both keys from recovery words, and keeps these until the user has written them down. */
  async create(about: Partial<Stored>, chosen?: Uint8Array): Promise<void> {
    const { newEntropy, secretOf, signingKey } = await import('../keys/words');
    const entropy = chosen ?? newEntropy(this.device.env.random);
    await this.begin(
      { key: await signingKey(entropy), secret: secretOf(entropy) },
      { entropy: hex(entropy), madeHere: true, ...about },
    );
  }

  /** Stores the first keys of this browser, unless another tab was faster. */
  async begin({ key, secret }: Keys, about: Partial<Stored> = {}): Promise<void> {
    const address = addressOf(key);
    const account: Stored = {
      address,
      key: hex(key),
      wallet: false,
      madeHere: false,
      secret: secret && hex(secret),
      identityTs: 0,
      ...about,
    };
    const kept = await this.device.store.tables.account.change('me', old => old ?? account);
    if (kept!.address !== address && !about.madeHere) throw new Refusal({ code: 'other_user', address: kept!.address });
    await this.device.start();
    void globalThis.navigator?.storage?.persist?.().catch(() => false);
  }

  async rename(name: string): Promise<void> {
    await activeUser(this.device.user.peek()).identity.rename(clean(name));
  }

  setPicture(picture: Uint8Array | undefined): Promise<void> {
    return activeUser(this.device.user.peek()).identity.setPicture(picture);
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
