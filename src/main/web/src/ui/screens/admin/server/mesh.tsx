import type { CSSProperties, JSX } from 'preact';
import type { NodeState, Peer } from '../../../../operator';
import { t } from '../../../shared/operator-texts';
import { BoardCard } from './board';
import { NodeFlag, nodeNames } from './node-name';
import { peersOf, statusOf } from './peer-state';

/** The maximum number of peers in the picture; more labels would not fit. */
const MOST = 8;
/** The most peers whose names fit into the diagram without overlapping. */
const MAX_NAMED = 4;
const CENTRE = { x: 50, y: 50 };
const RADIUS = { x: 36, y: 34 };
const NEAREST = 0.8;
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

const shapeOf = (peers: number): string => (peers < 3 ? 'flat' : peers > MAX_NAMED ? 'crowded' : '');

const at = ({ x, y }: { x: number; y: number }): CSSProperties => ({
  insetInlineStart: `${x}%`,
  insetBlockStart: `${y}%`,
});

/** A diagram of this node and its peers. The list of nodes has the same information as text. */
export function Mesh({ state }: { state: NodeState }): JSX.Element | null {
  const nameOf = nodeNames(state);
  const shown = peersOf(state)
    .slice(0, MOST)
    .map((peer, index, all) => ({ id: peer.peer_id, ...statusOf(peer, state), to: place(peer, index, all.length) }));
  if (shown.length === 0) return null;
  return (
    <BoardCard title={t('mesh.title')}>
      <div class={`mesh ${shapeOf(shown.length)}`} role="img" aria-label={t('mesh.label')}>
        <svg viewBox="0 0 100 100" preserveAspectRatio="none">
          {shown.map(({ id, tone, to }) => (
            <path key={id} class={tone} d={`M${CENTRE.x} ${CENTRE.y}L${to.x} ${to.y}`} />
          ))}
        </svg>
        <div style={at(CENTRE)}>
          <NodeFlag peer={state.node.peer_id} size={44} />
          <b class="truncated">{t('nodes.self')}</b>
        </div>
        {shown.map(({ id, tone, label, to }) => (
          <div key={id} class={to.y < CENTRE.y - 1 ? 'above' : undefined} style={at(to)}>
            <NodeFlag peer={id} size={28} />
            <span>
              {shown.length <= MAX_NAMED && <bdi class="truncated">{nameOf(id)}</bdi>}
              <span class={`truncated ${tone}`}>{label}</span>
            </span>
          </div>
        ))}
      </div>
    </BoardCard>
  );
}
