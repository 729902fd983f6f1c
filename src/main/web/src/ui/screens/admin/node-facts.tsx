/** The display names and status labels of a private network's nodes. */
import type { JSX } from 'preact';
import type { NetworkNode } from '../../../network';
import type { NodeState, Peer } from '../../../operator';
import { parseUrl } from '../../../parse-url';
import { FlagOf } from '../../components/flag';
import { t } from '../../shared/operator-texts';
import { NodeFlag } from './server/node-name';
import { type Status, statusOf } from './server/peer-state';

export const bringsStrangers = (node: NetworkNode): boolean => node.strangers !== undefined;

export const isSuspect = (node: NetworkNode): boolean => node.strangers === 'most';

export const hostOfNode = ({ url }: Pick<NetworkNode, 'url'>): string | undefined =>
  url ? parseUrl(url)?.host : undefined;

export const nameOfNode = (node: Pick<NetworkNode, 'address' | 'peerId' | 'name' | 'url'>): string =>
  node.name || hostOfNode(node) || t('nodes.unnamed', { id: `…${(node.peerId ?? node.address).slice(-8)}` });

export const peerOf = (node: NetworkNode, state: NodeState | undefined): Peer | undefined =>
  state?.peers.find(peer => peer.peer_id === node.peerId);

/** Derives a roster node's status. Only the local node's `state` says whether another one is in sync. */
export function statusOfNode(node: NetworkNode, state: NodeState | undefined): Omit<Status, 'kind'> {
  const peer = peerOf(node, state);
  if (isSuspect(node)) return { icon: 'alert', tone: 'alarm', label: t('node.suspect') };
  if (peer) return statusOf(peer, state!);
  if (node.isOutOfReach && !node.connected) return { icon: 'info', tone: 'calm', label: t('node.indirect') };
  return node.isThis || node.connected
    ? { icon: 'check', tone: 'calm', label: t('node.online') }
    : { icon: 'alert', tone: 'warn', label: t('status.offline') };
}

export function FlagOfNode({ node, size = 36 }: { node: NetworkNode; size?: number }): JSX.Element {
  return node.peerId ? (
    <NodeFlag peer={node.peerId} size={size} />
  ) : (
    <FlagOf address={node.address} shape="node" size={size} />
  );
}
