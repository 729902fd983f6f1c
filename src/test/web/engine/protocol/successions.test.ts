/** The vectors of successions, which the Java client and the node's store share. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { uint, unhex } from 'engine/base/bytes';
import { consentOf } from 'engine/features/network/offer';
import type { Op } from 'engine/protocol/group';
import { hlcAt } from 'engine/protocol/records';
import { keyChangesOf } from 'engine/protocol/rules/key-changes';
import { keySigner, type Signer } from 'engine/protocol/signing';
import { writeTerms } from 'engine/protocol/terms';
import { vectors } from '../../support/vectors';

const { keys, founding, rosters } = vectors('successions');
const signers = new Map<string, Signer>(keys.map((name: string, i: number) => [name, keySigner(uint(i + 1, 32))]));
const address = (name: string) => signers.get(name)!.address;
const [NETWORK, ELSEWHERE] = ['a'.repeat(64), 'b'.repeat(64)];

async function termsOf({ add, replaces, successor, consent, elsewhere }: any) {
  if (replaces) return writeTerms({ replaces: unhex(address(replaces)) });
  if (!consent) return undefined;
  return writeTerms({
    ...(successor && { successor: unhex(address(successor)) }),
    consent: await consentOf(signers.get(successor ?? add)!, elsewhere ? ELSEWHERE : NETWORK, address(consent)),
  });
}

async function opsOf(steps: any[]) {
  const ops: Op[] = [];
  const ids = new Map<string, string>();
  const append = (author: string, fields: object, isPostdated = false): string => {
    const op_id = `${ops.length}`.padStart(64, '0');
    const ts = ops.length + (isPostdated ? 1_000 : 1);
    ops.push({ op_id, author: address(author), ts, hlc: hlcAt(ts), kind: 'network', ...fields } as Op);
    return op_id;
  };
  let last = append('root', { op: 'create', target: address('root'), role: 'admin' });
  for (const step of steps) {
    const { id, by, add, remove, role = 'member', prev } = step;
    const about = { op: add ? 'add' : 'remove', target: address(add ?? remove), role };
    last = append(by, { ...about, prev: [ids.get(prev) ?? last], terms: await termsOf(step) }, step.postdated);
    if (id) ids.set(id, last);
  }
  return { ops, ids };
}

for (const { name, ops: steps, next, out, retired_at: retiredAt = {} } of rosters)
  test(name, async () => {
    const { ops, ids } = await opsOf([...founding, ...steps]);
    for (const order of [ops, [...ops].reverse()]) {
      const changes = keyChangesOf(NETWORK, order)!;

      for (const key of keys) assert.equal(changes.nextOf(address(key)).next, next[key] && address(next[key]), key);
      assert.deepEqual(new Set(keys.filter((key: string) => changes.isOut(address(key)))), new Set(out));
      for (const [key, id] of Object.entries<string>(retiredAt))
        assert.equal(
          changes.retiredSince(address(key), ({ ts }) => ts),
          ops.find(op => op.op_id === ids.get(id))!.ts,
        );
    }
  });
