import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as Markdown from 'engine/protocol/conversation/markdown';
import { MarkdownParser } from 'engine/protocol/conversation/markdown-parser';
import { vectors } from '../../../support/vectors';

const STEPS_PER_CHARACTER = 30;
const STYLES = ['bold', 'italic', 'strike', 'code'];
const { examples, as_typed, disguised_links, slow } = vectors('markdown');

test('a preview keeps the tildes of what is struck out', () =>
  assert.equal(
    Markdown.plain({ text: '*Moved!* ~Friday~ _Saturday_', markdown: true }, String),
    'Moved! ~Friday~ Saturday',
  ));

test('texts are parsed as the examples say', () => {
  for (const { name, text, blocks, plain, mentions: ranges = [] } of examples) {
    const mentions = ranges.map(([start, end]: number[]) => ({ start, end }));
    const parsed = Markdown.parse(text, mentions).map(({ kind, label, runs }) => ({
      kind,
      ...(label && { label }),
      runs: runs.map(run => [
        run.text,
        ...STYLES.filter((_, bit) => run.styles & (1 << bit)),
        ...(run.mention ? ['mention'] : []),
      ]),
    }));

    assert.deepEqual(parsed, blocks, name);
    assert.equal(Markdown.plain({ text, markdown: true, mentions }), plain, name);
    assert.ok(mentions.length > 0 || Markdown.isUsedIn(text), name);
  }
});

test('ordinary texts with marker characters, and disguised links, stay as typed', () => {
  for (const text of [...as_typed, ...disguised_links]) {
    assert.equal(Markdown.isUsedIn(text), false, text);
    assert.equal(Markdown.plain({ text, markdown: true }), text);
  }
});

test('a text that is not Markdown keeps its markers and gets the reader’s names', () => {
  assert.equal(
    Markdown.plain({ text: '*a* @Ann', mentions: [{ start: 4, end: 8 }] }, () => '@Mum'),
    '*a* @Mum',
  );
});

test('a code block is open from its first fence to its second', () => {
  const texts = ['a', '```', 'a\n```js\nb', '```\nb\n```', '```a```'];
  assert.deepEqual(texts.map(Markdown.endsInCodeBlock), [false, true, true, false, false]);
});

test('hostile texts take linear time and give a bounded number of elements', () => {
  for (const [start, repeated, end] of slow) {
    const text = start + repeated.repeat(2_000) + end;
    const parser = new MarkdownParser(text, []);
    parser.parse();

    assert.ok(parser.steps < STEPS_PER_CHARACTER * text.length, `${parser.steps} steps for ${repeated}`);
    assert.ok(Markdown.parse(text).flatMap(block => [block, ...block.runs]).length <= Markdown.MAX_ELEMENTS);
  }
});

test('markers never hide, split or join words', () => {
  const pieces = ['*', '**', '_', '~', '~~', '`', '```', ' ', ' ', '\n', '> ', '- ', '(', '.', 'A', 'B://C'];
  const words = (text: string): string[] => [...(text.match(/[A-Z](\S*[A-Z])?/g) ?? [])];
  let seed = 1;
  const piece = (): string => pieces[(seed = (seed * 48_271) % 0x7fffffff) % pieces.length]!;
  for (let i = 0; i < 5_000; i++) {
    const text = Array.from({ length: 12 }, piece).join('');
    const shown = Markdown.parse(text).flatMap(({ runs }) => runs.flatMap(run => words(run.text)));

    assert.deepEqual(shown, words(text), text);
  }
});
