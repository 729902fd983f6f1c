// X-Wing on the browser's own algorithms.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { serveSample } from '../sample/server.mjs';
import { open } from '../support/browser.mjs';
import { test } from '../support/fixtures.ts';

const vector = JSON.parse(
  readFileSync(new URL('../../../resources/vectors/hpke.json', import.meta.url), 'utf8'),
).x_wing;

test('X-Wing agrees with its published vector and with the library, and refuses a point of low order', async ({
  browser,
  cleanup,
}) => {
  const server = await serveSample('x-wing.ts');
  cleanup.defer(server.close);
  const page = await open(browser, server.address, { expectedErrors: /404/ });
  const call = (name, bytes) => page.evaluate(([method, ...args]) => window[method](...args), [name, bytes, vector.sk]);
  const withZeroPoint = bytes => bytes.slice(0, -64) + '0'.repeat(64);

  const secret = await call('decapsulate', vector.ct);
  const [sent, received] = await call('encapsulate', vector.pk);

  assert.equal(secret, vector.ss);
  assert.equal(sent, received);
  await assert.rejects(call('decapsulate', withZeroPoint(vector.ct)));
  await assert.rejects(call('encapsulate', withZeroPoint(vector.pk)));
});
