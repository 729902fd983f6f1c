/** A former member comes back by an admin's new single-use link, with a new key. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { Parley } from 'model';
import { Node, privateNetwork, terminalUser } from '../../../support/nodes.mjs';
import {
  addressOf,
  browser,
  closeAll,
  connected,
  dialog,
  openGroup,
  restored,
  rowOf,
  say,
  texts,
} from '../../../support/people';
import { changeKey, codeOf, isOutside, newcomer } from '../../../support/private-network';
import { until } from '../../../support/wait.mjs';

after(closeAll);

const [first] = await privateNetwork(new Node('club', { PARLEY_FIRST_GROUP: 'General' }));
const { firstLink, url: node } = first;
const ada = await newcomer('Ada', { url: firstLink });
await until(() => ada.network.value?.role === 'admin', 'that she is an admin');
const admin = await ada.admin();

const member = async (name: string) => newcomer(name, await ada.links.forNetwork());

async function remove(one: Parley): Promise<void> {
  await admin.remove(addressOf(one));
  await until(() => isOutside(one).value, 'the removal');
}

const isListed = (one: Parley, name: string) =>
  until(
    async () =>
      (await ada.colleagues.find({ limit: 10 })).colleagues.some(
        ({ person }) => person.address === addressOf(one) && person.name === name,
      ),
    `the member ${name}`,
  );

test('she keeps her name and her chats, and her old account stays out', async () => {
  const dora = await member('Dora');
  const board = await ada.groups.create('group', 'Board', [addressOf(dora)]);
  await openGroup(dora, board);
  await say(await dialog(dora, ada), 'See you next season');
  const laptop = await restored(dora, node);
  await remove(dora);
  const code = codeOf(await ada.links.forNetwork());
  const preview = await dora.joining.look(code);

  await dora.joining.join(code);

  assert.ok(preview.isReturn);
  await connected(dora);
  await isListed(dora, 'Dora');
  assert.deepEqual([dora.me.value!.lockOut, dora.me.value!.saved], ['returned', false]);
  await dialog(dora, ada);
  await until(() => texts(dora.opened.value!).includes('See you next season'), 'her history');
  await say(dora.opened.value!, 'I am back');
  const atAda = await dialog(ada, dora);
  await until(() => texts(atAda).includes('I am back'), 'her text');
  await openGroup(dora, (await ada.listed.list())[0]!.id);
  assert.equal(rowOf(dora, board)?.role, undefined);
  assert.equal(addressOf(await restored(dora, node)), addressOf(dora));
  await assert.rejects(laptop.joining.join(code), ({ problem }: any) => problem.reason === 'used_up');
  await until(() => isOutside(laptop).value, 'that the old account is out');
});

test('the poster, an older link and a link for many refuse her, and leave her account alone', async () => {
  const eve = await member('Eve');
  const [address, older] = [addressOf(eve), await ada.links.forNetwork()];
  await remove(eve);

  for (const link of [older, await ada.links.forPoster(), await ada.links.forNetwork({ uses: 2 })])
    await assert.rejects(eve.joining.join(codeOf(link)), ({ problem }: any) => problem.reason === 'removed');

  assert.equal(addressOf(eve), address);
});

test('a new phone with the old words returns under a typed name, although an answer is lost', async ({ mock }) => {
  const finn = await member('Finn');
  await remove(finn);
  const phone = await browser(node);
  await phone.account.startWithWords((await finn.account.words()).first!, { anyway: true });
  const code = codeOf(await ada.links.forNetwork());
  const realFetch = fetch;
  const losing = mock.method(globalThis, 'fetch', async (...request: Parameters<typeof fetch>) => {
    const response = await realFetch(...request);
    if (response.ok && response.url.includes('/join')) throw new TypeError('offline');
    return response;
  });
  await assert.rejects(phone.joining.join(code, 'Finn'), /offline/);
  losing.mock.restore();

  await phone.joining.join(code, 'Finn');

  await isListed(phone, 'Finn');
});

test('somebody who was declined at the poster gets in by a single-use link', async () => {
  const gus = await browser(node);
  await gus.joining.join(codeOf(await ada.links.forPoster()), 'Gus');
  await admin.decline([addressOf(gus)]);
  await until(() => gus.joining.request.value?.state === 'declined', 'the refusal');

  await gus.joining.join(codeOf(await ada.links.forNetwork()));

  await isListed(gus, 'Gus');
  assert.notEqual(gus.joining.request.value?.state, 'declined');
});

test('a node that calls a member removed does not make her give up her account', async ({ mock }) => {
  const ida = await member('Ida');
  const [address, code] = [addressOf(ida), codeOf(await ada.links.forNetwork())];
  const realFetch = fetch;
  let joins = 0;
  mock.method(globalThis, 'fetch', async (...request: Parameters<typeof fetch>) =>
    new Request(request[0]).url.includes('/join') && joins++ === 0
      ? Response.json({ code: 'invitation_ended', detail: '', reason: 'removed', may_return: true }, { status: 403 })
      : realFetch(...request),
  );

  await assert.rejects(ida.joining.join(code), /link_invalid/);

  assert.deepEqual([joins, addressOf(ida)], [2, address]);
});

test('the key of an unfinished return, once removed, is used neither for a return nor for a lock-out', async ({
  mock,
}) => {
  const jo = await member('Jo');
  const realFetch = fetch;
  const failToReturn = async (): Promise<void> => {
    await remove(jo);
    const code = codeOf(await ada.links.forNetwork());
    let stranded = '';
    const losing = mock.method(globalThis, 'fetch', async (...request: Parameters<typeof fetch>) => {
      const response = await realFetch(...request);
      if (!response.ok || !response.url.includes('/join')) return response;
      stranded = new Headers(request[1]!.headers).get('X-User')!;
      throw new TypeError('offline');
    });
    await assert.rejects(jo.joining.join(code), /offline/);
    losing.mock.restore();
    await admin.remove(stranded);
  };

  await failToReturn();
  await jo.joining.join(codeOf(await ada.links.forNetwork()));
  await isListed(jo, 'Jo');

  await failToReturn();
  const old = addressOf(jo);
  await admin.setRole(old, 'member');
  await changeKey(jo, ada);
  await isListed(jo, 'Jo');
});

test('a personal link from the terminal lets her back in, and opens a dialog with its creator', async () => {
  const kai = await terminalUser(first);
  await kai.chat('join', (await ada.links.forNetwork()).url!, '--name', 'Kai');
  await admin.setRole(kai.address!, 'admin');
  const lou = await member('Lou');
  await remove(lou);
  const [url] = /http\S+/.exec(await kai.network('invite'))!;

  const chat = await lou.joining.join(codeOf({ url }));

  await until(() => rowOf(lou, chat!)?.peer?.name === 'Kai', 'the dialog');
});
