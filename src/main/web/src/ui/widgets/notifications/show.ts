import { notificationIcons, pageBase } from '../../../base-url';
import type { JoinNotification, PushNotification } from '../../../engine/views/push/push-reader';
import type { ChatId, Parley } from '../../../model';
import { soundOptions } from '../../../workarounds';
import { pageEnvironment } from '../../shared/environment';
import { offers } from '../../shared/offers';
import { allowChatSwitch, go } from '../../shared/route';
import { t } from '../../shared/texts';
import { mayRing } from './alert-limit';
import { notificationText } from './notification-text';

/**
 * Shows a tab's notification. On phones the service worker must do that, and open the chat when it is pressed.
 * @param shown collects the notifications that are shown without a service worker
 */
export async function show(
  parley: Parley,
  about: PushNotification | JoinNotification,
  shown: Map<ChatId, Notification>,
): Promise<void> {
  const { title, source, isSilent, ...text } = {
    ...notificationText(about, parley.settings.peek().notifyWithText, pageEnvironment.now()),
    ...(!offers('notificationDetails') && { title: t('notifications.pushed'), body: '' }),
  };
  const base = pageBase();
  const registration = await navigator.serviceWorker?.getRegistration();
  const worker = registration?.scope === base.href ? registration : undefined;
  const present = (await worker?.getNotifications?.({ tag: text.tag })) ?? [];
  // A push may have been faster than this tab.
  const rings =
    !isSilent &&
    !present.some(({ data }) => data === text.data) &&
    (await mayRing(base, source, pageEnvironment.now()));
  const options = { ...text, ...soundOptions(rings), ...notificationIcons(base) };
  if (worker) return worker.showNotification(title, options);
  const notification = new Notification(title, options);
  shown.set(text.tag, notification);
  notification.onclick = () => {
    window.focus();
    allowChatSwitch();
    go('chat' in about ? { at: 'chat', chat: about.chat.id } : { at: 'list' });
    notification.close();
  };
}
