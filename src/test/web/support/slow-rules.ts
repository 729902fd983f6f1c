/** The rules of groups as the protocol words them, with no regard for speed, and random histories to try them on. */
import { hex, unhex } from 'engine/base/bytes';
import type { Op } from 'engine/protocol/group';
import { isLimited, type OpRole, ROLES } from 'engine/protocol/records';
import { readTerms, Term, writeTerms } from 'engine/protocol/terms';

function remembered<T>(compute: (op: Op) => T): (op: Op) => T {
  const results = new Map<Op, T>();
  return op => (results.has(op) ? results.get(op)! : results.set(op, compute(op)).get(op)!);
}

/** @param all the create first, and each op after those that it names */
export function resolveSlowly(all: readonly Op[]) {
  const create = all[0]!;
  const named = (op: Op): Op[] => all.filter(({ op_id }) => op.prev?.includes(op_id));
  const isComplete: (op: Op) => boolean = remembered(
    op => named(op).length === (op.prev?.length ?? 0) && named(op).every(isComplete),
  );
  const past: (op: Op) => Set<Op> = remembered(op => new Set(named(op).flatMap(one => [one, ...past(one)])));
  const depth: (op: Op) => number = remembered(op => Math.max(0, ...named(op).map(one => depth(one) + 1)));
  const ops = all.filter(isComplete).sort((a, b) => depth(a) - depth(b) || (a.op_id < b.op_id ? -1 : 1));
  const after = (op: Op, earlier: Op): boolean => past(op).has(earlier);
  const adds = (op: Op, role: OpRole): boolean => (op.op === 'add' || op === create) && op.role === role;
  const isOwn = (op: Op): boolean => op.author === op.target;
  const takes = (op: Op, add: Op): boolean =>
    op.target === add.target &&
    ((op.op === 'remove' && (isLimited(add.role) ? op.role === add.role : !isLimited(op.role))) ||
      (add.role === 'admin' && adds(op, 'member')));

  const powersOf = (op: Op): Op[] =>
    ops.filter(add => adds(add, 'admin') && add.target === op.author && after(op, add));
  const followsResignation = (op: Op, add: Op): boolean =>
    [...past(op)].some(one => isOwn(one) && takes(one, add) && after(one, add));
  const authorizedBy = (op: Op, add: Op): boolean =>
    byAdmin(add) && !followsResignation(op, add) && adminEnds(add).every(end => after(end, op));
  const outranks = (op: Op, add: Op): boolean =>
    powersOf(op).some(power => ops.indexOf(power) < ops.indexOf(add) && authorizedBy(op, power));
  const adminEnds: (add: Op) => Op[] = remembered(add =>
    ops.filter(op => after(op, add) && (takes(op, add) || followsResignation(op, add)) && outranks(op, add)),
  );
  const byAdmin: (op: Op) => boolean = remembered(
    op => op === create || powersOf(op).some(add => authorizedBy(op, add)),
  );

  const isRoster = create.kind === 'network';
  const term = (op: Op, type: number) => (isRoster ? readTerms(op.terms).get(type) : undefined);
  const isForNodes = (op: Op): boolean => term(op, Term.forNodes)?.length === 0;
  const inviter = (op: Op): string => `0x${hex(term(op, Term.inviter) ?? new Uint8Array())}`;
  const isKey = (op: Op): boolean => adds(op, 'invitation') || (isRoster && adds(op, 'node'));
  const endsMaker = (op: Op, link: Op): boolean =>
    op.op === 'remove'
      ? op.role !== 'invitation' && [link.author, inviter(link)].includes(op.target)
      : adds(op, 'member') && op.target === link.author;
  const keyEnds = (add: Op): Op[] =>
    ops.filter(op => byAdmin(op) && after(op, add) && (takes(op, add) || (add.role !== 'node' && endsMaker(op, add))));
  const permits = (add: Op, op: Op): boolean => add.role !== 'node' && adds(op, isForNodes(add) ? 'node' : 'member');
  const counts: (op: Op) => boolean = remembered(op => {
    const [add, ...more] = named(op);
    if (byAdmin(op)) return true;
    if (!add || more.length > 0 || !isKey(add) || add.target !== op.author || isOwn(op)) return false;
    return counts(add) && permits(add, op) && keyEnds(add).every(end => after(end, op));
  });

  const authorized = ops.filter(counts);
  const inTrunk = (op: Op): boolean => authorized.some(one => one === op || after(one, op));
  const time = (op: Op): number => Number(op.hlc);
  const bans = (op: Op, join: Op): boolean => !isRoster && !isOwn(op) && !byAdmin(join) && !after(named(join)[0]!, op);
  const takenBackBy = (add: Op): Op[] => [
    ...all.filter(
      op => isOwn(op) && takes(op, add) && named(op).some(one => inTrunk(one) && (one === add || after(one, add))),
    ),
    ...(isKey(add)
      ? keyEnds(add)
      : ops.filter(
          op =>
            byAdmin(op) &&
            (after(op, add) || bans(op, add)) &&
            takes(op, add) &&
            (add.role === 'member' || outranks(op, add)),
        )),
  ];
  const admins = ops.filter(byAdmin);
  return {
    authorized: authorized.map(({ op_id }) => op_id),
    heads: admins.flatMap(op => (admins.some(one => after(one, op)) ? [] : op.op_id)).sort(),
    grants: authorized
      .filter(op => adds(op, 'member') || adds(op, 'admin') || isKey(op))
      .map(add => [add.op_id, time(add), Math.max(time(add), Math.min(...takenBackBy(add).map(time)))]),
  };
}

/** A history in which admins, links, nodes and others sign likely and unlikely things. Some of its ops may be missing. */
export function randomHistory(seed: number): Op[] {
  const below = (n: number): number => Math.floor(((seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647) * n);
  const pick = <T>(all: readonly T[]): T => all[below(all.length)]!;
  const keys = [...'1234567'].map(digit => `0x${digit.repeat(40)}`);
  const creator = keys[0]!;
  const kind = pick(['network', 'network', 'group'] as const);
  const ops: Op[] = [
    { op_id: '0', op: 'create', author: creator, target: creator, role: 'admin', kind, ts: 0, hlc: '0' },
  ];
  for (let i = 1; i < 40; i++) {
    const add = pick(ops.filter(({ op }) => op !== 'remove'));
    const author = add.target;
    const others = Array.from({ length: isLimited(add.role) ? Number(below(8) === 0) : below(4) }, () =>
      pick(ops.slice(-6)),
    );
    const likely = add.role === 'invitation' ? pick(['member', 'member', 'node'] as const) : 'invitation';
    ops.push({
      op_id: `${below(100)} ${i}`,
      op: below(4) === 0 ? 'remove' : 'add',
      author,
      target: below(8) === 0 ? author : pick(keys),
      role: isLimited(add.role) && below(4) > 0 ? likely : pick(ROLES),
      kind,
      prev: [...new Set([add, ...others].map(({ op_id }) => op_id))],
      terms: writeTerms({
        forNodes: below(5) === 0 ? new Uint8Array() : undefined,
        inviter: below(3) === 0 ? unhex(pick(keys)) : undefined,
      }),
      ts: 0,
      hlc: String(below(1_000)),
    });
  }
  return ops.filter((_, i) => i === 0 || below(60) > 0);
}
