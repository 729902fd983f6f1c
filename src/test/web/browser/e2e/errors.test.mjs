// What the built page does with errors that it did not expect.
import assert from 'node:assert/strict';
import { withSourceLines } from '../../dev/source-lines.mjs';
import { until } from '../../support/wait.mjs';
import { independentTests, test } from '../support/fixtures.ts';
import { connected, openAdvanced, openPage, press, start } from '../support/user.mjs';

independentTests();

let url;
test.beforeAll(async ({ nodes }) => {
  ({ url } = await nodes.start('local'));
});

const PLANTED = /^Unexpected error: .*planted/;

/** A page in which `plant` has run before the page's own script. */
async function pageWith(browser, plant) {
  const page = await openPage(browser, 'about:blank', {
    expectedErrors: /planted|^Failed to load resource/,
  });
  await page.addInitScript(plant);
  await page.goto(url);
  return page;
}

async function diagnosticsOf(page) {
  await press(page, /^Copy diagnostics/);
  await page.getByText('Copied').waitFor();
  const text = await page.evaluate(() => navigator.clipboard.readText());
  assert.doesNotMatch(text, /planted|Ada|127\.0\.0\.1|0x/);
  return JSON.parse(text);
}

test('a failed question about the storage is reported, and the page connects', async ({ browser }) => {
  const page = await pageWith(browser, () => {
    navigator.storage.persist = () => Promise.reject(new TypeError('planted for Ada'));
  });
  await Promise.all([page.waitForEvent('console', message => PLANTED.test(message.text())), start(page, 'Ada')]);
  await connected(page);
  await openAdvanced(page);

  const { build, version, state, errors } = await diagnosticsOf(page);

  assert.match(`${build} ${version} ${state}`, /^\w{8} \d+\.\d+\.\d+(-rc\.\d+)? live$/);
  assert.deepEqual(
    errors.map(({ type, count }) => [type, count]),
    [['TypeError', 1]],
  );
  assert.match(errors[0].frames[0], /^\w+-\w{8}\.js:\d+:\d+$/);
});

test('a page whose sync has died says so', async ({ browser }) => {
  const page = await pageWith(browser, () => {
    navigator.locks.request = () => Promise.reject(new TypeError('planted'));
  });
  await start(page, 'Ada');

  await page.getByText('Something went wrong').waitFor();
  const diagnostics = await diagnosticsOf(page);
  assert.deepEqual(diagnostics.problems, ['unexpected']);
});

test('a page that cannot start says so', async ({ browser }) => {
  const page = await pageWith(browser, () => {
    indexedDB.open = () => {
      throw new RangeError('planted');
    };
  });

  await page.getByRole('heading', { name: 'Something went wrong' }).waitFor();
  const [{ type, frames }] = (await diagnosticsOf(page)).errors;
  assert.equal(type, 'RangeError');
  assert.match(withSourceLines(frames.join('\n')), /^src\/main\/web\/src\/engine\/\S+\.ts:\d+:\d+$/m);
});

test('a screen that cannot be drawn is replaced by a notice, and a reload helps', async ({ browser }) => {
  const page = await pageWith(browser, () => undefined);
  await start(page, 'Ada');
  // The first screen has a `code` element too, which must exist before the defect does.
  await page.getByRole('button', { name: 'Copy command' }).waitFor();
  await page.evaluate(() => {
    const create = document.createElementNS.bind(document);
    document.createElementNS = (namespace, name) => {
      if (name === 'code') throw new TypeError('planted');
      return create(namespace, name);
    };
  });
  await openAdvanced(page);

  await page.getByRole('heading', { name: 'Something went wrong' }).waitFor();
  const diagnostics = await diagnosticsOf(page);
  assert.equal(diagnostics.errors.length, 1);
  await press(page, 'Reload');
  await page.getByRole('button', { name: 'Settings' }).waitFor();
});

test('what nothing catches in the page or its service worker is in the diagnostics', async ({ browser }) => {
  const page = await pageWith(browser, () => undefined);
  await page.evaluate(() => reportError(new TypeError('planted')));
  await start(page, 'Ada');
  await page.evaluate(() => navigator.serviceWorker.ready);
  await page
    .context()
    .serviceWorkers()[0]
    .evaluate(() => reportError(new RangeError('planted')));
  await page.evaluate(() => {
    const rejection = { promise: Promise.resolve(), reason: new URIError('planted') };
    dispatchEvent(new PromiseRejectionEvent('unhandledrejection', rejection));
  });
  await openAdvanced(page);

  const { errors } = await diagnosticsOf(page);

  assert.deepEqual(errors.map(({ type }) => type).sort(), ['RangeError', 'TypeError', 'URIError']);
});

test('an error of the service worker while no page is open is in the next diagnostics', async ({ browser }) => {
  const page = await pageWith(browser, () => undefined);
  await start(page, 'Ada');
  await page.evaluate(() => navigator.serviceWorker.ready);
  const [worker] = page.context().serviceWorkers();
  const isStored = () => worker.evaluate(async () => Boolean(await caches.match('last-error')));
  await page.goto('about:blank');
  await until(
    () => worker.evaluate(async () => (await self.clients.matchAll({ includeUncontrolled: true })).length === 0),
    'the end of the page',
  );

  await worker.evaluate(() => reportError(new RangeError('planted')));
  await until(isStored, 'the stored error');
  await page.goto(url);
  await until(async () => !(await isStored()), 'that the page takes the error');
  await openAdvanced(page);

  const diagnostics = await diagnosticsOf(page);
  assert.deepEqual(
    diagnostics.errors.map(({ type }) => type),
    ['RangeError'],
  );
});

test('an exception in a script that is loaded later is reported', async ({ browser }) => {
  const page = await pageWith(browser, () => delete Navigator.prototype.serviceWorker);
  await start(page, 'Ada');
  await openAdvanced(page);
  await page.route('**/operator-*.js', route =>
    route.fulfill({ contentType: 'text/javascript', body: 'null.planted' }),
  );

  const reported = page.waitForEvent('console', message => PLANTED.test(message.text()));
  await Promise.all([reported, page.evaluate(() => (location.hash = 'operator'))]);
});

test('a script that cannot be fetched is not reported', async ({ browser }) => {
  const page = await pageWith(browser, () => delete Navigator.prototype.serviceWorker);
  await start(page, 'Ada');
  await openAdvanced(page);
  await page.route('**/operator-*.js', route => route.abort());

  await page.evaluate(() => (location.hash = 'operator'));

  await page.getByText('Couldn’t load this').waitFor();
});
