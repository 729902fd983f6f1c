/** A group's link that also leads an outsider into the network, or tells her whom to ask. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { codeIn } from 'engine/features/network/pending-link';
import { extendLink, listedGroupLink, readInvite } from '../../../../../main/web/src/invite-link';
import type { ChatId, Parley } from 'model';
import { ada, admin, general, member, node } from '../../../support/club';
import { addressOf, browser, closeAll, closeTabs, databaseOf, rowOf } from '../../../support/people';
import { codeOf } from '../../../support/private-network';
import { until } from '../../../support/wait.mjs';

after(closeAll);

const tom = await member('Tom');
const poster = (await ada.links.forPoster()).url!;
const [closed, listed] = [await tom.groups.create('group', 'U10', []), await tom.listed.create('group', 'U12', true)];
const membersOnly = (await tom.links.forGroup(closed)).url!;

const withPoster = (url: string): string => codeOf({ url: extendLink(url, { club: codeIn(poster) }) });
const toListed = (url: string, group: ChatId = listed): string => codeOf({ url: listedGroupLink(url, group) });
const look = async (code: string) => (await browser(node)).joining.look(code);

/** Asks to join, closes the browser, and opens it again after the approval. */
async function approved(code: string, name: string, meanwhile?: () => Promise<void>): Promise<Parley> {
  const first = await browser(node);
  assert.equal(await first.joining.join(code, name), undefined);
  const address = addressOf(first);
  await closeTabs(first);
  await meanwhile?.();
  await admin.approve([address]);
  const one = await browser(node, databaseOf(first));
  await until(() => one.joining.request.value?.state === 'approved', 'the approval');
  return one;
}

test('an outsider sees the closed group, asks to join the network, and is in the group after the approval', async () => {
  const code = withPoster(membersOnly);
  const { title, inviter, needsApproval } = await look(code);
  assert.deepEqual([title, inviter?.name, needsApproval], ['U10', 'Tom', true]);

  const mia = await approved(code, 'Mia');

  assert.equal(await mia.listed.arrive(), closed);
  assert.deepEqual([rowOf(mia, closed)?.role, rowOf(mia, general)?.role], ['member', 'member']);
  assert.equal(mia.joining.request.value, undefined);
});

test('an outsider is in the listed group after the approval', async () => {
  const pia = await approved(toListed(poster), 'Pia');

  assert.equal(await pia.listed.arrive(), listed);
});

test('an admin’s link to a listed group needs no approval', async () => {
  const code = toListed((await ada.links.forNetwork()).url!);

  assert.equal(await (await browser(node)).joining.join(code, 'Noor'), listed);
});

test('a member joins at once, whatever the link offers to outsiders', async () => {
  const ben = await member('Ben');
  assert.equal((await ben.joining.look(withPoster(membersOnly))).needsApproval, undefined);
  assert.equal((await ben.joining.look(toListed(node))).title, 'U12');

  assert.equal(await ben.joining.join(withPoster(membersOnly)), closed);
  assert.equal(await ben.joining.join(toListed(poster)), listed);
});

test('if the group’s link has ended during the wait, she is in the network, and is shown that link', async () => {
  const link = await tom.links.forGroup(closed);
  const eva = await approved(withPoster(link.url!), 'Eva', () => tom.links.revoke(link));

  assert.equal(await eva.listed.arrive(), general);
  await assert.rejects(eva.joining.look(eva.joining.pending.value!), { message: /link_ended/ });
});

test('without a poster, an outsider learns whom to ask', async () => {
  for (const url of [membersOnly, listedGroupLink(node, listed)])
    await assert.rejects(
      look(codeOf({ url: extendLink(url, { ask: 'Ada Öz & Co' }) })),
      ({ problem }) => problem.reason === 'members_only' && problem.admin === 'Ada Öz & Co',
    );
});

test('a name that imitates the interface is not shown', async () => {
  await assert.rejects(look(`${toListed(node)}&ask=You`), { problem: { code: 'link_ended', reason: 'members_only' } });
});

test('a damaged part, or a second code that is not for people of the network, makes the link invalid', async () => {
  const code = codeOf({ url: membersOnly });
  const forNode = codeOf(await ada.links.forNode());
  const invalid = [
    withPoster(membersOnly).slice(0, -5),
    toListed(poster).slice(0, -5),
    `${code}&club=${code}`,
    `${code}&club=${forNode}`,
    `${code}&group=${listed}`,
    `${codeIn(poster)}&club=${codeIn(poster)}`,
    '&ask=Ada',
  ];
  const outsider = await browser(node);
  for (const one of invalid) {
    await assert.rejects(outsider.joining.look(one), { problem: { code: 'link_invalid' } }, one);
    await assert.rejects(outsider.joining.join(one, 'Eve'), /link_invalid|link_for_node/, one);
  }
  await assert.rejects(tom.joining.look(toListed(poster, closed)), { problem: { code: 'link_invalid' } });
});

test('a link is found in a sentence, and broken escapes do no harm', () => {
  assert.equal(codeIn('Open https://a.example/#join=AB&club=CD.'), 'AB&club=CD');
  assert.equal(codeIn('https://a.example/#join=AB&utm=1'), 'AB');
  assert.equal(codeIn('https://a.example/#join='), undefined);
  assert.equal(readInvite('AB&ask=%E0%').code, 'AB');
});

test('once the poster is turned off, the link works for members only', async () => {
  await ada.links.revoke(await ada.links.forPoster());

  for (const code of [withPoster(membersOnly), toListed(poster)])
    await assert.rejects(look(code), ({ problem }) => problem.reason === 'members_only');
});
