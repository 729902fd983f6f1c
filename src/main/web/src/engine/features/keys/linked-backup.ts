/**
 * The state of the recovery words that a newly linked device receives, in case the old device is lost before they are
 * written down.
 */
import type { Account } from '../../store/documents';

type Backup = Pick<Account, 'entropy' | 'secondEntropy' | 'passkey'>;

interface WireBackup {
  readonly entropy?: unknown;
  readonly second_entropy?: unknown;
  readonly passkey?: { readonly id?: unknown; readonly host?: unknown; readonly words_saved?: unknown };
}

const ENTROPY = /^[0-9a-f]{32}$/;
/** A credential id in base64. WebAuthn allows up to 1023 bytes. */
const PASSKEY_ID = /^[A-Za-z0-9+/=]{4,1364}$/;

const matching = (pattern: RegExp, value: unknown): string | undefined =>
  typeof value === 'string' && pattern.test(value) ? value : undefined;

export const writeBackup = ({ entropy, secondEntropy, passkey }: Backup, base: URL): WireBackup => ({
  entropy,
  second_entropy: secondEntropy,
  passkey: passkey && { id: passkey.id, host: base.hostname, words_saved: passkey.areWordsSaved },
});

export function readBackup({ entropy, second_entropy: second, passkey }: WireBackup, base: URL): Backup {
  // A passkey works only for the host that it was made for.
  const id = passkey?.host === base.hostname && matching(PASSKEY_ID, passkey.id);
  return {
    entropy: matching(ENTROPY, entropy),
    secondEntropy: matching(ENTROPY, second),
    ...(id && { passkey: { id, areWordsSaved: passkey.words_saved === true } }),
  };
}
