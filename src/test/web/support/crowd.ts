/** Many members without a browser. */
import { forEachConcurrently } from 'engine/base/lists';
import { JoinLink } from 'engine/features/network/link';
import { codeIn } from 'engine/features/network/pending-link';
import { keySigner, newPrivateKey } from 'engine/protocol/signing';
import { Api } from 'engine/sync/node/api';
import { signOp } from 'engine/sync/op-sender';
import type { Link } from 'network';
import { announce, type Writer } from './dialogs';
import { env, random } from './environment';

const AT_ONCE = 8;

/** Joins with a key that has no page. */
export async function joinedApi(
  link: Pick<Link, 'url'>,
  role: 'member' | 'node' = 'member',
  key = newPrivateKey(random),
): Promise<Api> {
  const { signer, form, lead } = JoinLink.parse(codeIn(link.url!)!);
  const node = link.url!.split('#')[0]!;
  const [asLink, api] = [new Api(env, node, signer), new Api(env, node, keySigner(key))];
  const { network, group } = await asLink.get<any>(form === 'group' ? `/invitation?group=${lead}` : '/invitation');
  const ops = [];
  for (const { chat_id, kind, op_id } of [network, group].filter(Boolean)) {
    const add = { op: 'add', target: api.signer.address, role, kind, prev: [op_id] } as const;
    const { prev, ts, sig } = (await signOp(asLink, chat_id, add)).signed;
    ops.push({ chat_id, kind, role, prev, ts, sig });
  }
  await api.post('/join', { invitation: signer.address, ops });
  return api;
}

/** Each joins by the link, and publishes a name and a key of their own. */
export async function joinAll(url: string, count: number): Promise<Writer[]> {
  const writers: Writer[] = [];
  await forEachConcurrently([...Array(count).keys()], AT_ONCE, async i => {
    writers[i] = await announce(await joinedApi({ url }), random(32), `Rower ${i + 1}`);
  });
  return writers;
}
