import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { base64, concat, unbase64, unhex } from 'engine/base/bytes';
import { calendarOf } from 'engine/features/polls/calendar';
import ICAL from 'ical.js';
import { type Poll, pollFormat, voteFor } from 'engine/features/polls/format';
import type { Chat, Message } from 'model';
import { addressOf, closeAll, connected, dialog, openGroup, person, restored, rowOf, say } from './people';
import { votesIn } from './votes';
import { eventually, idle, until } from './wait.mjs';

after(closeAll);

const DAYS: Poll = { question: 'Which day?', options: ['Saturday', 'Sunday'], several: false };
const START = Date.UTC(2027, 0, 9, 8, 30);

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

function eventIn(file: string) {
  const [event, ...others] = new ICAL.Component(ICAL.parse(file)).getAllSubcomponents();
  assert.deepEqual([others, event!.getAllSubcomponents()], [[], []]);
  return event!;
}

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

test('an event has one calendar entry for everybody, and a forwarded one begins without votes', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const [atAda, atBen] = [await dialog(ada, ben), await dialog(ben, ada)];
  const poll = { ...DAYS, options: ['Ja', 'Vielleicht', 'Nein'], event: { start: START, minutes: 90 } };
  await atAda.send(pollFormat.encode(poll));
  await say(atAda);
  await counted(atBen, '0,0,0');
  await atBen.respond(pollIn(atBen)!.id, voteFor([0]));
  await counted(atAda, '1,0,0');

  const fileAt = async (chat: Chat) => (await chat.features.polls.calendarFile(pollIn(chat)!.id))!.text();
  assert.equal(await fileAt(atAda), await fileAt(atBen));
  const event = new ICAL.Event(eventIn(await fileAt(atAda)));
  assert.deepEqual(
    [event.uid, event.summary, event.startDate.toUnixTime() * 1000, event.duration.toSeconds()],
    [pollIn(atBen)!.id, 'Which day?', START, 90 * 60],
  );

  await atBen.forward(pollIn(atBen)!.id, [await ben.people.dialog(addressOf(ben))]);
  await idle(ben);
  const notes = await dialog(ben, ben);
  await counted(notes, '0,0,0');
  const { content } = pollIn(notes)!;
  assert.deepEqual(content.type === 'text' && [pollFormat.decode(content), content.forwarded], [poll, true]);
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

test('no title adds anything to a calendar file, or breaks its lines', () => {
  const titles = [
    ['Row; eat, \\n sleep: "all"\\', 'Row; eat, \\n sleep: "all"\\'],
    ['x\r\nEND:VEVENT\r\nBEGIN:VEVENT\rURL:https://evil.example', 'x END:VEVENT BEGIN:VEVENT URL:https://evil.example'],
    ['a\u0000b\u2028ATTACH:c\u0085\u202ed', 'a b ATTACH:c d'],
    ['ü🚣 '.repeat(80), 'ü🚣 '.repeat(80).trim()],
  ] as const;
  for (const [title, summary] of titles) {
    const file = calendarOf('ab'.repeat(32), START, title, { start: 2 ** 47 - 1, minutes: 0 });

    const event = eventIn(Buffer.from(file).toString());
    assert.deepEqual(
      event.getAllProperties().map(({ name }) => name),
      ['uid', 'dtstamp', 'dtstart', 'summary'],
    );
    assert.equal(event.getFirstPropertyValue('summary'), summary);
    assert.equal(String(event.getFirstPropertyValue('dtstart')), '6429-10-17T02:45:55Z');
    assert.ok(file.split('\r\n').every(line => Buffer.byteLength(line) <= 75 && !/\p{Cc}/u.test(line)));
  }
});
