import type { JSX } from 'preact';
import type { Problem } from '../../../model';
import type { Network, Overview } from '../../../network';
import type { View } from '../../../operator';
import { Button } from '../../components/button';
import { Row } from '../../components/row';
import { describeProblem } from '../../shared/descriptions';
import { chatText, t } from '../../shared/operator-texts';
import { go } from '../../shared/route';
import { bringsStrangers, isSuspect, nameOfNode } from './node-facts';
import { askToRemoveNode } from './remove';
import { bytes } from './server/figures';
import { headline, NodeFigures, syncSummary, Verdict } from './server/summary';
import type { Tone } from './server/tone';

export interface SummaryProps {
  network: Network;
  overview: Overview | undefined;
  problem: Problem | null;
  view: View;
}

/** The state of the network in one sentence, and its figures. */
export function NetworkSummary(props: SummaryProps): JSX.Element {
  const { overview, view } = props;
  const [tone, title, text] = verdictOf(props);
  const suspect = overview?.nodes.find(isSuspect);
  return (
    <div class="card node-summary">
      <Verdict
        tone={tone}
        title={title}
        action={
          suspect && (
            <Button look="danger" compact onClick={() => askToRemoveNode(suspect)}>
              {t('flood.action')}
            </Button>
          )
        }
      >
        {text}
      </Verdict>
      {view.state && (
        <dl class="node-figures">
          <NodeFigures state={view.state} />
        </dl>
      )}
    </div>
  );
}

/** The row that opens the server page, with the state of the network in one sentence. */
export function ServerLink(props: SummaryProps): JSX.Element {
  const [tone, title] = verdictOf(props);
  return (
    <div class="card server-link">
      <Row
        icon={tone === 'alarm' ? 'alert' : 'disk'}
        label={chatText('advanced.server')}
        detail={<span class={tone}>{title}</span>}
        arrow
        onClick={() => go({ at: 'operator', page: 'server' })}
      />
    </div>
  );
}

/** Whether the admin has to see the summary before all else. */
export const isAlarming = (props: SummaryProps): boolean => verdictOf(props)[0] === 'alarm';

function verdictOf({
  overview,
  problem,
  view: { state, silentSince },
}: SummaryProps): [Tone, title: string, text: string] {
  if (problem) return ['alarm', t('summary.unknown'), `${describeProblem(problem)} ${t('summary.retry')}`];
  if (!overview) return ['quiet', t('summary.loading'), ''];
  const suspect = overview.nodes.find(isSuspect);
  if (suspect) {
    const title = t('flood.title', { name: nameOfNode(suspect) });
    const text = t('flood.text', { size: bytes(suspect.broughtOfStrangers) });
    // With only two nodes, the suspect cannot be relaying a third node's data.
    return ['alarm', title, overview.nodes.length > 2 ? `${text} ${t('flood.check')}` : text];
  }
  if (overview.nodes.some(bringsStrangers)) {
    return ['warn', t('flood.left.title'), t('flood.left.text', { size: bytes(overview.storedByStrangers) })];
  }
  if (!state)
    return silentSince ? ['alarm', t('summary.silent'), t('summary.retry')] : ['quiet', t('summary.loading'), ''];
  const [tone, title] = headline(state);
  if (state.problems.some(({ level }) => level !== 'note')) return [tone, title, syncSummary(state)];
  const count = overview.nodes.filter(node => !node.isThis && !node.connected).length;
  if (count > 0) return ['warn', t('summary.offline', { count }), syncSummary(state)];
  return [tone, title, syncSummary(state)];
}
