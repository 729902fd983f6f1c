// A club lives through an upgrade, on the machines of src/test/deployment/debian/upgrade. Ada's page is open, Ben's
// is closed and gets pushes, and Cem's is offline with unsent messages. Dan uses the terminal, Eve was removed, and Fay
// joins while the versions differ.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { eventually } from '../../support/wait.mjs';
import { expect } from '../support/expect.mjs';
import { confirm, press, row, sees, start, write } from '../support/user.mjs';
import { Device } from './device.mjs';
import { differences, next, previous } from './releases.mjs';
import { first, linkIn, second } from './server.mjs';

const { UPGRADE, EXPORT, DOWNGRADE, ROLLBACK, IMPORT, PUSH_LOG } = process.env;
const [ada, ben, cem] = [new Device('Ada', first), new Device('Ben', first), new Device('Cem', second)];
const fay = new Device('Fay', second);

/** What was sent to the group. Everybody must have each exactly once. */
const [texts, files] = [[], []];
let link, groupId, words, hook, botApi;

const noted = text => (texts.push(text), text);
const says = (device, text, status) => device.send(noted(text), status);
const dan = command => second.chat('Dan', command);
const danSays = text => dan(`send ${groupId} '${noted(text)}'`);
const shows = (read, pattern) => eventually(() => read().then(screen => assert.match(screen, pattern)));

async function botSays(text) {
  await eventually(() => first.curl(`${botApi}/getMe`));
  await first.curl('--data-binary', noted(text), hook);
}

/** The pushes that the push service has got. */
const pushes = () => readFileSync(PUSH_LOG, 'utf8').match(/"POST /g)?.length ?? 0;

/** Runs an action that must cause a push to Ben, who is the only subscriber. */
async function notifyingBen(action) {
  const before = pushes();
  await action();
  await eventually(() => assert.ok(pushes() > before, 'no push'));
}

async function sharesFile(device, name, caption) {
  files.push(name);
  await device.attachFile(name);
  await write(device.page, noted(caption));
  await sees(device.page, caption);
}

async function hasEverything(device, votes) {
  await device.openChat('Crew');
  for (const text of texts) await expect(row(device.page, text)).toHaveCount(1);
  for (const name of files) await device.checkFile(name);
  await device.page.getByRole('button', { name: new RegExp(`^${votes} votes for .Sunday`) }).waitFor();
}

const converged = () =>
  eventually(async () => {
    const [here, there] = [await first.records(), await second.records()];
    assert.deepEqual(here, there);
  });

async function upgrade(server) {
  const screen = await server.enter(UPGRADE, 'y');
  assert.match(screen, /Parley is running at/);
}

async function install() {
  await ada.open(linkIn(await first.enter('apt-get -qq install ./parley_1.deb', first.domain, '')));
  await previous.foundClub(ada);
  const forNode = linkIn(await first.run('parley network invite --for-node'));
  await second.enter('apt-get -qq install ./parley_1.deb', second.domain, forNode);
  link = await previous.createGroup(ada, 'Crew');
  await previous.planEvent(ada, 'Camp');
  words = await previous.recoveryWords(ada);
  await ada.startFromCache();
}

async function join() {
  for (const name of ['Dan', 'Eve']) {
    await second.newKey(name);
    await eventually(() => second.chat(name, `join --node ${second.url} --name ${name} '${link}'`));
  }
  groupId = JSON.parse(await dan('inbox --json 2>/dev/null | grep Crew')).chat_id;
  for (const device of [ben, cem]) {
    await device.open(link);
    await start(device.page, device.name);
    await device.page.locator('.chat-header').getByRole('heading', { name: 'Crew' }).waitFor();
    await device.startFromCache();
    await previous.seesEvent(device, 'Camp');
  }
  await ben.context.grantPermissions(['notifications']);
  await previous.turnOnNotifications(ben);
  await first.run(`mkdir -p /etc/parley-bot; echo 'OPTIONS=--join ${link} --name Monitor' >/etc/parley-bot/alerts.env`);
  await first.run('systemctl enable --now parley-bot@alerts');
  await eventually(async () => {
    const screen = await first.run('parley bot --key /var/lib/parley-bot/alerts/bot.json show');
    hook = /hook=(\S+) .*Crew/.exec(screen)[1];
    botApi = `${new URL(hook).origin}/bot${/token=(\S+)/.exec(screen)[1]}`;
  });
  const { address } = JSON.parse(await second.run('cat Eve.json'));
  await first.enter(`parley network remove --yes 0x${address}`);
}

async function fill() {
  for (const device of [ada, ben, cem]) {
    await device.openChat('Crew');
    await says(device, `${device.name} before the upgrade`);
  }
  await botSays('Bot before the upgrade');
  await danSays('Dan before the upgrade');
  await sharesFile(ben, 'tides.txt', 'The tides');
  await previous.planEvent(ada, 'Regatta');
  await previous.answerForChildren(ben, 'Regatta');
  await ada.openForm('Poll');
  await ada.page.getByLabel('Question').fill('Which day?');
  await ada.page.getByLabel(/Option.*1/).fill('Saturday');
  await ada.page.getByLabel(/Option.*2/).fill('Sunday');
  await confirm(ada.page, 'Send poll');
  for (const device of [ada, ben]) await device.vote('Sunday');
  for (const device of [ada, cem]) await hasEverything(device, 2);
  await shows(() => dan(`read ${groupId}`), /Which day/);

  await ben.page.locator('#composer').fill('A draft');
  await ben.openChat('General');
  await ben.send('Hello, club');
  await ben.close();
  await cem.context.setOffline(true);
  await cem.send('Cem in the tunnel', 'Waiting for connection');
  await cem.vote('Sunday');
  await converged();
}

async function upgradeUnderOpenPage() {
  // Without the second node, only the guide's steps can bring records back after the rollback.
  await second.run('systemctl stop parley');
  const before = await first.records();
  await upgrade(first);
  await notifyingBen(() => says(ada, 'An old page at a new server'));
  await ada.acceptUpdate();
  await hasEverything(ada, 2);
  await sharesFile(ada, 'plan.txt', 'The plan');
  await says(ada, 'A new page at a new server');
  await shows(() => first.curl(`${botApi}/getUpdates`), /The plan/);
  await ada.close();
  return before;
}

async function rollBack(before) {
  await first.enter(EXPORT);
  await first.enter(DOWNGRADE, 'y');
  if (differences.nodeDatabase) {
    await first.enter(ROLLBACK);
    const restored = await first.records();
    assert.deepEqual(restored, before);
    // The import exits with 1 if it rejects a record.
    await first.enter(`set +e; ${IMPORT}`);
  }
  await eventually(() => first.run('parley network status'));
  await notifyingBen(() => botSays('Bot after the rollback'));

  const laptop = new Device('laptop', first);
  await laptop.open();
  await previous.logIn(laptop, words);
  await hasEverything(laptop, 2);
  await laptop.close();

  assert.deepEqual(ada.errors, []);
  await ada.open();
  await next.acknowledgeLogIn(ada);
  await ada.acceptUpdate();
  if (differences.browserDatabase) await ada.page.getByRole('heading', { name: 'Something went wrong' }).waitFor();
  else await hasEverything(ada, 2);
}

/** Since Eve's removal, the group's link only works for members of the club. */
async function joinLate(device) {
  await device.open(linkIn(await first.run('parley network invite')));
  await start(device.page, device.name);
  await device.openChat('General');
  await device.startFromCache();
  await device.page.goto(device.server.url + new URL(link).hash);
  await press(device.page, /^Join/);
  await device.page.locator('.chat-header').getByRole('heading', { name: 'Crew' }).waitFor();
  await ada.page
    .locator('.log')
    .getByText(new RegExp(`${device.name}.* joined`))
    .waitFor();
}

async function runMixedVersions() {
  await second.run('systemctl start parley');
  await upgrade(first);
  const outdated = await ada.script();
  await ada.page.reload();
  await ada.page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  await expect.poll(() => ada.page.evaluate(async () => !!(await navigator.serviceWorker.ready).waiting)).toBe(true);
  ada.errors = [];
  await ada.page.reload();
  await expect.poll(() => ada.script()).not.toBe(outdated);

  await notifyingBen(() => danSays('Dan at an old server'));
  await botSays('Bot at a new server');
  await hasEverything(ada, 2);
  await shows(() => dan(`read ${groupId}`), /Bot at a new server/);
  await shows(() => first.doctor(), /A peer is outdated/);

  await next.planEvent(ada);
  await joinLate(fay);
  await says(ada, 'Ada while the versions differ');
  await sees(fay.page, 'Ada while the versions differ');
  await danSays('Dan while the versions differ');
  await first.enter('parley doctor || true');
}

async function upgradeSecondServer() {
  await upgrade(second);
  await converged();
  for (const server of [first, second]) await shows(() => server.doctor(), /^(?!.*versions_differ).*"problems":/);
}

async function comeBack() {
  await cem.context.setOffline(false);
  noted('Cem in the tunnel');
  await ben.open();
  // The cached pages sync first, and skip what they do not know.
  for (const device of [ben, cem]) await hasEverything(device, 3);
  await ben.updateByRestart();
  await cem.acceptUpdate();
  await fay.acceptUpdate();
  for (const device of [ben, cem]) await device.openChat('Crew');
  await expect(ben.page.locator('#composer')).toHaveValue('A draft');
  for (const device of [ada, ben, cem]) await says(device, `${device.name} after the upgrade`);
  await danSays('Dan after the upgrade');
  await botSays('Bot after the upgrade');
}

async function checkEverything() {
  for (const device of [ada, ben, cem]) {
    await hasEverything(device, 3);
    await next.checkEvents(device);
    await device.openChat('General');
    await sees(device.page, 'Hello, club');
    assert.deepEqual(device.errors, []);
  }
  const checkOnce = (screen, all) =>
    assert.deepEqual(
      all.filter(text => screen.split(text).length !== 2),
      [],
      screen,
    );
  await eventually(async () => checkOnce(await dan(`read ${groupId} --limit 100`), texts));
  const ofPeople = texts.filter(text => !text.startsWith('Bot'));
  await eventually(async () => checkOnce(await first.curl(`${botApi}/getUpdates`), ofPeople));
  await assert.rejects(second.chat('Eve', `send ${groupId} hello`), { stdout: /not_invited/ });
  await converged();
  for (const server of [first, second]) {
    await server.run(`! journalctl -u parley -u 'parley-bot@*' | grep ' ERROR '`);
    await server.enter('parley verify');
  }
}

function chapter(step, ...inputs) {
  console.log(`\n=== ${step.name}`);
  return step(...inputs);
}

try {
  for (const step of [install, join, fill]) await chapter(step);
  await chapter(rollBack, await chapter(upgradeUnderOpenPage));
  for (const step of [runMixedVersions, upgradeSecondServer, comeBack, checkEverything]) await chapter(step);
} catch (error) {
  for (const { name, page, errors } of Device.all)
    console.error(`\nThe page of ${name}:`, errors, await page?.locator('body').ariaSnapshot());
  throw error;
} finally {
  await Promise.all(Device.all.map(device => device.close()));
}
