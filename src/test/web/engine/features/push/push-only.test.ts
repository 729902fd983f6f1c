/** A device receives by push alone. The oracle of the histories ends the story. */
import assert from 'node:assert/strict';
import { runOracle } from '../../../support/histories/oracle';
import { receiveByPush } from '../../../support/histories/push-worker';
import { linesOn, say, story } from '../../../support/histories/story';
import * as userActions from '../../../support/histories/user-actions';

const MAX_WRITES = 8;

story('a worker that is stopped at any write loses no text and no key', 1, async ({ world, ada, ben, cem, club }) => {
  ben.kill();
  await userActions.remove(ada, club, cem.person);
  const names: string[] = [];
  for (let atWrite = 1; atWrite <= MAX_WRITES; atWrite++) {
    names.push((await say(ada, club)).name);
    await receiveByPush(ben, atWrite);
  }
  await receiveByPush(ben);

  ben.setOnline(false);
  await ben.start();
  assert.equal(ben.rowOf(club)!.unread, names.length);
  assert.deepEqual(await linesOn(ben, club), names);
  await runOracle(world);
});
