/** A private network of two nodes. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { TestContext } from 'node:test';
import { signal } from '@preact/signals';
import type { NodeList } from 'engine/store/documents';
import type { Parley } from 'model';
import { Node, privateNetwork } from './nodes.mjs';
import { browser, connected, databaseOf } from './people';
import { codeOf } from './private-network';
import { startProxy } from './proxy';
import { until } from './wait.mjs';

export const [{ firstLink: twoNodesLink, url: firstNode }] = await privateNetwork(
  new Node('first'),
  new Node('second'),
);

/** The list of nodes that a browser stores from now on. */
export function listOf(context: TestContext, one: Parley) {
  const list = signal<NodeList | undefined>(undefined);
  const tabs = new BroadcastChannel(databaseOf(one));
  tabs.onmessage = ({ data: { documents } }) => {
    if (documents?.type === 'nodes') list.value = documents.changed.get('current')?.value;
  };
  context.after(() => tabs.close());
  return list;
}

/** A newcomer whose own node is the first one, behind a proxy. Resolves when the page knows the other node. */
export async function behindProxy(
  context: TestContext,
  admin: Parley,
  answers?: (request: IncomingMessage, response: ServerResponse) => boolean,
) {
  const proxy = await startProxy(firstNode, answers);
  context.after(() => proxy.close());
  const one = await browser(proxy.url);
  const list = listOf(context, one);
  await one.joining.join(codeOf(await admin.links.forNetwork()), 'Rui');
  await connected(one);
  await until(() => list.value, 'the list of nodes');
  return { one, proxy, list };
}

export const usesNode = (one: Parley, url: string | undefined) =>
  until(
    () => one.connection.value.elsewhere?.url === url && one.connection.value.state === 'live',
    `the connection to ${url ?? 'its own node'}`,
  );
