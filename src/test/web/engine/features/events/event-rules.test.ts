import assert from 'node:assert/strict';
import { test } from 'node:test';
import { base64, hex, uint, unbase64, unhex } from 'engine/base/bytes';
import { DAY, HOUR } from 'engine/base/time';
import { calendarOf } from 'engine/features/events/calendar';
import { choicesFor } from 'engine/features/events/answers';
import {
  AUTHOR,
  type CalendarEvent,
  type Choice,
  decodeResponse,
  encodeChange,
  encodeParty,
  encodeRsvp,
  eventFormat,
  withText,
} from 'engine/features/events/format';
import { nextOf, type Occurrence, occurrencesOf } from 'engine/features/events/occurrences';
import { EDIT, RESPONSE, type Text, TEXT } from 'engine/protocol/content';
import { messageView } from 'engine/protocol/conversation/message-view';
import type { Op } from 'engine/protocol/group';
import { hlcAt } from 'engine/protocol/records';
import { resolve } from 'engine/protocol/rules/resolve';
import type { Change } from 'engine/store/documents';
import { mergeChanges } from 'engine/store/messages/stored';
import ICAL from 'ical.js';
import type { Answer } from 'model';
import { plainFacts } from '../../../support/plain-facts';

const idOf = (number: number): string => hex(uint(number, 32));
const user = (digit: string): string => `0x${digit.repeat(40)}`;
/** Ada is an admin, Ben posts the event, and Cem is a member. Dan was an admin until after that, and Eve until before. */
const [ADA, BEN, CEM, DAN, EVE] = [user('a'), user('b'), user('c'), user('d'), user('e')];
const POSTED = 100_000;

const group = resolve(
  (
    [
      ['create', ADA, 'admin', 1],
      ['add', BEN, 'member', 2],
      ['add', CEM, 'member', 3],
      ['add', DAN, 'admin', 4],
      ['add', EVE, 'admin', 5],
      ['remove', EVE, 'member', POSTED - 10_000],
      ['remove', DAN, 'member', POSTED + 50_000],
    ] as const
  ).map(([op, target, role, ts], at): Op => ({
    op,
    op_id: idOf(at + 1),
    author: ADA,
    target,
    role,
    kind: 'group',
    ts,
    hlc: hlcAt(ts),
    prev: at ? [idOf(at)] : [],
  })),
);

/** Saturdays at 10:00 in Berlin. In 2027, summer time begins there on 28 March, and in New York on 14 March. */
const FIRST = Date.UTC(2027, 2, 13, 9);
const TRAINING = withText(
  { title: 'Training', start: FIRST, minutes: 90, place: 'Pier', count: 5, zone: 'Europe/Berlin' },
  'Saturdays',
);

let ids = 100;
function response(author: string, second: number, answer: Answer, event = TRAINING): Change {
  const ts = POSTED + second * 1000;
  const content = { type: RESPONSE, target: idOf(99), hash: eventFormat.responses!.hash(event), ...answer } as const;
  return { id: idOf(ids++), author, ts, hlc: hlcAt(ts), type: RESPONSE, encrypted: true, content, receivedAt: 0 };
}

const cancel = (index: number, isCancelled = true, andFollowing = false): Answer =>
  encodeChange({ type: 'cancel', index, andFollowing, isCancelled });
const move = (index: number, start: number, andFollowing = false): Answer =>
  encodeChange({ type: 'move', index, andFollowing, start, minutes: 60 });
const relocate = (index: number, place: string): Answer =>
  encodeChange({ type: 'relocate', index, andFollowing: true, place });
const rsvp = (index: number, choice: Choice | undefined): Answer => encodeRsvp(occurrencesOf(TRAINING)[index]!, choice);
const rsvpFor = (name: string, choice?: Choice): Answer => encodeRsvp({ index: 0, start: FIRST }, choice, name);

/** What Cem sees after these responses have arrived one by one. */
function viewAfter(responses: readonly Change[], blocked?: string): Occurrence[] {
  const content = { type: TEXT, ...eventFormat.encode(TRAINING) } as const;
  const text = { id: idOf(99), author: BEN, ts: POSTED, hlc: hlcAt(POSTED), type: TEXT, encrypted: true, content };
  const facts = plainFacts(CEM, { group, isBlocked: key => key === blocked });
  const stored = responses.reduce<readonly Change[]>((known, one) => mergeChanges(known, [one], facts), []);
  return occurrencesOf(TRAINING, messageView(text, stored, facts, POSTED).responses);
}

const timesIn = (timeZone: string, all: readonly Occurrence[]): string =>
  all.map(({ start }) => new Date(start).toLocaleTimeString('de', { timeZone, timeStyle: 'short' })).join(' ');

const cancelledIn = (all: readonly Occurrence[]): number[] => all.filter(one => one.isCancelled).map(one => one.index);

const permutations = <T>(items: readonly T[]): T[][] =>
  items.length === 0
    ? [[]]
    : items.flatMap(item => permutations(items.filter(one => one !== item)).map(rest => [item, ...rest]));

test('a series keeps its wall-clock time across summer time, whatever the time zone of the device', context => {
  const { TZ = '' } = process.env;
  context.after(() => void (process.env.TZ = TZ));
  for (const zone of ['Europe/Berlin', 'America/New_York']) {
    process.env.TZ = zone;
    assert.equal(timesIn('Europe/Berlin', viewAfter([])), '10:00 10:00 10:00 10:00 10:00');
    assert.equal(timesIn('America/New_York', viewAfter([])), '04:00 05:00 05:00 04:00 04:00');
  }
});

test('a time that summer time skips is shifted for that date alone, and an unknown zone counts as UTC', () => {
  const night = { ...TRAINING, start: Date.UTC(2027, 2, 21, 1, 30), count: 3 };

  assert.equal(timesIn('Europe/Berlin', occurrencesOf(night)), '02:30 03:30 02:30');
  assert.equal(timesIn('UTC', occurrencesOf({ ...night, zone: 'Moon/Tycho' })), '01:30 01:30 01:30');
});

test('moves, cancellations and answers give the same view in every order of arrival', () => {
  const all = [
    response(CEM, 1, rsvp(3, 'no')),
    response(BEN, 2, cancel(2, true, true)),
    response(ADA, 3, cancel(3, false)),
    response(BEN, 4, move(1, FIRST + 7 * DAY + 2 * HOUR, true)),
    response(ADA, 4, move(1, FIRST + 7 * DAY + HOUR, true)),
    response(CEM, 5, rsvp(3, 'yes')),
  ];
  const expected = viewAfter(all);

  assert.equal(timesIn('Europe/Berlin', expected), '10:00 11:00 11:00 11:00 11:00');
  assert.deepEqual(cancelledIn(expected), [2, 4]);
  assert.deepEqual(
    [expected[3]!.answers, [...expected[3]!.ownChoices]],
    [{ yes: [{ name: AUTHOR, authors: [CEM] }], maybe: [], no: [] }, [[AUTHOR, 'yes']]],
  );
  for (const order of permutations(all)) assert.deepEqual(viewAfter(order), expected);
});

test('a new place for a series keeps the times of later dates, and a new time keeps their places', () => {
  const view = viewAfter([
    response(BEN, 1, move(2, FIRST + 14 * DAY + HOUR)),
    response(BEN, 2, relocate(1, 'Gym')),
    response(BEN, 3, move(4, FIRST + 28 * DAY + HOUR, true)),
  ]);

  assert.equal(timesIn('Europe/Berlin', view), '10:00 10:00 11:00 10:00 12:00');
  assert.equal(view.map(({ place }) => place).join(), 'Pier,Gym,Gym,Gym,Gym');
});

test('an edit cannot turn a text into an event', () => {
  const text = {
    ...response(BEN, 0, cancel(0)),
    type: TEXT,
    content: { type: TEXT, ...eventFormat.encode(TRAINING), text: 'Hello' },
  } as const;
  const edit = {
    ...text,
    id: idOf(98),
    type: EDIT,
    content: { type: EDIT, target: text.id, text: TRAINING.text },
  } as const;

  const content = messageView(text, [edit], plainFacts(CEM, { group }), POSTED).content as Text;

  assert.deepEqual([content.text, eventFormat.decode(content)], [TRAINING.text, undefined]);
});

test('an answer counts for one date, and not after a move to another day', () => {
  const answers = [0, 1, 2].map(index => response(CEM, 1, rsvp(index, 'yes')));
  const view = viewAfter([
    ...answers,
    response(BEN, 2, move(0, FIRST + 8 * DAY)),
    response(CEM, 3, rsvp(2, undefined)),
  ]);

  assert.deepEqual(
    view.map(({ answers }) => answers.yes.length),
    [0, 1, 0, 0, 0],
  );
  assert.equal(nextOf(view, FIRST).index, 1);
});

test('only the author and the admins of that time cancel a date, even if the reader has blocked them', () => {
  const all = [
    response(BEN, 1, cancel(0)),
    response(CEM, 2, cancel(0, false)),
    response(CEM, 1, cancel(1)),
    response(DAN, 1, cancel(2)),
    response(DAN, 60, cancel(2, false)),
    response(DAN, 60, cancel(3)),
    response(EVE, -20, cancel(4)),
    response(ADA, 1, cancel(1), { ...TRAINING, count: 4 }),
  ];

  assert.deepEqual(cancelledIn(viewAfter(all, BEN)), [0, 2]);
});

test('an event is written as the protocol says, and a malformed one is an ordinary text', () => {
  const encoded = eventFormat.encode(TRAINING);
  assert.equal(encoded.text, '📅 Training\nSaturdays\nPier');
  assert.equal(
    hex(unbase64(encoded.extensions)),
    `0f1a${hex(uint(FIRST, 8))}0000005a05${Buffer.from('Europe/Berlin').toString('hex')}`,
  );
  assert.deepEqual(eventFormat.decode(encoded), TRAINING);

  const defects: Partial<CalendarEvent>[] = [
    { count: 0 },
    { count: 54 },
    { start: 2 ** 47 },
    { minutes: 525_601 },
    { zone: '' },
    { zone: '2027-01-01T00:00[UTC]' },
    { text: 'Training\nSaturdays' },
    { text: `${TRAINING.text}\nhidden` },
    { text: TRAINING.text + 'x'.repeat(201) },
  ];
  for (const defect of defects)
    assert.equal(eventFormat.decode(eventFormat.encode({ ...TRAINING, ...defect })), undefined, JSON.stringify(defect));
  assert.equal(eventFormat.decode({ ...encoded, extensions: base64(unhex('0f020000')) }), undefined);
});

const tallyIn = ({ answers }: Occurrence): string[] =>
  Object.values(answers).map(all =>
    all.map(({ name, authors }) => `${name}:${authors.map(one => one[2]).join('')}`).join(),
  );

test('two parents count a child once, by the later choice for that child, in every order of arrival', () => {
  const all = [
    response(CEM, 1, rsvpFor('Leo', 'yes')),
    response(BEN, 2, rsvpFor(' leo', 'no')),
    response(BEN, 3, rsvpFor('Zoe\u0308', 'yes')),
    response(CEM, 4, rsvpFor('Emma', 'maybe')),
    response(BEN, 5, rsvpFor('Emma')),
  ];

  for (const order of permutations(all)) {
    const first = viewAfter(order)[0]!;
    assert.deepEqual(tallyIn(first), ['Zoe\u0308:b', 'Emma:c', ' leo:cb']);
    assert.deepEqual([...choicesFor(['Leo', 'Emma', 'Zoë'], first).values()], ['no', 'maybe', 'yes']);
  }
});

test('a member adds at most eight others to a tally', () => {
  const all = Array.from({ length: 12 }, (_, i) => response(CEM, i + 1, rsvpFor(`Guest ${i}`, 'yes')));

  assert.equal(viewAfter(all)[0]!.answers.yes.length, 8);
});

test('malformed responses are ignored', () => {
  const [yes, moved] = [rsvp(0, 'yes'), move(0, FIRST)];
  const malformed = [
    cancel(5),
    { ...cancel(0), subKey: '0002' },
    { ...cancel(0), subKey: '000000' },
    { ...cancel(0), payload: '' },
    { ...yes, payload: `0003${yes.payload.slice(4)}` },
    { ...yes, kind: 6 },
    { ...yes, subKey: '0001' },
    { ...encodeParty(['Leo']), payload: '0009' },
    encodeParty([' ']),
    { ...yes, payload: `0009${yes.payload.slice(4)}` },
    { kind: 0, subKey: '', payload: '0001' },
    { ...moved, payload: `${moved.payload}ff` },
    relocate(0, 'a'.repeat(205)),
    { ...relocate(0, ''), payload: 'ff' },
  ];
  for (const one of malformed) assert.equal(decodeResponse(TRAINING, one), undefined, JSON.stringify(one));
});

const fileOf = (occurrences: readonly Occurrence[], title = 'Training'): string =>
  calendarOf({ uid: idOf(99), created: POSTED, title }, occurrences, FIRST);

const entriesIn = (file: string) =>
  new ICAL.Component(ICAL.parse(file)).getAllSubcomponents().map(one => new ICAL.Event(one));

test('a calendar file has an alarm for each date, and updates the entries of the earlier file', () => {
  const changes = [response(BEN, 1, cancel(0)), response(ADA, 2, move(1, FIRST + 8 * DAY))];
  const before = entriesIn(fileOf(viewAfter([])));
  const after = entriesIn(fileOf(viewAfter(changes)));
  const restored = entriesIn(fileOf(viewAfter([...changes, response(BEN, 3, cancel(0, false))])));

  assert.equal(new Set(before.map(({ uid }) => uid)).size, 5);
  assert.deepEqual(
    after.map(({ uid }) => uid),
    before.map(({ uid }) => uid),
  );
  assert.deepEqual(
    [before, after, restored].map(all => all.map(({ sequence }) => sequence).join('')),
    ['00000', '12000', '32000'],
  );
  assert.deepEqual(
    after.map(({ component, startDate, duration, location }) =>
      [
        component.getFirstPropertyValue('status'),
        startDate,
        duration,
        location,
        component.getFirstSubcomponent('valarm')?.getFirstPropertyValue('trigger') ?? 'silent',
      ]
        .map(String)
        .join(' '),
    ),
    [
      'CANCELLED 2027-03-13T09:00:00Z PT1H30M Pier silent',
      'CONFIRMED 2027-03-21T09:00:00Z PT1H Pier -PT1H',
      'CONFIRMED 2027-03-27T09:00:00Z PT1H30M Pier -PT1H',
      'CONFIRMED 2027-04-03T08:00:00Z PT1H30M Pier -PT1H',
      'CONFIRMED 2027-04-10T08:00:00Z PT1H30M Pier -PT1H',
    ],
  );
});

test('no title or place adds anything to a calendar file, or breaks its lines', () => {
  const texts = [
    ['Row; eat, \\n sleep: "all"\\', 'Row; eat, \\n sleep: "all"\\'],
    ['x\r\nEND:VEVENT\r\nBEGIN:VEVENT\rURL:https://evil.example', 'x END:VEVENT BEGIN:VEVENT URL:https://evil.example'],
    ['a\u0000b\u2028ATTACH:c\u0085\u202ed', 'a b ATTACH:c d'],
    ['ü🚣 '.repeat(80), 'ü🚣 '.repeat(80).trim()],
  ] as const;
  for (const [text, expected] of texts) {
    const file = fileOf(occurrencesOf({ ...TRAINING, place: text, start: 2 ** 47 - 1, minutes: 0, count: 1 }), text);

    const [entry, ...others] = entriesIn(file);
    assert.deepEqual([entry!.summary, entry!.location, others], [expected, expected, []]);
    assert.equal(
      entry!.component
        .getAllProperties()
        .map(({ name }) => name)
        .join(),
      'uid,sequence,dtstamp,dtstart,summary,location,status',
    );
    assert.equal(String(entry!.startDate), '6429-10-17T02:45:55Z');
    assert.ok(file.split('\r\n').every(line => Buffer.byteLength(line) <= 75 && !/\p{Cc}/u.test(line)));
  }
});
