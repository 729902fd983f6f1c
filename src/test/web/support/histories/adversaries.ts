/** What a hostile admin and a lying node do. */
import { hlcAt, opContent, opId } from 'engine/protocol/records';
import type { WireOp } from 'engine/protocol/wire';
import { ApiError, type OpResult } from 'engine/sync/node/api';
import { change } from './user-actions';
import type { Device } from './device';
import type { Person, Room } from './record';
import { type Filter, jsonIn, MESSAGE, send } from './wire';

/**
 * Signs an add with the admin's key, as if it directly followed the op that made her an admin, and uploads it by
 * `POST /records`. The add is concurrent with all removals so far. Returns whether the node has accepted it.
 */
export async function addBackdated(device: Device, room: Room, person: Person): Promise<boolean> {
  const { world, node, app } = device;
  const author = device.person.address;
  const ops = (await app.untilKilled(app.storedOps([room.id])))?.[room.id] ?? [];
  const parent = ops.find(({ target, role }) => target === author && role === 'admin');
  if (!parent) return false;
  const action = Object.assign(change(device, room, person, true), { isBackdated: true });
  const api = await world.apiOf(device.person, node);
  const { peer_id: origin } = await api.node();
  const add = { op: 'add', target: person.address, role: 'member', kind: parent.kind, prev: [parent.op_id] } as const;
  const content = opContent(room.id, add);
  // Each add needs an id of its own.
  const ts = parent.ts + room.changes.length;
  const signature = await api.sign({ record: 'member', content }, ts, origin);
  const op: WireOp = { ...add, ...signature, op_id: opId(author, ts, content), author, ts, hlc: hlcAt(ts), origin };

  const outcome = await api.post<{ results: OpResult[] }>('/records', { ops: [{ ...op, chat_id: room.id }] }).then(
    ({ results }) => results[0]!.code ?? 'accepted',
    error => (error instanceof ApiError ? error.code : Promise.reject(error)),
  );
  world.tell(`${device.name} backdates an add of ${person.name} to ${room.name} at ${node.name}: ${outcome}`, { room });
  if (outcome === 'accepted') action.done = { time: world.clock.now(), node };
  return outcome === 'accepted';
}

/** Each lie is a filter between one device and its node. */
export const LIES = {
  /** Stores messages and grants although their writer has missed a change of members. */
  'ignores conditions'(request, pass) {
    if (!MESSAGE.test(request.line)) return pass();
    const body = JSON.stringify({ ...jsonIn(request.init), if: undefined });
    return send({ ...request, init: { ...request.init, body } });
  },

  /** Follows each removal that it lists with an add of the removed person, under the removal's signature. */
  async 'forges adds'({ line }, pass) {
    const answer = await pass();
    const [, chat] = /^GET \/groups\/(\w+)\/ops$/.exec(line) ?? [];
    if (!chat || !answer.ok) return answer;
    const page: { ops: WireOp[] } = await answer.json();
    const forged = page.ops
      .filter(({ op }) => op === 'remove')
      .map(removal => {
        const add: WireOp = { ...removal, op: 'add', prev: [removal.op_id] };
        return { ...add, op_id: opId(add.author, add.ts, opContent(chat, add)) };
      });
    return Response.json({ ...page, ops: [...page.ops, ...forged] });
  },
} satisfies Record<string, Filter>;

export type Lie = keyof typeof LIES;

/** Lets the device's node lie to it, until the device recovers. */
export function lieTo(device: Device, lie: Lie): void {
  device.world.tell(`the node of ${device.name} ${lie}`, { device });
  device.wasLiedTo = true;
  device.filters.push(LIES[lie]);
}

/** Lets the device's node omit all removals and leaves of people from its events and lists of ops. */
export async function hideRemovals(device: Device): Promise<void> {
  device.wasLiedTo = true;
  device.trap(/^GET \/events$/, Infinity, async (_, pass) => {
    const answer = await pass();
    const filter = new TransformStream<Uint8Array, Uint8Array>({
      transform(chunk, output) {
        if (!Buffer.from(chunk).includes('"remove"')) output.enqueue(chunk);
      },
    });
    return new Response(answer.body!.pipeThrough(filter), answer);
  });
  const hidden = new Map<string, readonly string[]>();
  const visible = (id: string): string[] => hidden.get(id)?.flatMap(visible) ?? [id];
  device.trap(/^GET \/(groups\/\w+\/ops|network\/successors)$/, Infinity, async (_, pass) => {
    const answer = await pass();
    if (!answer.ok) return answer;
    const page: { ops: WireOp[]; heads?: string[] } = await answer.json();
    for (const { op, op_id, role, prev } of page.ops)
      if (op === 'remove' && role === 'member') hidden.set(op_id, prev!);
    const ops = page.ops.filter(({ op_id }) => !hidden.has(op_id));
    return Response.json({ ...page, ops, heads: page.heads?.flatMap(visible) });
  });
  device.app.streams.forEach(stream => stream.cut());
  await device.world.settle();
}
