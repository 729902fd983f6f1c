// The guide's examples talk with a person in the page.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { Api, InputFile } from 'grammy';
import { environment } from '../../support/nodes.mjs';
import { program } from '../../support/programs.mjs';
import { until } from '../../support/wait.mjs';
import { expect } from '../support/expect.mjs';
import { story, test } from '../support/fixtures.ts';
import { addBot, firstAdmin, serve } from '../support/gateway.mjs';
import { photo } from '../support/test-media.mjs';
import { press, row, sees, write } from '../support/user.mjs';

story();

const GUIDE = readFileSync(new URL('../../../../main/resources/docs/build/gateway.md', import.meta.url), 'utf8');
const EXAMPLES = [...GUIDE.matchAll(/^```\w*\n(.*?)^```$/gms)].map(([, code]) => code);

const cwd = fileURLToPath(new URL('.', import.meta.url));

let ada, variables;

test.beforeAll(async () => {
  program('curl');
});

async function shell(line) {
  const { stdout } = await promisify(execFile)('sh', ['-c', line], { env: { ...environment, ...variables } });
  return stdout;
}

const isMarked = place => place.getByText('bot', { exact: true }).waitFor();

test('the command of "Add a bot" brings a bot into the group, which the page marks', async ({ browser, nodes }) => {
  ada = await firstAdmin(browser, nodes);
  variables = await addBot(ada);

  await isMarked(ada.locator('.details .with-picture', { hasText: 'Bot' }));
  await expect(ada.locator('.details').getByText('bot', { exact: true })).toHaveCount(1);
});

test('one line of curl sends an alert, as plain text or as JSON', async () => {
  const plainAnswer = await shell(EXAMPLES[0]);
  assert.equal(plainAnswer, 'ok');
  await isMarked(row(ada, 'The backup has finished').locator('.author'));

  const jsonAnswer = await shell(EXAMPLES.find(code => /^curl .*application\/json/.test(code)));
  assert.equal(jsonAnswer, 'ok');
  await sees(ada, 'Disk full on db1 (https://example.org)');
});

test('grammY sends a photo and a poll, and gets the vote', async () => {
  const { API, TOKEN, CHAT } = variables;
  const api = new Api(TOKEN, { apiRoot: API });
  const { buffer, name } = await photo(ada, 400, 300);
  await api.sendPhoto(CHAT, new InputFile(buffer, name), { caption: 'The pier' });
  const shown = row(ada, 'The pier').locator('img');
  await until(() => shown.evaluateAll(all => all.some(({ naturalWidth }) => naturalWidth === 400)), 'the photo');

  const { poll } = await api.sendPoll(CHAT, 'Which day?', ['Saturday', 'Sunday']);
  await ada.getByRole('checkbox', { name: 'Sunday' }).click();
  const answer = await until(async () => (await api.getUpdates({ timeout: 10 }))[0]?.poll_answer, 'the vote');
  assert.deepEqual([answer.poll_id, answer.user.first_name, answer.option_ids], [poll.id, 'Ada', [1]]);
});

test('the example with buttons answers a press', async () => {
  const code = EXAMPLES.find(one => one.includes('InlineKeyboard'));
  const program = serve(process.execPath, ['--input-type=module', '--eval', code], { variables, cwd });

  await write(ada, '/book');
  await press(ada, 'A double');
  await ada.getByText('Booked: double').waitFor();
  await program.stop();
});

test('the echo bot answers in the group and in a dialog', async () => {
  assert.ok(EXAMPLES[1].trim().split('\n').length <= 10);
  serve(process.execPath, ['--input-type=module', '--eval', EXAMPLES[1]], { variables, cwd });

  await write(ada, '/start');
  await sees(ada, 'Hello! I repeat what you write.');
  await write(ada, 'Ahoy');
  await sees(ada, 'You said: Ahoy');

  await ada.locator('.details .with-picture', { hasText: 'Bot' }).click();
  await isMarked(ada.getByRole('dialog'));
  await press(ada, 'Message');
  await isMarked(ada.locator('.chat-header'));
  await write(ada, 'Only for you');
  await sees(ada, 'You said: Only for you');
});
