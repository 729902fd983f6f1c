import type { JSX } from 'preact';
import { Button } from '../components/button';
import { Logo } from '../components/flag';
import { Sheet } from '../components/sheet';
import { showToast } from '../components/toast';
import { useParley } from '../shared/context';
import { describeProblem } from '../shared/descriptions';
import { problemOf } from '../shared/errors';
import { t } from '../shared/texts';
import { HomeScreenSheet } from './home-screen-sheet';
import { needsHomeScreen } from './install';
import { canPush, turnOnNotifications } from './permission';

interface Props {
  /** The name of the chat, for the example. */
  chat: string;
  onClose: () => void;
}

/** Offers notifications, or on an iPhone the Home Screen, which they need there. */
export function OfferSheet({ chat, onClose }: Props): JSX.Element {
  const parley = useParley();
  if (needsHomeScreen()) return <HomeScreenSheet onClose={onClose} />;
  const accept = (): void => {
    onClose();
    turnOnNotifications(parley).then(
      whileClosed => showToast(t(whileClosed ? 'notifications.on' : 'notifications.onWhileOpen')),
      error => showToast(describeProblem(problemOf(error))),
    );
  };
  const example = (
    <div class="notification-example" aria-hidden="true">
      <Logo size={36} />
      <p class="truncated">
        <b>{chat}</b>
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
      {canPush() && <small class="centered">{t('notifications.privacy')}</small>}
      <Button look="main" onClick={accept}>
        {t('notifications.turnOn')}
      </Button>
      <Button onClick={onClose}>{t('notifications.later')}</Button>
    </Sheet>
  );
}
