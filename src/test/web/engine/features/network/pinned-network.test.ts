/** A node denies the private network that a page has joined. */
import assert from 'node:assert/strict';
import { after, before, test, type TestContext } from 'node:test';
import { JoinLink } from 'engine/features/network/link';
import type { Parley } from 'model';
import { recordsOf } from '../../../support/dialogs';
import { Node, privateNetwork } from '../../../support/nodes.mjs';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  openGroup,
  say,
} from '../../../support/people';
import { apiOf, codeOf, newcomer } from '../../../support/private-network';
import { startProxy } from '../../../support/proxy';
import { until } from '../../../support/wait.mjs';

const [{ firstLink: url, url: node }] = await privateNetwork(new Node('first'));
const OTHER_ID = 'f'.repeat(64);

let ada: Parley;

before(async () => {
  ada = await newcomer('Ada', { url });
  await until(() => ada.network.value?.role === 'admin', 'that she is an admin');
});
after(closeAll);

/** A member whose node gives the `answers` for their paths. */
async function victim(context: TestContext) {
  const answers = new Map<string, unknown>();
  const proxy = await startProxy(
    node,
    ({ url = '' }, response) => answers.has(url) && Boolean(response.end(JSON.stringify(answers.get(url)))),
  );
  context.after(() => proxy.close());
  const page = await newcomer('Ben', await ada.links.forNetwork(), proxy.url);
  const reload = () => closeTabs(page).then(() => browser(proxy.url, databaseOf(page)));
  return { page, answers, reload };
}

test('attack: a node that claims to be open gets no key for a removed member', async context => {
  const { page, answers, reload } = await victim(context);
  const eve = await newcomer('Eve', await ada.links.forNetwork());
  const id = await page.groups.create('group', 'Crew', [addressOf(ada), addressOf(eve)]);
  await (await ada.admin()).remove(addressOf(eve));
  const api = await apiOf(ada, node);
  answers.set('/node', { ...(await api.node()), access: 'open' });

  const ben = await reload();
  await connected(ben);
  await say(await openGroup(ben, id), 'Secret');

  const [grant] = await recordsOf(api, { id, kind: 'group' }, addressOf(ada));
  assert.deepEqual(grant!.to, [ada, ben].map(addressOf).sort());
  assert.equal(ben.access.value, 'private');
  await closeTabs(ben);
});

test('attack: neither an answer nor a link leads a page into another network', async context => {
  const { page, answers } = await victim(context);
  const real = await (await apiOf(page, node)).get<{ id: string }>('/network');
  const problem = { code: 'other_network' };

  answers.set('/network', { ...real, id: OTHER_ID });
  await assert.rejects(page.links.forNetwork(), { problem });

  const network = { chat_id: OTHER_ID, op_id: OTHER_ID, kind: 'network', title: 'Trap', members: 1 };
  answers.set('/invitation', { network, inviter: { address: addressOf(ada) } });
  const trap = JoinLink.poster(OTHER_ID, 0).url(node);
  await assert.rejects(page.joining.join(codeOf({ url: trap })), { problem });
  await closeTabs(page);
});
