/** A member plants junk keys once, and then requests them again and again. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { concat, hex } from 'engine/base/bytes';
import { chunks } from 'engine/base/lists';
import { DAY, HOUR, MINUTE } from 'engine/base/time';
import { keyId, newKey } from 'engine/protocol/e2ee/chat-key';
import { MAX_GRANTED_KEYS } from 'engine/protocol/e2ee/grant';
import { postGrant, postSealed, readerAt, recordsOf } from '../../../support/dialogs';
import { env, random } from '../../../support/environment';
import { colleague, goOffline, groupAt, pass, reopened, requestKeys, rogueOf } from '../../../support/key-stories';
import { addressOf, closeAll, openGroup, previewIn, say } from '../../../support/people';
import { idle, until } from '../../../support/wait.mjs';

after(closeAll);

test('a device stops answering a user to whom it has granted 5 000 keys, until the next day', async () => {
  await pass(DAY - (env.now() % DAY) + HOUR);
  const page = await colleague('Mallory');
  let ada = await colleague('Ada');
  const self = addressOf(ada);
  const id = await page.groups.create('group', 'Spam', [self], true);
  const [mallory, chat] = [await rogueOf(page), groupAt(id)];
  await goOffline(ada);
  const keys = Array.from({ length: 2 * MAX_GRANTED_KEYS }, () => newKey(hex(random(32)), env.now(), true, random(32)));
  for (const some of chunks(keys, MAX_GRANTED_KEYS)) {
    await postGrant(mallory, chat, concat(...some.map(({ bytes }) => bytes)), [await readerAt(mallory.api, self)]);
    for (const few of chunks(some, 32)) await Promise.all(few.map(key => postSealed(mallory, chat, key, 'junk')));
  }
  ada = await reopened(ada);
  await idle(ada);
  const opened = await openGroup(ada, id);
  /** Returns how many full grants Ada posts for a request. A device answers before it sends a text. */
  const answerAfter = async (ms: number): Promise<number> => {
    const fullGrants = async () =>
      (await recordsOf(mallory.api, chat, mallory.address)).filter(
        ({ author, control = '' }) => author === self && control.length > 10_000,
      ).length;
    const before = await fullGrants();
    await pass(ms);
    await requestKeys(mallory, id, [keyId(keys[0]!, id)]);
    await postSealed(mallory, chat, keys[0]!, `asked after ${env.aheadMs}`);
    await until(() => previewIn(ada, id)?.includes(`asked after ${env.aheadMs}`), 'the request');
    await say(opened, 'No');
    await idle(ada);
    return (await fullGrants()) - before;
  };

  const answers: number[] = [];
  for (let hour = 0; hour < 11; hour++) answers.push(await answerAfter(HOUR + MINUTE));

  assert.deepEqual(answers, [...Array(10).fill(2), 0]);
  assert.equal(await answerAfter(DAY), 2);
});
