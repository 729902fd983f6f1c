import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { DeviceOffer, Problem } from '../../../../model';
import { ErrorMessage } from '../../../components/action';
import { Button } from '../../../components/button';
import { copyText } from '../../../components/clipboard';
import { Confirm } from '../../../components/confirm';
import { Digits } from '../../../components/digits';
import { Page } from '../../../components/page';
import { QrCode } from '../../../components/qr-code';
import { Strip } from '../../../components/strip';
import { showToast } from '../../../components/toast';
import { useParley } from '../../../shared/context';
import { describeProblem } from '../../../shared/descriptions';
import { problemOf } from '../../../shared/errors';
import { back } from '../../../shared/route';
import { t } from '../../../shared/texts';
import { clock } from '../../../shared/time';
import { Reauthenticated } from './reauthentication';

/** Links another device of the user: shows a one-time code, and asks the user to confirm. */
export function LinkDevice(): JSX.Element {
  return (
    <Page title={t('device')}>
      <Offering purpose="link">
        {offer => (
          <>
            <p class="page-intro quiet">{t(offer.link ? 'device.scan' : 'device.type')}</p>
            <CodeCard offer={offer} link={offer.link} />
            <small class="page-intro">{t('device.hint')}</small>
            <ConfirmDevice offer={offer} />
          </>
        )}
      </Offering>
    </Page>
  );
}

interface Props {
  purpose: 'link' | 'move';
  /** Renders the content that is shown while the device code is valid. */
  children: (offer: DeviceOffer) => JSX.Element;
}

/** Creates a device code, offers a new one if it becomes invalid, and navigates back once a device is linked. */
export function Offering(props: Props): JSX.Element {
  const [attempt, setAttempt] = useState(0);
  return (
    <Reauthenticated>
      <Attempt key={attempt} {...props} onRetry={() => setAttempt(attempt + 1)} />
    </Reauthenticated>
  );
}

function Attempt({ purpose, children, onRetry }: Props & { onRetry: () => void }): JSX.Element | null {
  const parley = useParley();
  const [offer, setOffer] = useState<DeviceOffer>();
  const [failure, setFailure] = useState<Problem>();
  useEffect(() => {
    const made = parley.account.offerDevice(purpose);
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
    if (purpose === 'link') showToast(t('device.done'));
    back();
  }, [state?.step]);
  const problem = state?.step === 'ended' ? state.problem : failure;
  if (!problem) return offer ? children(offer) : null;
  return (
    <>
      <Strip urgent>{problem.code === 'code_declined' ? t('device.declined') : describeProblem(problem)}</Strip>
      {problem.code !== 'exposed' && (
        <Button look="main" onClick={onRetry}>
          {t('device.retry')}
        </Button>
      )}
    </>
  );
}

export function ConfirmDevice({ offer }: { offer: DeviceOffer }): JSX.Element | null {
  const state = offer.state.value;
  if (state.step !== 'asking') return null;
  return (
    <Confirm
      title={t('device.asks')}
      text={t('device.asks.text')}
      action={t('device.confirm')}
      onConfirm={() => offer.confirm()}
      onClose={() => decline(offer)}
    >
      <Digits of={state.digits} />
    </Confirm>
  );
}

function decline(offer: DeviceOffer): void {
  offer.cancel();
  // An offer whose keys may have been sent cannot be cancelled, and must not say that no device was linked.
  if (offer.state.peek().step === 'asking') back();
}

export function CodeCard({ offer, link }: { offer: DeviceOffer; link?: string }): JSX.Element {
  return (
    <>
      <div class="card device-code stack centered">
        {link && <QrCode text={link} label={t('device.qr')} />}
        <p class="secret inset" dir="ltr" translate={false}>
          {offer.code}
        </p>
        <Button look="soft" compact icon="copy" onClick={() => void copyText(offer.code)}>
          {t('device.copy')}
        </Button>
        <small>{t('device.until', { time: clock(offer.expires) })}</small>
      </div>
      <ErrorMessage of={offer.problem.value} />
    </>
  );
}
