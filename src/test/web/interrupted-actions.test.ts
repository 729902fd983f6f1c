/** An action happens once and whole. What has taken effect is not reported as failed, and nothing secondary holds up a text. */
import assert from 'node:assert/strict';
import { runOracle } from './histories/oracle';
import { cancelEvent, mention, planEvent } from './histories/page-actions';
import { pageOf, say, shown, story } from './histories/story';
import * as userActions from './histories/user-actions';
import { jsonIn, killBeforeResponse, MESSAGE, rateLimited } from './histories/wire';

story('a cancellation whose response was lost sends its notice, although the chat key has changed', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await planEvent(ada, club, 'Training');
  await world.settle();
  ada.trap(MESSAGE, 1, killBeforeResponse);
  await cancelEvent(ada, world.record.texts.get('Training')!, 'Cancelled');
  await world.settle();

  await userActions.leave(cem, club);

  assert.ok(shown(await runOracle(world), ben, club).includes('Cancelled\n@all'));
  await ada.app.open(club.id);
  assert.equal(pageOf(ada).opened.value!.refused.value, undefined);
});

story('a rate-limited mention hint holds up no text, and is sent after a restart', 1, async cast => {
  const { world, ada, ben, club } = cast;
  let [isLimited, hints] = [true, 0];
  ada.trap(MESSAGE, Infinity, (request, pass) => {
    const { to, until } = jsonIn(request.init);
    if (to && until && isLimited) return rateLimited(request, pass);
    if (to && until) hints++;
    return pass();
  });
  await mention(ada, club, 'Hello', ben.person);

  const { name } = await say(ada, club);

  assert.ok(
    (await ben.app.open(club.id))!.messages.some(({ content }) => content.type === 'text' && content.text === name),
  );
  ada.kill();
  isLimited = false;
  await ada.start();
  await world.settle();
  assert.equal(hints, 1);
});

story('a change of a group is not reported as failed if only the refresh after it fails', 1, async cast => {
  const { ada, cem, club } = cast;
  let wasSent = false;
  ada.trap(/ \/groups\/\w+\/ops$/, Infinity, (request, pass) => {
    if (wasSent) return rateLimited(request, pass);
    wasSent = request.line.startsWith('POST');
    return pass();
  });

  assert.ok(await userActions.remove(ada, club, cem.person));
});
