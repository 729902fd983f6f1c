/** The histories kill a node by copying its files while it runs. The copy must be a state that a SIGKILL can leave. */
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { test } from 'node:test';
import { inWorld } from '../support/histories/oracle';
import type { Node } from '../support/nodes.mjs';
import { WAIT_MS } from '../support/wait.mjs';

const HIGH_WATER_MARK = 'db/WRITTEN';

/** Stores a message, and blocks until the high-water mark has moved, since the copy is synchronous. */
function writeNow(node: Node): void {
  const mark = () => fs.readFileSync(join(node.data, HIGH_WATER_MARK), 'hex');
  const before = mark();
  const deadline = performance.now() + WAIT_MS;
  void node.ask('flood', `0x${'b0'.repeat(20)}`, 60_000);
  while (mark() === before) assert.ok(performance.now() < deadline, 'the node has not written');
}

test('a node that writes between the copies of its WAL and its high-water mark reports no loss', t =>
  inWorld('killed-node', 1, async ({ servers }) => {
    await servers.start();
    const node = servers.nodes[0]!;
    const { cpSync } = fs;
    t.mock.method(fs, 'cpSync').mock.mockImplementationOnce((from, to, options) => {
      cpSync(from, to, options);
      writeNow(node);
      cpSync(join(node.data, HIGH_WATER_MARK), join(String(to), HIGH_WATER_MARK));
    });
    syncBuiltinESMExports();

    await servers.kill(node);

    assert.ok(!fs.existsSync(join(node.data, 'db/DAMAGE')), 'the node has recorded a loss');
  }));
