/** What a notification says, whether the page or the service worker shows it. */
import { clean } from '../../engine/protocol/names';
import type { PushNotification } from '../../engine/views/push/push-reader';
import { line } from '../shared/descriptions';
import { nameOf, titleOf } from '../shared/person';
import { t } from '../shared/texts';

const MAX_CHARACTERS = 300;

/**
 * Who wrote, and what only if the user wants it. The text of a disappearing message is left out, since a closed page
 * could not take it back. The body is a single line: a second one could pass for the words of somebody else.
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
