import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { base64, concat, unbase64, unhex } from 'engine/base/bytes';
import { type Poll, pollFormat, voteFor } from 'engine/features/polls/format';
import type { Chat, Message } from 'model';
import { addressOf, closeAll, connected, dialog, openGroup, person, restored, rowOf } from '../../../support/people';
import { votesIn } from '../../../support/votes';
import { eventually, until } from '../../../support/wait.mjs';

after(closeAll);

const DAYS: Poll = { question: 'Which day?', options: ['Saturday', 'Sunday'], several: false };

const pollIn = (chat: Chat): Message | undefined => chat.messages.value.find(votesIn);
const tallyIn = (chat: Chat) => chat.messages.value.map(votesIn).find(Boolean);
const counted = (chat: Chat, counts: string) =>
  until(
    () =>
      tallyIn(chat)
        ?.byOption.map(({ length }) => length)
        .join() === counts,
    `the counts ${counts}`,
  );

test('the readers of an announcement group vote, see the names, and count no longer when they are out', async () => {
  const [ada, ben, cem] = await Promise.all([person('Ada'), person('Ben'), person('Cem')]);
  const id = await ada.groups.create('channel', 'News', [addressOf(ben), addressOf(cem)]);
  const [atAda, atBen, atCem] = await Promise.all([openGroup(ada, id), openGroup(ben, id), openGroup(cem, id)]);
  await Promise.all([ben.people.accept(id), cem.people.accept(id)]);

  // The poll may still be in the outbox.
  await atAda.respond(await atAda.send(pollFormat.encode(DAYS)), voteFor([0]));
  await Promise.all([counted(atBen, '1,0'), counted(atCem, '1,0')]);
  await atBen.respond(pollIn(atBen)!.id, voteFor([0]));
  await atBen.respond(pollIn(atBen)!.id, voteFor([1]));
  await atCem.respond(pollIn(atCem)!.id, voteFor([1]));
  await Promise.all([atAda, atBen, atCem].map(chat => counted(chat, '1,2')));

  await eventually(() => assert.deepEqual([tallyIn(atBen)!.own, tallyIn(atBen)!.people], [[1], 3]));
  await eventually(() => assert.deepEqual([rowOf(ada, id)!.unread, rowOf(ben, id)!.unread], [0, 1]));
  assert.equal(atAda.can(pollIn(atAda)!).edit, false);
  await assert.rejects(atBen.respond(pollIn(atBen)!.id, voteFor([0, 1])), /refused/);
  const voters = (await atBen.features.polls.voters(pollIn(atBen)!.id))!;
  const names = () => voters.value.map(people => people.map(({ name }) => name).sort()).join(' / ');
  await until(() => names() === 'Ada / Ben,Cem', 'the names');

  await ada.groups.remove(id, addressOf(cem));
  await counted(atBen, '1,1');
  await atBen.respond(pollIn(atBen)!.id, voteFor([]));
  await counted(atAda, '1,0');
  const laptop = await restored(ada);
  await connected(laptop);
  await counted(await openGroup(laptop, id), '1,0');
});

test('unknown items reach the reader, but are not forwarded', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const [atAda, atBen] = [await dialog(ada, ben), await dialog(ben, ada)];
  const known = pollFormat.encode(DAYS);
  const draft = { ...known, extensions: base64(concat(unbase64(known.extensions), unhex('6302ffff'))) };
  await atAda.send(draft);
  await counted(atBen, '0,0');
  assert.deepEqual(pollIn(atBen)!.content, { type: 'text', ...draft });

  await atBen.forward(pollIn(atBen)!.id, [await ben.people.dialog(addressOf(ben))]);

  const notes = await dialog(ben, ben);
  await counted(notes, '0,0');
  assert.deepEqual(pollIn(notes)!.content, { type: 'text', ...known, forwarded: true });
});
