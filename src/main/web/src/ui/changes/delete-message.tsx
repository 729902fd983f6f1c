import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Chat, Message } from '../../model';
import { Preview } from '../chat/quote';
import { Confirm } from '../components/confirm';
import { filesOf } from '../files/file-state';
import { useParley } from '../shared/context';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';
import { describeServerCopy } from './server-copy';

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
  const parley = useParley();
  const { id, own, author, encrypted } = message;
  const explains = useMemo(() => encrypted && !parley.settings.peek().serverCopyExplained, []);
  const sentences = [t('deleteMessage.text'), describeServerCopy(parley, encrypted)];
  // Only their author can withdraw files.
  if (own && filesOf(message).length > 0) sentences.push(t('deleteMessage.files'));
  const confirm = async (): Promise<void> => {
    await chat.delete([id]);
    if (explains) parley.change({ serverCopyExplained: true });
  };
  return (
    <Confirm
      title={t('deleteMessage.title')}
      text={sentences.join(' ')}
      action={t('deleteMessage.action')}
      danger
      onConfirm={confirm}
      onClose={onClose}
    >
      <Preview chat={chat} message={message} />
      {!own && <p class="centered">{t('deleteMessage.asAdmin', { name: nameOf(author) })}</p>}
      {explains && <small class="inset">{t('serverCopy.readable')}</small>}
    </Confirm>
  );
}
