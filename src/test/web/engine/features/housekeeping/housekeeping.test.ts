/** Dead links and departed admins, at a node that does not want them revoked. */
import assert from 'node:assert/strict';
import { after, test, type TestContext } from 'node:test';
import { uint } from 'engine/base/bytes';
import { DAY, HOUR } from 'engine/base/time';
import { roleOf } from 'engine/protocol/group';
import { resolve } from 'engine/protocol/rules/resolve';
import { writeTerms } from 'engine/protocol/terms';
import type { WireOp } from 'engine/protocol/wire';
import { sendOps } from 'engine/sync/op-sender';
import type { Address } from 'model';
import {
  addressOf,
  closeAll,
  connected,
  environmentOf,
  localNode,
  openGroup,
  person,
  say,
} from '../../../support/people';
import { apiOf } from '../../../support/private-network';
import { startProxy } from '../../../support/proxy';
import { until } from '../../../support/wait.mjs';

after(closeAll);

const LINK = `0x${'11'.repeat(20)}`;
const SPY = `0x${'22'.repeat(20)}`;

/** Ada's group, in which Ben is the junior admin. Her node lists no links. */
async function group(context: TestContext) {
  const answers = new Map<string, object>();
  const proxy = await startProxy(localNode, ({ url = '' }, response) => {
    const answer = url.includes('/invitations?limit=100') ? { invitations: [], next: null } : answers.get(url);
    if (answer) response.end(JSON.stringify(answer));
    return answer !== undefined;
  });
  context.after(() => proxy.close());
  const [ada, ben] = [await person('Ada', proxy.url), await person('Ben')];
  const id = await ada.groups.create('group', 'Committee', [addressOf(ben)]);
  await ada.groups.setRole(id, addressOf(ben), 'admin');
  const [chat, bens] = [await openGroup(ada, id), await openGroup(ben, id)];
  const api = await apiOf(ada, localNode);
  const listing = () => api.get<{ ops: WireOp[]; heads: string[] }>(`/groups/${id}/ops?limit=500`);

  const addLink = async (expires: number): Promise<void> => {
    const terms = writeTerms({ expires: uint(expires, 8) });
    await sendOps(
      api,
      id,
      [{ op: 'add', target: LINK, role: 'invitation', kind: 'group', terms }],
      (await listing()).heads,
    );
  };
  /** Whether a key could still add somebody by an op that a hostile node brings, after Ada's regular check. */
  const canAdmit = async (author: Address): Promise<boolean> => {
    // A device can write only once it has the newest ops.
    await say(chat, 'hello');
    environmentOf(ada).runIntervals(HOUR);
    await connected(ada);
    const { ops } = await listing();
    const own = ops.findLast(({ op, target }) => op === 'add' && target === author)!;
    const forged: WireOp = { ...own, op_id: 'forged', author, target: SPY, role: 'member', prev: [own.op_id] };
    return roleOf(resolve([...ops, forged])!, SPY) !== undefined;
  };
  return { ada, ben, id, chat, bens, answers, addLink, canAdmit };
}

test('an expired link is revoked although the node does not list it', async context => {
  const { addLink, canAdmit } = await group(context);
  await addLink(Date.now() - 2 * HOUR);
  assert.equal(await canAdmit(LINK), false);
});

test('a key that also has a live add is not revoked', async context => {
  const { addLink, canAdmit } = await group(context);
  await addLink(Date.now() + DAY);
  await addLink(Date.now() - 2 * HOUR);
  assert.equal(await canAdmit(LINK), true);
});

test('a junior admin who has left admits nobody', async context => {
  const { ben, id, canAdmit } = await group(context);
  assert.equal(await canAdmit(addressOf(ben)), true);
  await ben.groups.leave(id);
  assert.equal(await canAdmit(addressOf(ben)), false);
});

test('the admin is asked when the node has claimed for a day to be catching up', async context => {
  const { ada, id, chat, answers, addLink, canAdmit } = await group(context);
  const info = await (await fetch(new URL('node', localNode))).json();
  answers.set('/node', { ...info, network: { ...info.network, catching_up: true } });
  await addLink(Date.now() - 2 * DAY);
  assert.equal(await canAdmit(LINK), true);
  assert.equal(chat.housekeeping.value.isOverdue, true);

  await ada.groups.revokeOverdue(id);
  assert.equal(await canAdmit(LINK), false);
  assert.equal(chat.housekeeping.value.isOverdue, undefined);
});

test('a junior admin is offered a new group when the most senior one has left, and may decline', async context => {
  const { ada, ben, id, bens } = await group(context);
  await ada.groups.leave(id);
  await until(() => bens.housekeeping.value.departedSenior?.address === addressOf(ada), 'the offer');
  await ben.groups.trustSenior(id);
  assert.equal(bens.housekeeping.value.departedSenior, undefined);
});
