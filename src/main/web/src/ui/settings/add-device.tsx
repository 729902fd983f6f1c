import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { DeviceOffer } from '../../model';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { Sheet } from '../components/sheet';
import { useClickGuard } from '../shared/click-guard';
import { Digits } from '../components/digits';
import { QrCode } from '../components/qr-code';
import { t } from '../shared/texts';
import { clock } from '../shared/time';
import { describeProblem } from '../shared/descriptions';

/** Links another device of the user: shows a one-time code, and asks the user to confirm. */
export function AddDevice({ onClose }: { onClose: () => void }): JSX.Element {
  const parley = useParley();
  const [offer, setOffer] = useState<DeviceOffer | null>(null);
  const { problem, run } = useAction();
  useEffect(() => {
    const made = parley.account.offerDevice();
    void run(async () => setOffer(await made));
    return () =>
      void made.then(
        one => one.cancel(),
        () => undefined,
      );
  }, []);
  return (
    <Sheet title={t('device.add')} onClose={onClose}>
      {offer && <Offer offer={offer} onClose={onClose} />}
      <ErrorMessage of={problem} />
    </Sheet>
  );
}

function Offer({ offer, onClose }: { offer: DeviceOffer; onClose: () => void }): JSX.Element {
  const state = offer.state.value;
  switch (state.step) {
    case 'waiting':
      return (
        <>
          <p>{t(offer.link ? 'device.scan' : 'device.type')}</p>
          {offer.link && <QrCode text={offer.link} label={t('device.qr')} />}
          <p class="secret">{offer.code}</p>
          <p class="small quiet">{t('device.until', { time: clock(offer.expires) })}</p>
          <ErrorMessage of={offer.problem.value} />
        </>
      );
    case 'asking':
      return <ConfirmDevice offer={offer} digits={state.digits} onClose={onClose} />;
    case 'done':
      return (
        <>
          <p class="calm" role="status">
            {t('device.done')}
          </p>
          <button type="button" class="main" onClick={onClose}>
            {t('close')}
          </button>
        </>
      );
    case 'ended':
      return <p role="alert">{describeProblem(state.problem)}</p>;
  }
}

function ConfirmDevice({
  offer,
  digits,
  onClose,
}: {
  offer: DeviceOffer;
  digits: string;
  onClose: () => void;
}): JSX.Element {
  const clickable = useClickGuard();
  const { busy, problem, run } = useAction();
  return (
    <>
      <p role="alert">{t('device.asks')}</p>
      <Digits of={digits} />
      <div class="pair">
        <button
          type="button"
          class="main"
          disabled={busy || !clickable}
          onClick={() => void run(() => offer.confirm())}
        >
          {t('device.confirm')}
        </button>
        <button type="button" onClick={onClose}>
          {t('device.refuse')}
        </button>
      </div>
      <ErrorMessage of={problem ?? offer.problem.value} />
    </>
  );
}
