import type { JSX } from 'preact';
import type { Chat, Message } from '../../model';
import { Preview } from '../chat/quote';
import { Confirm } from '../components/confirm';
import { filesOf } from '../files/file-state';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';

/** Asks before a message is deleted for everybody: the user's own, or as an admin that of somebody else. */
export function DeleteMessage({
  chat,
  message,
  onClose,
}: {
  chat: Chat;
  message: Message;
  onClose: () => void;
}): JSX.Element {
  const { id, own, author } = message;
  const sentences = [t('deleteMessage.text'), t(own ? 'deleteMessage.server' : 'deleteMessage.serverCopy')];
  // Only their author can withdraw files.
  if (own && filesOf(message).length > 0) sentences.push(t('deleteMessage.files'));
  return (
    <Confirm
      title={t('deleteMessage.title')}
      text={sentences.join(' ')}
      action={t('deleteMessage.action')}
      danger
      onConfirm={() => chat.delete([id])}
      onClose={onClose}
    >
      <Preview chat={chat} message={message} />
      {!own && <p class="centered">{t('deleteMessage.asAdmin', { name: nameOf(author) })}</p>}
    </Confirm>
  );
}
