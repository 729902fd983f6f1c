// The author of a group message sees who is missing, across two nodes.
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
  start,
  write,
} from '../support/user.mjs';

test('a message shows how many have read it, names the others, and gets two ticks from the last reader', async ({
  browser,
  twoNodes,
}) => {
  const ada = await openPage(browser, twoNodes.url);
  await start(ada, 'Ada');
  const link = await copyInviteLink(ada);
  const contact = async name => {
    const page = await openPage(browser, linkAt(twoNodes.elsewhere, link));
    await start(page, name);
    await write(page, `Hello from ${name}`);
    await openRequest(ada, `Hello from ${name}`);
    await press(ada, 'Accept');
    return page;
  };
  const [ken, noor] = [await contact('Ken'), await contact('Noor')];
  await createGroup(ada, 'Crew', 'Ken', 'Noor');
  await write(ada, 'Training is cancelled');
  const news = ada.locator('.message', { hasText: 'Training is cancelled' });

  await chatRow(ken, 'Training is cancelled').click();
  await news.getByRole('button', { name: 'Read by 1 of 2' }).waitFor();
  await news.getByRole('img', { name: 'Sent' }).waitFor();
  await press(ada, 'Read by 1 of 2');
  await ada.locator('.card-group', { hasText: 'Not confirmed' }).getByText('Noor').waitFor();

  // The event of Noor's receipt goes to Ken, so Ada's page has to poll.
  await write(ken, 'Pity');
  await chatRow(noor, 'Pity').click();
  await ada.getByRole('dialog').getByText('Read by 2 of 2').waitFor();
  await ada.keyboard.press('Escape');
  await news.getByRole('img', { name: 'Read' }).waitFor();
});

test('a text is not read while a sheet covers its chat, or while the window lacks the focus', async ({
  browser,
  twoNodes,
}) => {
  const eva = await openPage(browser, twoNodes.url);
  await start(eva, 'Eva');
  const finn = await openPage(browser, await copyInviteLink(eva));
  await start(finn, 'Finn');
  await write(finn, 'Hello');
  await openRequest(eva, 'Hello');
  await press(eva, 'Accept');
  const setFocus = hasFocus =>
    eva.evaluate(hasFocus => {
      document.hasFocus = () => hasFocus;
      dispatchEvent(new Event(hasFocus ? 'focus' : 'blur'));
    }, hasFocus);
  const distractions = [
    [
      'The boat leaks',
      () => eva.locator('.message').first().click({ button: 'right' }),
      () => eva.keyboard.press('Escape'),
    ],
    ['Do not launch', () => setFocus(false), () => setFocus(true)],
  ];

  for (const [text, lookAway, lookBack] of distractions) {
    await lookAway();
    // A chat that is being read would have no unread text when the second one arrives.
    for (const line of [text, 'Really']) await write(finn, line);
    await expect(eva.locator('.message').last()).toContainText('Really');
    await expect(eva.locator('.chat-row .badge')).toContainText('2');

    await lookBack();
    await finn.locator('.message', { hasText: text }).getByRole('img', { name: 'Read' }).waitFor();
    await expect(eva.locator('.chat-row .badge')).toHaveCount(0);
  }
});
