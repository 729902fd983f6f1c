import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { unbase64 } from 'engine/base/bytes';
import { DELETE } from 'engine/protocol/content';
import { type Parley, Refusal } from 'model';
import { postRecord } from '../../../support/dialogs';
import { random } from '../../../support/environment';
import { fileProxy, fileWith, loaded, newFile, refuse, settled, talk } from '../../../support/files';
import { keyFile } from '../../../support/key-file';
import {
  browser,
  closeAll,
  dialog,
  localNode,
  person,
  rowOf,
  say,
  storedIn,
  texts,
  withImportedKey,
} from '../../../support/people';
import { apiOf } from '../../../support/private-network';
import { vectors } from '../../../support/vectors';
import { eventually, until } from '../../../support/wait.mjs';

after(closeAll);

const { archive, words, damaged, records } = vectors('archive');
const refuses = (code: string) => (e: unknown) => e instanceof Refusal && e.problem.code === code;
const open = (one: Parley, text: string) => one.account.checkBackup(new Blob([unbase64(text) as BlobPart]), words);
const offline = () => browser('http://127.0.0.1:1');

test('an archive restores its chats without a node', async () => {
  const device = await offline();
  await (await open(device, archive)).use();
  await until(() => rowOf(device, records[5].json.chat_id)?.title === 'Rowing club', 'the group');
  await device.open(records[3].json.chat_id);
  await eventually(() => assert.deepEqual(texts(device.opened.value!).slice(0, 2), ['Ten o’clock?', '**Yes**']));
  await eventually(async () => assert.equal((await device.files.usage()).chats.length, 1));
});

test('damaged archives and those of another format are refused', async () => {
  const device = await offline();
  for (const one of damaged) await assert.rejects(open(device, one.archive), refuses('archive_damaged'), one.about);
  const otherFormat = btoa(atob(archive).replace('parley-archive-2', 'parley-archive-1'));
  await assert.rejects(open(device, otherFormat), refuses('not_a_copy'));
  assert.equal(device.phase.value, 'welcome');
});

test('a storage that runs full in the middle keeps nothing', async context => {
  const device = await offline();
  const copy = await open(device, archive);
  const { put } = IDBObjectStore.prototype;
  context.mock.method(IDBObjectStore.prototype, 'put', function (this: IDBObjectStore, ...args: [unknown]) {
    if (this.name === 'pieces' && Array.isArray((args as unknown[])[1]))
      throw new DOMException('', 'QuotaExceededError');
    return put.apply(this, args);
  });
  await assert.rejects(copy.use(), refuses('archive_no_space'));
  context.mock.restoreAll();
  assert.equal(await storedIn(device), '');
});

test('a saved archive has the history, and brings back no deleted chat', async () => {
  const [ada, ben] = [await person('Ada'), await person('Ben')];
  const chat = await dialog(ada, ben);
  await say(chat, 'a secret plan');
  const file = await ada.account.createBackup();
  const device = await offline();
  await (await device.account.checkBackup(file, (await ada.account.words()).first)).use();
  assert.match(await storedIn(device), /a secret plan/);
  await assert.rejects((await open(ben, archive)).use(), refuses('other_user'));
  await ada.chats.delete(chat.id).commit();
  await (await ada.account.checkBackup(file)).use();
  assert.doesNotMatch(await storedIn(ada), /a secret plan/);
});

test('a file that the node no longer has is shown once an archive has brought it, despite a void delete', async context => {
  const link = await fileProxy(context);
  const { ben, atAda, atBen } = await talk(undefined, link.url);
  await atAda.send({ text: 'the plan', files: [newFile('ten o’clock')] });
  const file = await fileWith(atBen, 'the plan');
  await loaded(file);
  const erases = [atBen.messages.value.at(-1)!.id];
  const chat = { id: atBen.id, kind: 'dm', peer: atBen.conversation.value.peer!.address } as const;
  await postRecord(await apiOf(ben, localNode), chat, {
    msg_type: DELETE,
    text: '',
    control: new Uint8Array(),
    erases,
  });
  await say(atAda, 'after the delete');
  await until(() => texts(atBen).includes('after the delete'), 'the next text');
  const backup = await ben.account.createBackup();
  file.cancel();
  await ben.files.clear(atBen.id);
  link.answer = (request, response) => request.url!.startsWith('/files/') && refuse(response, 404, 'not_found');
  assert.deepEqual(await settled(file), { state: 'failed', reason: 'gone' });

  await (await ben.account.checkBackup(backup)).use();

  await until(() => file.state.value.state === 'here', 'the file');
});

test('a device opens its own archives without asking, and others need the words of that time', async () => {
  const [ada, other] = [await person('Ada'), await offline()];
  const earlier = await ada.account.createBackup();
  await ada.account.resetEncryptionKey();
  const [later, { first, second }] = [await ada.account.createBackup(), await ada.account.words()];

  for (const [file, right, wrong] of [
    [earlier, first, second],
    [later, second, first],
  ] as const) {
    assert.deepEqual([await ada.account.backupLock(file), await other.account.backupLock(file)], ['none', 'words']);
    await other.account.checkBackup(file, right);
    await assert.rejects(other.account.checkBackup(file, wrong), refuses('wrong_words'));
  }
  assert.equal(await ada.account.backupLock(new Blob([keyFile({ key: random(32) }, '')])), 'passphrase');
  for (const end of [20, -1])
    await assert.rejects(ada.account.checkBackup(later.slice(0, end)), refuses('archive_damaged'));
});

test('the archive of an imported key opens with its second words', async () => {
  const { account } = await withImportedKey(random(32));
  await assert.rejects(account.createBackup(), refuses('keys_unknown'));
  await account.resetEncryptionKey();
  await (await offline()).account.checkBackup(await account.createBackup(), (await account.words()).second);
});
