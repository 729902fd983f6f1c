import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Admin, Network } from '../../../network';
import type { Operator, Peer } from '../../../operator';
import { ErrorMessage } from '../../components/action';
import { useParley } from '../../shared/context';
import { useLoad } from '../../shared/use-load';
import { changes, useAdminData } from './changes';
import { Groups } from './groups';
import { Invitations } from './invitations';
import { Namesakes } from './namesakes';
import { Outsiders } from './outsiders';
import { People } from './people';
import { RecentPurges } from './recent-purges';
import { Requests } from './requests';
import { ServerPage } from './server-page';
import { NetworkSettingsCard } from './settings';
import { isAlarming, ServerLink } from './summary';

interface Props {
  network: Network;
  controls: Operator;
  isServerPage: boolean;
}

/** The two pages of a private network's admin: one for people and groups, and one for the servers. */
export function AdminPage(props: Props): JSX.Element {
  const parley = useParley();
  const { value: admin, problem } = useLoad(() => parley.admin(), []);
  return admin ? <Board {...props} admin={admin} /> : <ErrorMessage of={problem} />;
}

function Board({ network, controls, isServerPage, admin }: Props & { admin: Admin }): JSX.Element {
  const { value: overview, problem } = useAdminData(() => admin.overview());
  const view = controls.view.value;
  // The node remembers a lost peer for hours, also if an admin has removed it.
  const isListed = ({ lost, peer_id: id }: Peer) => !lost || overview?.nodes.some(({ peerId }) => peerId === id);
  const state = view.state && { ...view.state, peers: view.state.peers.filter(isListed) };
  // A change may have removed the row that had the focus.
  useEffect(() => {
    if (document.activeElement === document.body)
      document.querySelector<HTMLElement>('.operator h1')?.focus({ preventScroll: true });
  }, [changes.value, overview, network]);
  const summary = { network, overview, problem, view: { ...view, state } };
  if (isServerPage) return <ServerPage {...summary} controls={controls} />;
  return (
    <div class="board">
      {isAlarming(summary) && <ServerLink {...summary} />}
      <div class="stack">
        <Requests />
        <People admin={admin} network={network} />
        <Namesakes network={network} />
        <Groups />
      </div>
      <div class="stack">
        <Invitations />
        {overview && <RecentPurges admin={admin} purges={overview.recentPurges} />}
        {overview && <Outsiders admin={admin} overview={overview} />}
        <NetworkSettingsCard admin={admin} settings={network.settings} />
        {!isAlarming(summary) && <ServerLink {...summary} />}
      </div>
    </div>
  );
}
