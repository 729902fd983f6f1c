// Other people's programs talk through `parley bot`, with only their URL changed.
// `.ci/release-tests bots` installs them.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { directory, environment } from '../../support/nodes.mjs';
import { program } from '../../support/programs.mjs';
import { story, test } from '../support/fixtures.ts';
import { addBot, firstAdmin, serve } from '../support/gateway.mjs';
import { newGroup, press, row, sees, write } from '../support/user.mjs';

story();

let apprise, python, alertmanager, ada, variables;

test.beforeAll(async () => {
  apprise = program('apprise');
  python = join(dirname(apprise), 'python3');
  alertmanager = program('prometheus-alertmanager');
});

const serveBot = script =>
  serve(python, [fileURLToPath(new URL(`../../../interoperability/bots/${script}`, import.meta.url))], { variables });

test('the command of "Add a bot" brings a bot into a closed group', async ({ browser, nodes }) => {
  ada = await firstAdmin(browser, nodes);
  await press(ada, 'New chat');
  await newGroup(ada, 'Alerts');
  await ada.locator('.chat-header').getByRole('heading', { name: 'Alerts' }).waitFor();
  variables = await addBot(ada);

  await ada.locator('.details .with-picture').getByText('bot', { exact: true }).waitFor();
});

for (const [library, script] of [
  ['python-telegram-bot', 'telegram_bot.py'],
  ['aiogram', 'aiogram_bot.py'],
]) {
  test(`${library} answers a command, a text, a document and a vote`, async () => {
    const bot = serveBot(script);

    await write(ada, '/start');
    await sees(ada, `${library} is in Alerts as member with Ada`);
    await write(ada, 'Ahoy');
    await sees(ada, `${library} heard Ahoy`);

    const file = { name: 'tides.txt', mimeType: 'text/plain', buffer: Buffer.from('high at six') };
    await ada.locator('input[type=file]').setInputFiles(file);
    await write(ada, 'The tides');
    const answer = row(ada, `${library} shouts`).getByRole('button', { name: /^Save .tides\.txt/ });
    const [download] = await Promise.all([ada.waitForEvent('download'), answer.click()]);
    const path = await download.path();
    assert.equal(readFileSync(path, 'utf8'), 'HIGH AT SIX');

    await write(ada, '/poll');
    await row(ada, `${library} asks`).getByRole('checkbox', { name: 'Sunday' }).click();
    await sees(ada, `${library} knows that Ada chose Sunday`);
    await bot.stop();
  });
}

test('python-telegram-bot takes a booking with an inline keyboard and a reply keyboard', async () => {
  const bot = serveBot('telegram_bot.py');
  const saturday = ada.getByRole('button', { name: 'Saturday', exact: true });

  await write(ada, '/book');
  await press(ada, 'The eight');
  await sees(ada, 'Ada takes the eight');
  await saturday.click();

  await sees(ada, 'Booked for Saturday');
  await saturday.waitFor({ state: 'hidden' });
  await bot.stop();
});

test('Apprise sends a notification as to Mattermost', async () => {
  const url = variables.HOOK.replace('http://', 'mmost://').replace('/hooks/', '/');
  await promisify(execFile)(apprise, ['--title', 'Backup', '--body', 'It has failed', url], { env: environment });

  await sees(ada, /Backup\s+It has failed/);
});

/** Starts Alertmanager on a free port, which only its log names. Returns its URL. */
async function startAlertmanager(settings) {
  const file = join(directory, 'alertmanager.yml');
  // JSON is YAML too.
  writeFileSync(file, JSON.stringify(settings));
  const flags = [`--config.file=${file}`, `--storage.path=${join(directory, 'alertmanager')}`];
  const { stderr } = spawn(alertmanager, [...flags, '--web.listen-address=127.0.0.1:0', '--cluster.listen-address='], {
    env: environment,
    stdio: ['ignore', 'inherit', 'pipe'],
  });
  return new Promise(resolve =>
    createInterface(stderr).on('line', line => {
      if (/level=(warn|error)/i.test(line)) console.log(line);
      const address = /Listening on.* address=(\S+)/.exec(line)?.[1];
      if (address) resolve(`http://${address}`);
    }),
  );
}

test('Alertmanager sends alerts as to Slack and as to Telegram', async () => {
  const { API, TOKEN, HOOK, CHAT } = variables;
  const url = await startAlertmanager({
    route: {
      receiver: 'slack',
      group_by: ['alertname'],
      group_wait: '0s',
      routes: [{ matchers: ['alertname=NodeDown'], receiver: 'telegram' }],
    },
    receivers: [
      { name: 'slack', slack_configs: [{ api_url: HOOK }] },
      { name: 'telegram', telegram_configs: [{ api_url: API, bot_token: TOKEN, chat_id: Number(CHAT) }] },
    ],
  });
  const alerts = ['DiskFull', 'NodeDown'].map(alertname => ({ labels: { alertname } }));
  const headers = { 'Content-Type': 'application/json' };
  const response = await fetch(`${url}/api/v2/alerts`, { method: 'POST', headers, body: JSON.stringify(alerts) });
  assert.ok(response.ok);

  await sees(ada, '[FIRING:1] DiskFull');
  await sees(ada, /Alerts Firing:.*alertname = NodeDown/s);
});
