import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Operator as Controls, View } from '../../operator';
import { useParley } from '../shared/context';
import { duration, moment } from './figures';
import { SiteHeader } from './header';
import { NodePage } from './node-page';
import { NonOperatorPage } from './non-operator-page';
import { t } from './texts';

const PAUSE_MS = 5_000;

/** Polls the node while the page is visible. */
function pollWhileVisible(controls: Controls): () => void {
  let timer = 0;
  let ended = false;
  const ask = async (): Promise<void> => {
    clearTimeout(timer);
    await controls.refresh();
    clearTimeout(timer);
    if (!ended && !document.hidden) timer = window.setTimeout(() => void ask(), PAUSE_MS);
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

/** The screen for the node's operators. */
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
  return (
    <div class="operator">
      <SiteHeader />
      <main>{controls && <Content controls={controls} view={controls.view.value} />}</main>
    </div>
  );
}

function Content({ controls, view }: { controls: Controls; view: View }): JSX.Element {
  const { access, state, silentSince, clockAheadMs } = view;
  if (clockAheadMs && !silentSince) return <WrongClock aheadMs={clockAheadMs} />;
  return (
    <>
      {silentSince && (
        <p class="notice alarm" role="alert">
          {state ? t('silent', { time: moment(silentSince) }) : t('silent.never')}
        </p>
      )}
      {access === 'unknown' && !silentSince && <p class="quiet">{t('asking')}</p>}
      {(access === 'stranger' || access === 'claimable') && (
        <NonOperatorPage controls={controls} claimable={access === 'claimable'} />
      )}
      {state && <NodePage controls={controls} state={state} />}
    </>
  );
}

function WrongClock({ aheadMs }: { aheadMs: number }): JSX.Element {
  return (
    <section class="health" role="alert">
      <h1>{t(aheadMs > 0 ? 'clock.node.fast' : 'clock.node.slow', { time: duration(Math.abs(aheadMs)) })}</h1>
      <p>{t('clock.node.text')}</p>
      <p>
        <strong>{t('remedy')}:</strong> {t('clock.node.remedy')}{' '}
        <a href="docs/run/problems#a-node-lags-behind">{t('problem.help')}</a>
      </p>
    </section>
  );
}
