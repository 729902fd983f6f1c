import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { pollFormat, voteFor } from 'engine/features/polls/format';
import { marksOf, type NameClaim } from 'engine/protocol/name-conflicts';
import { PersonMap } from 'engine/protocol/rules/person-map';
import type { Chat, Parley } from 'model';
import { ada, admin, gone, inGeneral, lockOutAndReturn, member, messageIn, node } from '../../support/club';
import { addressOf, closeAll, dialog, openGroup, rowOf, say, texts } from '../../support/people';
import { claimName, follow, newcomer } from '../../support/private-network';
import { votesIn } from '../../support/votes';
import { eventually, until } from '../../support/wait.mjs';

after(closeAll);

const ben = await member('Ben');

const lastPoll = (chat: Chat) => chat.messages.value.findLast(votesIn)!;
const counted = (chat: Chat, voters: string[][]) =>
  eventually(() => assert.deepEqual(votesIn(lastPoll(chat))!.byOption, voters));

/** Returns a member who has voted for the first option of a new poll, and has written a text. */
async function voter(name: string): Promise<Parley> {
  const one = await member(name);
  const chat = await inGeneral(one);
  await chat.respond(
    await chat.send(pollFormat.encode({ question: name, options: ['Yes', 'No'], several: false })),
    voteFor([0]),
  );
  await say(chat, `From ${name}`);
  await counted(await inGeneral(ben), [[addressOf(one)], []]);
  return one;
}

test('votes, the name and the right to delete pass on when she has returned by an admin’s link', async () => {
  const nina = await voter('Nina');
  const atBen = await inGeneral(ben);
  await nina.lostDevice.lockOut();
  await counted(atBen, [[], []]);

  await follow(nina, await admin.replace(addressOf(nina)));

  const atNina = await inGeneral(nina);
  const text = await messageIn(atNina, 'From Nina');
  await counted(atBen, [[addressOf(nina)], []]);
  await atNina.respond(lastPoll(atNina).id, voteFor([1]));
  await counted(atBen, [[], [addressOf(nina)]]);
  await nina.account.rename('Nina Berg');
  await until(async () => (await messageIn(atBen, 'From Nina')).author.name === 'Nina Berg', 'her name');
  assert.deepEqual([atNina.can(text).delete, atNina.can(text).edit], [true, false]);
  await atNina.delete([text.id]);
  await gone(atBen, 'From Nina');
});

test('a thief who names his own successor gains nothing, and the owner gets all back by an admin’s link', async () => {
  const thief = await voter('Dora');
  const stolen = addressOf(thief);
  const atBen = await inGeneral(ben);

  await thief.lostDevice.lockOut();

  await assert.rejects(thief.colleagues.leave({ deletesData: true }));
  const owner = await newcomer('Dora', await admin.replace(stolen));
  const atOwner = await inGeneral(owner);
  await counted(atBen, [[addressOf(owner)], []]);
  await until(async () => (await messageIn(atOwner, 'From Dora')).own, 'her own text');
  assert.equal((await ben.people.lookUp(addressOf(owner))).nameMark, undefined);
});

test('a private group shows one line for a lock-out, and not that she has left', async () => {
  const eva = await member('Eva');
  const id = await ben.groups.create('group', 'Committee', [addressOf(eva)]);
  await say(await openGroup(eva, id), 'Hello');
  const chat = await openGroup(ben, id);
  const lines = () => texts(chat).slice(texts(chat).indexOf('Hello') + 1);

  await lockOutAndReturn(eva);

  await eventually(() => assert.deepEqual([lines(), chat.replacements.value.length], [['new_account'], 1]));
  await ben.lostDevice.replaceIn(id, chat.replacements.value[0]!);
  await eventually(() => assert.deepEqual([lines(), chat.members.value.length], [['new_account'], 2]));
});

test('a private chat continues by itself after a lock-out and a return, unless the old account was verified', async () => {
  const lea = await member('Lea');
  await say(await dialog(ben, lea), 'Before');
  await say(await dialog(ada, lea), 'Before');
  await ada.people.setVerified(addressOf(lea), true);

  await lockOutAndReturn(lea);

  const id = await ben.people.dialog(addressOf(lea));
  await until(() => rowOf(ben, id)?.last && !rowOf(ben, id)!.newAccount, 'the continued chat');
  const chat = await dialog(ben, lea);
  await eventually(() => assert.deepEqual(texts(chat), ['Before', 'new_account']));
  assert.ok((await dialog(ada, lea)).conversation.value.newAccount);
});

test('who takes a known name is marked and announced; a newcomer cannot tell, and marks both', async () => {
  const max = await member('Max');
  await say(await inGeneral(max), 'Pay me');
  const atBen = await inGeneral(ben);
  await until(async () => (await messageIn(atBen, 'Pay me')).author.name === 'Max', 'his name');
  const marksAt = (chat: Chat) =>
    [ada, max]
      .map(one => chat.members.value.find(({ person }) => person.address === addressOf(one))!.person)
      .map(one => [one.nameMark, one.admin]);

  await claimName(max, node, '\u0410da');

  await eventually(() =>
    assert.deepEqual(marksAt(atBen), [
      [undefined, true],
      ['taken', undefined],
    ]),
  );
  assert.deepEqual(atBen.messages.value.at(-1)!.content, { type: 'renamed', from: 'Max', to: '\u0410da' });
  await ben.people.setNickname(addressOf(ada), 'Chair');
  assert.equal(marksAt(atBen)[1]![0], 'taken');
  const atNew = await inGeneral(await member('Newcomer'));
  await eventually(() =>
    assert.deepEqual(marksAt(atNew), [
      ['shared', true],
      ['shared', undefined],
    ]),
  );
  assert.equal((await ada.colleagues.namesakes()).length, 2);
  await admin.remove(addressOf(max));
  await until(async () => (await messageIn(atNew, 'Pay me')).author.nameMark === 'former', 'his mark');
  assert.ok(atNew.members.value.every(({ person }) => person.outside || !person.nameMark));
});

test('a retired key reserves no name for its successor, but a lost account keeps its own', async () => {
  const knows = (one: Parley, name: string) =>
    until(async () => (await ben.people.lookUp(addressOf(one))).name === name, name);
  const marks = (...keys: string[]) => Promise.all(keys.map(async key => (await ben.people.lookUp(key)).nameMark));
  const moe = await member('Vera');
  await knows(moe, 'Vera');
  await lockOutAndReturn(moe);
  await knows(moe, 'Vera');
  await moe.account.rename('Moe');
  await knows(moe, 'Moe');
  const vera = await member('Vera');
  await knows(vera, 'Vera');
  await admin.replace(addressOf(vera));
  await until(async () => (await ben.people.lookUp(addressOf(vera))).replaced, 'the replacement');

  await claimName(moe, node, 'Vera');

  await eventually(async () => assert.deepEqual(await marks(addressOf(vera), addressOf(moe)), [undefined, 'taken']));
});

test('meeting the impostor first does not make the owner of a name suspect', () => {
  const claim = (person: string, seen: number, notBefore: number): NameClaim => ({
    person,
    seen,
    notBefore,
    standing: 'member',
  });

  assert.deepEqual([...marksOf([claim('impostor', 10, 0), claim('owner', 20, 5)]).values()], ['shared', 'shared']);
  assert.deepEqual([...marksOf([claim('owner', 10, 0), claim('impostor', 20, 15)])], [['impostor', 'taken']]);
});

test('a chain of keys leads to the current one, and a cycle ends', () => {
  const map = new PersonMap(
    new Map(Object.entries({ a: { next: 'b' }, b: { next: 'c' }, y: { next: 'z' }, z: { next: 'y' } })),
  );

  assert.deepEqual(
    ['a', 'c', 'y'].map(key => map.currentKey(key)),
    ['c', 'c', 'z'],
  );
  assert.deepEqual(map.earlierKeys('c'), ['a', 'b']);
});

test('the first key of merged or cyclic successions does not depend on their order', () => {
  const successions = Object.entries({ b: 'c', a: 'c', x: 'y', y: 'x' }).map(([old, next]) => [old, { next }] as const);
  for (const entries of [successions, [...successions].reverse()]) {
    const people = new PersonMap(new Map(entries));
    assert.deepEqual(
      ['c', 'x', 'z'].map(key => people.firstKey(key)),
      ['a', 'x', 'z'],
    );
  }
});
