/** The buffering proxy of the random histories, for both clients. */
import assert from 'node:assert/strict';
import { runOracle } from '../../../support/histories/oracle';
import { linesOn, say, storyOfBoth } from '../../../support/histories/story';
import { bufferBody } from '../../../support/histories/wire';

storyOfBoth('polls lose and repeat no text', 1, async ({ world, ada, ben, club }) => {
  let polls = 0;
  ben.trap(/^GET \/events$/, Infinity, (request, pass) => {
    if (request.url.includes('poll=25')) polls++;
    return bufferBody(request, pass);
  });
  ben.app.streams.forEach(stream => stream.cut());
  await world.settle();

  const written: string[] = [];
  for (const device of [ada, ben, ada, ada, ben]) {
    written.push((await say(device, club)).name);
    await world.settle();
  }

  assert.deepEqual(await linesOn(ben, club), written);
  assert.ok(polls >= written.length);
  await runOracle(world);
});
