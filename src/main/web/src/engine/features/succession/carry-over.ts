/** Migrates this device's data from the user's old key to its successor. */
import type { Address, ChatId } from '../../../model';
import { base64, hex, unhex } from '../../base/bytes';
import type { Environment } from '../../base/environment';
import { EDIT, MOVED } from '../../protocol/content';
import { nameOf, pictureOf } from '../../protocol/identity';
import { dialogId } from '../../protocol/records';
import { Kind } from '../../protocol/shared-entries';
import { addressOf } from '../../protocol/signing';
import { backupKeysOf } from '../../store/backup-keys';
import type { Edit } from '../../store/database';
import type { Account, Chat, Documents, DocumentType, LockOutPlan, Outgoing } from '../../store/documents';
import { changedBy, refusedAs } from '../../store/messages/outgoing';
import { eraseSigned, signedSince } from '../../store/signed';
import type { Store } from '../../store/store';
import { deliveredAttemptOf } from '../../sync/outbox';
import { identityOf, newPerson } from '../../sync/people';
import { secretOf, signingKey } from '../keys/words';
import { continueDialogs } from './dialogs';
import { Successors } from './successors';
import { reencryptUnsentFiles } from './unsent-files';

/** Stores the new key once the node has admitted it. The device then restarts the session. */
export async function useNewKey(
  { tables }: Store,
  { entropy }: Pick<LockOutPlan, 'entropy'>,
  { isReturn = false, name = '' } = {},
): Promise<void> {
  const key = await signingKey(unhex(entropy));
  await tables.account.change('me', (old): Account | undefined => {
    if (old?.lockOut?.entropy !== entropy) return old;
    const identity = identityOf(tables.person.at(old.address).peek());
    const picture = pictureOf(identity);
    return {
      address: addressOf(key),
      key: hex(key),
      entropy,

      madeHere: true,
      secret: hex(secretOf(unhex(entropy))),
      formerBackupKeys: backupKeysOf(old),
      identityTs: 0,
      name: name || (old.name ?? nameOf(identity)),
      picture: old.picture ?? (picture && base64(picture)),
      push: old.push,
      carryOver: { from: old.address, groups: old.lockOut.groups },
      lockedOut: isReturn ? 'returned' : old.lockOut.byLink ? 'replaced' : true,
    };
  });
}

/** Migrates the other documents to the new key. No session runs meanwhile, and each step is idempotent. */
export function carryOver(store: Store, env: Environment): Promise<void> {
  return store.tabs.exclusively('carry-over', async () => {
    const { tables, db } = store;
    const account = (await db.get('account', 'me'))?.value;
    if (account?.carryOver) {
      await follow(store, account.address, account.carryOver);
      // Continue the dialogs now, or the user could open one of the old key, to which the new key cannot write.
      await continueDialogs({ store, env }, new Successors({ store, self: account.address }));
      await reencryptUnsentFiles(store, account.carryOver.from, account.address);
    }
    await tables.account.change('me', old => old && (old.carryOver ? { ...old, carryOver: undefined } : old));
  });
}

async function follow(store: Store, self: Address, { from, groups }: NonNullable<Account['carryOver']>): Promise<void> {
  const { tables, db } = store;
  await tables.person.change(from, old => ({
    ...(old ?? newPerson(from)),
    formerSelf: true,
    out: true,
  }));
  await editAll(store, 'chat', chat => (chat.peer ? { ...chat, untold: false } : handedOver(chat, groups[chat.id])));
  await moveOutbox(store, from, self);
  await editAll(store, 'keyRequests', () => undefined);
  await editAll(store, 'withdrawal', () => undefined);
  await editAll(store, 'transfer', () => undefined);
  await editAll(store, 'entry', entry => (entry.kind === Kind.device ? undefined : { ...entry, sent: 0 }));
  await editAll(store, 'device', device => ({ ...device, read: undefined }));
  await editAll(store, 'node', () => undefined);
  // Only the old key could re-upload its messages, but an admin can re-upload any delete.
  for await (const page of signedSince(db, 0)) {
    const ids = page.flatMap(({ wire }) => (wire.erases ? [] : wire.msg_id));
    await db.write(write => eraseSigned(write, ids));
  }
  await editAll(store, 'network', old => ({ ...old, joinedBy: undefined, replaced: undefined }));
}

/** Prepares the outbox for signing with the new key, and reports the changes that this key cannot make. */
async function moveOutbox(store: Store, from: Address, self: Address): Promise<void> {
  const { tables, db } = store;
  const continued = (id: ChatId): ChatId => {
    const peer = tables.chat.at(id).peek()?.peer;
    return peer ? dialogId(self, peer === from ? self : peer) : id;
  };
  const isDialog = (id: ChatId): boolean => continued(id) !== id;
  const unsent: Outgoing[] = [];
  // The new key cannot ask for the old dialog, so only its stored messages tell what has arrived there.
  for (const { value } of await db.all('outgoing'))
    if (!isDialog(value.chat) || !(await deliveredAttemptOf(store, value))) unsent.push(value);
  // Only the author's key can edit a text, and a dialog knows no successors.
  const needsOldKey = (one: Outgoing): boolean =>
    (one.content.type === EDIT || isDialog(one.chat)) &&
    changedBy(one).some(target => !unsent.some(({ id }) => id === target));
  for (const one of unsent.filter(needsOldKey)) {
    const change = refusedAs(one) ?? (one.content.type === EDIT ? 'edit' : 'delete');
    const refused = { change, problem: { code: 'refused', detail: 'the key was replaced' } } as const;
    await tables.chat.change(one.chat, old => old && { ...old, refused });
  }
  const kept = new Set(
    unsent.filter(one => !needsOldKey(one) && one.content.type !== MOVED && !one.heartbeatUntil).map(({ id }) => id),
  );
  // Earlier uploads are invalid, since files are encrypted for their author and chat.
  await editAll(store, 'outgoing', one =>
    !kept.has(one.id)
      ? undefined
      : {
          ...one,
          chat: continued(one.chat),
          formerAttempts: isDialog(one.chat) ? undefined : (one.attempts ?? one.formerAttempts),
          signed: undefined,
          first: undefined,
          attempts: undefined,
          announced: undefined,
          uploaded: undefined,
          withdraws: undefined,
        },
  );
}

async function editAll<T extends DocumentType>(
  { tables, db }: Store,
  type: T,
  edit: (old: Documents[T]) => Documents[T] | undefined,
): Promise<void> {
  const edits = (await db.all(type)).map(({ id }): [string, Edit<T>] => [id, old => old && edit(old)]);
  await tables[type].changeAll(new Map(edits));
}

function handedOver(chat: Chat, standing: LockOutPlan['groups'][ChatId] | undefined): Chat {
  const own = {
    ...chat,
    lastText: undefined,
    undelivered: undefined,
    unhinted: undefined,
    joinLost: undefined,
    untold: false,
  };
  if (standing === 'admin' && !chat.listed) return { ...own, role: 'admin', handover: 'done' };
  return standing || chat.role ? { ...own, role: undefined, handover: 'waiting' } : own;
}
