import type { PushNotification } from '../../../engine/views/push/push-reader';
import type { Time } from '../../../model';

interface FeatureNotification {
  /** It is shown even without previews, so it must not quote the message. */
  readonly body: string;
  readonly isSilent?: boolean;
}

/** Words the notification of a feature's message, or returns undefined for other messages. */
export type NotificationFormat = (about: PushNotification, now: Time) => FeatureNotification | undefined;
