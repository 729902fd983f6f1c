// The build empties its directory, so it must refuse one that has anything else.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { CLIENT } from '../runner/build.mjs';

test('a directory outside of target is refused, and keeps its files', () => {
  const directory = mkdtempSync(join(tmpdir(), 'sources-'));
  writeFileSync(join(directory, 'package.json'), '{}');

  const { status, stderr } = spawnSync(process.execPath, [join(CLIENT, 'build.mjs'), '.'], { cwd: directory });

  assert.deepEqual([status, readdirSync(directory)], [2, ['package.json']]);
  assert.match(stderr.toString(), /must be below/);
});
