import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { DAY } from 'engine/base/time';
import { env } from '../../../support/environment';
import { Node, privateNetwork } from '../../../support/nodes.mjs';
import { addressOf, closeAll, closeTabs, dialog, say } from '../../../support/people';
import { newcomer } from '../../../support/private-network';
import { startPushService } from '../../../support/push-service';
import { until } from '../../../support/wait.mjs';

after(closeAll);

test('a private node notifies a member who has been away for months', async () => {
  const service = await startPushService();
  const [node] = await privateNetwork(new Node('club', service.settings));
  const ada = await newcomer('Ada', { url: node.firstLink });
  await until(() => ada.network.value?.role === 'admin', 'the first admin');
  const ben = await newcomer('Ben', await ada.links.forNetwork());
  const chat = await dialog(ada, ben);
  const pushes = await service.subscribe(ben, node.url);
  await closeTabs(ben);

  await node.setClock((env.aheadMs = 120 * DAY));
  await node.ask('confirm');
  // A node expires subscriptions just before it saves them.
  await service.subscribe(ada, node.url);
  const file = join(node.data, 'push');
  await until(() => existsSync(file) && readFileSync(file, 'utf8').includes(addressOf(ada)), 'the saved subscription');

  await say(chat, 'The season starts on Saturday');
  await until(() => pushes() === 1, 'the push');
});
