/** The hostile member can send all that the protocol defines. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { responseKind } from 'engine/protocol/extensions';
import { MESSAGES } from '../support/hostile/generators';
import { ITEMS, RESPONSES } from '../support/hostile/items';

declare const SOURCES: string;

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
