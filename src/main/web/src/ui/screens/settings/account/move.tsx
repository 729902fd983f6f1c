import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { DeviceOffer, Me } from '../../../../model';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { copyText } from '../../../components/clipboard';
import { Page } from '../../../components/page';
import { Strip } from '../../../components/strip';
import { useParley } from '../../../shared/context';
import { isHomeScreenApp } from '../../../shared/install';
import { go } from '../../../shared/route';
import { t } from '../../../shared/texts';
import { moveTitle, serverNames } from '../../../widgets/club/elsewhere';
import { CodeCard, ConfirmDevice, Offering } from './link-device';

/** Moves the account to the web client of the server in use, or at its new address, by linking that as a new device. */
export function Move({ me }: { me: Me }): JSX.Element {
  const { elsewhere } = useParley().connection.value;
  if (!elsewhere || elsewhere.isSelfHosted)
    return (
      <Page title={t('move')}>
        <p class="page-intro quiet">{t('move.needless')}</p>
      </Page>
    );
  const names = serverNames(elsewhere);
  const Way = isHomeScreenApp() ? ToApp : ToTab;
  return (
    <Page title={moveTitle(elsewhere)}>
      <p class="page-intro quiet">{t('move.text', names)}</p>
      {!elsewhere.isNewUrl && <Strip>{t('move.risk', names)}</Strip>}
      {(me.passkey || me.hasAddedPasskey) && <Strip icon="info">{t('move.passkey', names)}</Strip>}
      {me.saved && me.passkey?.areWordsSaved !== false ? (
        <Offering key={elsewhere.url} purpose="move">
          {offer => <Way offer={offer} url={elsewhere.url} other={names.other} />}
        </Offering>
      ) : (
        <>
          <Strip icon="buoy">{t('move.words')}</Strip>
          <Button look="main" onClick={() => go({ at: 'settings', page: 'words' })}>
            {t('strip.words.save')}
          </Button>
        </>
      )}
      <small class="page-intro">{t('move.hint')}</small>
    </Page>
  );
}

interface Props {
  offer: DeviceOffer;
  url: string;
  other: string;
}

/**
 * Moves the account to a new tab. That tab posts its verification digits, and the browser authenticates its origin, so
 * the user need not compare them.
 */
function ToTab({ offer, url, other }: Props): JSX.Element {
  const tab = useRef<Window | null>(null);
  const [reported, setReported] = useState<unknown>();
  const { problem, run } = useAction();
  useEffect(() => {
    const listen = ({ source, origin, data }: MessageEvent): void => {
      if (tab.current && source === tab.current && origin === new URL(url).origin) setReported(data?.digits);
    };
    addEventListener('message', listen);
    return () => removeEventListener('message', listen);
  }, []);
  const state = offer.state.value;
  const isProven = state.step === 'asking' && state.digits === reported;
  useEffect(() => void (isProven && run(() => offer.confirm())), [isProven]);
  return (
    <>
      <Button look="main" onClick={() => (tab.current = open(offer.link))}>
        {t('move.open', { other })}
      </Button>
      <ErrorMessage of={problem ?? offer.problem.value} />
      {(!isProven || problem) && <ConfirmDevice offer={offer} />}
    </>
  );
}

/**
 * The move for an iPhone Home Screen app, which would open the destination in an embedded browser that cannot be found
 * again.
 */
function ToApp({ offer, url, other }: Props): JSX.Element {
  return (
    <>
      <p class="page-intro">{t('move.app', { other })}</p>
      <Button look="soft" icon="copy" onClick={() => void copyText(url)}>
        {t('invite.copyShort')}
      </Button>
      <CodeCard offer={offer} />
      <ConfirmDevice offer={offer} />
    </>
  );
}
