// The gate's end-to-end test of the page: a conversation in a real browser, across two nodes.
import { expect } from '../support/expect.mjs';
import { test } from '../support/fixtures.ts';
import {
  chatRow,
  copyInviteLink,
  createGroup,
  linkAt,
  openPage,
  openRequest,
  press,
  sees,
  start,
  write,
} from '../support/user.mjs';

test('two people connect by an invitation, write to each other, and create a group', async ({ browser, twoNodes }) => {
  const ada = await openPage(browser, twoNodes.url);
  await start(ada, 'Ada');
  const invitation = await copyInviteLink(ada);

  const ken = await openPage(browser, linkAt(twoNodes.elsewhere, invitation), { phone: true });
  await ken.getByRole('heading', { name: /Ada.* invites you/ }).waitFor();
  await start(ken, 'Ken');
  await write(ken, 'Is the crane free on Thursday?');

  await openRequest(ada, 'Is the crane free on Thursday?');
  await sees(ada, 'Is the crane free on Thursday?');
  await press(ada, 'Accept');
  await write(ada, 'Until noon.');
  await sees(ken, 'Until noon.');
  await ken.locator('.message').getByRole('img', { name: 'Read' }).waitFor();
  await expect(ada.getByText('Save your recovery words')).toHaveCount(0);

  await createGroup(ada, 'Harbour crew', 'Ken');
  await write(ada, 'Who brings the rope?');
  await press(ken, 'Back');
  await chatRow(ken, 'Harbour crew').click();
  await sees(ken, 'Who brings the rope?');

  await ken.context().setOffline(true);
  await write(ken, 'I do.');
  await ken.locator('.message').getByRole('img', { name: 'Waiting for connection' }).waitFor();
  await ken.context().setOffline(false);
  await sees(ada, 'I do.');

  await ada.reload();
  await sees(ada, 'I do.');
});
