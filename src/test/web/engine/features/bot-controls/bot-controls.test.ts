/** How the client parses and stores what bots offer and answer. */
import 'fake-indexeddb/auto';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { base64, utf8 } from 'engine/base/bytes';
import { menuIn, parseAnswer, parseKeyboard } from 'engine/features/bot-controls/codecs';
import { decodeContent, EDIT, encodeContent, TEXT } from 'engine/protocol/content';
import { Database } from 'engine/store/database';
import { Update } from 'engine/store/messages/update';
import { newChat } from 'engine/sync/chats';
import { env } from '../../../support/environment';
import { vectors } from '../../../support/vectors';
import { plainFacts } from '../../../support/plain-facts';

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

test('a label keeps its visible spaces, lines and flags, so that the bot recognizes it', () => {
  const labelOf = (label: string) => parse(1, [[{ label }]])?.rows[0]?.[0]?.label;
  const scotland = '\u{1f3f4}\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}';

  for (const label of ['10\u00a0€', 'Eight\n9:00', '❤\ufe0f  Like', `${scotland} Scots`])
    assert.equal(labelOf(label), label);
  assert.equal(labelOf('Yes\u{e0100}\u{e0101}'), 'Yes');
  assert.equal(labelOf('Yes\n.\n.\n/pay'), 'Yes . . /pay');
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

test('an edit keeps its keyboard when it is encoded again for a linked device or a backup', () => {
  const keyboard = { kind: 0, rows: base64(json([[{ label: 'x'.repeat(250), data: 'eight' }]])) };
  const edit = { type: EDIT, target: 'ab'.repeat(32), text: 'Which boat?', keyboard } as const;

  assert.deepEqual(decodeContent(encodeContent(edit)), edit);
});

test('a chat keeps the newest reply keyboard of each author, so that nobody removes that of another', async context => {
  const [ada, bot] = [`0x${'a'.repeat(40)}`, `0x${'b'.repeat(40)}`];
  const chat = newChat('c'.repeat(64), { kind: 'dm', peer: bot }, 1);
  const db = await Database.open(env, 'keyboards', () => undefined);
  context.after(() => db.close());
  const { number } = (await db.change('chat', new Map([[chat.id, () => chat]]))).get(chat.id)!;
  const { control } = encodeContent({ type: TEXT, text: 'When?', keyboard: { kind: 1, rows: base64(json([])) } });
  const texts = [bot, bot, ada].map((author, index) => ({
    ...{ id: `${index}`.repeat(64), author, ts: index + 1, hlc: `${(index + 1) << 16}` },
    ...{ type: TEXT, text: 'When?', control: base64(control), encrypted: true },
  }));
  const facts = plainFacts(ada, { peer: bot });

  const after = await db.withRows(number, async rows => {
    const update = new Update(env, rows, chat, facts, 4, 1_000);
    await update.add(texts);
    await update.finish();
    return update.chat;
  });

  assert.deepEqual(
    after.replyKeyboards?.map(({ id }) => id),
    [texts[1]!.id, texts[2]!.id],
  );
});
