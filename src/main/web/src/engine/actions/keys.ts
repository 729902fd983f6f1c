import type { Copy, DeviceOffer } from '../../model';
import { Refusal } from '../../model';
import { unhex } from '../bytes';
import type { Device } from '../device';
import { keyOf, NO_IDENTITY } from '../identity';
import { follow, lineOf, newLine } from '../e2ee/keyring';
import { readCopy, writeCopy } from '../keys/copy';
import { parseCode } from '../keys/device-code';
import { join, Offer } from '../keys/link';
import { askWallet } from '../keys/wallet';
import { newPassphrase, secretOf, signingKey, wordsOf } from '../keys/words';
import { clean } from '../names';
import { identityOf } from '../people';
import { originOf } from '../browser/location';
import { addressOf } from '../signing';
import type { Account as Stored, SecretLine } from '../store/documents';
import type { AccountActions, Keys } from './account';

/** Imports, exports and resets the user's keys. */
export class KeyActions {
  constructor(
    private readonly device: Device,
    private readonly account: AccountActions,
  ) {}

  private get stored(): Stored {
    return this.device.store.tables.account.at('me').peek()!;
  }

  /** Begins with the keys of a backup. If it has both keys, the user needs no reminder to make one. */
  private restore(keys: Keys): Promise<void> {
    return this.account.begin(keys, keys.secret ? { copied: Date.now() } : {});
  }

  /** Refuses plain HTTP from another machine: others in the network could steal the secrets entered here. */
  private requireSafePage(): void {
    if (originOf(this.device.base) === 'exposed') throw new Refusal({ code: 'exposed' });
  }

  async startWithWallet(name: string): Promise<void> {
    this.requireSafePage();
    const { entropy, secret } = await askWallet();
    const key = await signingKey(entropy);
    await this.account.begin({ key, entropy, secret: { epoch: 1, secret } }, { wallet: true, madeHere: true });
    const { identity, me, people, session } = this.device.user.peek()!;
    // A returning user already has a name.
    await people.ask(session.self, 0).catch(() => undefined);
    if (!me.peek().name) await identity.rename(clean(name)).catch(() => undefined);
  }

  async readCopy(file: string, passphrase: string): Promise<Copy> {
    this.requireSafePage();
    const keys = await readCopy(file, passphrase);
    const address = addressOf(keys.key);
    const present = this.device.store.tables.account.at('me').peek();
    return { address, replaces: present !== undefined && present.address !== address, use: () => this.restore(keys) };
  }

  async saveCopy(passphrase: string): Promise<Blob> {
    const { key, secrets } = this.stored;
    const line = secrets.at(-1);
    const secret = line && { epoch: line.epoch, secret: unhex(line.secret) };
    const file = await writeCopy({ key: unhex(key), secret }, passphrase);
    await this.account.markSaved();
    return new Blob([file], { type: 'application/json' });
  }

  async proposePassphrase(): Promise<string> {
    return newPassphrase();
  }

  async words(): Promise<{ address: readonly string[]; encryption: readonly string[] }> {
    const { entropy, secrets } = this.stored;
    const line = secrets.at(-1);
    return { address: entropy ? wordsOf(unhex(entropy)) : [], encryption: line ? wordsOf(unhex(line.secret)) : [] };
  }

  async startWithWords(address: string, encryption: string): Promise<void> {
    this.requireSafePage();
    const entropy = secretOf(address);
    const secret = encryption.trim() ? { epoch: 1, secret: encryptionSecret(secretOf(encryption)) } : undefined;
    await this.restore({ key: await signingKey(entropy), entropy, secret });
  }

  async useWords(encryption: string): Promise<void> {
    this.requireSafePage();
    const user = this.device.user.peek()!;
    await this.use(encryptionSecret(secretOf(encryption)));
    user.checkKeys();
    await user.history.openAgain();
  }

  /** Imports the secret that another device uses now. */
  private async use(secret: Uint8Array): Promise<void> {
    const { people, session, identity: own } = this.device.user.peek()!;
    const known = await people.ask(session.self, 0);
    const identity = identityOf(known);
    const line = identity && follow(lineOf({ epoch: 1, secret }), identity, known!.ts);
    if (!line) throw new Refusal({ code: 'wrong_words' });
    await own.change(old => ({ ...old, secrets: [...retired(old.secrets, known!.ts), line], identityTs: known!.ts }));
  }

  /**
   * Replaces the announced key with a new one; if none is announced, announces this device's key. Old messages stay
   * readable here.
   */
  async resetEncryptionKey(): Promise<void> {
    const { people, session, identity: own } = this.device.user.peek()!;
    const served = await people.fetch(session.self);
    const known = session.store.tables.person.at(session.self).peek();
    const identity = identityOf(known) ?? NO_IDENTITY;
    const last = this.stored.secrets.at(-1);
    const kept = keyOf(identity) ? last && !served && follow(last, identity, known!.ts) : last;
    if (kept) return own.publish(identity, kept);
    const line = newLine(identity.epoch + 1);
    const now = Date.now();
    // No backup has the new secret.
    await own.change(old => ({ ...old, secrets: [...retired(old.secrets, now), line], copied: undefined }));
    await own.publish(identity, line);
  }

  async offerDevice(): Promise<DeviceOffer> {
    this.requireSafePage();
    const { key, entropy, secrets, copied } = this.stored;
    const { api } = this.device.user.peek()!.session;
    return Offer.start(this.device.base, api, JSON.stringify({ key, entropy, line: secrets.at(-1), copied }));
  }

  async joinDevice(code: string, show: (digits: string) => void, signal?: AbortSignal): Promise<void> {
    this.requireSafePage();
    const { key, entropy, line, copied } = JSON.parse(await join(this.device.base, parseCode(code), show, signal));
    await this.account.begin(
      { key: unhex(key), ...(entropy && { entropy: unhex(entropy) }) },
      { secrets: line ? [line] : [], copied },
    );
  }
}

const retired = (lines: readonly SecretLine[], replaced: number): SecretLine[] =>
  lines.map(line => ({ replaced, ...line }));

function encryptionSecret(secret: Uint8Array): Uint8Array {
  if (secret.length !== 32) throw new Refusal({ code: 'wrong_words' });
  return secret;
}
