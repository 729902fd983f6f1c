/** Builds the text of a notification, for both tabs and the service worker. */
import { clean } from '../../engine/protocol/names';
import type { PushNotification } from '../../engine/views/push/push-reader';
import { line } from '../shared/descriptions';
import { nameOf, titleOf } from '../shared/person';
import { t } from '../shared/texts';

const MAX_CHARACTERS = 300;

/**
 * Names the sender, and includes the text only if the user wants previews. A disappearing message's text is omitted,
 * since a closed client could not retract it. The body is one line, since a second could spoof another sender.
 */
export function notificationText(
  { chat, message }: PushNotification,
  withText: boolean,
): { title: string; body: string } {
  const { content, disappears } = message;
  const [title, author] = [titleOf(chat), nameOf(message.author)];
  if (content.type === 'member') return { title, body: t('me.added', { author }) };
  const isShown = content.type === 'deleted' || (withText && !disappears && content.type !== 'closed');
  const characters = isShown ? [...clean(line(content, author, false))] : [];
  if (characters.length > MAX_CHARACTERS) characters.splice(MAX_CHARACTERS, Infinity, '…');
  const text = characters.join('') || t('notifications.body');
  return { title, body: chat.peer ? text : `${author}: ${text}` };
}
