import type { JSX } from 'preact';
import type { Operator } from '../../../operator';
import { Invitations } from './invitations';
import { NetworkNodes } from './nodes';
import { Problems, Survival } from './server/problems';
import { Tools } from './server/tools';
import { StorageByPerson } from './storage';
import { NetworkSummary, type SummaryProps } from './summary';

/** The admin's page for the nodes of a private network: health, recovery, storage and maintenance. */
export function ServerPage({ controls, ...summary }: SummaryProps & { controls: Operator }): JSX.Element {
  const { network, overview } = summary;
  const { state } = summary.view;
  return (
    <div class="board">
      <NetworkSummary {...summary} />
      <div class="stack">
        {state && <Problems problems={state.problems} />}
        {overview && <NetworkNodes controls={controls} nodes={overview.nodes} />}
        <Invitations forNodes />
        {state && <Survival facts={state.survival} />}
      </div>
      <div class="stack">
        <StorageByPerson network={network} />
        {state && <Tools controls={controls} state={state} />}
      </div>
    </div>
  );
}
