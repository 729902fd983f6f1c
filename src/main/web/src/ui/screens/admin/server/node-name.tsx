import type { JSX } from 'preact';
import type { NodeState } from '../../../../operator';
import { FlagOf } from '../../../components/flag';
import { t } from '../../../shared/operator-texts';

const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz';
const TAIL = 8;

/** Shows the end of a peer id, since all have the same prefix. */
const shortId = (peer: string): string => `…${peer.slice(-TAIL)}`;

/** The host name or IP address in a multiaddress. */
export const hostOf = (address: string | null | undefined): string | undefined =>
  address?.match(/^\/(?:ip[46]|dns[46]?)\/([^/]+)/)?.[1];

/**
 * Returns a function that names a node by its host, preferably as the operator wrote it. The end of the peer id is added
 * where the host is unknown or has several nodes.
 */
export function nodeNames({ peers, bootstrap }: NodeState): (peer: string) => string {
  const hosts = new Map(peers.map(peer => [peer.peer_id, hostOf(peer.address)]));
  for (const { peer_id: id, addresses } of bootstrap) hosts.set(id, hostOf(addresses[0]) ?? hosts.get(id));
  return peer => {
    const host = hosts.get(peer);
    if (!host) return t('nodes.unnamed', { id: shortId(peer) });
    const isShared = [...hosts].some(([other, its]) => other !== peer && its === host);
    return isShared ? `${host} ${shortId(peer)}` : host;
  };
}

/** Converts a peer id to a pseudo-address, with its digits in the middle, where identicons read them. */
function digitsOf(peer: string): string {
  const end = [...peer.slice(-10)].reduce((sum, letter) => sum * 58n + BigInt(Math.max(0, BASE58.indexOf(letter))), 0n);
  return '0'.repeat(12) + end.toString(16).padStart(16, '0');
}

/** The round identicon of a node. */
export function NodeFlag({ peer, size = 36 }: { peer: string; size?: number }): JSX.Element {
  return <FlagOf address={digitsOf(peer)} shape="node" size={size} />;
}
