/** A node cannot make an applicant's page ask again and again. */
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { admin, intercept, node } from '../../../support/key-stories';
import { addressOf, browser, closeAll, closeTabs, databaseOf } from '../../../support/people';
import { codeOf } from '../../../support/private-network';
import { until } from '../../../support/wait.mjs';

after(closeAll);

test('the page backs off if the node accepts each request, and then denies it', async context => {
  const first = await browser(node);
  await first.joining.join(codeOf(await admin.links.forPoster()), 'Fay');
  await until(() => admin.colleagues.waiting.value.length > 0, 'the request');
  const address = addressOf(first);
  await closeTabs(first);
  const joins: number[] = [];
  intercept(context, address, async ({ method, path }, send) => {
    if (method === 'POST' && path.startsWith('/join')) joins.push(performance.now());
    const response = await send();
    if (response.status !== 403) return response;
    const problem = { ...((await response.json()) as object), reason: undefined };
    return new Response(JSON.stringify(problem), {
      status: 403,
      headers: { 'X-Date': response.headers.get('X-Date')! },
    });
  });

  await browser(node, databaseOf(first));

  await until(() => joins.length > 1, 'the second request');
  assert.ok(joins[1]! - joins[0]! >= 2_000);
});
