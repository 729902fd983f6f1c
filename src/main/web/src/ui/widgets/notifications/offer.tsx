import type { JSX } from 'preact';
import { tolerate } from '../../../engine/base/errors';
import type { Conversation, Parley } from '../../../model';
import { Button } from '../../components/button';
import { Strip } from '../../components/strip';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { pageEnvironment } from '../../shared/environment';
import { problemOf } from '../../shared/errors';
import { needsHomeScreen } from '../../shared/install';
import { isOutside } from '../../shared/membership';
import { t } from '../../shared/texts';
import { isRequest } from '../messages/read-only';
import { allowNotifications, canNotify, canPush } from './permission';

/** Whether a chat has a first message, or is somebody else's group, in which one may arrive before the user returns. */
const isActive = ({ last }: Conversation): boolean =>
  last !== undefined && !(last.own && last.content.type === 'member' && last.content.change === 'created');

export function offersNotifications(parley: Parley, chat: Conversation): boolean {
  const { notify, notificationsOffered } = parley.settings.value;
  if (notify || notificationsOffered || !isActive(chat) || isOutside(parley) || isRequest(parley, chat.id))
    return false;
  return !needsHomeScreen() && canNotify() && Notification.permission !== 'denied';
}

/**
 * Offers notifications in a chat, until the user has answered once on this device. It is no dialog, which would take the
 * focus from somebody who is typing.
 */
export function NotificationOffer({ chat }: { chat: Conversation }): JSX.Element | null {
  const parley = useParley();
  if (!offersNotifications(parley, chat)) return null;
  const dismiss = (): void => parley.change({ notificationsOffered: true });
  const accept = (): void => {
    dismiss();
    allowNotifications(parley)
      .then(() => canPush() && parley.setPush(true).then(() => true, tolerate(pageEnvironment, false)))
      .then(
        whileClosed => showToast(t(whileClosed ? 'notifications.on' : 'notifications.onWhileOpen')),
        error => showToast(describeProblem(problemOf(error))),
      );
  };
  const actions = (
    <>
      <Button look="link" onClick={dismiss}>
        {t('notifications.later')}
      </Button>
      <Button look="link" onClick={accept}>
        {t('notifications.turnOn')}
      </Button>
    </>
  );
  return (
    <Strip icon="bell" actions={actions}>
      {t(canPush() ? 'notifications.offerClosed' : 'notifications.offerOpen')}
    </Strip>
  );
}
