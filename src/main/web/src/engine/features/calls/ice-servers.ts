/** Fetches the STUN and TURN servers. Only a node names them, since a caller's own server would learn IP addresses. */
import { timeoutSignal } from '../../base/environment';
import { tolerate } from '../../base/errors';
import { Api } from '../../sync/node/api';
import type { Session } from '../../sync/session';

const MAX_URLS = 8;
const OTHER_NODE_TIMEOUT_MS = 5_000;
const ICE_URL = /^(stun|turns?):([\w.-]{1,253}|\[[\da-f:.]+\])(:\d{1,5})?(\?transport=(udp|tcp))?$/i;

export interface IceServer {
  readonly urls: string[];
  readonly username: string;
  readonly credential: string;
}

export const isTurn = (url: string): boolean => /^turn/i.test(url);

/** Returns a node's server; undefined if it has none. */
export async function fetchIceServer(api: Api): Promise<IceServer | undefined> {
  const { urls, username = '', credential = '' } = await api.get<Partial<IceServer>>('/ice');
  const valid = Array.isArray(urls) ? urls.slice(0, MAX_URLS).filter(url => ICE_URL.test(url)) : [];
  return valid.length > 0 ? { urls: valid, username, credential } : undefined;
}

/**
 * Returns the server of the node that an invitation names, since a relay connects only its own allocations. If that
 * node is unknown or down, the user's own still provides STUN.
 */
export async function iceServerOf({ api, env, store }: Session, peer: string): Promise<IceServer | undefined> {
  const node = store.tables.nodes.get('current')?.nodes.find(one => one.peer === peer && one.url !== api.url);
  const other = node && api.forNode(node, timeoutSignal(env, OTHER_NODE_TIMEOUT_MS));
  return (other && (await fetchIceServer(other).catch(tolerate(env)))) ?? fetchIceServer(api);
}
