import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { base64, concat, utf8 } from 'engine/base/bytes';
import { parseIdentity } from 'engine/protocol/identity';
import { controlOf } from 'engine/protocol/wire';
import { postRecord, publishBlob } from './dialogs';
import { env, random } from './environment';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  dialog,
  editDocuments,
  localNode,
  person,
  say,
  texts,
} from './people';
import { apiOf } from './private-network';
import { documentsOf } from './shared-settings';
import { idle, until } from './wait.mjs';

after(closeAll);

test('a browser of the version with weekly keys keeps its account and its history', async () => {
  const [ada, ben] = [await person('Ada'), await person('Ben')];
  const [address, api, atBen] = [addressOf(ada), await apiOf(ada, localNode), await dialog(ben, ada)];
  await say(await dialog(ada, ben), 'from before');
  await idle(ada);
  await closeTabs(ada);
  const key = { id: 'aa'.repeat(32), key: 'bb'.repeat(32), until: env.now() };
  await editDocuments(ada, 'account', ({ secret, ...account }: { secret?: string }) => ({
    ...account,
    secrets: [base64(random(32)), secret].map(one => ({ epoch: 3, secret: one, latest: 4, announced: [1] })),
  }));
  await editDocuments(ada, 'keys', () => [key]);
  await publishBlob(
    api,
    concat(Uint8Array.of(0xe2, 0xe1, 1, 0, 0, 0, 4), random(32), Uint8Array.of(1, 3), utf8('Ada')),
  );
  const control = concat(Uint8Array.of(0xe2, 0xe1, 1, 1), random(200));
  await postRecord(
    await apiOf(ben, localNode),
    { id: atBen.id, kind: 'dm', peer: address },
    { msg_type: 0, text: '', control },
  );

  const again = await browser(localNode, databaseOf(ada));
  await connected(again);

  const { blob } = await api.get<{ blob: string }>(`/identity/${address}`);
  assert.ok(parseIdentity(controlOf({ control: blob }))!.key);
  assert.deepEqual([addressOf(again), again.me.value!.name, again.problems.value], [address, 'Ada', []]);
  assert.ok(!JSON.stringify(await documentsOf(again, 'keys')).includes(key.key));
  const chat = await dialog(again, ben);
  await say(atBen, 'new');
  await until(() => texts(chat).join() === 'from before,closed: unavailable,new', 'the messages');
});
