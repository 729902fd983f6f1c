import type { JSX } from 'preact';
import { FlagOf } from '../components/flag';

const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz';
const TAIL = 8;

/** Shows the end of a peer id, since all have the same prefix. */
export const shortId = (peer: string): string => `…${peer.slice(-TAIL)}`;

export const ShortId = ({ peer }: { peer: string }): JSX.Element => <bdi dir="ltr">{shortId(peer)}</bdi>;

/** Converts a peer id to hex digits, placed where flags read them: in the middle of an address. */
function digitsOf(peer: string): string {
  const end = [...peer.slice(-10)].reduce((sum, letter) => sum * 58n + BigInt(Math.max(0, BASE58.indexOf(letter))), 0n);
  return '0'.repeat(12) + end.toString(16).padStart(16, '0');
}

/** The flag of a node: round, like a buoy. */
export function NodeFlag({ peer }: { peer: string }): JSX.Element {
  return <FlagOf address={digitsOf(peer)} shape="node" />;
}
