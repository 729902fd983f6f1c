import { test } from 'node:test';
import { expect } from '../expect.mjs';
import { addBot, createLink } from '../screens/bots.mjs';
import { hasPoster, listed } from '../screens/club.mjs';
import { details, inNetwork, press, see, steps } from '../screens/steps.mjs';
import { calls, visit } from './visit.mjs';

const WITHOUT_GROUP = /^parley bot --key bot\.json --join '[^']+#join=[^']+' --name Bot$/;
const WITH_GROUP = /^parley bot --key bot\.json --join '[^']+#join=[^']+' --group [\da-f]{64} --name Bot$/;

const club = details('Rowing club');
const command = page => page.getByRole('dialog').locator('code');
const linksMade = async page => (await calls(page)).filter(call => call.startsWith('for'));
const close = steps(press('Close'), page => page.getByRole('dialog').waitFor({ state: 'detached' }));

const asMember = page =>
  page.evaluate(() => {
    const { conversation } = window.parley.opened.value;
    conversation.value = { ...conversation.value, role: 'member' };
  });

test('an admin gets a link for one bot only by asking: into a closed group, or into the network', () =>
  visit('', {}, async page => {
    await steps(inNetwork({ role: 'admin' }), club, addBot, see('A bot reads everything'))(page);
    await expect.poll(() => linksMade(page)).toStrictEqual([]);
    await createLink(page);
    await expect(command(page)).toHaveText(WITHOUT_GROUP);

    await steps(close, listed, addBot, createLink)(page);
    await expect(command(page)).toHaveText(WITH_GROUP);
    await expect.poll(() => linksMade(page)).toStrictEqual(['forGroup 1 1', 'forNetwork 1 1']);
  }));

test('a member of the network passes on the link with approval, or is sent to an admin', () =>
  visit('', {}, async page => {
    await steps(inNetwork(), club, addBot, see('Message an admin'), close)(page);
    await steps(hasPoster, addBot, see('An admin has to let it in. Then add it to this group.'))(page);
    await expect(command(page)).toHaveText(WITHOUT_GROUP);

    await steps(close, asMember)(page);
    await page.getByRole('button', { name: 'Add a bot' }).waitFor({ state: 'detached' });
    await steps(listed, addBot, see(/^An admin has to let it in\.\s*$/))(page);
    await expect(command(page)).toHaveText(WITH_GROUP);
  }));
