/** The keys of the user's archives. They derive from the encryption secret, and so from recovery words. */
import { hex, unhex } from '../base/bytes';
import { derive } from '../protocol/e2ee/keys';
import type { Account } from './documents';

const MAX_KEPT = 16;

export const backupKeyOf = (secret: Uint8Array): string => hex(derive(new Uint8Array(), secret, 'backup', [], 32));

/** The backup keys of the account's current and former secrets, newest first. */
export function backupKeysOf(account: Account | undefined): string[] {
  const current = account?.secret ? [backupKeyOf(unhex(account.secret))] : [];
  return [...new Set([...current, ...(account?.formerBackupKeys ?? [])])].slice(0, MAX_KEPT);
}
