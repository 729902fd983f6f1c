import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Operator as Controls } from '../../../operator';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { t } from '../../shared/operator-texts';
import { route } from '../../shared/route';
import { AdminPage } from './admin-page';
import { PurgeLink } from './purge-link';
import { OperatorBar } from './server/bar';
import { HelpLink } from './server/board';
import { duration } from './server/figures';
import { NodePage } from './server/node-page';
import { NonOperatorPage } from './server/non-operator-page';
import { Verdict } from './server/summary';

const POLL_MS = 5_000;

/** Polls the node while the page is visible. */
function pollWhileVisible(controls: Controls): () => void {
  let timer = 0;
  let ended = false;
  const ask = async (): Promise<void> => {
    clearTimeout(timer);
    await controls.refresh();
    clearTimeout(timer);
    if (!ended && !document.hidden) timer = window.setTimeout(() => void ask(), POLL_MS);
  };
  const look = (): void => (document.hidden ? clearTimeout(timer) : void ask());
  document.addEventListener('visibilitychange', look);
  void ask();
  return () => {
    ended = true;
    clearTimeout(timer);
    document.removeEventListener('visibilitychange', look);
  };
}

/** The screen for the node's operators, and for the admins of its private network. */
export function Operator(): JSX.Element {
  const parley = useParley();
  const [controls, setControls] = useState<Controls | null>(null);
  useEffect(() => {
    let stop = (): void => undefined;
    let ended = false;
    void parley.operate().then(made => {
      if (ended) return;
      setControls(made);
      stop = pollWhileVisible(made);
    });
    return () => {
      ended = true;
      stop();
    };
  }, []);
  const isServerPage = route.value.at === 'operator' && route.value.page === 'server';
  return (
    <div class="operator">
      <OperatorBar isServerPage={isServerPage} />
      <main>{controls && <Content controls={controls} isServerPage={isServerPage} />}</main>
      <PurgeLink />
    </div>
  );
}

function Content({ controls, isServerPage }: { controls: Controls; isServerPage: boolean }): JSX.Element {
  const { access, state, silentSince, clockAheadMs } = controls.view.value;
  const network = useParley().network.value;
  if (network?.role === 'admin') return <AdminPage network={network} controls={controls} isServerPage={isServerPage} />;
  if (state) return <NodePage controls={controls} state={state} silentSince={silentSince} />;
  if (access === 'stranger' || access === 'claimable') {
    return (
      <NonOperatorPage controls={controls} claimable={access === 'claimable'}>
        {silentSince && <Strip urgent>{t('summary.silent')}</Strip>}
      </NonOperatorPage>
    );
  }
  if (!silentSince && !clockAheadMs) return <p class="quiet centered">{t('summary.loading')}</p>;
  return (
    <div class="card node-summary">
      {clockAheadMs && !silentSince ? (
        <WrongClock aheadMs={clockAheadMs} />
      ) : (
        <Verdict tone="alarm" title={t('summary.silent')}>
          {t('summary.retry')}
        </Verdict>
      )}
    </div>
  );
}

function WrongClock({ aheadMs }: { aheadMs: number }): JSX.Element {
  const title = t(aheadMs > 0 ? 'clock.node.fast' : 'clock.node.slow', { time: duration(Math.abs(aheadMs)) });
  return (
    <Verdict tone="alarm" title={title}>
      {t('clock.node.text')} {t('clock.node.remedy')}{' '}
      <HelpLink path="docs/run/troubleshooting#clock-skew">{t('problem.help')}</HelpLink>
    </Verdict>
  );
}
