/** Registers the features that word their own notifications. All imports end up in the service worker. */
import { callNotification } from '../ui/features/calls/notification';
import type { NotificationFormat } from '../ui/widgets/notifications/feature';

export const NOTIFICATION_FORMATS: readonly NotificationFormat[] = [callNotification];
