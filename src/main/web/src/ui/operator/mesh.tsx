import type { CSSProperties, JSX } from 'preact';
import type { Peer } from '../../operator';
import { NodeFlag } from './node-name';
import { WORDS } from './peer-descriptions';
import { t } from './texts';

/** The maximum number of peers in the picture; more labels would not fit. */
const MOST = 8;
const CENTRE = { x: 50, y: 50 };
const RADIUS = { x: 38, y: 36 };
const NEAREST = 0.7;
const FARTHEST_MS = 1_000;

/** The distance in the picture: peers with a shorter round trip are closer. */
function distance({ round_trip_ms: time, lost }: Peer): number {
  if (lost !== null || time === null) return 1;
  return NEAREST + ((1 - NEAREST) * Math.log(1 + Math.min(time, FARTHEST_MS))) / Math.log(1 + FARTHEST_MS);
}

/** A peer's position, in percent of the picture. */
function place(peer: Peer, index: number, count: number): { x: number; y: number } {
  // With an even count the first peer is beside the node, with an odd count above it, so that no label covers a line.
  const angle = 2 * Math.PI * (index / count - (count % 2) / 4);
  const far = distance(peer);
  return { x: CENTRE.x + RADIUS.x * far * Math.cos(angle), y: CENTRE.y + RADIUS.y * far * Math.sin(angle) };
}

const at = ({ x, y }: { x: number; y: number }): CSSProperties => ({
  insetInlineStart: `${x}%`,
  insetBlockStart: `${y}%`,
});

/** A diagram of this node and its peers. The table beside it has the same information as text. */
export function Mesh({ self, peers }: { self: string; peers: readonly Peer[] }): JSX.Element {
  const shown = peers.slice(0, MOST).map((peer, index, all) => ({ peer, to: place(peer, index, all.length) }));
  return (
    <figure class={shown.length < 3 ? 'mesh flat' : 'mesh'} aria-hidden="true">
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        {shown.map(({ peer, to }) => (
          <path key={peer.peer_id} class={`line ${peer.state}`} d={`M${CENTRE.x} ${CENTRE.y}L${to.x} ${to.y}`} />
        ))}
      </svg>
      <span class="self" style={at(CENTRE)}>
        <NodeFlag peer={self} />
        {t('node.this')}
      </span>
      {shown.map(({ peer, to }) => (
        <span key={peer.peer_id} class={to.y < CENTRE.y ? 'above' : ''} style={at(to)}>
          <NodeFlag peer={peer.peer_id} />
          {t(WORDS[peer.state])}
        </span>
      ))}
    </figure>
  );
}
