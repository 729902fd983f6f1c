/** The user's own identity (name, picture and encryption key), maintained by all of the user's devices. */
import type { Problem } from '../../model';
import { base64, unbase64 } from '../base/bytes';
import { required, tolerate } from '../base/errors';
import {
  encodeIdentity,
  type Identity,
  keyOf,
  lacksNameDigest,
  NO_IDENTITY,
  withName,
  withNameDigest,
  withPicture,
} from '../protocol/identity';
import { isSecretOf, publicKeyOfSecret } from './e2ee/own-key';
import { Unreachable } from './node/api';
import { isWaiting } from './node/problems';
import { identityOf, type People } from './people';
import { lacksPasskey, withPasskey } from '../protocol/passkeys';
import { requireValidPicture } from '../protocol/profile-picture';
import { hlcAt, identityContent, isNewerIdentity } from '../protocol/records';
import type { Session } from './session';
import type { Account } from '../store/documents';
import { backupKeysOf } from '../store/backup-keys';

const ME = 'me';
/**
 * No node accepts an identity dated further ahead. Such an identity comes from a wrong clock, and any other supersedes
 * it.
 */
const MAX_AHEAD_MS = 50_000;

export class OwnIdentity {
  /** Whether publishing was postponed: the node is still catching up, and may not have the user's newest key yet. */
  isPostponed = false;

  constructor(
    private readonly session: Session,
    private readonly people: People,
  ) {}

  private get table() {
    return this.session.store.tables.account;
  }

  private get account(): Account {
    return this.table.peekRequired(ME);
  }

  /** The newest identity of the user that this device has seen. */
  private get known() {
    return this.session.store.tables.person.at(this.session.self).peek();
  }

  /** The signed time that the next identity must be later than; 0 if there is none. */
  private get replacedTs(): number {
    const ts = this.known?.ts ?? 0;
    return ts > this.session.env.now() + MAX_AHEAD_MS ? 0 : ts;
  }

  /** Whether this device has created the account, and has published no identity yet. */
  get isNew(): boolean {
    return this.account.madeHere && this.account.identityTs === 0;
  }

  change(edit: (old: Account) => Account): Promise<Account | undefined> {
    // After a lock-out, work that has begun for the old key must not change the new account.
    return this.table.change(ME, old => (old?.address === this.session.self ? edit(old) : old));
  }

  /**
   * Reconciles the node's copy of the identity with this device. It publishes the first key or a new name, and
   * republishes if the node has an older identity or a private node has none. It never replaces a key that was created
   * elsewhere, which is the user's decision.
   * @returns a problem that the user has to decide on
   */
  async check(): Promise<Problem | undefined> {
    const wasPostponed = this.isPostponed;
    this.isPostponed = false;
    const served = await this.people.fetch(this.session.self);
    const { known } = this;
    const identity = identityOf(known);
    const key = keyOf(identity);
    await this.adoptNextSecret();
    if (!known || !identity || !key) return this.begin(identity, wasPostponed);
    if (!isSecretOf(this.account.secret, key)) return { code: 'keys_replaced', time: known.ts };
    if (this.account.identityTs !== known.ts) await this.change(old => ({ ...old, identityTs: known.ts }));
    const isServedOlder = served !== undefined && this.replacedTs > 0 && isNewerIdentity(known, served);
    const isIncomplete = lacksNameDigest(unbase64(known.blob)) || lacksPasskey(identity, this.account.passkeyEntry);
    this.isPostponed =
      (!served || isServedOlder || isIncomplete) && (await this.session.api.node(true)).network.catching_up;
    if (this.isPostponed) return undefined;
    // The node may hide a newer key, so the user decides whether this one is published again. But in a private network,
    // identities are deleted by purges.
    if (!served && (await this.session.api.node()).access !== 'private') return { code: 'keys_unknown' };
    if (!served || isServedOlder || (this.account.name ?? this.account.picture) !== undefined)
      await this.publish(identity);
    // The user has not asked for this, so a failure just waits for the next check.
    else if (isIncomplete && this.known?.ts === known.ts)
      await this.publish(identity).catch(tolerate(this.session.env));
    return undefined;
  }

  /** Publishes the first identity of a user who awaits approval, and who cannot read any identity until then. */
  async introduce(): Promise<void> {
    if (this.isNew) await this.introduceAgain();
  }

  async introduceAgain(): Promise<void> {
    await this.publish(identityOf(this.known) ?? NO_IDENTITY).catch(e => isWaiting(e) || Promise.reject(e));
  }

  /** Publishes the first key, unless another one may exist that the node hides. */
  private async begin(identity: Identity | undefined, wasPostponed: boolean): Promise<Problem | undefined> {
    // The node info is fetched on each connection, so only a postponed attempt must refresh it.
    const { network } = await this.session.api.node(wasPostponed);
    this.isPostponed = network.catching_up;
    if (this.isPostponed) return undefined;
    const { identityTs, madeHere, secret } = this.account;
    if (!secret || !madeHere || identityTs !== 0) return { code: 'keys_unknown' };
    await this.put(identity ?? NO_IDENTITY);
    this.session.background(this.people.ask(this.session.self, 0));
    return undefined;
  }

  /** Switches to a new secret only once its key is published, so that a failed attempt loses nothing. */
  private async adoptNextSecret(): Promise<void> {
    const { next } = this.account;
    if (next && isSecretOf(next.secret, keyOf(identityOf(this.known))))
      await this.change(old => ({ ...old, ...next, next: undefined, formerBackupKeys: backupKeysOf(old) }));
  }

  /** Announces the key of a secret, and the name and picture that the user has chosen. */
  async publish(identity: Identity, secret?: string): Promise<void> {
    await this.put(identity, secret);
    await this.people.ask(this.session.self, 0);
  }

  private async put({ items }: Identity, secret = this.account.secret): Promise<void> {
    const { name, picture, passkeyEntry } = this.account;
    const next = withPasskey({ items, key: publicKeyOfSecret(required(secret, 'secret')) }, passkeyEntry);
    const named = withNameDigest(name === undefined ? next : withName(next, name));
    const blob = encodeIdentity(picture === undefined ? named : withPicture(named, unbase64(picture)));
    const write = await this.session.api.prepare(
      'PUT',
      passkeyEntry ? '/identity?wait=committed' : '/identity',
      { blob: base64(blob) },
      'identity',
      identityContent(blob),
      this.replacedTs,
    );
    await this.session.api.write(write);
    // Store the new identity locally, in case the node keeps serving an older one. It replaces one from a fast clock.
    const { ts, node: origin, sig, sig_version } = write;
    if (ts < (this.known?.ts ?? 0))
      await this.people.change(this.session.self, old => ({ ...old, isProvisional: true }));
    await this.people.learn({
      address: this.session.self,
      blob: base64(blob),
      ts,
      hlc: hlcAt(ts),
      origin,
      sig,
      sig_version,
    });
    await this.adoptNextSecret();
    await this.change(old => ({
      ...old,
      identityTs: write.ts,
      ...(old.name === name && { name: undefined }),
      ...(old.picture === picture && { picture: undefined }),
    }));
  }

  async rename(name: string): Promise<void> {
    withName(NO_IDENTITY, name);
    await this.change(old => ({ ...old, name }));
    await this.check();
  }

  async setPicture(picture: Uint8Array | undefined): Promise<void> {
    requireValidPicture(picture);
    await this.change(old => ({ ...old, picture: picture ? base64(picture) : '' }));
    // When offline, the change is published on the next connection.
    await this.check().catch(e => e instanceof Unreachable || Promise.reject(e));
  }
}
