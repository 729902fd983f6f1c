import type { JSX } from 'preact';
import { Button } from '../components/button';
import { Logo } from '../components/flag';
import { Icon } from '../components/icon';
import { Card, Row } from '../components/row';
import { Sheet } from '../components/sheet';
import { Strip } from '../components/strip';
import { useParley } from '../shared/context';
import { go } from '../shared/route';
import { t } from '../shared/texts';

const number = (step: number): JSX.Element => <span class="step-number">{step}</span>;

/**
 * Explains how to install the page on an iPhone. The installed app does not get the browser's storage, so the last step
 * links it to the account like any other device.
 */
export function HomeScreenSheet({ onClose }: { onClose: () => void }): JSX.Element {
  const isSaved = useParley().me.value?.saved;
  const saveWords = (
    <Button look="link" onClick={() => go({ at: 'settings', page: 'words' })}>
      {t('strip.words.save')}
    </Button>
  );
  return (
    <Sheet title={t('install.title')} picture={<Logo size={56} />} text={t('install.why')} onClose={onClose}>
      <Card>
        <Row picture={number(1)} label={t('install.share')}>
          <Icon name="share" />
        </Row>
        <Row picture={number(2)} label={t('install.add')}>
          <Icon name="addToHome" />
        </Row>
        <Row picture={number(3)} label={t('install.link')} detail={t('install.linkHow')} />
      </Card>
      {!isSaved && (
        <Strip icon="buoy" actions={saveWords}>
          {t('move.words')}
        </Strip>
      )}
      <Button look="main" onClick={() => go({ at: 'settings', page: 'link' })}>
        {t('install.code')}
      </Button>
      <Button onClick={onClose}>{t('notifications.later')}</Button>
    </Sheet>
  );
}
