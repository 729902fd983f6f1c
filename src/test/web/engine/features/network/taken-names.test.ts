/** A private network refuses a name that a member has, or one that looks the same. */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { entropyOf, secretOf } from 'engine/features/keys/words';
import type { Parley } from 'model';
import type { Link } from 'network';
import { announce } from '../../../support/dialogs';
import { Node, privateNetwork, terminalUser } from '../../../support/nodes.mjs';
import { addressOf, browser, closeAll } from '../../../support/people';
import { apiOf, claimName, codeOf, newcomer } from '../../../support/private-network';
import { until } from '../../../support/wait.mjs';

const [node] = await privateNetwork(new Node('first'));

let ada: Parley, visitor: Parley, link: Link;
before(async () => {
  ada = await newcomer('Ada Miller', { url: node.firstLink });
  await until(() => ada.network.value?.role === 'admin', 'her role');
  [visitor, link] = [await browser(node.url), await ada.links.forNetwork({ uses: 20 })];
});
after(closeAll);

const isTaken = (name: string, by: Pick<Link, 'url'> = link) => visitor.joining.isNameTaken(codeOf(by), name);

test('every kind of link tells a newcomer of a taken name and of its lookalikes', async () => {
  const group = await ada.groups.create('group', 'Juniors', []);
  for (const by of [link, await ada.links.forPoster(), await ada.links.forGroup(group)]) {
    const answers = await Promise.all(
      ['Ada Miller', 'аda mi1ler.', '\u13aada \u039ciller (Chair) ✓', 'Ada'].map(name => isTaken(name, by)),
    );
    assert.deepEqual(answers, [true, true, true, false]);
  }
});

test('a member cannot take the name of another, until that one is out', async () => {
  const [ben, eva] = [await newcomer('Ben', link), await newcomer('Eva', link)];
  await assert.rejects(ben.account.rename('EVA'), /name_taken/);
  assert.equal(ben.me.value!.name, 'Ben');

  await (await ada.admin()).remove(addressOf(eva));
  // The removal has revoked her link.
  link = await ada.links.forNetwork({ uses: 20 });

  assert.equal(await isTaken('Eva'), false);
  await ben.account.rename('Eva');
});

test('an impostor does not keep a member from respelling her own name', async () => {
  const [ines, impostor] = [await newcomer('ines', link), await newcomer('Max', link)];
  await claimName(impostor, node.url, 'Ines');
  await ines.account.rename('Inès');
});

test('an identity without a digest gets one', async () => {
  const olga = await newcomer('Olga', link);
  await announce(await apiOf(olga, node.url), secretOf(entropyOf((await olga.account.words()).first!)), 'Olga Berg');
  await until(() => isTaken('Olga Berg'), 'the digest');
});

test('the terminal refuses taken names, and publishes the same digest', async () => {
  const { chat } = await terminalUser(node);
  await assert.rejects(chat('join', link.url!, '--name', 'Ada Mi11er'), /Another member has this name/);
  await chat('join', link.url!, '--name', 'Jörn');
  await assert.rejects(chat('name', '\u13aada \u039ciller (Chair) ✓'), /Another member has this name/);
  await chat('name', 'JÖRN');
  assert.equal(await isTaken('Jom'), true);
});
