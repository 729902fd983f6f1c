/** Reads the list of a network's nodes. In a private network it rests on signed records, so no node can add another. */
import { secp256k1 } from '@noble/curves/secp256k1.js';
import type { Address, ChatId } from '../../../model';
import { parseUrl } from '../../../parse-url';
import { originOf } from '../../protocol/urls';
import { byteAt, hex, uint, unbase64 } from '../../base/bytes';
import { type Environment, timeoutSignal } from '../../base/environment';
import { tolerate } from '../../base/errors';
import type { Op } from '../../protocol/group';
import { keepValid } from '../../base/pace';
import { MAX_OPS, resolve, withoutFlood } from '../../protocol/rules/resolve';
import type { Session } from '../session';
import { addressOfPoint } from '../../protocol/signing';
import type { KnownNode, NodeList } from '../../store/documents';
import {
  checkIdentity,
  isAhead,
  checkOp,
  isPeerId,
  opOf,
  require,
  type WireIdentity,
  type WireOp,
} from '../../protocol/wire';
import { jsonOf, type NodeInfo, Unreachable } from './api';

/** The maximum number of failover candidates, which are all probed in parallel. */
const MAX_NODES = 32;
/** The most identities that a node returns for one request. */
const MAX_IDENTITIES = 256;
const OPS_PAGE = 500;
const MAX_OPS_PAGES = 200;
const NEW_URL_TIMEOUT_MS = 10_000;

const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz';
const PEER_ID_BYTES = 39;
/** The bytes of a peer id that precede its compressed public key. */
const PEER_ID_PREFIX = '002508021221';
/** Only this many bytes of a node's identity are parsed. */
const BLOB_BYTES = 128;
const SCHEMES: { readonly [type: number]: string } = { 2: 'https://', 3: 'http://' };

/** The address of the key in a peer id. */
export function addressOfPeer(peer: string): Address {
  require(isPeerId(peer) && [...peer].every(char => BASE58.includes(char)), 'a peer id');
  const bytes = uint(
    [...peer].reduce((value, char) => value * 58n + BigInt(BASE58.indexOf(char)), 0n),
    PEER_ID_BYTES,
  );
  require(hex(bytes).startsWith(PEER_ID_PREFIX), 'a peer id');
  return addressOfPoint(secp256k1.Point.fromHex(hex(bytes).slice(PEER_ID_PREFIX.length)).toBytes(false));
}

/** Parses a node's base URL; undefined unless the Content Security Policy at `base` allows connecting to it. */
function baseOf(text: unknown, base: string): string | undefined {
  if (typeof text !== 'string' || !parseUrl(text)) return undefined;
  const { protocol, hostname, origin, pathname } = new URL(text);
  const isLocal = protocol === 'http:' && hostname === '127.0.0.1' && originOf(new URL(base)) === 'this_machine';
  return protocol === 'https:' || isLocal ? origin + pathname.replace(/\/?$/, '/') : undefined;
}

/** Parses the other nodes from an open node's configuration. */
export function configuredNodes(listed: NodeInfo['other_nodes'] = [], base: string): KnownNode[] {
  return listed.slice(0, MAX_NODES).flatMap(({ url, peer_id: peer }) => {
    const usable = baseOf(url, base);
    return usable && isPeerId(peer) ? { url: usable, peer } : [];
  });
}

/**
 * Returns the node's new base URL, if `base` is a former one. Fails unless the node responds there too, so that nobody
 * is sent to a mistyped name.
 */
export async function newUrlIn(env: Environment, info: NodeInfo, base: string): Promise<string | undefined> {
  if (env.isSelfHosted) return undefined;
  const url = baseOf(info.url, base);
  if (!url || url === base || !info.former_urls?.some(former => baseOf(former, base) === base)) return undefined;
  const signal = timeoutSignal(env, NEW_URL_TIMEOUT_MS);
  const response = await fetch(`${url}node`, { cache: 'no-store', signal }).catch(cause =>
    Promise.reject(new Unreachable('no answer at the new address', { cause })),
  );
  const there = await jsonOf<NodeInfo | null>(response);
  const isSame = there?.peer_id === info.peer_id || (info.has_siblings && there?.url === info.url);
  if (!isSame) throw new Unreachable('another node has the new address');
  return url;
}

function urlIn(blob: Uint8Array): string | undefined {
  let url: string | undefined;
  const bytes = blob.subarray(0, BLOB_BYTES);
  for (let at = 0, end; at + 2 <= bytes.length && (end = at + 2 + byteAt(bytes, at + 1)) <= bytes.length; at = end) {
    const scheme = SCHEMES[byteAt(bytes, at)];
    if (scheme) url = scheme + new TextDecoder().decode(bytes.subarray(at + 2, end));
  }
  return url;
}

/**
 * Fetches the roster's ops that decide about its nodes, and stores them with those that the device has. So a node that
 * withholds a removal cannot make the device forget it.
 */
async function opsAboutNodes({ api, store }: Session, network: ChatId): Promise<readonly Op[]> {
  // Behind a load balancer, each node lists all ops once.
  const byId = new Map<string, WireOp>();
  for (let pages = 0, after = ''; ; pages++) {
    require(pages < MAX_OPS_PAGES, 'a roster of a bounded size');
    const page = await api.get<{ ops: WireOp[]; cursor: string; next: string | null }>(
      `/groups/${network}/ops?limit=${OPS_PAGE}${after}`,
    );
    for (const op of page.ops.slice(0, OPS_PAGE)) byId.set(op.op_id, op);
    if (!page.next) break;
    after = `&after=${page.cursor}`;
  }
  const served = [...byId.values()];
  const known = (await store.tables.rosterOps.read(network)) ?? [];
  const ids = new Set(known.map(({ op_id }) => op_id));
  // Most ops are joins of people, whose signatures need no check here.
  const needed = new Set([...withoutFlood([...known, ...served]), ...served.filter(({ role }) => role === 'node')]);
  const unknown = served.filter(op => needed.has(op) && !ids.has(op.op_id));
  require(known.length + unknown.length <= MAX_OPS, 'a roster of a bounded size');
  const valid = await keepValid(store.env, unknown, op => checkOp(op, network));
  const all = [...known, ...valid.filter(({ op_id }) => !ids.has(op_id) && ids.add(op_id)).map(opOf)];
  if (all.length > known.length) await store.tables.rosterOps.change(network, () => all);
  return all;
}

/**
 * Returns the roster's current nodes, each with the URL from its signed identity.
 * @param home the peer id of the home node
 * @param known the previous list. A node keeps its entry unless it has signed a newer identity.
 * @returns `isWhole` is false if the node has not sent the identities
 */
export async function verifiedNodes(
  session: Session,
  network: ChatId,
  home: string,
  known: readonly KnownNode[],
): Promise<Pick<NodeList, 'nodes' | 'homeRemoved'> & { isWhole: boolean }> {
  const state = resolve(await opsAboutNodes(session, network));
  require(state !== undefined, 'a roster');
  const live = state.grants.filter(({ role, until }) => role === 'node' && until === undefined);
  const addresses = [...new Set(live.map(({ user }) => user))];
  const asked = addresses.slice(0, MAX_IDENTITIES);
  // Removed nodes must be dropped even if the identities cannot be fetched.
  const identities = await session.api
    .post<{ identities: WireIdentity[] }>('/identities', { addresses: asked })
    .then(answer => answer.identities.slice(0, MAX_IDENTITIES))
    .catch(tolerate(session.env));
  const signed = await keepValid(session.env, identities ?? [], identity => {
    checkIdentity(identity, session.env.now());
    require(!isAhead(identity, session.env.now()), 'an identity of the present');
    // A node that claimed another's peer id could collect signatures, and replay them there.
    require(addressOfPeer(identity.origin) === identity.address, 'its own peer id');
  });
  const nodes = asked.flatMap(address => {
    const old = known.find(({ peer }) => addressOfPeer(peer) === address);
    const identity = signed.find(one => one.address === address && one.ts > (old?.ts ?? 0));
    if (!identity) return old ?? [];
    const url = baseOf(urlIn(unbase64(identity.blob)), session.api.base);
    return url ? { url, peer: identity.origin, ts: identity.ts } : [];
  });
  return {
    nodes: nodes.slice(0, MAX_NODES),
    homeRemoved: !addresses.includes(addressOfPeer(home)),
    isWhole: identities !== undefined,
  };
}
