/** With history on, a later member gets the keys of words that nobody is shown any more, as the threat model says. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { admin, colleague, readableBy, rogueOf } from '../../../support/key-stories';
import { addressOf, closeAll, openGroup, say, texts } from '../../../support/people';
import { follow } from '../../../support/private-network';
import { idle, until } from '../../../support/wait.mjs';

after(closeAll);

test('a later member can decrypt what an admin has deleted or was edited away, but not what its author has deleted', async () => {
  const mia = await colleague('Mia');
  const id = await admin.groups.create('group', 'Lions', [addressOf(mia)], true);
  const [hers, coach] = [await openGroup(mia, id), await openGroup(admin, id)];
  await say(hers, 'Leo has epilepsy', 'Tom has asthma', 'The gate code is 4711');
  await hers.delete([hers.messages.value[texts(hers).indexOf('Tom has asthma')]!.id]);
  await until(() => texts(coach).includes('The gate code is 4711'), 'the texts');
  await coach.delete([coach.messages.value[texts(coach).indexOf('Leo has epilepsy')]!.id]);
  await hers.edit(hers.messages.value[texts(hers).indexOf('The gate code is 4711')]!.id, {
    text: 'Ask me for the code',
  });
  await until(
    () => !texts(hers).includes('Leo has epilepsy') && texts(coach).includes('Ask me for the code'),
    'the changes',
  );

  const eve = await colleague('Eve');
  await follow(eve, await admin.links.forGroup(id));
  const shown = await openGroup(eve, id);
  await until(() => texts(shown).includes('Ask me for the code'), 'the history');
  await idle(eve);

  const read = await readableBy(await rogueOf(eve), id);
  const isTakenBack = (text: string): boolean => /epilepsy|asthma|4711/.test(text);
  assert.deepEqual(texts(shown).filter(isTakenBack), []);
  assert.deepEqual(read.filter(isTakenBack).sort(), ['Leo has epilepsy', 'The gate code is 4711']);
});
