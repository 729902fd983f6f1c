// Ada at home and Ben in a cafe, for src/test/deployment/debian/calls. Each browser runs in the network
// namespace $NAMESPACES-PLACE, and keeps its profile in $HOME.
//   node call.mjs meet LINK       Ada becomes the first admin, and Ben joins and writes to her
//   node call.mjs call udp|tcp    they make a video call, which must reach the relay by this transport
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { onDisk } from '../support/browser.mjs';
import { hangUp, observed, statistics, videoCall } from '../support/calls.mjs';
import { expect } from '../support/expect.mjs';
import { chatRow, openPage, press, sees, start, write } from '../support/user.mjs';

const ADDRESS = 'https://chat.example.org';
const { HOME, NAMESPACES, CHROMIUM = '/usr/bin/chromium' } = process.env;

async function openAt(place) {
  const executablePath = join(HOME, `chromium-${place}`);
  await writeFile(executablePath, `#!/bin/sh\nexec nsenter --net=${NAMESPACES}-${place} ${CHROMIUM} "$@"\n`, {
    mode: 0o755,
  });
  const browser = onDisk(join(HOME, `profile-${place}`));
  const page = await openPage(browser, 'about:blank', { executablePath, permissions: ['camera', 'microphone'] });
  return observed(page);
}

const pages = await Promise.all(['home', 'cafe'].map(openAt));
const [ada, ben] = pages;

const header = (page, name) => page.locator('.chat-header').getByRole('heading', { name });

/** A new member's page opens "General", which would close "New chat" again. */
async function chooseInNewChat(page, name) {
  await header(page, 'General').waitFor();
  await press(page, 'New chat');
  await page.getByRole('region', { name: 'New chat' }).getByRole('button', { name }).click();
}

async function meet(link) {
  await ada.goto(link);
  await ada.getByLabel('Your name').fill('Ada');
  await ada.getByLabel('Name of your club, family or company').fill('Riverside');
  await press(ada, 'Continue');
  await chooseInNewChat(ada, 'Invite people');
  await press(ada, 'Copy link');
  await ada.getByText('Link copied').waitFor();
  await ben.goto(await ada.evaluate(() => navigator.clipboard.readText()));
  await start(ben, 'Ben');
  await chooseInNewChat(ben, 'Ada');
  await header(ben, 'Ada').waitFor();
  await write(ben, 'Call me');
  await ada.goto(ADDRESS);
  await chatRow(ada, 'Call me').click();
  await write(ada, 'In a moment');
  await sees(ben, 'In a moment');
}

async function call(transport) {
  for (const page of pages) await page.goto(ADDRESS);
  await chatRow(ada, 'Ben').first().click();
  await videoCall(ada, ben);
  for (const page of pages) await expect.poll(() => statistics(page)).toMatchObject([{ path: `relay ${transport}` }]);
  await hangUp(ada, ben);
}

const candidates = () => window.connections?.map(one => one.localDescription?.sdp.match(/candidate:.*/g));

try {
  await { meet, call }[process.argv[2]](process.argv[3]);
} catch (error) {
  for (const page of pages) {
    console.error('A page shows:', await page.locator('body').innerText());
    console.error('Its ICE candidates:', await page.evaluate(candidates));
  }
  throw error;
} finally {
  await Promise.all(pages.map(page => page.context().close()));
}
