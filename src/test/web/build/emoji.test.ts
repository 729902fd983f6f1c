import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { isOneEmoji } from 'engine/protocol/conversation/emoji';

/** The directory of the client's sources; set by run.mjs. */
declare const SOURCES: string;

test('everything that the emoji picker offers is valid as a reaction', async () => {
  const { listEmoji } = await import(pathToFileURL(join(SOURCES, '../emoji.mjs')).href);
  const offered = (listEmoji() as { emoji: string; tones?: string[] }[]).flatMap(({ emoji, tones = [] }) => [
    emoji,
    ...tones,
  ]);
  assert.ok(offered.length > 3_000);
  assert.deepEqual(
    offered.filter(emoji => !isOneEmoji(emoji)),
    [],
  );
});
