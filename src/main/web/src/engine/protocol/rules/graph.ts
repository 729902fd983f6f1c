/** The DAG of a group's ops, with a total order and ancestry queries. */
import { required } from '../../base/errors';
import { append } from '../../base/lists';
import type { Op } from '../group';

/** A DoS limit on the ancestry checks for one group. Only a crafted history needs more than a few per op. */
const MAX_CHECKS = 5_000_000;

export class TooComplex extends Error {}

/** A bit set of op indexes. */
class Bits {
  private readonly words: Uint32Array;

  constructor(size: number) {
    this.words = new Uint32Array(Math.ceil(size / 32));
  }

  add(place: number): void {
    this.words[place >>> 5] = this.word(place >>> 5) | (1 << (place & 31));
  }

  has(place: number): boolean {
    return ((this.word(place >>> 5) >>> (place & 31)) & 1) === 1;
  }

  addAll(other: Bits): void {
    for (let i = 0; i < other.words.length; i++) this.words[i] = this.word(i) | other.word(i);
  }

  /** No bit is set beyond the set's size. */
  private word(index: number): number {
    return this.words[index] ?? 0;
  }
}

/** The ops whose ancestors are all present. Each has an index: the lower it is, the older the op. 0 is the create. */
export class Graph {
  readonly ops: readonly Op[];
  readonly indexOf = new Map<string, number>();
  readonly depths = new Map<string, number>();
  private readonly ancestorSets: Bits[] = [];
  private checks = 0;

  constructor(all: readonly Op[]) {
    this.ops = byAge(all, this.depths);
    this.ops.forEach((op, i) => {
      const past = new Bits(i);
      if (i > 0) past.add(0);
      for (const named of this.named(op)) {
        past.add(named);
        past.addAll(this.ancestorsAt(named));
      }
      this.indexOf.set(op.op_id, i);
      this.ancestorSets.push(past);
    });
  }

  opAt(index: number): Op {
    return required(this.ops[index], 'op');
  }

  /** Returns the indexes of an op's parents that are in the graph. */
  named({ prev = [] }: Op): number[] {
    return prev.flatMap(id => this.indexOf.get(id) ?? []);
  }

  /** Whether an op has another one as an ancestor. Throws {@link TooComplex} when it is called too often. */
  isAfter(op: number, ancestor: number): boolean {
    this.countCheck();
    return this.ancestorsAt(op).has(ancestor);
  }

  countCheck(): void {
    if (++this.checks > MAX_CHECKS) throw new TooComplex();
  }

  ancestorsOf(ops: readonly number[]): Bits {
    const past = new Bits(this.ops.length);
    ops.forEach(i => past.addAll(this.ancestorsAt(i)));
    return past;
  }

  private ancestorsAt(index: number): Bits {
    return required(this.ancestorSets[index], 'op');
  }
}

/** Sorts the ops whose ancestors are all present by depth, then by id. Fills `depths`. */
function byAge(ops: readonly Op[], depths: Map<string, number>): Op[] {
  const waiting = new Map<string, Op[]>();
  for (const op of ops) {
    for (const id of op.prev ?? []) append(waiting, id, op);
  }
  const missing = new Map(ops.map(op => [op.op_id, op.prev?.length ?? 0]));
  const depthOf = (id: string): number => required(depths.get(id), 'op');
  const complete = ops.filter(({ op }) => op === 'create');
  for (const { op_id: id, prev = [] } of complete) {
    depths.set(id, Math.max(0, ...prev.map(named => depthOf(named) + 1)));
    for (const next of waiting.get(id) ?? []) {
      const left = required(missing.get(next.op_id), 'op') - 1;
      missing.set(next.op_id, left);
      if (left === 0) complete.push(next);
    }
  }
  return complete.sort((a, b) => depthOf(a.op_id) - depthOf(b.op_id) || (a.op_id < b.op_id ? -1 : 1));
}
