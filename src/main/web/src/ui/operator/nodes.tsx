import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { NodeState, Operator, Peer } from '../../operator';
import { milliseconds } from './figures';
import { Mesh } from './mesh';
import { NodeFlag, ShortId } from './node-name';
import { PeerDetails } from './peer-details';
import { clockError, connected, nodesOf, summary, WORDS } from './peer-descriptions';
import { t } from './texts';

/** The number of rows shown at first. */
const FIRST = 12;

/** The nodes that this one knows, as a picture and as a table. */
export function Nodes({ controls, state }: { controls: Operator; state: NodeState }): JSX.Element {
  const [chosen, setChosen] = useState<string | null>(null);
  const [all, setAll] = useState(false);
  const peers = nodesOf(state);
  const shown = all ? peers : peers.slice(0, FIRST);
  const peer = peers.find(one => one.peer_id === chosen);
  return (
    <section>
      <h2>{t('nodes')}</h2>
      {peers.length === 0 ? (
        <p>{t('nodes.none')}</p>
      ) : (
        <div class="nodes">
          <Mesh self={state.node.peer_id} peers={peers} />
          <table>
            <thead>
              <tr>
                <th scope="col">{t('node')}</th>
                <th scope="col">{t('state')}</th>
                <th scope="col">{t('round_trip')}</th>
                <th scope="col">{t('connected')}</th>
              </tr>
            </thead>
            <tbody>
              {shown.map(one => (
                <Row key={one.peer_id} peer={one} state={state} onChoose={() => setChosen(one.peer_id)} />
              ))}
            </tbody>
          </table>
        </div>
      )}
      {shown.length < peers.length && (
        <button type="button" onClick={() => setAll(true)}>
          {t('nodes.more', { count: peers.length - shown.length })}
        </button>
      )}
      {peer && <PeerDetails controls={controls} state={state} peer={peer} onClose={() => setChosen(null)} />}
    </section>
  );
}

function Row({ peer, state, onChoose }: { peer: Peer; state: NodeState; onChoose: () => void }): JSX.Element {
  const clock = clockError(peer, state);
  return (
    <tr>
      <th scope="row">
        <NodeFlag peer={peer.peer_id} />
        <button type="button" class="link" onClick={onChoose}>
          <ShortId peer={peer.peer_id} />
        </button>
      </th>
      <td>
        <span class={`line ${peer.state}`} /> <strong>{t(WORDS[peer.state])}</strong>{' '}
        <span class="small quiet">{summary(peer, state)}</span>
        {clock && <span class="small alarm"> {clock}</span>}
      </td>
      <td>{peer.lost === null && peer.round_trip_ms !== null ? milliseconds(peer.round_trip_ms) : ''}</td>
      <td>{connected(peer)}</td>
    </tr>
  );
}
