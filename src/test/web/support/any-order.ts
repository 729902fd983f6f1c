/**
 * The property that the order of arrival does not matter: after random records and changes of facts, a device's state
 * equals that of a fresh store, which gets the final facts first and the records in another order.
 */
import assert from 'node:assert/strict';
import { base64, hex, uint, unhex, utf8 } from 'engine/base/bytes';
import { eventFormat, hashOfEvent, withText } from 'engine/features/events/format';
import { type Content, DELETE, EDIT, encodeContent, REACTION, RESPONSE, RESTORE, TEXT } from 'engine/protocol/content';
import type { Op } from 'engine/protocol/group';
import { hlcAt } from 'engine/protocol/records';
import { writeTerms } from 'engine/protocol/terms';
import type { Message } from 'engine/store/documents';
import type { Address } from 'model';
import { SeededRandom, type Table } from './histories/seeded-random';
import { CHAT, StoreDevice } from './store-device';

const [READER, ADMIN, BEN, CY, BOT, EARLIER] = [...'123456'].map(digit => `0x${digit.repeat(40)}`) as [
  Address,
  Address,
  Address,
  Address,
  Address,
  Address,
];
const KEYS = [READER, ADMIN, BEN, CY, BOT, EARLIER];

const RECORDS = 14;
const FACT_CHANGES = 5;
const INTERVAL_MS = 1_000;
/** Too early for an admin's delete to erase anything, which is final and so depends on the device. */
const NOW = (RECORDS + 1) * INTERVAL_MS;
const RETIRED_AT = (RECORDS / 2) * INTERVAL_MS + 1;

const EVENT = withText({ title: 'Training', start: NOW, minutes: 0, place: '', count: 1, zone: 'UTC' }, 'Saturday');
const NEW_TITLE = 8;

const hashOf = (number: number): string => hex(uint(number, 4)).padEnd(64, '0');

const opOf = (number: number, op: Op['op'], target: Address, role: Op['role'], ts = number): Op => ({
  ...{ op_id: hashOf(number), op, author: ADMIN, target, role, kind: 'group', ts, hlc: hlcAt(ts) },
  prev: number > 1 ? [hashOf(number - 1)] : [],
});

const OPS = [
  { ...opOf(1, 'create', ADMIN, 'admin'), terms: writeTerms({ listed: new Uint8Array() }) },
  ...[READER, BEN, CY, BOT, EARLIER].map((key, i) => opOf(2 + i, 'add', key, key === BEN ? 'admin' : 'member')),
];

type Draft = readonly [author: Address, content: Content];

/** @param text an earlier text, or the place of a missing one */
type Drafter = (rng: SeededRandom, text: Pick<Message, 'id' | 'author'>) => Draft;

const anybody = (rng: SeededRandom): Address => rng.pick(KEYS)!;

const DRAFTS: Table<Drafter> = {
  text: [2, rng => [anybody(rng), { type: TEXT, text: 'hi' }]],
  'own text': [2, rng => [rng.pick([READER, EARLIER])!, { type: TEXT, text: 'mine' }]],
  reply: [3, (rng, { id }) => [anybody(rng), { type: TEXT, text: 'yes', replyTo: id }]],
  mention: [
    2,
    rng => [
      anybody(rng),
      { type: TEXT, text: '@', mentions: [{ start: 0, end: 1, user: rng.pick([READER, EARLIER])! }] },
    ],
  ],
  keyboard: [
    3,
    rng => [BOT, { type: TEXT, text: '?', keyboard: { kind: 1, rows: base64(utf8(rng.pick(['[]', '[["A"]]'])!)) } }],
  ],
  event: [1, rng => [anybody(rng), { type: TEXT, ...eventFormat.encode(EVENT) }]],
  edit: [3, (rng, { id, author }) => [author, { type: EDIT, target: id, text: `version ${rng.below(100)}` }]],
  reaction: [2, (rng, { id }) => [anybody(rng), { type: REACTION, target: id, emoji: rng.pick(['👍', '👎', ''])! }]],
  amendment: [
    1,
    (rng, { id }) => [
      anybody(rng),
      { type: RESPONSE, target: id, kind: NEW_TITLE, subKey: '', payload: '', hash: hashOfEvent(EVENT), text: 'Match' },
    ],
  ],
  'own delete': [2, (_, { id, author }) => [author, { type: DELETE, targets: [id] }]],
  delete: [2, (rng, { id }) => [rng.pick([ADMIN, BEN, CY])!, { type: DELETE, targets: [id] }]],
  restore: [1, (_, { id }) => [ADMIN, { type: RESTORE, targets: [id] }]],
};

function recordsOf(rng: SeededRandom): Message[] {
  const records: Message[] = [];
  for (let number = 1; number <= RECORDS; number++) {
    const target = rng.pick(records.filter(({ type }) => type === TEXT)) ?? { id: hashOf(0), author: CY };
    const [author, content] = rng.pickFrom(DRAFTS)(rng, target);
    const { type, text, control } = encodeContent(content);
    const ts = number * INTERVAL_MS;
    records.push({
      id: hashOf(number),
      author,
      ts,
      hlc: hlcAt(ts),
      type,
      text,
      control: base64(control),
      encrypted: true,
    });
  }
  return records;
}

interface Fact {
  readonly name: string;
  /** Whether the fact can be undone. */
  readonly isRevocable: boolean;
  set(device: StoreDevice, holds: boolean): Promise<void>;
}

const revocable = (name: string, set: Fact['set']): Fact => ({ name, isRevocable: true, set });

const FACTS: readonly Fact[] = [
  ...[BEN, CY, BOT].map(key => revocable(`block of ${key[2]}`, (device, holds) => device.setBlocked(key, holds))),
  revocable('successor', (device, holds) => device.setSuccessor(CY, holds ? BEN : undefined)),
  revocable('earlier key', (device, holds) => device.setSuccessor(EARLIER, holds ? READER : undefined)),
  revocable('purge', (device, holds) =>
    device.setPurge(
      { id: hashOf(0), by: ADMIN, until: NOW, receivedAt: NOW, records: [], chats: [], authors: [CY] },
      holds,
    ),
  ),
  {
    name: 'demotion',
    isRevocable: false,
    set: device => device.addOps(opOf(OPS.length + 1, 'add', BEN, 'member', RETIRED_AT)),
  },
  {
    name: 'read position',
    isRevocable: false,
    set: device => device.messages.readUpTo(CHAT, hlcAt(RETIRED_AT), false),
  },
];

/**
 * Facts that hold from the start, and can only be undone. A retirement applies from its receipt, and an author's delete
 * that has counted once has erased its text.
 */
const INITIAL_FACTS: readonly Fact[] = [
  revocable('retirement', (device, holds) => device.setRetired(BEN, holds ? RETIRED_AT : undefined)),
  revocable('stranger', (device, holds) =>
    device.setAdmissions({ members: KEYS.filter(key => !holds || key !== CY), nodes: [ADMIN], admins: [] }),
  ),
];

function shuffled<T>(items: readonly T[], rng: SeededRandom): T[] {
  const left = [...items];
  return items.flatMap(() => left.splice(rng.below(left.length), 1));
}

/** What the user sees of the chat, and of it in the list of chats. */
async function stateOf(device: StoreDevice) {
  const { unread, mentions = [], last, reaction, replyKeyboards = [] } = device.chat;
  const rows = (await device.shown()).map(({ row, view }) => ({ id: row.id, ...view }));
  return JSON.parse(JSON.stringify({ rows, unread, mentions, last, reaction, replyKeyboards }));
}

function onNewDevice<T>(work: (device: StoreDevice) => Promise<T>): Promise<T> {
  return StoreDevice.run(READER, { kind: 'group' }, async device => {
    device.setTime(NOW);
    await device.addOps(...OPS);
    await device.setAdmissions({ members: KEYS, nodes: [ADMIN], admins: [] });
    return work(device);
  });
}

export async function checkAnyOrder(seed: number): Promise<void> {
  const rng = new SeededRandom(String(seed));
  const records = recordsOf(rng);
  const initial = INITIAL_FACTS.filter(() => rng.oneIn(2));
  const changes = [
    ...Array.from({ length: FACT_CHANGES }, () => rng.pick(FACTS)!),
    ...initial.filter(() => rng.oneIn(2)),
  ];
  const holding = new Set(initial);
  const log = initial.map(({ name }) => name);

  const incremental = await onNewDevice(async device => {
    for (const fact of initial) await fact.set(device, true);
    for (const step of shuffled([...records, ...changes], rng)) {
      if ('id' in step) {
        log.push(`${unhex(step.id)[3]}: type ${step.type} by ${step.author[2]}`);
        await device.receive(step);
      } else if (step.isRevocable || !holding.has(step)) {
        if (!holding.delete(step)) holding.add(step);
        log.push(holding.has(step) ? step.name : `no ${step.name}`);
        await step.set(device, holding.has(step));
      }
    }
    return stateOf(device);
  });
  const fresh = await onNewDevice(async device => {
    for (const fact of holding) await fact.set(device, true);
    await device.receive(...shuffled(records, rng));
    return stateOf(device);
  });

  assert.deepEqual({ seed, log, ...incremental }, { seed, log, ...fresh });
}
