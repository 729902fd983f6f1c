import type { JSX } from 'preact';
import { Button } from '../../components/button';
import { Logo } from '../../components/flag';

import { Sheet } from '../../components/sheet';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { offers } from '../../shared/offers';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { InstallSteps } from './install-steps';

/** Explains to a signed-in user how to install the web client on an iPhone. The app does not share Safari's storage. */
export function HomeScreenSheet({ onClose }: { onClose: () => void }): JSX.Element {
  const isSaved = useParley().me.value?.saved;
  const hasSignIn = offers('accountManagement');
  const saveWords = (
    <Button look="link" onClick={() => go({ at: 'settings', page: 'words' })}>
      {t('strip.words.save')}
    </Button>
  );
  return (
    <Sheet title={t('install.title')} picture={<Logo size={56} />} text={t('install.why')} onClose={onClose}>
      <InstallSteps afterwards={hasSignIn ? t('install.signIn') : undefined} />
      {hasSignIn && !isSaved && (
        <Strip icon="buoy" actions={saveWords}>
          {t('strip.words')}
        </Strip>
      )}

      <Button onClick={onClose}>{t('notifications.later')}</Button>
    </Sheet>
  );
}
