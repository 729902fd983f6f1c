import type { JSX } from 'preact';
import type { Problem } from '../../model';
import type { Admin, Network, Overview } from '../../network';
import type { View } from '../../operator';
import { Button } from '../components/button';
import { bytes } from '../operator/figures';
import { Figure, headline, NodeFigures, syncSummary, Verdict } from '../operator/summary';
import { t } from '../operator/texts';
import type { Tone } from '../operator/tone';
import { describeProblem } from '../shared/descriptions';
import { locale } from '../shared/texts';
import { bringsStrangers, isSuspect, nameOfNode } from './node-facts';
import { askToRemoveNode } from './remove';

interface Props {
  admin: Admin;
  network: Network;
  overview: Overview | undefined;
  problem: Problem | null;
  view: View;
}

/** The state of the network in one sentence, and its figures. */
export function NetworkSummary(props: Props): JSX.Element {
  const { admin, network, overview, view } = props;
  const [tone, title, text] = verdictOf(props);
  const suspect = overview?.nodes.find(isSuspect);
  return (
    <div class="card node-summary">
      <Verdict
        tone={tone}
        title={title}
        action={
          suspect && (
            <Button look="danger" compact onClick={() => askToRemoveNode(admin, suspect)}>
              {t('flood.action')}
            </Button>
          )
        }
      >
        {text}
      </Verdict>
      {view.state && (
        <dl class="node-figures">
          <Figure name={t('people.title')} value={network.people.toLocaleString(locale.value)} />
          <NodeFigures state={view.state} />
        </dl>
      )}
    </div>
  );
}

/** Whether the admin has to see the summary before all else. */
export const isAlarming = (props: Props): boolean => verdictOf(props)[0] === 'alarm';

function verdictOf({ overview, problem, view: { state, silentSince } }: Props): [Tone, title: string, text: string] {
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
    return silentSince
      ? ['alarm', t('summary.silent'), t('summary.silent.retry')]
      : ['quiet', t('summary.loading'), ''];
  const [tone, title] = headline(state);
  if (state.problems.some(({ level }) => level !== 'note')) return [tone, title, syncSummary(state)];
  const offline = overview.nodes.filter(node => !node.isThis && !node.connected);
  const count = offline.length;
  if (count > 0) {
    return ['warn', t('summary.offline', { count }), t('summary.catchUp', { count, name: nameOfNode(offline[0]!) })];
  }
  return [tone, title, syncSummary(state)];
}
