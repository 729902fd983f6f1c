// When a page believes that its node has a new URL.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type NodeInfo, Unreachable } from 'engine/sync/node/api';
import { newUrlIn } from 'engine/sync/node/node-list';
import { Refusal } from 'model';
import { env } from '../../../support/environment';
import { Node } from '../../../support/nodes.mjs';
import { closeAll, environmentOf, person } from '../../../support/people';

const [FORMER, ALIAS] = ['http://127.0.0.1:1', 'http://127.0.0.1:2'];

const node = await new Node('renamed').start();
const answer = await fetch(`${node.plainUrl}/node`);
const info: NodeInfo = { ...(await answer.json()), url: node.plainUrl, former_urls: [FORMER] };

test('only a page at a former URL is sent to the new one', async () => {
  assert.equal(await newUrlIn(env, info, `${FORMER}/`), node.url);
  assert.equal(await newUrlIn(env, info, `${ALIAS}/`), undefined);
});

test('no page is sent to a URL where nobody answers, or another node', async () => {
  await assert.rejects(newUrlIn(env, { ...info, url: ALIAS }, `${FORMER}/`), Unreachable);
  await assert.rejects(newUrlIn(env, { ...info, peer_id: 'another' }, `${FORMER}/`), Unreachable);
});

test('attack: a page from `parley web` follows no new URL and offers no move', async context => {
  context.after(closeAll);
  const ada = await person('Ada', node.url);
  const local = Object.assign(environmentOf(ada), { isSelfHosted: true });

  assert.equal(await newUrlIn(local, info, `${FORMER}/`), undefined);
  await assert.rejects(ada.account.offerDevice('move'), Refusal);
});
