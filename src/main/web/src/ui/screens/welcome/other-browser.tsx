/** An account lives in the browser in which it was made. So a newcomer is first led to the one that will keep it. */
import { signal } from '@preact/signals';
import type { ComponentProps, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { pageBase } from '../../../base-url';
import { Button } from '../../components/button';
import { copyText } from '../../components/clipboard';
import { Logo } from '../../components/flag';
import { isInOtherApp, needsHomeScreen } from '../../shared/install';
import { t } from '../../shared/texts';
import { InstallSteps } from '../../widgets/notifications/install-steps';
import { Step } from './frame';

const staysHere = signal(false);

/** Whether a newcomer should first leave an in-app browser, or install the app on an iPhone. Reactive. */
export const needsOtherBrowser = (): boolean => !staysHere.value && (isInOtherApp() || needsHomeScreen());

interface Props {
  /** The invite link or device code to open in the other browser. */
  link?: string;
  /** The heading that describes the link's destination. */
  heading?: ComponentProps<typeof Step>;
}

export function OtherBrowser({ link, heading }: Props): JSX.Element {
  const leavesApp = isInOtherApp();
  const [hasApp, setHasApp] = useState(false);
  const showsSteps = !leavesApp && !hasApp;
  const title = t(leavesApp ? 'browser.title' : 'install.title');
  const text = t(leavesApp ? 'browser.text' : 'install.why');
  const footer = (
    <Button compact onClick={() => (staysHere.value = true)}>
      {t('browser.stay')}
    </Button>
  );
  return (
    <Step
      picture={<Logo size={80} />}
      title={title}
      {...heading}
      text={hasApp ? t('install.have.text') : heading ? !leavesApp && t('install.first') : text}
      footer={footer}
    >
      {heading && leavesApp && (
        <div class="stack centered">
          <h2>{title}</h2>
          <p class="quiet">{text}</p>
        </div>
      )}
      {showsSteps && <InstallSteps afterwards={link && t('install.paste')} />}
      {(leavesApp || link) && (
        <Button
          look={showsSteps ? 'soft' : 'main'}
          icon="copy"
          onClick={() => void copyText(link ?? pageBase().href, t('invite.copied'))}
        >
          {t('invite.copyShort')}
        </Button>
      )}
      {showsSteps && link && <Button onClick={() => setHasApp(true)}>{t('install.have')}</Button>}
    </Step>
  );
}
