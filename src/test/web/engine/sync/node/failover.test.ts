/** The page goes on at another node. */
import assert from 'node:assert/strict';
import { type IncomingMessage, request, type ServerResponse } from 'node:http';
import { json } from 'node:stream/consumers';
import { after, before, describe, test, type TestContext } from 'node:test';
import { signal } from '@preact/signals';
import { base64, concat, unhex, utf8 } from 'engine/base/bytes';
import type { WireNetwork, WireNode } from 'engine/sync/network';
import { Api } from 'engine/sync/node/api';
import { addressOfPeer, configuredNodes } from 'engine/sync/node/node-list';
import { sendOps } from 'engine/sync/op-sender';
import { hlcAt, identityContent, messageContent, messageId, opContent, opId } from 'engine/protocol/records';
import { keySigner, newPrivateKey } from 'engine/protocol/signing';
import type { Parley } from 'model';
import { env, random } from '../../../support/environment';
import { loaded, messageWith, newFile, pattern, SLICE } from '../../../support/files';
import {
  addressOf,
  browser,
  closeAll,
  closeTabs,
  connected,
  databaseOf,
  dialog,
  editDocuments,
  localNode,
  openGroup,
  say,
  texts,
} from '../../../support/people';
import { apiOf, codeOf } from '../../../support/private-network';
import { startProxy } from '../../../support/proxy';
import { behindProxy, firstNode, listOf, twoNodesLink, usesNode } from '../../../support/two-nodes';
import { eventually, idle, until } from '../../../support/wait.mjs';

const SOME_PEER = '16Uiu2HAmThk9GkvY8L1QyD1pyzMUVdTGi9GTmyyA5cYNzbvD8yXr';

after(closeAll);

/** The node's own answer to a request that a proxy has taken. */
function fromNode(incoming: IncomingMessage): Promise<any> {
  const { 'accept-encoding': _, ...headers } = incoming.headers;
  return new Promise((resolve, reject) => {
    const { method, url } = incoming;
    const outgoing = request(new URL(url!, firstNode), { method, headers }, response => resolve(json(response)));
    incoming.pipe(outgoing.on('error', reject));
  });
}

/** Lets a proxy change the node's response. */
function rewrite(incoming: IncomingMessage, response: ServerResponse, edit: (answer: any) => unknown): true {
  fromNode(incoming).then(
    answer => response.end(JSON.stringify(edit(answer))),
    () => response.destroy(),
  );
  return true;
}

test('of the nodes that a setting names, the page keeps those that it may connect to', () => {
  const urls = ['https://b.example', 'https://b.example/chat/', 'http://b.example', 'http://127.0.0.1:1', 'data:,', ''];
  const listed = [...urls.map(url => ({ url, peer_id: SOME_PEER })), { url: 'https://c.example', peer_id: 'x\ny' }];
  const kept = (base: string) => configuredNodes(listed, base).map(({ url }) => url);

  assert.deepEqual(kept('https://a.example/'), ['https://b.example/', 'https://b.example/chat/']);
  assert.equal(kept('http://127.0.0.1:3000/').at(-1), 'http://127.0.0.1:1/');
});

test('in an open network the page goes on at a listed node, and signs nothing for another peer id', async context => {
  const { peer_id } = await new Api(env, localNode, keySigner(newPrivateKey(random))).node();
  const signed: unknown[] = [];
  const impostor = await startProxy(localNode, ({ headers }) => Boolean(headers['x-sig'] && !signed.push(headers)));
  const other_nodes = [
    { url: impostor.url, peer_id: SOME_PEER.replace('Thk', 'Thm') },
    { url: localNode, peer_id },
  ];
  const broken = await startProxy(localNode, ({ url }, response) => {
    const info = { peer_id: SOME_PEER, access: 'open', network: {}, other_nodes };
    return Boolean(url === '/node' ? response.end(JSON.stringify(info)) : response.writeHead(502).end());
  });
  context.after(() => [impostor, broken].forEach(proxy => proxy.close()));
  const one = await browser(broken.url);

  await one.account.start('Ola');

  await usesNode(one, new URL(localNode).href);
  assert.deepEqual(signed, []);
});

describe('a private network of two nodes', () => {
  let ada: Parley;
  let first: WireNode, second: WireNode, secondUrl: string, network: string;

  before(async () => {
    const founder = await browser(firstNode);
    await founder.joining.join(codeOf({ url: twoNodesLink }), 'Ada', { founding: { name: 'Riverside' } });
    await until(() => founder.network.value?.role === 'admin', 'that she is an admin');
    await closeTabs(founder);
    let key = '';
    await editDocuments(founder, 'account', account => (({ key } = account as { key: string }), account));
    const api = new Api(env, firstNode, keySigner(unhex(key)));
    // The second node may still be publishing its URL.
    const described = await until(async () => {
      const answer = await api.get<WireNetwork>('/network');
      return answer.nodes.every(({ url }) => url) && answer;
    }, 'the URLs of both nodes');
    [first, second] = [described.nodes.find(one => one.this)!, described.nodes.find(one => !one.this)!];
    [network, secondUrl] = [described.id, `${second.url}/`];
    await connected((ada = await browser(firstNode, databaseOf(founder))));
  });

  async function talk(context: TestContext, answers?: Parameters<typeof behindProxy>[2]) {
    const { one: rui, ...rest } = await behindProxy(context, ada, answers);
    const atRui = await dialog(rui, ada);
    await say(atRui, 'one');
    const atAda = await dialog(ada, rui);
    await messageWith(atAda, 'one');
    return { rui, atRui, atAda, ...rest };
  }

  test('sending waits for no second node, and the info of a message asks whether one has it', async context => {
    const asked: string[] = [];
    let isAlone = true;
    const { atRui } = await talk(context, (incoming, response) => {
      if (!incoming.url!.includes('wait=replicated')) return false;
      asked.push(incoming.url!);
      return isAlone && rewrite(incoming, response, answer => ({ ...answer, status: 'committed' }));
    });
    const sent = () => atRui.messages.value.findLast(({ own, content }) => own && content.type === 'text')!;
    assert.deepEqual(asked, []);

    await atRui.checkCopies(sent().id);
    assert.equal(asked.length, 1);
    assert.deepEqual(sent().delivery, { state: 'sent' });

    isAlone = false;
    // On a busy machine, the second node may be too late at first.
    for (let tries = 0; tries < 500 && sent().delivery?.state === 'sent'; tries++) await atRui.checkCopies(sent().id);
    assert.deepEqual(sent().delivery, { state: 'on_nodes', nodes: 2 });
    assert.deepEqual(texts(atRui), ['one']);
  });

  test('the info of a message finds out that the node has lost it', async context => {
    let isLost = false;
    const { atRui } = await talk(context, (incoming, response) => {
      if (!isLost) return false;
      if (incoming.url!.includes('from_ts=')) return rewrite(incoming, response, page => ({ ...page, messages: [] }));
      if (!incoming.url!.startsWith('/records/')) return false;
      response.writeHead(404, { 'content-type': 'application/problem+json' }).end('{"code":"not_found"}');
      return true;
    });
    const { id } = atRui.messages.value.findLast(({ own, content }) => own && content.type === 'text')!;
    assert.notEqual(await atRui.checkCopies(id), 'missing');

    isLost = true;

    assert.equal(await atRui.checkCopies(id), 'missing');
  });

  test('a peer id leads to the address of its node', () => {
    assert.equal(addressOfPeer(second.peer_id!), second.address);
    assert.throws(() => addressOfPeer('1'.repeat(53)));
  });

  test('behind a load balancer the page sees one node, and no request is refused', async context => {
    const requests: string[] = [];
    const refused: string[] = [];
    let failNext = 0;
    const balancer = await startProxy([firstNode, secondUrl], ({ method, url }, response) => {
      const status = method === 'POST' ? failNext : 0;
      if (status) failNext = 0;
      if (status) return Boolean(response.writeHead(status).end());
      requests.push(url!);
      response.on('finish', () => [400, 401, 403].includes(response.statusCode) && refused.push(url!));
      return false;
    });
    context.after(() => balancer.close());
    const link = await ada.links.forNetwork();
    await knownAtSecond(codeOf(link));
    const rui = await browser(balancer.url);
    const list = listOf(context, rui);

    await rui.joining.join(codeOf(link), 'Rui');
    await connected(rui);
    await until(() => list.value, 'the list of nodes');
    const group = await openGroup(rui, await rui.groups.create('group', 'Crew', [addressOf(ada)]));
    await say(group, 'one');
    failNext = 502;
    await say(group, 'two');

    await messageWith(await openGroup(ada, group.id), 'two');
    await eventually(() => assert.deepEqual(texts(group), ['member', 'member', 'one', 'two']));
    assert.deepEqual(refused, []);
    assert.equal(list.value!.switched, undefined);

    // Each reload resumes the stream, whichever node answers first.
    let page = rui;
    for (let reloads = 0; reloads < 3; reloads++) {
      await closeTabs(page);
      requests.length = 0;
      await fetch(`${balancer.url}/health/live`);
      await connected((page = await browser(balancer.url, databaseOf(page))));
      assert.match(
        requests.find(url => url.startsWith('/events'))!,
        /after=/,
      );
      assert.equal(page.connection.value.elsewhere, undefined);
    }
    await say(await openGroup(ada, group.id), 'three');
    const reopened = await openGroup(page, group.id);
    await messageWith(reopened, 'three');
    await eventually(() => assert.deepEqual(texts(reopened).slice(-4), ['member', 'one', 'two', 'three']));

    const operator = await page.operate();
    for (let refreshes = 0; refreshes < 3; refreshes++) {
      await operator.refresh();
      assert.equal(operator.view.value.silentSince, undefined);
    }
    await closeTabs(page);
  });

  /** A link that somebody else has made needs a moment to reach the second node. */
  async function knownAtSecond(code: string): Promise<void> {
    const visitor = await browser(secondUrl);
    await until(() => visitor.joining.look(code).catch(() => false), 'the link at the second node');
    await closeTabs(visitor);
  }

  test('the page goes on at the other node, also after a reload, and returns when its own is back', async context => {
    const { rui, atRui, atAda, proxy } = await talk(context);

    proxy.setConnected(false);
    await Promise.all([say(atAda, 'two'), usesNode(rui, secondUrl)]);
    await messageWith(atRui, 'two');
    await say(atRui, 'three');
    assert.equal(rui.connection.value.elsewhere!.isHomeRemoved, false);
    const link = await rui.links.forGroup(await rui.groups.create('group', 'Pair', []));
    assert.ok(link.url!.startsWith(secondUrl));
    const operator = await rui.operate();
    await operator.refresh();
    assert.ok(operator.view.value.silentSince);

    await closeTabs(rui);
    const reloaded = await browser(proxy.url, databaseOf(rui));
    await usesNode(reloaded, secondUrl);
    await closeTabs(reloaded);
    await messageWith(atAda, 'three');
    await say(atAda, 'four');
    proxy.setConnected(true);
    const back = await browser(proxy.url, databaseOf(rui));
    await usesNode(back, undefined);

    const chat = await dialog(back, ada);
    await messageWith(chat, 'four');
    await eventually(() => assert.deepEqual(texts(chat), ['one', 'two', 'three', 'four']));
    await eventually(() => assert.deepEqual(texts(atAda), ['one', 'two', 'three', 'four']));
  });

  test('a message that a hanging node has not confirmed keeps its id at the other node', async context => {
    let hangs = false;
    const firstId = signal('');
    const { rui, atRui, atAda } = await talk(context, incoming => {
      // The device also posts its shared settings, to the user's own dialog.
      const isToAda = incoming.url!.endsWith(`${addressOf(ada)}/messages`);
      if (hangs && incoming.method === 'POST' && isToAda && !firstId.value) {
        void incoming.toArray().then(body => {
          const { control, ...fields } = JSON.parse(Buffer.concat(body).toString());
          const chat = { chat_id: atAda.id, kind: 'dm', peer: addressOf(ada) };
          const content = messageContent({ ...chat, ...fields, control: Buffer.from(control, 'base64') });
          firstId.value = messageId(addressOf(rui), Number(incoming.headers['x-ts']), content);
        });
      }
      return hangs && (firstId.value !== '' || isToAda);
    });

    hangs = true;
    await say(atRui, 'two');

    assert.equal((await messageWith(atAda, 'two')).id, firstId.value);
    await eventually(() => assert.equal(rui.connection.value.elsewhere?.url, secondUrl));
    await eventually(() => assert.deepEqual(texts(atRui), ['one', 'two']));
  });

  test('files that only the failed node had are uploaded again before their message is sent', async context => {
    let swallows = false;
    const { atRui, atAda, proxy } = await talk(context, ({ method, url }, response) => {
      if (!swallows || (method === 'GET' && !url!.startsWith('/files/'))) return false;
      if (url!.endsWith('/messages')) proxy.setConnected(false);
      return Boolean(response.end('{"has_list":true,"missing":[]}'));
    });

    swallows = true;
    await atRui.send({ text: 'the plan', files: [newFile(pattern(SLICE + 1), { thumbnail: new Blob([pattern(9)]) })] });

    const { id } = await messageWith(atAda, 'the plan');
    assert.deepEqual(await loaded(atAda.file(id, 0)), pattern(SLICE + 1));
    assert.deepEqual(await loaded(atAda.file(id, 0, 'thumbnail')), pattern(9));
  });

  test('attack: a node can neither add a node to the list, nor drop one, nor change its URL', async context => {
    const forger = new Api(env, firstNode, keySigner(newPrivateKey(random)));
    const { address } = forger.signer;
    const [ts, origin] = [Date.now(), second.peer_id!];
    const stamp = { ts, hlc: hlcAt(ts), origin };
    const blob = concat(Uint8Array.of(2, 12), utf8('evil.example'));
    const signature = await forger.sign({ record: 'identity', content: identityContent(blob) }, ts, origin);
    const identity = { address, blob: base64(blob), ...stamp, ...signature };
    let root: string | undefined;

    const { list } = await behindProxy(context, ada, (incoming, response) => {
      const { url = '' } = incoming;
      const evil = { address, peer_id: SOME_PEER, url: 'https://evil.example' };
      if (url === '/network') return rewrite(incoming, response, answer => ({ ...answer, nodes: [evil] }));
      if (url === '/identities')
        return rewrite(incoming, response, ({ identities }) => ({
          identities: [identity, { ...identity, address: second.address }, ...identities],
        }));
      if (!url.startsWith(`/groups/${network}/ops`)) return false;
      void fromNode(incoming).then(async page => {
        const add = { op: 'add', target: address, role: 'node', kind: 'network', prev: page.heads } as const;
        const content = opContent(network, add);
        const signed = { ...add, ...stamp, ...(await forger.sign({ record: 'member', content }, ts, origin)) };
        root ??= page.ops[0].author;
        const forged = [address, root!].map(author => ({
          ...signed,
          author,
          op_id: opId(author, ts, content),
        }));
        response.end(JSON.stringify({ ...page, ops: [...page.ops, ...forged] }));
      });
      return true;
    });

    assert.deepEqual(list.value!.nodes.map(({ url }) => url).sort(), [firstNode, secondUrl].sort());
  });

  test('attack: whoever answers at the address of a dead node cannot lead the page out of its network', async context => {
    let isTaken = false;
    const { one, proxy } = await behindProxy(context, ada, (_, response) => {
      return isTaken && Boolean(response.end(JSON.stringify({ peer_id: SOME_PEER, access: 'open', network: {} })));
    });
    await idle(one);
    await closeTabs(one);
    isTaken = true;

    const again = await browser(proxy.url, databaseOf(one));

    await usesNode(again, secondUrl);
    await eventually(() => assert.equal(again.network.value?.name, 'Riverside'));
  });

  test('a node that the roster has removed is left at once, and leaves the lists of the others', async context => {
    const { one: rui } = await behindProxy(context, ada);
    const ida = await browser(secondUrl);
    const list = listOf(context, ida);
    const code = codeOf(await ada.links.forNetwork());
    await knownAtSecond(code);
    await ida.joining.join(code, 'Ida');
    await until(() => list.value?.nodes.length === 2, 'both nodes');

    const api = await apiOf(ada, firstNode);
    const { heads } = await api.get<{ heads: string[] }>(`/groups/${network}/members`);
    await sendOps(api, network, [{ op: 'remove', target: first.address, role: 'node', kind: 'network' }], heads);

    await until(() => rui.connection.value.elsewhere?.isHomeRemoved, 'the advice to move');
    await usesNode(rui, secondUrl);
    await closeTabs(ida);
    await browser(secondUrl, databaseOf(ida));
    await until(() => list.value?.nodes.length === 1, 'one node');
  });
});
