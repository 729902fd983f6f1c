import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { DeviceOffer, Problem } from '../../model';
import { Button } from '../components/button';
import { Confirm } from '../components/confirm';
import { Digits } from '../components/digits';
import { Page } from '../components/page';
import { QrCode } from '../components/qr-code';
import { Strip } from '../components/strip';
import { showToast } from '../components/toast';
import { ErrorMessage, problemOf } from '../shared/action';
import { copyText } from '../shared/clipboard';
import { useParley } from '../shared/context';
import { describeProblem } from '../shared/descriptions';
import { back } from '../shared/route';
import { t } from '../shared/texts';
import { clock } from '../shared/time';

/** Links another device of the user: shows a one-time code, and asks the user to confirm. */
export function LinkDevice(): JSX.Element {
  const [attempt, setAttempt] = useState(0);
  return <Attempt key={attempt} onRetry={() => setAttempt(attempt + 1)} />;
}

function Attempt({ onRetry }: { onRetry: () => void }): JSX.Element {
  const parley = useParley();
  const [offer, setOffer] = useState<DeviceOffer>();
  const [failure, setFailure] = useState<Problem>();
  useEffect(() => {
    const made = parley.account.offerDevice();
    made.then(setOffer, error => setFailure(problemOf(error)));
    return () =>
      void made.then(
        one => one.cancel(),
        () => undefined,
      );
  }, []);
  const state = offer?.state.value;
  useEffect(() => {
    if (state?.step !== 'done') return;
    showToast(t('device.done'));
    back();
  }, [state?.step]);
  const problem = state?.step === 'ended' ? state.problem : failure;
  return (
    <Page title={t('device')}>
      {problem ? (
        <>
          <Strip urgent>{problem.code === 'code_declined' ? t('device.declined') : describeProblem(problem)}</Strip>
          {problem.code !== 'exposed' && (
            <Button look="main" onClick={onRetry}>
              {t('device.retry')}
            </Button>
          )}
        </>
      ) : (
        offer && <Code offer={offer} />
      )}
      {offer && state?.step === 'asking' && (
        <Confirm
          title={t('device.asks')}
          text={t('device.asks.text')}
          action={t('device.confirm')}
          onConfirm={() => offer.confirm()}
          onClose={() => decline(offer)}
        >
          <Digits of={state.digits} />
        </Confirm>
      )}
    </Page>
  );
}

function decline(offer: DeviceOffer): void {
  offer.cancel();
  // An offer whose keys may have been sent cannot be cancelled, and must not say that no device was linked.
  if (offer.state.peek().step === 'asking') back();
}

function Code({ offer }: { offer: DeviceOffer }): JSX.Element {
  return (
    <>
      <p class="page-intro quiet">{t(offer.link ? 'device.scan' : 'device.type')}</p>
      <div class="card device-code stack centered">
        {offer.link && <QrCode text={offer.link} label={t('device.qr')} />}
        <p class="secret" dir="ltr" translate={false}>
          {offer.code}
        </p>
        <Button look="soft" compact icon="copy" onClick={() => void copyText(offer.code)}>
          {t('device.copy')}
        </Button>
        <small>{t('device.until', { time: clock(offer.expires) })}</small>
      </div>
      <ErrorMessage of={offer.problem.value} />
      <small class="page-intro">{t('device.hint')}</small>
    </>
  );
}
