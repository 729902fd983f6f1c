/** Fixed seeds of the hostile member. `fuzz/hostile-member.test.ts` searches with fresh ones. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { responseKind } from 'engine/protocol/extensions';
import { MESSAGES } from './hostile/generators';
import { ITEMS, RESPONSES } from './hostile/items';
import { runSeed } from './hostile/run';

declare const SOURCES: string;

const SEEDS = [1, 2];

const read = (path: string): string => readFileSync(join(SOURCES, '../../..', path), 'utf8');

/** The numbers in the first column of the table with this heading. */
function numbersIn(heading: string): string[] {
  const table = read('main/resources/docs/protocol/conversation.md').split(`\n| ${heading} |`)[1]!.split('\n\n')[0]!;
  return table.match(/(?<=^\| (\d+, )*)\d+/gm)!;
}

const missingIn = (generators: object, defined: readonly (string | number)[]) =>
  defined.filter(key => !(key in generators));

test('each message type has a generator', () => {
  const inCode = read('test/resources/public-surface.txt').match(/(?<=^message-type .* )\d+$/gm)!;
  assert.deepEqual(missingIn(MESSAGES, [...inCode, ...numbersIn('`msg_type`')]), []);
});

test('each item has a generator', () => {
  assert.deepEqual(missingIn(ITEMS, numbersIn('item')), []);
});

test('each kind of response has a generator', () => {
  assert.deepEqual(missingIn(RESPONSES, [...Array(256).keys()].filter(responseKind)), []);
});

for (const seed of SEEDS)
  test(`the hostile member of seed ${seed} forges nothing, and stops no device`, async () => {
    const { accepted, botMessages } = await runSeed(seed, 1);
    assert.ok(accepted > 50, 'the node accepts most of her records');
    assert.ok(botMessages > 0, 'the bot gets updates');
  });
