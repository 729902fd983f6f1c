// A coach, who is no admin of the club, sends one link to a new parent.
import assert from 'node:assert/strict';
import { quickCommand } from '../../support/nodes.mjs';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { withHostName } from '../support/phones.mjs';
import { chatRow, choose, confirm, linkAt, newGroup, openPage, press, row, sees, write } from '../support/user.mjs';

story({ full: true });

const manage = (...words) => quickCommand(['network', ...words, '--data', node.data, '--node', node.plainUrl]);
const open = (browser, link) => openPage(browser, linkAt(home, link.trim()), { permissions: ['notifications'] });
const heading = (page, name) => page.getByRole('heading', { name }).first().waitFor();
const opened = (page, name) => page.locator('.chat-header').getByRole('heading', { name }).waitFor();

const TEAMS = { Lions: /^Private/, Tigers: /^Team or topic/ };
const parents = {};
let node, home, ada, tom;

test.beforeAll(async ({ browser, nodes }) => {
  [node] = await nodes.privateNetwork({ first: { PARLEY_FIRST_GROUP: 'General' } });
  home = await withHostName(node);
  ada = await open(browser, node.firstLink);
  await ada.getByLabel('Your name').fill('Ada');
  await ada.getByLabel('Name of your club, family or company').fill('FC Riverside');
  await press(ada, 'Continue');
  await opened(ada, 'General');
  tom = await open(browser, await manage('invite'));
  await tom.getByLabel('Your name').fill('Tom');
  await press(tom, /^Join/);
  await opened(tom, 'General');
  for (const [team, type] of Object.entries(TEAMS)) {
    await press(tom, 'New chat');
    await newGroup(tom, team, { type });
    await opened(tom, team);
    await write(tom, `${team} train at six`);
  }
});

async function copyLink(team, explanation, confirmation) {
  await chatRow(tom, team).click();
  await opened(tom, team);
  if (!(await tom.locator('.details').isVisible())) await tom.locator('.chat-header').getByText(team).click();
  await tom.locator('.details').getByRole('button', { name: 'Invite with a link' }).click();
  await tom.getByText(explanation).waitFor();
  await press(tom, 'Copy link');
  await tom.getByText(confirmation).last().waitFor();
  const link = await tom.evaluate(() => navigator.clipboard.readText());
  await tom.keyboard.press('Escape');
  return link;
}

test('founding creates the poster, and nothing expires', async () => {
  await press(tom, 'New chat');
  await press(tom, /^Invite people/);
  await tom.getByText('Anyone with this link can ask to join.').waitFor();
  await tom.keyboard.press('Escape');

  const { message_days: messageDays, file_days: fileDays } = JSON.parse(await manage('status', '--json')).settings;
  assert.deepEqual([messageDays, fileDays], [0, 0]);
});

test('the admin’s invitation opens on a link that admits at once, and she can turn the poster off', async () => {
  await press(ada, 'New chat');
  await press(ada, /^Invite people/);
  await ada.getByText('Anyone with this link can join.').waitFor();
  const approval = ada.getByRole('switch', { name: /^Approve new members/ });
  await expect(approval).not.toBeChecked();

  await approval.click();
  await ada.getByText('Anyone with this link can ask to join.').waitFor();
  await press(ada, 'Manage links');
  await press(ada, /^Link with approval/);
  await press(ada, 'Turn off');

  await ada.getByText('Link turned off').waitFor();
  await ada.goto(home);
});

for (const team of Object.keys(TEAMS))
  test(`without a poster, the link to the ${team} names whom to ask, and works once she is in the club`, async ({
    browser,
  }) => {
    const link = await copyLink(team, /tells anyone else to ask .?Ada/, /It only works for members of .?FC Riverside/);
    const parent = await open(browser, link);
    await parent.getByText(/Ask .?Ada.? for an invite to /).waitFor();

    await parent.goto(linkAt(home, (await manage('invite')).trim()));
    await parent.getByLabel('Your name').fill(`Father of the ${team}`);
    await press(parent, /^Join/);
    await opened(parent, 'General');
    await parent.goto(linkAt(home, link));
    await press(parent, new RegExp(`^Join .?${team}`));

    await opened(parent, team);
    await parent.context().close();
  });

for (const [team, name] of [
  ['Lions', 'Mia'],
  ['Tigers', 'Pia'],
])
  test(`with a poster, one link takes her to the ${team}, across a reload and the wait`, async ({ browser }) => {
    await manage('invite', '--approval');
    const link = await copyLink(team, 'once one of its admins lets them in', /^Link copied$/);
    const parent = (parents[name] = await open(browser, link));
    const urls = [];
    parent.context().on('request', request => urls.push(request.url().split('#')[0]));
    await parent.getByLabel('Your name').waitFor();
    await parent.reload();
    await parent.getByLabel('Your name').fill(name);
    await press(parent, 'Ask to join');
    await heading(parent, 'Waiting for approval');
    await parent.goto('about:blank');
    await parent.goto(home);
    await heading(parent, 'Waiting for approval');

    await press(ada, new RegExp(`${name}. asks to join`));
    await press(ada, `Approve: ${name}`);

    await opened(parent, team);
    await sees(parent, `${team} train at six`);
    await chatRow(parent, 'General').waitFor();
    const codes = [...link.matchAll(/(?:join|club)=([\w-]+)/g)].map(([, code]) => code);
    assert.deepEqual(
      urls.filter(url => codes.some(code => url.includes(code))),
      [],
    );
  });

test('her report reaches the coach, and leads him to the message', async () => {
  const { Mia: mia, Pia: pia } = parents;
  await press(mia, 'Browse groups');
  await press(mia, /^Tigers/);
  await opened(mia, 'Tigers');
  await write(pia, 'The referee is useless');

  await choose(mia, 'The referee is useless', 'Report');
  await mia.getByRole('checkbox', { name: 'Tom', checked: true }).waitFor();
  await expect(mia.getByRole('dialog').getByRole('checkbox', { checked: true })).toHaveCount(1);
  await confirm(mia, 'Report');

  await chatRow(tom, 'Pia · Tigers').click();
  await tom.locator('.message a').click();
  await opened(tom, 'Tigers');
  await row(tom, 'The referee is useless').waitFor();
});
