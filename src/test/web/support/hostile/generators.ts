/** Generators of hostile messages and ops. None is written for a particular attack. */
import { concat, hex, uint, unhex, utf8 } from 'engine/base/bytes';
import { MINUTE } from 'engine/base/time';
import { keyId, newKey } from 'engine/protocol/e2ee/chat-key';
import { encodeGrant, grantInfo } from 'engine/protocol/e2ee/grant';
import { sealBox } from 'engine/protocol/e2ee/hpke';
import { contextBytes } from 'engine/protocol/e2ee/sealed';
import { NOTHING } from 'engine/protocol/items';
import { type Directive, hash, hlcAt, type OpFields } from 'engine/protocol/records';
import { Term, type TermValues, writeTerms } from 'engine/protocol/terms';
import type { Table } from '../histories/seeded-random';
import type { Draw } from './draw';
import { anyEdit, anyResponse, anyText, item, items, responseValue } from './items';

/** A message before it is encrypted and signed. */
export interface Draft extends Directive {
  readonly text?: string;
  readonly control?: Uint8Array;
  readonly isPlain?: boolean;
}

type Generator = (draw: Draw) => Draft | Promise<Draft>;

export const sorted = (values: readonly string[]): string[] => [...new Set(values)].sort();

export const someIds = (draw: Draw): string[] => sorted(draw.some(16, () => hex(draw.nextModel().id())));

export const somePeople = (draw: Draw): string[] => sorted(draw.some(16, draw.person));

const opaque: Generator = draw => ({ text: draw.words(), control: draw.oneIn(2) ? items(draw) : draw.bytes(80) });

/** Has the type and the plaintext of a record, from this or another chat. */
function replay(draw: Draw): Draft & { type: number } {
  const { wire, fields } = draw.entry();
  return { type: wire.msg_type, ...fields, to: wire.to, erases: wire.erases, until: wire.until, isPlain: !!wire.to };
}

function response(draw: Draw): Draft {
  const answer = anyResponse(draw);
  if (answer.kind === 0 && draw.oneIn(2)) return { control: items(draw, 1, 13) };
  return { text: answer.text, control: concat(items(draw, 1), item(draw, 14, responseValue(draw, answer))) };
}

/** Gives some people a key of any chat, or a new key for the membership of such a key. */
async function grant(draw: Draw): Promise<Draft> {
  const { corpus, room, attacker, publicKeys, heads } = draw.scene;
  const keys = draw.some(256, () => {
    const known = corpus.keysOf(draw.entry().wire.chat_id).at(-1);
    if (known && draw.oneIn(3)) return known;
    return newKey(known?.state ?? hex(draw.hash()), draw.anyTime(), draw.oneIn(2), draw.bytes(32));
  });
  const [to, seen] = [somePeople(draw), draw.isNoisy() ? someIds(draw) : heads];
  const content = draw.mutate(concat(...keys.map(({ bytes }) => bytes)));
  const boxes = await Promise.all(
    to.map(reader => {
      const info = grantInfo({ chat: room.id, author: attacker }, reader, seen);
      return sealBox({ publicKey: publicKeys.get(reader)!, info, content });
    }),
  );
  return { isPlain: true, to, control: encodeGrant({ seen, boxes }) };
}

function keyRequest(draw: Draw): Draft {
  const { corpus, room } = draw.scene;
  const ids = draw.some(64, () => {
    const key = draw.pick(corpus.keysOf(draw.entry().wire.chat_id));
    return key ? unhex(keyId(key, room.id)) : draw.id();
  });
  return { isPlain: true, control: concat(draw.uint(1, 65), ...ids) };
}

/** Wraps anybody's signed record. Its HLC timestamp is not signed, so it may be another. */
function renewal(draw: Draw): Draft {
  const { wire } = draw.entry();
  const record = { ...wire, ...(draw.oneIn(3) && { hlc: hlcAt(wire.ts + draw.below(80_000) - 40_000) }) };
  const to = [draw.id().subarray(0, 20), draw.author().map(byte => ~byte)].map(bytes => `0x${hex(bytes)}`);
  return { isPlain: true, to: sorted(to), text: Buffer.from(draw.json(record)).toString() };
}

const sharedEntry = (draw: Draw): Uint8Array =>
  concat(draw.uint(1, 16), uint(32, 1), draw.chat(), draw.time(), uint(8, 2), draw.time());

/** JSON that is encrypted for one addressee. */
async function ephemeral(draw: Draw, infoOf: (context: Uint8Array) => Uint8Array, json: Record<string, unknown>) {
  const { room, attacker, publicKeys, now } = draw.scene;
  const reader = draw.person();
  const info = infoOf(concat(contextBytes({ chat: room.id, author: attacker }), unhex(reader)));
  const control = await sealBox({ publicKey: publicKeys.get(reader)!, info, content: draw.json(json) });
  return { isPlain: true, to: [reader], until: now + 3 * MINUTE, control };
}

const botInfo = (type: number) => (context: Uint8Array) => hash('parley/ephemeral/1', uint(type, 1), context);

/** By message type, each with its weight. */
export const MESSAGES: Table<Generator> = {
  0: [12, anyText],
  3: [1, opaque],
  9: [1, opaque],
  10: [1, draw => ({ text: hex(draw.chat()), control: draw.chat() })],
  11: [4, draw => ({ text: draw.emoji(), control: items(draw, 1) })],
  12: [4, anyEdit],
  13: [3, draw => (draw.oneIn(2) ? { isPlain: true, erases: someIds(draw) } : { control: items(draw, 1) })],
  14: [1, draw => ({ control: items(draw, 5) })],
  16: [1, draw => ({ control: concat(...draw.some(50, () => sharedEntry(draw))) })],
  17: [2, grant],
  18: [2, keyRequest],
  19: [8, response],
  20: [2, renewal],
  21: [
    1,
    draw =>
      ephemeral(draw, context => hash('parley/call/description/1', context, draw.bytes(16)), {
        from: hex(draw.bytes(16)),
        generation: 1,
        sdp: draw.words(),
        candidates: [draw.words()],
      }),
  ],
  22: [1, draw => ({ isPlain: true, erases: ['00'.repeat(32)], control: items(draw, 1) })],
  24: [1, draw => ephemeral(draw, botInfo(24), { target: hex(draw.id()), data: draw.words() })],
  25: [1, draw => ephemeral(draw, botInfo(25), { press: hex(draw.id()), text: draw.words(), alert: true })],
  /** Stands for the unassigned types. */
  200: [1, opaque],
};

/** @param type a key of `MESSAGES`; the draft is sometimes a replay instead */
export const draftOf = async (draw: Draw, type: string): Promise<Draft & { type: number }> =>
  draw.oneIn(12) ? replay(draw) : { type: Number(type), ...(await MESSAGES[type]![1](draw)) };

/** The terms of a create, a set_title or a configure: those given, and sometimes any other. */
function terms(draw: Draw, values: TermValues): string | undefined {
  const more = draw.isNoisy() && { [draw.pick(Object.keys(Term))!]: draw.pick([NOTHING, draw.author(), draw.id()]) };
  const mutated = Object.entries({ ...values, ...more }).map(([name, value]) => [name, value && draw.mutate(value)]);
  return writeTerms(Object.fromEntries(mutated)) || undefined;
}

export const titled = (draw: Draw) => ({
  title: draw.words(),
  terms: terms(draw, {
    history: draw.uint(1, 2),
    timer: draw.oneIn(6) ? draw.uint(4, draw.pick([1, 100, 1_000_000])!) : undefined,
    picture: draw.oneIn(6) ? draw.bytes(100) : undefined,
  }),
});

const pin = (draw: Draw): Uint8Array => concat(draw.nextModel().id(), draw.oneIn(2) ? draw.ts() : draw.time());

/** An op's target is its author, and its role `member`, unless the generator says otherwise. */
export const OPS: Table<(draw: Draw) => Pick<OpFields, 'op'> & Partial<OpFields>> = {
  title: [2, draw => ({ op: 'set_title', ...titled(draw) })],
  description: [1, draw => ({ op: 'configure', terms: terms(draw, { description: utf8(draw.words()) }) })],
  pins: [3, draw => ({ op: 'configure', terms: terms(draw, { pins: concat(...draw.some(5, () => pin(draw))) }) })],
  add: [4, draw => ({ op: 'add', target: draw.person(), role: draw.pick(['member', 'admin'] as const)! })],
  remove: [
    1,
    draw => ({ op: 'remove', target: draw.pick([...draw.scene.room.members])?.address ?? `0x${hex(draw.bytes(20))}` }),
  ],
  purge: [1, draw => ({ op: 'purge', terms: terms(draw, { records: draw.id() }) })],
};
