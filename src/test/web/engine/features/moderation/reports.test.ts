/** Who receives a report about a message in a group. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { Address, ChatId, Parley } from 'model';
import { ada, admin, member, messageIn, node } from '../../../support/club';
import { addressOf, closeAll, dialog, openGroup, rowOf, say, texts } from '../../../support/people';
import { declareBot } from '../../../support/private-network';
import { eventually, until } from '../../../support/wait.mjs';

after(closeAll);

const [tom, rolf, mia] = [await member('Tom'), await member('Rolf'), await member('Mia')];

/** Reports a new text of Rolf. Resolves to all with whom the reporter has a dialog afterwards. */
async function reportRolf(by: Parley, group: ChatId, groupAdmins: readonly Address[]): Promise<string[]> {
  await until(() => rowOf(rolf, group)?.role && rowOf(by, group)?.role, 'the group');
  await say(await openGroup(rolf, group), 'You are useless');
  const chat = await openGroup(by, group);
  await chat.report((await messageIn(chat, 'You are useless')).id, { heading: name => name, groupAdmins });
  return by.conversations.value.flatMap(({ peer }) => peer?.address ?? []).sort();
}

test('a report goes to the chosen admins of the group, but not to the author, a bot or a mere member', async () => {
  const [bot, uwe, vera] = [await member('Bot'), await member('Uwe'), await member('Vera')];
  await declareBot(bot, node);
  const team = await tom.groups.create('group', 'U10', [mia, uwe].map(addressOf));
  await tom.groups.add(team, [rolf, bot, vera].map(addressOf), 'admin');
  await until(() => mia.contacts.value.some(one => one.bot), 'the bot');

  const recipients = await reportRolf(mia, team, [tom, rolf, bot, uwe].map(addressOf));

  assert.deepEqual(recipients, [ada, tom].map(addressOf).sort());
  const inbox = await dialog(tom, mia);
  await eventually(() => assert.match(texts(inbox).join(), /Rolf · U10\n“You are useless”/));
});

test('a report in a listed group does not go to the node that signs its ops', async () => {
  const nina = await member('Nina');
  const team = await tom.listed.create('group', 'U12', true);
  for (const one of [rolf, nina]) await one.listed.join(team);
  const nodes = (await admin.overview()).nodes.map(({ address }) => address);

  const recipients = await reportRolf(nina, team, [...nodes, addressOf(tom)]);

  assert.deepEqual(recipients, [ada, tom].map(addressOf).sort());
});
