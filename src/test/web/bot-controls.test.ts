/** The parsers of what bots offer and answer. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { base64, utf8 } from 'engine/base/bytes';
import { menuIn, parseAnswer, parseKeyboard } from 'engine/features/bot-controls/codecs';
import { vectors } from './vectors';

const json = (value: unknown): Uint8Array => utf8(JSON.stringify(value));
const parse = (kind: number, rows: unknown) => parseKeyboard({ kind, rows: base64(json(rows)) });

test('keyboards are valid as the vectors say', () => {
  for (const { name, kind, rows, valid } of vectors('keyboards'))
    assert.equal(parse(kind, rows) !== undefined, valid, name);
});

test('a keyboard is bounded in buttons and in bytes', () => {
  const rows = (count: number, label: string) => Array.from({ length: count }, () => [{ label }]);

  assert.equal(parse(1, rows(100, 'x'))?.rows.length, 100);
  assert.equal(parse(1, rows(101, 'x')), undefined);
  assert.equal(parse(1, rows(100, 'x'.repeat(200))), undefined);
  assert.equal(parseKeyboard({ kind: 1, rows: base64(Uint8Array.of(0xff, 0x5b)) }), undefined);
});

test('a label has no characters that could hide or reverse what its button sends', () => {
  assert.deepEqual(parse(1, [[{ label: 'Yes\u202e\n\u200b/pay' }]])?.rows, [[{ label: 'Yes /pay' }]]);
});

test('a menu has the list for the kind of chat, and only well-formed commands', () => {
  const list = (command: string) => [{ command, description: 'Help' }];
  const commands = (menu: object, isDialog: boolean) =>
    menuIn({ items: [{ type: 5, value: json({ username: 'Boats', ...menu }) }] }, isDialog).commands;

  assert.deepEqual(commands({ all: list('help'), groups: list('shifts') }, true), list('help'));
  assert.deepEqual(commands({ all: list('help'), groups: list('shifts') }, false), list('shifts'));
  assert.deepEqual(commands({ all: list('help me @all') }, true), []);
});

test('an answer counts only for its own press', () => {
  const answer = json({ press: 'a', text: 'Booked', alert: true });

  assert.deepEqual(parseAnswer(answer, 'a'), { text: 'Booked', isAlert: true });
  assert.equal(parseAnswer(answer, 'b'), undefined);
});
