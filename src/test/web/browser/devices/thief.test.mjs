// A thief has a device that is logged in.
import { copyOf, firstAdmin, inviteFriend, join, test, texts } from '../support/devices.mjs';
import { expect } from '../support/expect.mjs';
import { story } from '../support/fixtures.ts';
import { chatRow, comeBack, lockOut, makeReplacementLink, newGroup, press, sees, write } from '../support/user.mjs';

story();

let a, b, ada, dora, eve, thief;

const open = ({ page }, title) => chatRow(page, new RegExp(`^\\W*${title}`)).click();

async function createGroup({ page }, title, member) {
  await press(page, 'New chat');
  await newGroup(page, title, { members: [member] });
  await page.getByRole('heading', { name: title }).waitFor();
}

async function tell(writer, reader, group, text) {
  await open(writer, group);
  await write(writer.page, text);
  await open(reader, group);
  await sees(reader.page, text);
}

/** A friend of Ada at the second node, who is in one of her groups. */
async function newMember(name, group) {
  const member = await join(await inviteFriend(ada.page), name, { at: b });
  await write(member.page, `Here is ${name}`);
  await chatRow(ada.page, `Here is ${name}`).click();
  await write(ada.page, 'Welcome');
  await createGroup(ada, group, name);
  await tell(ada, member, group, 'before');
  return member;
}

async function putBack(group, reason) {
  await open(ada, group);
  await ada.page.locator('.request-bar', { hasText: reason }).waitFor();
  await press(ada.page, 'Add the new account');
  await ada.page.getByRole('button', { name: 'Add the new account' }).waitFor({ state: 'detached' });
}

/** Reloads the thief's page, and expects that this node refuses it, and that it has nothing new in a group. */
async function assertRefused(node, group) {
  const { page } = thief;
  await Promise.all([
    page.waitForResponse(one => one.url().startsWith(node.url) && one.status() === 403),
    page.reload(),
  ]);
  await open(thief, group);
  await sees(page, 'before');
  await page.getByText(/You can’t send messages/).waitFor();
  await expect.poll(() => texts(page)).toStrictEqual(['before']);
}

test('the owner locks the thief out, and is back in all groups', async ({ httpsNodes }) => {
  [a, b] = await httpsNodes.network('a', 'b');
  ada = await firstAdmin(a, 'Ada');
  dora = await newMember('Dora', 'Rowing');
  await createGroup(dora, 'Choir', 'Ada');
  await tell(dora, ada, 'Choir', 'before');
  await dora.installed();
  thief = await copyOf(dora);

  await lockOut(dora.page);
  await comeBack(dora.page, await makeReplacementLink(ada.page));
  await press(dora.page, 'Done');
  await thief.page.getByText('This account was replaced by a new one').waitFor();
  await chatRow(ada.page, /^\W*Rowing.*Add .*new account/).waitFor();
  await putBack('Rowing', 'You confirmed this');
  for (const group of ['Rowing', 'Choir']) {
    await tell(ada, dora, group, 'after');
    await tell(dora, ada, group, 'I am back');
    await expect.poll(() => texts(dora.page)).toStrictEqual(['before', 'after', 'I am back']);
  }
  await dora.close();
});

test('both nodes refuse the stolen device', async () => {
  await assertRefused(b, 'Rowing');
  await b.kill();
  await assertRefused(a, 'Choir');
  await thief.close();
  await b.start();
});

test('an admin undoes a thief who was first', async () => {
  eve = await newMember('Eve', 'Sailing');
  thief = await copyOf(eve);
  await lockOut(thief.page);
  await eve.page.getByText('This account was replaced by a new one').waitFor();

  const link = await makeReplacementLink(ada.page);

  await eve.page.goto(b.url + new URL(link).hash);
  await eve.page.getByRole('heading', { name: /^Come back to/ }).waitFor();
  await press(eve.page, 'Continue');
  await eve.page.getByText('You have a new account').waitFor();
  await press(eve.page, 'Done');
  await ada.page.goto(a.url);
  await putBack('Sailing', 'You confirmed this');
  await tell(ada, eve, 'Sailing', 'after');
  await tell(eve, ada, 'Sailing', 'I am back');
  await expect.poll(() => texts(eve.page)).toStrictEqual(['before', 'after', 'I am back']);
  // The owner is not marked as a lookalike.
  await chatRow(ada.page, 'Sailing')
    .filter({ hasNotText: /(same|copied) name/ })
    .waitFor();
  await thief.page.getByText('Ask an admin for a link').first().waitFor();
});
