// The set-up of tests with two nodes. `node` is the page of the first, `elsewhere` that of `parley web` for the second.
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { after, afterEach, before } from 'node:test';
import { Node, startCommand } from '../nodes.mjs';
import { launch } from './browser.mjs';
import { newGroup, press } from './user.mjs';

const first = await new Node('first').start();
const second = await new Node('second', { PARLEY_P2P_BOOTSTRAP: first.peerAddress }).start();
const web = startCommand(['web', '--node', second.plainUrl, '--port', '0', '--no-open']).child;
export const { url: node, operatorCode } = first;
export const [elsewhere] = await once(createInterface(web.stdout), 'line');

export let browser;
before(async () => (browser = await launch()));
afterEach(() => Promise.all(browser.contexts().map(context => context.close())));
after(() => browser?.close());

export async function createGroup(page, title, ...members) {
  await press(page, 'New chat');
  await newGroup(page, title, { members });
  await page.getByRole('heading', { name: title }).waitFor();
}
