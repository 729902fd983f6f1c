/** An action happens once and whole. What has taken effect is not reported as failed, and nothing secondary holds up a text. */
import assert from 'node:assert/strict';
import { MINUTE } from '../../support/histories/clock';
import { runOracle } from '../../support/histories/oracle';
import { cancelEvent, planEvent } from '../../support/histories/event-actions';
import { mention } from '../../support/histories/page-actions';
import { type Text } from '../../support/histories/record';
import { type Cast, erase, linesOn, say, setClockErrors, setRole, shown, story } from '../../support/histories/story';
import { pageOf } from '../../support/histories/tab';
import * as userActions from '../../support/histories/user-actions';
import {
  badGateway,
  jsonIn,
  killBeforeResponse,
  loseResponse,
  MESSAGE,
  rateLimited,
} from '../../support/histories/wire';

story('a cancellation whose response was lost sends its notice, although the chat key has changed', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await planEvent(ada, club, 'Training');
  await world.settle();
  ada.trap(MESSAGE, 1, killBeforeResponse);
  await cancelEvent(ada, world.record.texts.get('Training')!, 'Cancelled');
  await world.settle();

  await userActions.leave(cem, club);

  assert.ok(shown(await runOracle(world), ben, club).includes('Cancelled'));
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

story('the delete of an admin whose promotion is dated ahead is reported as refused', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  const text = await say(cem, club);
  await setClockErrors(cast, 60 * MINUTE, ada);
  assert.ok(await userActions.setRole(ada, club, ben.person, 'admin'));
  await setClockErrors(cast, 0, ada);
  await world.settle();

  await erase(ben, text);

  assert.equal(pageOf(ben).opened.value!.refused.value?.change, 'delete');
});

/** The node takes a text of Ada, but her phone hears nothing of it. */
async function unanswered({ world, ada, cem, club }: Cast): Promise<Text> {
  await say(ada, club);
  ada.trap(/^GET \/events|^GET .*\/messages|^POST \/compare/, Infinity, badGateway);
  ada.trap(MESSAGE, 1, (request, pass) => {
    ada.app.streams.forEach(stream => stream.cut());
    return loseResponse(request, pass);
  });
  const text = (await userActions.write(ada, club))!;
  await world.quiet();
  assert.deepEqual(await linesOn(cem, club), ['t1', 't2'], 'setup');
  return text;
}

story('a text whose response was lost before a lock-out is shown once', 1, async cast => {
  const { world, ada, cem, club } = cast;
  await unanswered(cast);

  await world.clock.finish(pageOf(ada).lostDevice.lockOut());
  await world.heal();
  await world.settle(2 * MINUTE);

  assert.deepEqual(await linesOn(cem, club), ['t1', 't2']);
});

story('a lock-out does not send a text again that its author has deleted', 1, async cast => {
  const { world, ada, cem, club } = cast;
  assert.ok(await userActions.erase(ada, await unanswered(cast)));

  await world.clock.finish(pageOf(ada).lostDevice.lockOut());
  await world.heal();
  await world.settle(2 * MINUTE);

  assert.deepEqual(await linesOn(cem, club), ['t1', 'deleted']);
});

story('an edit that waits in the outbox at a lock-out is reported as not sent', 1, async ({ world, ada, club }) => {
  const text = await say(ada, club);
  ada.trap(MESSAGE, Infinity, badGateway);
  assert.ok(await userActions.edit(ada, text));

  await world.clock.finish(pageOf(ada).lostDevice.lockOut());
  await world.heal();
  await world.settle();

  await ada.app.open(club.id);
  assert.equal(pageOf(ada).opened.value!.refused.value?.change, 'edit');
});

story('a lock-out does not repeat a dialog’s text whose response was lost', 1, async ({ world, ada, cem }) => {
  const dialog = await userActions.dialogOf(ada.person, cem.person);
  await say(ada, dialog);
  ada.trap(/^GET \/events/, Infinity, badGateway);
  ada.trap(MESSAGE, 1, (request, pass) => {
    ada.app.streams.forEach(stream => stream.cut());
    return loseResponse(request, pass);
  });
  await userActions.write(ada, dialog);
  await world.quiet();

  await world.clock.finish(pageOf(ada).lostDevice.lockOut());
  await world.heal();
  await world.settle(2 * MINUTE);

  const dialogs = [...pageOf(cem).conversations.value, ...pageOf(cem).requests.value].filter(({ peer }) => peer);
  const lines = [];
  for (const one of dialogs) lines.push(...(await linesOn(cem, one)));
  assert.deepEqual(lines, ['t1', 't2']);
});

story('a delete is reported as refused if its admin has not heard of his demotion', 1, async cast => {
  const { world, ada, ben, cem, club } = cast;
  await setRole(cast, ben, 'admin');
  const text = await say(cem, club);
  ben.trap(MESSAGE, 1, async (_, pass) => {
    ben.trap(/^GET \/events/, Infinity, badGateway);
    ben.app.streams.forEach(stream => stream.cut());
    await ada.app.setRole(club.id, ben.person.address, 'member');
    return pass();
  });

  await erase(ben, text);
  await world.heal();
  await world.settle(2 * MINUTE);

  assert.equal(pageOf(ben).opened.value!.refused.value?.change, 'delete');
  assert.deepEqual(await linesOn(cem, club), [text.name]);
});

story(
  'a delete fails if its admin is demoted while it is on its way',
  1,
  async cast => {
    const { ada, ben, cem, club } = cast;
    await setRole(cast, ben, 'admin');
    const text = await say(cem, club);
    ben.trap(/^POST .*\/control$/, 1, async (_, pass) => {
      await ada.app.setRole(club.id, ben.person.address, 'member');
      return pass();
    });

    await erase(ben, text);

    assert.ok(cast.world.story.some(({ line }) => /gives up Delete.*only admins/.test(line)));
  },
  'Java',
);
