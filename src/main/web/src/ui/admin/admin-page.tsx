import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Admin, Network } from '../../network';
import type { Operator, Peer } from '../../operator';
import { Mesh } from '../operator/mesh';
import { Problems, Survival } from '../operator/problems';
import { Tools } from '../operator/tools';
import { ErrorMessage } from '../shared/action';
import { useParley } from '../shared/context';
import { useLoad } from '../shared/use-load';
import { changes, usePolled } from './changes';
import { Groups } from './groups';
import { Invitations } from './invitations';
import { Namesakes } from './namesakes';
import { NetworkNodes } from './nodes';
import { Outsiders } from './outsiders';
import { People } from './people';
import { Requests } from './requests';
import { NetworkSettingsCard } from './settings';
import { isAlarming, NetworkSummary } from './summary';

interface Props {
  network: Network;
  controls: Operator;
}

/** The page of a private network's admin. People and groups come first. The operator's cards follow, once this node has reported its state. */
export function AdminPage(props: Props): JSX.Element {
  const parley = useParley();
  const { value: admin, problem } = useLoad(() => parley.admin(), []);
  return admin ? <Board {...props} admin={admin} /> : <ErrorMessage of={problem} />;
}

function Board({ network, controls, admin }: Props & { admin: Admin }): JSX.Element {
  const { value: overview, problem } = usePolled(() => admin.overview());
  const view = controls.view.value;
  // The node remembers a lost peer for hours, also if an admin has removed it.
  const isListed = ({ lost, peer_id: id }: Peer) => !lost || overview?.nodes.some(({ peerId }) => peerId === id);
  const state = view.state && { ...view.state, peers: view.state.peers.filter(isListed) };
  // A change may have removed the row that had the focus.
  useEffect(() => {
    if (document.activeElement === document.body)
      document.querySelector<HTMLElement>('.operator h1')?.focus({ preventScroll: true });
  }, [changes.value, overview, network]);
  const summary = { admin, network, overview, problem, view: { ...view, state } };
  const survival = state && <Survival facts={state.survival} />;
  const isAtRisk = state?.survival.some(({ risk }) => risk === 'warning');
  return (
    <div class="board">
      {isAlarming(summary) && <NetworkSummary {...summary} />}
      <div class="stack">
        <Requests />
        <People admin={admin} network={network} />
        <Namesakes admin={admin} network={network} />
        <Groups />
      </div>
      <div class="stack">
        {isAtRisk && survival}
        <Invitations />
        {overview && <Outsiders admin={admin} overview={overview} />}
        <NetworkSettingsCard admin={admin} settings={network.settings} />
      </div>
      {!isAlarming(summary) && <NetworkSummary {...summary} />}
      <div class="stack">
        {state && <Problems problems={state.problems} />}
        {overview && <NetworkNodes admin={admin} controls={controls} nodes={overview.nodes} />}
        {!isAtRisk && survival}
      </div>
      <div class="stack">
        {state && <Mesh state={state} />}
        {state && <Tools controls={controls} state={state} />}
      </div>
    </div>
  );
}
