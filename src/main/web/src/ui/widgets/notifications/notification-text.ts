/** Builds the text of a notification, for both tabs and the service worker. */
import { clean } from '../../../engine/protocol/names';
import type { JoinNotification, PushNotification } from '../../../engine/views/push/push-reader';
import type { Time } from '../../../model';
import { NOTIFICATION_FORMATS } from '../../../registry/notifications';
import { line } from '../../shared/descriptions';
import { nameOf, titleOf } from '../../shared/person';
import { t } from '../../shared/texts';

const MAX_CHARACTERS = 300;

interface NotificationText {
  readonly title: string;
  readonly body: string;
  /** The id of the chat or the network, each of which has one notification. */
  readonly tag: string;
  /** The id of the subject, such as a message or an applicant. */
  readonly data: string;
  /** Whose limit of alerts applies. All applicants share one. */
  readonly source: string;
  readonly isSilent?: boolean;
}

export function notificationText(
  about: PushNotification | JoinNotification,
  withText: boolean,
  now: Time,
): NotificationText {
  if ('chat' in about) {
    const { chat, message } = about;
    const ofFeature = NOTIFICATION_FORMATS.map(format => format(about, now)).find(Boolean);
    return {
      ...messageText(about, withText),
      ...ofFeature,
      tag: chat.id,
      data: message.id,
      source: message.author.address,
    };
  }
  const {
    network: { id, name },
    request,
  } = about;
  const body = request
    ? t('approval.asks', { count: request.count, name: nameOf(request.applicant) })
    : t('approval.youAreIn');
  return { title: name || 'Parley', body, tag: id, data: request?.applicant.address ?? id, source: id };
}

/**
 * Names the sender, and includes the text only if the user wants previews. A disappearing message's text is omitted,
 * since a closed client could not retract it. The body is one line, since a second could spoof another sender.
 */
function messageText({ chat, message }: PushNotification, withText: boolean): { title: string; body: string } {
  const { content, disappears } = message;
  const [title, author] = [titleOf(chat), nameOf(message.author)];
  if (content.type === 'member') return { title, body: t('me.added', { author }) };
  const isShown = content.type === 'deleted' || (withText && !disappears && content.type !== 'closed');
  const characters = isShown ? [...clean(line(content, author, false))] : [];
  if (characters.length > MAX_CHARACTERS) characters.splice(MAX_CHARACTERS, Infinity, '…');
  const text = characters.join('') || t('notifications.body');
  return { title, body: chat.peer ? text : `${author}: ${text}` };
}
