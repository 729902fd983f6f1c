import { hlcAt, opContent, type OpFields, opId } from 'engine/protocol/records';
import { writeTerms } from 'engine/protocol/terms';
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { ADMIN_DELAY_MS } from 'engine/protocol/conversation/message-view';
import type { StoredPurges } from 'engine/store/documents';
import type { Parley } from 'model';
import { ada, admin, general, gone, inGeneral, lockOutAndReturn, member, messageIn, node } from '../../../support/club';
import { loaded, pattern, picture } from '../../../support/files';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  databaseOf,
  dialog,
  editDocuments,
  environmentOf,
  loggedIn,
  openGroup,
  previewIn,
  restored,
  rowOf,
  say,
  storedIn,
  texts,
} from '../../../support/people';
import { apiOf } from '../../../support/private-network';
import { eventually, until } from '../../../support/wait.mjs';

after(closeAll);

const ben = await member('Ben');

const heading = (name: string): string => `Reported ${name}`;

const undoLast = async () => admin.undoPurge((await admin.overview()).recentPurges[0]!);

/** Reopens a closed browser that has stored its purges a week ago, and has crashed before it could apply them. */
async function aWeekLater(one: Parley): Promise<Parley> {
  await editDocuments(one, 'purges', stored => {
    const active = (stored as StoredPurges).active.map(purge => ({
      ...purge,
      receivedAt: purge.receivedAt - ADMIN_DELAY_MS,
    }));
    return { active, unswept: active };
  });
  return browser(node, databaseOf(one));
}

test('a device erases a purged text after a week, but not one whose purge was undone while it was away', async () => {
  const cem = await member('Cem');
  const chat = await inGeneral(cem);
  await say(await inGeneral(ben), 'To be erased', 'To be restored');
  for (const text of ['To be erased', 'To be restored']) {
    await admin.purge({ messages: [(await messageIn(chat, text)).id] });
    await gone(chat, text);
  }
  await closeTabs(cem);
  assert.match(await storedIn(cem), /To be erased/);
  await undoLast();

  const again = await aWeekLater(cem);

  await until(async () => !(await storedIn(again)).includes('To be erased'), 'the erasure');
  await messageIn(await inGeneral(again), 'To be restored');
});

test('after she has left and deleted her data, a newcomer sees nothing of her two accounts, until the undo', async () => {
  const nina = await member('Nina');
  const old = addressOf(nina);
  await say(await inGeneral(nina), 'Old account');
  await lockOutAndReturn(nina);
  await say(await inGeneral(nina), 'New account');
  const atBen = await inGeneral(ben);
  await messageIn(atBen, 'New account');
  await say(atBen, 'Farewell');

  await nina.colleagues.leave({ deletesData: true });

  await Promise.all([gone(atBen, 'Old account'), gone(atBen, 'New account')]);
  const otto = await member('Otto');
  const atOtto = await inGeneral(otto);
  await messageIn(atOtto, 'Farewell');
  for (const key of [old, addressOf(nina)]) assert.equal((await otto.people.lookUp(key)).name, '');
  assert.doesNotMatch(await storedIn(otto), /(Old|New) account/);

  await undoLast();

  await Promise.all([messageIn(atBen, 'Old account'), messageIn(atOtto, 'Old account')]);
});

test('an account deletion leaves other people the keys of their own messages', async () => {
  const [ida, zed] = [await member('Ida'), await member('Zed')];
  await say(await dialog(ida, zed), 'Question');
  const chat = await dialog(zed, ida);
  await messageIn(chat, 'Question');
  await say(chat, 'Answer');
  const { first } = await zed.account.words();
  await closeTabs(zed);

  await ida.colleagues.leave({ deletesData: true });

  await messageIn(await dialog(await loggedIn(first!, node), ida), 'Answer');
});

test('a thief cannot hide an account deletion from the undo by backdating it', async () => {
  const api = await apiOf(await member('Olga'), node);
  const [author, ts] = [api.signer.address, Date.now() - 2 * ADMIN_DELAY_MS];
  const { id } = await api.get<{ id: string }>('/network');
  const { own_adds: prev } = await api.get<{ own_adds: string[] }>(`/groups/${id}/invitations?limit=1`);
  const terms = writeTerms({ erase: new Uint8Array() });
  const leave: OpFields = { op: 'remove', target: author, role: 'member', kind: 'network', prev, terms };
  const [content, { peer_id: origin }] = [opContent(id, leave), await api.node()];
  const signed = { ...leave, ...(await api.sign({ record: 'member', content }, ts, origin)), author, ts, origin };

  await api.post('/records', { ops: [{ ...signed, chat_id: id, op_id: opId(author, ts, content), hlc: hlcAt(ts) }] });

  await until(async () => (await admin.overview()).recentPurges[0]?.by.address === author, 'the offer to undo');
});

test('restoring a backup does not bring a purged text back', async () => {
  await say(await inGeneral(ada), 'Regretted');
  const { id } = await messageIn(await inGeneral(ben), 'Regretted');
  const backup = await ben.account.createBackup();
  await admin.purge({ messages: [id] });
  await until(() => previewIn(ben, general) === 'deleted', 'the purge');

  await (await ben.account.checkBackup(backup)).use();

  assert.equal(previewIn(ben, general), 'deleted');
});

test('a private message is reported with its author, and never to that author', async () => {
  const eve = await member('Eve');
  await say(await dialog(eve, ben), 'I know where you live');
  const chat = await dialog(ben, eve);

  await chat.report((await messageIn(chat, 'I know where you live')).id, { heading });

  const inbox = await dialog(ada, ben);
  await eventually(() => assert.match(texts(inbox).join(), /Eve\n“I know where you live”/));
  await say(inbox, 'From the only admin');
  const withAdmin = await dialog(ben, ada);
  await assert.rejects(
    withAdmin.report((await messageIn(withAdmin, 'From the only admin')).id, { heading }),
    /no_other_admin/,
  );
});

test('a former member is no contact any more, although he is still in a group', async () => {
  const [coach, parent] = [await member('Coach'), await member('Parent')];
  await parent.groups.create('group', 'U10', [addressOf(coach)]);
  const isOffered = (): boolean => parent.contacts.value.some(({ address }) => address === addressOf(coach));
  await until(isOffered, 'the contact');

  await coach.colleagues.leave({ deletesData: false });

  await eventually(() => assert.equal(isOffered(), false));
});

test('a report has the photo only if the reporter includes it', async () => {
  const [nick, pia] = [await member('Nick'), await member('Pia')];
  await (await dialog(nick, pia)).send({ text: 'Look', files: [picture(100)] });
  const chat = await dialog(pia, nick);
  const { id } = await messageIn(chat, 'Look');

  for (const includesFiles of [false, true]) await chat.report(id, { heading, includesFiles });

  const inbox = await dialog(ada, pia);
  await until(() => texts(inbox).filter(text => text.startsWith('⚠ Reported Nick')).length === 2, 'the reports');
  const withFiles = inbox.messages.value.filter(({ content }) => content.type === 'text' && content.files);
  assert.deepEqual(await Promise.all(withFiles.map(one => loaded(inbox.file(one.id, 0)))), [pattern(100)]);
});

test('a message that is deleted for oneself is erased on all own devices, also on later ones, and on no other', async () => {
  const uma = await member('Uma');
  const [phone, laptop, atBen] = [
    await inGeneral(uma),
    await inGeneral(await restored(uma, node)),
    await inGeneral(ben),
  ];
  await say(atBen, 'Unpleasant', 'Pleasant');
  await messageIn(laptop, 'Unpleasant');

  await phone.deleteForMe((await messageIn(phone, 'Unpleasant')).id);

  await Promise.all([gone(phone, 'Unpleasant'), gone(laptop, 'Unpleasant')]);
  assert.doesNotMatch(await storedIn(uma), /Unpleasant/);
  const tablet = await inGeneral(await restored(uma, node));
  await messageIn(tablet, 'Pleasant');
  await gone(tablet, 'Unpleasant');
  assert.ok(texts(atBen).includes('Unpleasant'));
});

// This test comes last, since its postdated text stays the group's newest.
test('a removal deletes his posts under all his keys and his listed group, but no private chat, until the undo', async () => {
  const max = await member('Max');
  await say(await inGeneral(max), 'Insult');
  const his = await max.listed.create('group', 'Rude title', true);
  await ben.listed.join(his);
  await say(await openGroup(ben, his), 'Stop it');
  await say(await dialog(max, ben), 'Threat');
  const direct = await dialog(ben, max);
  const threat = await messageIn(direct, 'Threat');
  // The dialog of a verified key does not continue by itself.
  await ben.people.setVerified(addressOf(max), true);
  await lockOutAndReturn(max);
  environmentOf(max).aheadMs = 20_000;
  await say(await inGeneral(max), 'Spam');
  const chat = await inGeneral(ben);
  await Promise.all([messageIn(chat, 'Insult'), messageIn(chat, 'Spam')]);
  await admin.purge({ messages: [threat.id], chats: [direct.id] });

  const groups = (await admin.leftovers(addressOf(max))).groups.map(({ id }) => id);
  await admin.remove(addressOf(max), { purge: true, groups });

  await Promise.all([gone(chat, 'Insult'), gone(chat, 'Spam')]);
  const deleters = () =>
    chat.messages.value.flatMap(({ content }) => (content.type === 'deleted' ? content.admin?.name : []));
  await eventually(() => assert.deepEqual(deleters().slice(-2), ['Ada', 'Ada']));
  await eventually(() =>
    assert.deepEqual(
      [general, his, direct.id].map(id => previewIn(ben, id)),
      ['deleted', 'deleted', 'Threat'],
    ),
  );
  assert.deepEqual([rowOf(ben, his)!.title, rowOf(ben, his)!.purged], ['', true]);
  assert.ok((await ben.listed.list()).every(({ id }) => id !== his));
  assert.ok(chat.messages.value.every(({ author }) => author.name !== 'Max'));
  assert.equal(rowOf(ben, direct.id)!.peer!.name, 'Max');

  await undoLast();

  await messageIn(chat, 'Insult');
  await eventually(() => assert.deepEqual([previewIn(ben, his), rowOf(ben, his)!.role], ['Stop it', 'member']));
});
