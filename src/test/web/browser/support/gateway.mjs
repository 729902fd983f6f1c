// The set-up of tests with `parley bot`: a private network, its admin's page, and a gateway.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { directory, environment, javaCommand } from '../../support/nodes.mjs';
import { until } from '../../support/wait.mjs';
import { openPage, press } from './user.mjs';

/** Ada founds a network, and is in its listed group General. */
export async function firstAdmin(browser, nodes, options) {
  const [node] = await nodes.privateNetwork({ first: { PARLEY_FIRST_GROUP: 'General' } });
  const page = await openPage(browser, node.url + /#join=[\w-]+/.exec(node.firstLink)[0], options);
  await page.getByLabel('Your name').fill('Ada');
  await page.getByLabel('Name of your club, family or company').fill('Riverside Rowing');
  await press(page, 'Continue');
  await page.locator('.chat-header').getByRole('heading', { name: 'General' }).waitFor();
  return page;
}

const start = (program, words, { variables, cwd = directory } = {}) =>
  spawn(program, words, { cwd, env: { ...environment, ...variables }, stdio: ['ignore', 'pipe', 'inherit'] });

/** Starts a program that runs until `stop`, or until the file ends. If it ends by itself, the test fails at once. */
export function serve(program, words, options) {
  const child = start(program, words, options);
  const lines = [];
  createInterface(child.stdout).on('line', line => lines.push(line));
  child.on('exit', code => {
    if (!child.killed) throw new Error(`${program} has ended with code ${code}`);
  });
  return {
    printed: pattern => until(() => pattern.exec(lines.join('\n')), `${pattern} from ${program}`),
    stop: () => child.kill() && once(child, 'exit'),
  };
}

/** Runs the command that "Add a bot" shows for the open group, and returns what it prints. */
export async function addBot(page, name = 'Bot') {
  await page.locator('.chat-header h1 button').click();
  await press(page, 'Add a bot');
  await press(page, 'Create a link');
  await press(page, 'Copy command');
  await page.getByText('Copied').last().waitFor();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  const command = copied.replace('bot.json', `${name}.json`).replace('--name Bot', `--name ${name}`);
  await page.keyboard.press('Escape');

  const parley = javaCommand('dev.parley.cli.Main')
    .flat()
    .map(word => `'${word}'`)
    .join(' ');
  const gateway = serve('sh', ['-c', `parley() { exec ${parley} "$@"; }; ${command} --listen 127.0.0.1:0`]);
  const [, API, TOKEN, HOOK, CHAT] = await gateway.printed(/^ready api=(\S+) token=(\S+)\nhook=(\S+) chat_id=(\S+)/);
  return { API, TOKEN, HOOK, CHAT };
}
