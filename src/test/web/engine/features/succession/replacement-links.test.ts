/** A link that replaces an account hands out a member's identity, so it must never pass for an invitation. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { Node, privateNetwork } from '../../../support/nodes.mjs';
import { addressOf, browser, closeAll } from '../../../support/people';
import { apiOf, changeKey, codeOf, joinQuietly, newcomer } from '../../../support/private-network';
import { until } from '../../../support/wait.mjs';

after(closeAll);

const [{ firstLink, url: node }] = await privateNetwork(new Node('first'));
const ada = await newcomer('Ada', { url: firstLink });
await until(() => ada.network.value?.role === 'admin', 'that she is an admin');
const admin = await ada.admin();
const ben = addressOf(await newcomer('Ben', await ada.links.forNetwork()));

test('a link that replaces an account is listed as its own kind, and can be revoked', async () => {
  const liveLinks = async () => (await ada.links.list()).filter(({ state }) => state === 'live');
  const made = await admin.replace(ben);
  const listed = await liveLinks();

  assert.deepEqual(
    listed.map(({ leadsTo, url }) => ({ leadsTo, url })),
    [{ leadsTo: 'replacement', url: made.url }],
  );
  assert.equal(made.leadsTo, 'replacement');

  await ada.links.revoke(listed[0]!);
  const remaining = await liveLinks();
  assert.deepEqual(remaining, []);
});

test('the link is recognized, with its owner, although the node omits what it replaces', async ({ mock }) => {
  const made = await admin.replace(ben);
  const realFetch = fetch;
  let omissions = 0;
  mock.method(globalThis, 'fetch', async (...request: Parameters<typeof fetch>) => {
    const response = await realFetch(...request);
    if (!response.url.includes('/invitations')) return response;
    omissions++;
    return new Response((await response.text()).replaceAll('"replaces"', '"whatever"'), response);
  });

  const listed = (await ada.links.list()).find(({ id }) => id === made.id)!;

  assert.ok(omissions > 0);
  assert.deepEqual([listed.leadsTo, listed.replaces?.name], ['replacement', 'Ben']);
});

test('a visitor without an account is told whose account the link replaces', async () => {
  const visitor = await browser(node);
  const replacement = await visitor.joining.look(codeOf(await admin.replace(ben)));
  const invitation = await visitor.joining.look(codeOf(await ada.links.forNetwork()));

  assert.deepEqual([replacement.leadsTo, invitation.leadsTo], ['replacement', 'network']);
  assert.equal(replacement.replaces?.name, 'Ben');
});

test('a node cannot make a member give up her key by calling an invitation her replacement', async ({ mock }) => {
  const cem = await newcomer('Cem', await ada.links.forNetwork());
  const old = addressOf(cem);
  const code = codeOf(await ada.links.forNetwork());
  const asAda = await apiOf(ada, node);
  const { id: roster } = await asAda.get<{ id: string }>('/network');
  const ops = await asAda.get(`/groups/${roster}/ops?limit=500`);
  const realFetch = fetch;
  mock.method(globalThis, 'fetch', async (url: string, init: RequestInit) => {
    const { pathname } = new URL(url);
    if (pathname === '/invitation')
      return Response.json({ ...(await (await realFetch(url, init)).json()), replaces: old });
    if (pathname === '/network') return Response.json({ code: 'not_invited', reason: 'replaced' }, { status: 403 });
    if (pathname === '/join') return Response.json({ results: [] });
    return pathname === `/groups/${roster}/ops` ? Response.json(ops) : realFetch(url, init);
  });

  await assert.rejects(cem.joining.join(code, 'Cem', { replaces: old }), { problem: { code: 'link_invalid' } });

  assert.equal(addressOf(cem), old);
});

for (const isMember of [false, true])
  test(`the removal of a ${isMember ? 'readmitted' : 'former'} member revokes the link that replaces her`, async () => {
    const dora = await joinQuietly(await ada.links.forNetwork());
    const [link, ofAnother] = [await admin.replace(dora), await admin.replace(ben)];
    if (isMember) await admin.add([dora]);

    await admin.remove(dora);

    await assert.rejects(newcomer('Dora', link));
    const live = (await ada.links.list()).filter(({ state, replaces }) => state === 'live' && replaces);
    assert.deepEqual(
      live.map(({ id }) => id),
      [ofAnother.id],
    );
  });

test('a removal revokes the link of an earlier key, although the node does not list that join', async ({ mock }) => {
  const link = await ada.links.forNetwork({ uses: 500 });
  const eva = await newcomer('Eva', link);
  // An admin changes her key without another admin, whose replacement would revoke the link.
  await admin.setRole(addressOf(eva), 'admin');
  await until(() => eva.network.value?.role === 'admin', 'the new role');
  await changeKey(eva, ada);
  const realFetch = fetch;
  // A node lists at most 100 joins of a link.
  mock.method(globalThis, 'fetch', async (...request: Parameters<typeof fetch>) => {
    const response = await realFetch(...request);
    if (!response.url.includes('/invitations')) return response;
    return new Response((await response.text()).replaceAll(/"joined":\[.*?]/g, '"joined":[]'), response);
  });

  await admin.remove(addressOf(eva));

  await assert.rejects(joinQuietly(link), { code: /invitation_ended|not_invited/ });
});
