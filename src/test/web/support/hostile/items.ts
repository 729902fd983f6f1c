/** Generators of the items of a message, of responses and of texts. They build bytes, so malformed forms are reachable. */
import { concat, uint, unhex, utf8 } from 'engine/base/bytes';
import { DAY } from 'engine/base/time';
import { eventFormat } from 'engine/features/events/format';
import { pollFormat } from 'engine/features/polls/format';
import { TEXT } from 'engine/protocol/content';
import { encodeItem, findItems, NOTHING } from 'engine/protocol/items';
import type { Draw } from './draw';

const flag = (): Uint8Array => NOTHING;

/** The start of an event of the corpus, or another time. */
function start(draw: Draw): Uint8Array {
  const { content } = draw.entry();
  const copied = content?.type === TEXT && eventFormat.decode(content)?.start;
  return draw.oneIn(4) ? draw.time() : uint(copied || draw.scene.now + 3 * DAY, 8);
}

const period = (draw: Draw) => concat(start(draw), draw.uint(4, 525_601));
const scope = (draw: Draw) => concat(draw.uint(1, 2), draw.uint(1, 2));

export interface Response {
  readonly subKey?: Uint8Array;
  readonly payload?: Uint8Array;
  readonly text?: string;
}

/** By kind. */
export const RESPONSES: Readonly<Record<number, (draw: Draw) => Response>> = {
  0: draw => ({ payload: draw.uint(2, 5) }),
  // An answer with or without a tag, or a party.
  1: draw =>
    draw.isNoisy()
      ? { payload: draw.uint(2, 13), text: draw.words() }
      : {
          subKey: concat(draw.uint(1, 2), draw.isNoisy() ? draw.bytes(8) : NOTHING),
          payload: concat(draw.uint(2, 13), start(draw)),
          text: draw.words(),
        },
  2: draw => ({ subKey: scope(draw), payload: period(draw) }),
  3: draw => ({ subKey: scope(draw), payload: draw.uint(1, 2), text: draw.words() }),
  4: draw => ({ subKey: scope(draw), payload: utf8(draw.words()) }),
  5: draw => ({ subKey: scope(draw) }),
  6: draw => ({ subKey: draw.bytes(16), payload: concat(draw.uint(1, 3), draw.time(6), draw.time(6)) }),
  7: () => ({}),
  8: draw => ({ text: draw.words() }),
  9: draw => ({ text: draw.words() }),
};

const VOTE = 0;

/** A response of any kind, also of an unassigned one. A poll gets mostly votes. */
export function anyResponse(draw: Draw): Required<Response> & { readonly kind: number } {
  const { content } = draw.entry();
  const isVote = content?.type === TEXT && pollFormat.decode(content) && !draw.oneIn(4);
  const kind = draw.isNoisy() ? draw.below(256) : isVote ? VOTE : Number(draw.pick(Object.keys(RESPONSES)));
  const { subKey = NOTHING, payload = NOTHING, text = '' } = (RESPONSES[kind] ?? RESPONSES[1]!)(draw);
  return { kind, subKey: draw.mutate(subKey), payload: draw.mutate(payload), text: draw.isNoisy() ? 'evil' : text };
}

export function responseValue(draw: Draw, { kind, subKey, payload } = anyResponse(draw)): Uint8Array {
  return concat(Uint8Array.of(kind, subKey.length), subKey, draw.hash(), payload);
}

/** The values of items, by type. */
export const ITEMS: Readonly<Record<number, (draw: Draw) => Uint8Array>> = {
  1: draw => draw.id(),
  3: draw =>
    concat(
      ...[draw.digest(), draw.id(), draw.uint(4, 100_000), draw.uint(2, 999), draw.uint(2, 999), draw.uint(4, 999)],
      ...[draw.uint(1, 1), utf8(draw.words())],
    ),
  4: draw => concat(draw.id(), draw.digest(), draw.chat(), draw.uint(2, 999)),
  5: draw => draw.uint(4, draw.pick([2, 100, 1_000_000])!),
  6: draw => concat(draw.uint(2, 4), draw.uint(2, 5), draw.oneIn(4) ? new Uint8Array(20) : unhex(draw.person())),
  7: flag,
  8: flag,
  9: draw => concat(draw.digest(), draw.ts()),
  10: draw => concat(draw.id(), draw.ts()),
  11: draw => (draw.oneIn(2) ? uint(0, 1) : draw.uint(1, 2)),
  12: period,
  13: draw => concat(draw.uint(2, 5), draw.hash()),
  14: responseValue,
  15: draw =>
    concat(
      period(draw),
      draw.isNoisy() ? draw.uint(1, 54) : uint(draw.pick([1, 2, 53])!, 1),
      utf8(draw.pick(['UTC', 'Pacific/Chatham', 'Nowhere/Land'])!),
    ),
  16: draw => concat(draw.chat(), draw.id(), draw.uint(1, 2)),
  17: draw => concat(draw.uint(1, 2), draw.bytes(16), draw.time(6), utf8(draw.entry().wire.origin)),
  19: flag,
  20: draw => draw.id(),
  21: draw => concat(draw.uint(1, 3), draw.json([[{ label: draw.words(), data: 'data' }]])),
};

export const item = (draw: Draw, type: number, value = ITEMS[type]!(draw)): Uint8Array =>
  encodeItem(type, draw.mutate(value).subarray(0, 255));

/** Encodes the items that a message needs, and often others: of any type, unknown, repeated, or copied. */
export function items(draw: Draw, ...needed: number[]): Uint8Array {
  const rarity = draw.pick([1_000, 20, 6])!;
  const known = Object.keys(ITEMS).map(Number);
  const types = known.filter(type => needed.includes(type) || draw.oneIn(rarity));
  if (draw.isNoisy()) types.splice(draw.below(types.length + 1), 0, ...draw.some(64, () => draw.pick(known)!));
  const copied = (type: number) => findItems(draw.entry().fields?.control ?? NOTHING, type, 1)[0];
  return concat(
    ...types.map(type => item(draw, type, draw.oneIn(4) ? copied(type) : undefined)),
    draw.isNoisy() ? item(draw, draw.below(256), draw.bytes(draw.below(256))) : NOTHING,
  );
}

const pollText = (draw: Draw) => `${draw.words()}\n1. ${draw.words()}\n2. b\n3. c`;

const markdown = (draw: Draw) => `*${draw.words()}*\n> ${draw.words()}\n\`\`\`evil\n${draw.words()}\n\`\`\``;

/** The words and the items of each format of a text. */
const FORMATS: readonly ((draw: Draw) => [text: string, ...items: number[]])[] = [
  draw => [draw.words()],
  draw => [draw.words(), 1],
  draw => [draw.words(), draw.pick([3, 6])!],
  draw => [markdown(draw), 6, 7],
  draw => [pollText(draw), 11],
  draw => [pollText(draw), 11, 12],
  draw => [`📅 ${draw.words()}\n${draw.words()}`, 15],
  draw => [`📅 ${draw.words()}\nsoon\n${draw.words()}\n\n${draw.words()}`, 15],
  draw => [`📅 ${draw.words()}\nsoon`, 15, 20],
  draw => [`${draw.pick(['⏰ ', ''])}${draw.words()}\n${draw.words()}`, 16],
  draw => [draw.words(), 17],
  draw => [draw.oneIn(2) ? `📅 ${pollText(draw)}`.replace('\n3. c', '') : draw.words(), 11, 15, 17],
];

/** Only its author can edit a text, so half of the edits are for one of her own, in any format. */
export function anyEdit(draw: Draw): { text: string; control: Uint8Array } {
  const { entries, room, attacker } = draw.scene;
  const hers = entries.filter(
    ({ wire, content }) => wire.author === attacker && wire.chat_id === room.id && content?.type === TEXT,
  );
  const own = draw.oneIn(2) ? draw.pick(hers) : undefined;
  const [text, ...needed] = draw.oneIn(2) ? [draw.words()] : draw.pick(FORMATS)!(draw);
  return { text, control: concat(item(draw, 1, own && unhex(own.wire.msg_id)), items(draw, ...needed)) };
}

export function anyText(draw: Draw): { text: string; control: Uint8Array } {
  const [text, ...needed] = draw.pick(FORMATS)!(draw);
  return { text, control: items(draw, ...needed) };
}
