// A lost device is locked out at both nodes, and its owner goes on.
import { until } from '../../support/wait.mjs';
import { firstAdmin, inviteFriend, join, test, texts } from '../support/devices.mjs';
import { expect } from '../support/expect.mjs';
import { story } from '../support/fixtures.ts';
import { chatRow, comeBack, lockOut, makeReplacementLink, press, sees, write } from '../support/user.mjs';

story();

let ada, dora, oldPlace;

test('the owner locks out the old account, and keeps her chat', async ({ httpsNodes }) => {
  const [a, b] = await httpsNodes.network('a', 'b');
  ada = await firstAdmin(a, 'Ada');
  dora = await join(await inviteFriend(ada.page), 'Dora', { at: b });
  await write(dora.page, 'before');
  await chatRow(ada.page, 'before').waitFor();
  oldPlace = await dora.page.evaluate(() => history.state);

  await lockOut(dora.page);
  await comeBack(dora.page, await makeReplacementLink(ada.page));
  await press(dora.page, 'Done');

  await chatRow(dora.page, 'before').click();
  await write(dora.page, 'after');
  await sees(dora.page, 'after');
  await sees(dora.page, 'before');
  await expect.poll(() => texts(dora.page)).toStrictEqual(['before', 'after']);
});

test('a way back to the old chat leads to the new one', async () => {
  await dora.page.evaluate(state => {
    history.pushState(state, '');
    dispatchEvent(new PopStateEvent('popstate'));
  }, oldPlace);
  await dora.page.waitForFunction(chat => history.state.route.chat !== chat, oldPlace.route.chat);
  await sees(dora.page, 'after');
});

test('her contact at the other node goes on in the same row', async () => {
  await chatRow(ada.page, 'after').click();
  await sees(ada.page, 'before');
  await sees(ada.page, 'after');
  await expect.poll(() => texts(ada.page)).toStrictEqual(['before', 'after']);
  await until(async () => (await chatRow(ada.page, 'Dora').count()) === 1, 'one row with her name');
});
