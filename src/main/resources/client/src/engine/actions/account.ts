import type { Account, Copy, DeviceOffer } from '../../model';
import { Refusal } from '../../model';
import { hex, random, unhex } from '../bytes';
import type { Device } from '../device';
import type { UserSecret } from '../e2ee/keys';
import { lineOf, newLine } from '../keyring';
import { clean } from '../names';
import { originOf } from '../place';
import { addressOf } from '../signing';
import type { Account as Stored } from '../store/documents';

/** Imported keys. */
interface Keys {
  readonly key: Uint8Array;
  readonly entropy?: Uint8Array;
  readonly secret?: UserSecret | undefined;
}

// Loaded lazily: users who already have an account rarely need these.
const words = () => import('../keys/words');
const copies = () => import('../keys/copy');
const wallets = () => import('../keys/wallet');
const links = () => import('../keys/link');

/** Creates, imports, exports and locks the user's keys. */
export class AccountActions implements Account {
  constructor(private readonly device: Device) {}

  readonly hasWallet = 'ethereum' in globalThis;

  private get stored(): Stored {
    return this.device.store.tables.account.at('me').peek()!;
  }

  async start(name: string): Promise<void> {
    const entropy = random(32);
    const key = await (await words()).signingKey(entropy);
    await this.begin({ key, entropy }, { madeHere: true, secrets: [newLine(1)], name: clean(name) });
  }

  /** Stores the first keys of this browser, unless another tab was faster. */
  private async begin({ key, entropy, secret }: Keys, about: Partial<Stored> = {}): Promise<void> {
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
    void globalThis.navigator?.storage?.persist?.().catch(() => false);
  }

  /** Begins with the keys of a backup. If it has both keys, the user needs no reminder to make one. */
  private restore(keys: Keys): Promise<void> {
    return this.begin(keys, keys.secret ? { copied: Date.now() } : {});
  }

  /** Refuses plain HTTP from another machine: others in the network could steal the secrets entered here. */
  private requireSafePage(): void {
    if (originOf(this.device.page) === 'exposed') throw new Refusal({ code: 'exposed' });
  }

  async startWithWallet(name: string): Promise<void> {
    this.requireSafePage();
    const { entropy, secret } = await (await wallets()).askWallet();
    const key = await (await words()).signingKey(entropy);
    await this.begin({ key, entropy, secret: { epoch: 1, secret } }, { wallet: true, madeHere: true });
    const { identity, me, people, session } = this.device.user.peek()!;
    // A returning user already has a name.
    await people.ask(session.self, 0).catch(() => undefined);
    if (!me.peek().name) await identity.rename(clean(name)).catch(() => undefined);
  }

  async rename(name: string): Promise<void> {
    await this.device.user.peek()!.identity.rename(clean(name));
  }

  async readCopy(file: string, passphrase: string): Promise<Copy> {
    this.requireSafePage();
    const keys = await (await copies()).readCopy(file, passphrase);
    const address = addressOf(keys.key);
    const present = this.device.store.tables.account.at('me').peek();
    return { address, replaces: present !== undefined && present.address !== address, use: () => this.restore(keys) };
  }

  async saveCopy(passphrase: string): Promise<Blob> {
    const { key, secrets } = this.stored;
    const line = secrets.at(-1);
    const secret = line && { epoch: line.epoch, secret: unhex(line.secret) };
    const file = await (await copies()).writeCopy({ key: unhex(key), secret }, passphrase);
    await this.copied();
    return new Blob([file], { type: 'application/json' });
  }

  private copied(): Promise<unknown> {
    return this.device.store.tables.account.change('me', old => old && { ...old, copied: Date.now() });
  }

  async proposePassphrase(): Promise<string> {
    return (await words()).newPassphrase();
  }

  async words(): Promise<{ address: readonly string[]; encryption: readonly string[] }> {
    const { wordsOf } = await words();
    const { entropy, secrets } = this.stored;
    const line = secrets.at(-1);
    return { address: entropy ? wordsOf(unhex(entropy)) : [], encryption: line ? wordsOf(unhex(line.secret)) : [] };
  }

  async startWithWords(address: string, encryption: string): Promise<void> {
    this.requireSafePage();
    const { secretOf, signingKey } = await words();
    const entropy = secretOf(address);
    const secret = encryption.trim() ? { epoch: 1, secret: encryptionSecret(secretOf(encryption)) } : undefined;
    await this.restore({ key: await signingKey(entropy), entropy, secret });
  }

  async useWords(encryption: string): Promise<void> {
    this.requireSafePage();
    const user = this.device.user.peek()!;
    await user.identity.use(encryptionSecret((await words()).secretOf(encryption)));
    user.checkKeys();
    await user.history.openAgain();
  }

  resetEncryptionKey(): Promise<void> {
    return this.device.user.peek()!.identity.resetEncryptionKey();
  }

  lock(passphrase: string): Promise<void> {
    return this.device.lock(passphrase);
  }

  unlock(passphrase: string): Promise<void> {
    return this.device.unlock(passphrase);
  }

  async offerDevice(): Promise<DeviceOffer> {
    this.requireSafePage();
    const { key, entropy, secrets, copied } = this.stored;
    return (await links()).Offer.start(this.device.page, JSON.stringify({ key, entropy, line: secrets.at(-1), copied }));
  }

  async joinDevice(code: string, show: (digits: string) => void): Promise<void> {
    this.requireSafePage();
    const { join, parseCode } = await links();
    const { key, entropy, line, copied } = JSON.parse(await join(this.device.page.origin, parseCode(code), show));
    await this.begin({ key: unhex(key), ...(entropy && { entropy: unhex(entropy) }) }, { secrets: line ? [line] : [], copied });
  }

  remove(): Promise<void> {
    return this.device.remove();
  }
}

function encryptionSecret(secret: Uint8Array): Uint8Array {
  if (secret.length !== 32) throw new Refusal({ code: 'wrong_words' });
  return secret;
}
