/** Saves an archive, and restores one. This folder is loaded lazily. */
import type { Files } from '../files/files';
import { type Address, type Copy, Refusal } from '../../../model';
import { Malformed, unhex } from '../../base/bytes';
import { activeUser, isStorageFull } from '../../base/errors';
import { dialogId } from '../../protocol/records';
import { decodeEntries } from '../../protocol/shared-entries';
import { addressOf } from '../../protocol/signing';
import { require } from '../../protocol/wire';
import { changeDocument } from '../../store/database';
import { wasOwn } from '../../store/persons';
import type { Chats } from '../../sync/chats';
import type { Session } from '../../sync/session';
import { type Host, startAndPersist } from '../host';
import { decrypt, encrypt } from './container';
import { type ArchiveParts, contentsOf } from './contents';
import { Merge } from './merge';
import { type ArchivedAccount, type ArchiveRecord, decodeRecords, encodeRecord } from './records';

export { isArchive, unlock } from './container';

type Progress = (share: number) => void;

export interface RestoreParts {
  readonly session: Session;
  readonly chats: Chats;
  readonly files: Files;
}

export function saveArchive(parts: ArchiveParts, backupKey: string, progress: Progress): Promise<Blob> {
  async function* content(): AsyncGenerator<Uint8Array> {
    for await (const record of contentsOf(parts, progress)) yield encodeRecord(record);
  }
  return encrypt(content(), backupKey, parts.session.env.random).catch(explain);
}

function explain(e: unknown): never {
  if (e instanceof Malformed) throw new Refusal({ code: 'archive_damaged' });
  throw isStorageFull(e) ? new Refusal({ code: 'archive_no_space' }) : e;
}

/** Reads all records, and checks their order. Returns the account. */
async function check(records: AsyncGenerator<ArchiveRecord>): Promise<ArchivedAccount> {
  const { value: account } = await records.next();
  require(account?.type === 'account', 'the account is not first');
  const own: string[] = [addressOf(unhex(account.key)), ...account.former];
  const chats = new Set<string>();
  for await (const record of records) {
    require(record.type !== 'account', 'a second account');
    if (record.type === 'map') decodeEntries(record.entries);
    if ('chat' in record) require(chats.has(record.chat), 'a record before its chat');
    if (record.type !== 'chat') continue;
    const { id, peer } = record;
    require(!peer || own.some(self => dialogId(self, peer) === id), 'a dialog of others');
    chats.add(id);
  }
  return account;
}

/**
 * Filters the archive of a former key. A thief could have written it, so nothing that decides who can read new messages
 * is imported.
 */
async function* historyIn(records: AsyncGenerator<ArchiveRecord>): AsyncGenerator<ArchiveRecord> {
  for await (const record of records) if (['chat', 'messages', 'piece'].includes(record.type)) yield record;
}

/** Validates a whole archive. Nothing is imported until the result's `use` is called. */
export async function openArchive(
  device: Host<RestoreParts>,
  file: Blob,
  fileKey: Uint8Array,
  progress: Progress,
): Promise<Copy> {
  const { key, secret } = await check(decodeRecords(decrypt(file, fileKey, progress))).catch(explain);
  const address = addressOf(unhex(key));
  const { db, tables } = device.store;
  const belongsTo = (self: Address): boolean => self === address || wasOwn(tables.person.at(address).peek());
  const use = async (progress?: Progress): Promise<void> => {
    const merging = db.write(async write => {
      const present = await changeDocument(write, 'account', 'me', old => old);
      const self = present?.value.address ?? address;
      if (!belongsTo(self)) throw new Refusal({ code: 'other_user' });
      const merge = new Merge(device.store, write, self);
      const records = decodeRecords(decrypt(file, fileKey, progress));
      const aborted = write.tx.done.catch(() => undefined);
      await merge.addAll(self === address ? records : historyIn(records)).catch(async e => {
        // The requests of an aborted transaction do not carry the cause, so read it from the transaction.
        if (e?.name === 'AbortError') await aborted;
        throw write.tx.error ?? e;
      });
      // The account is published last, because the engine starts as soon as it is there.
      const fresh = { address, key, secret, madeHere: false, identityTs: 0 };
      await merge.change('account', 'me', old => old ?? fresh);
      return merge;
    });
    (await merging.catch(explain)).publish();
    await startAndPersist(device);
    const { chats, files, session } = activeUser(device.user.peek());
    files.afterImport();
    for (const id of tables.chat.ids.peek())
      if (!tables.chat.peekRequired(id).peer) session.background(chats.group(id));
  };
  const present = tables.account.at('me').peek();
  return { address, replaces: present !== undefined && !belongsTo(present.address), use };
}
