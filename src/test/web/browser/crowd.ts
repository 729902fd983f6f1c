/** A large group of people without a browser, for `large-group.test.mjs`. */
import { hex } from 'engine/bytes';
import { open, parse } from 'engine/e2ee/sealed';
import { type Change, sendOps } from 'engine/op-sender';
import { groupId } from 'engine/records';
import { controlOf } from 'engine/wire';
import { keysIn, newWriter, recordsOf, type Writer } from '../dialogs';
import { random } from '../environment';

/** Creates a group of `size` members, one of whom is `member`. Returns how the last of the others reads it. */
export async function crowdWith(node: string, member: string, size: number): Promise<() => Promise<string[]>> {
  const others: Writer[] = [];
  for (let i = 1; i < size; i++) others.push(await newWriter(node, `Rower ${i}`));
  const [admin, reader, nonce] = [others[0]!, others.at(-1)!, hex(random(16))];
  const group = { id: groupId(admin.address, 'group', nonce), kind: 'group' } as const;
  const create: Change = { op: 'create', target: admin.address, role: 'admin', kind: 'group', nonce, title: 'Crowd' };
  const members = [...others.slice(1).map(({ address }) => address), member];
  const adds = members.map((target): Change => ({ op: 'add', target, role: 'member', kind: 'group' }));
  await sendOps(admin.api, group.id, [create, ...adds], []);
  return async () => {
    const wires = await recordsOf(reader.api, group);
    const keys = await keysIn(await recordsOf(reader.api, group, reader.address), reader);
    return wires.reverse().map(({ author, ...wire }) => {
      const sealed = parse(controlOf(wire));
      return open(sealed, keys.get(sealed.keyId)!, { chat: group.id, author }).text;
    });
  };
}
