import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { pageBase } from '../../../base-url';
import { Button } from '../../components/button';
import { Logo } from '../../components/flag';
import { useParley } from '../../shared/context';
import { isHomeScreenApp } from '../../shared/install';
import { openedLink } from '../../shared/opened-link';
import { route } from '../../shared/route';
import { t } from '../../shared/texts';
import { serverNames } from '../../widgets/club/elsewhere';
import { Step } from './frame';

/**
 * The first screen at a former address of the server. An invitation goes on to the new one at once. Other visitors
 * choose, since a passkey works only here.
 */
export function NewAddress({ url, onSignIn }: { url: string; onSignIn: () => void }): JSX.Element {
  const link = openedLink(useParley());
  const at = route.value;
  const fragment = link ? `#join=${link.code}` : at.at === 'invited' ? `#${at.by}` : '';
  const names = serverNames({ home: pageBase().href, url });
  // Redirect, except in an iPhone Home Screen app, which would open the new URL in an embedded browser.
  useEffect(() => void (fragment && !isHomeScreenApp() && location.replace(url + fragment)), [fragment]);
  return (
    <Step
      picture={<Logo size={80} />}
      title={t('newAddress.title')}
      footer={
        <>
          <small>{t('newAddress.passkey')}</small>
          <Button onClick={onSignIn}>{t('welcome.signIn')}</Button>
        </>
      }
    >
      <a class="button main" href={url + fragment}>
        {t('move.open', names)}
      </a>
    </Step>
  );
}
