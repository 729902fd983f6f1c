import type { JSX } from 'preact';
import { tolerate } from '../../engine/base/errors';
import { appName } from '../app-name';
import { Button } from '../components/button';
import { Logo } from '../components/flag';
import { Sheet } from '../components/sheet';
import { showToast } from '../components/toast';
import { useParley } from '../shared/context';
import { describeProblem } from '../shared/descriptions';
import { pageEnvironment, problemOf } from '../shared/errors';
import { t } from '../shared/texts';

import { allowNotifications, canPush } from './permission';

export function OfferSheet({ onClose }: { onClose: () => void }): JSX.Element {
  const parley = useParley();
  const accept = (): void => {
    onClose();
    allowNotifications(parley)
      .then(() => canPush() && parley.setPush(true).then(() => true, tolerate(pageEnvironment, false)))
      .then(
        whileClosed => showToast(t(whileClosed ? 'notifications.on' : 'notifications.onWhileOpen')),
        error => showToast(describeProblem(problemOf(error))),
      );
  };
  const example = (
    <div class="notification-example" aria-hidden="true">
      <Logo size={36} />
      <p class="truncated">
        <b>{appName(parley)}</b>
        <br />
        {t('notifications.body')}
      </p>
    </div>
  );
  return (
    <Sheet
      title={t('notifications.offer')}
      picture={example}
      text={t(canPush() ? 'notifications.offerClosed' : 'notifications.offerOpen')}
      onClose={onClose}
    >
      <Button look="main" onClick={accept}>
        {t('notifications.turnOn')}
      </Button>
      <Button onClick={onClose}>{t('notifications.later')}</Button>
    </Sheet>
  );
}
