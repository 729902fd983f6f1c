import type { JSX } from 'preact';
import type { Chat, Message } from '../../../../model';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { Confirm } from '../../../components/confirm';
import { useClickGuard } from '../../../shared/click-guard';
import { useParley } from '../../../shared/context';
import { nameOf } from '../../../shared/person';
import { t } from '../../../shared/texts';
import { Preview } from '../../../widgets/messages/quote';

interface Props {
  chat: Chat;
  message: Message;
  onClose: () => void;
}

/** Asks before a message is deleted: for everybody if the user may do that, and otherwise for the user alone. */
export function DeleteMessage(props: Props): JSX.Element {
  const { chat, message, onClose } = props;
  const parley = useParley();
  const { id, author, own } = message;
  const purges = !own && parley.network.value?.role === 'admin' && !chat.conversation.value.peer;
  const preview = <Preview chat={chat} message={message} />;
  if (!purges && !chat.can(message).delete) {
    return (
      <Confirm
        title={t('deleteMessage.forMe.title')}
        text={t('deleteMessage.forMe.text')}
        action={t('deleteMessage.forMe')}
        danger
        onConfirm={() => chat.deleteForMe(id)}
        onClose={onClose}
      >
        {preview}
      </Confirm>
    );
  }
  const reachesServer = purges || author.address === parley.me.value?.address;
  return (
    <Confirm
      title={t('deleteMessage.title')}
      text={t(reachesServer ? 'deleteMessage.server' : 'deleteMessage.serverCopy')}
      action={t('deleteMessage.action')}
      alternative={!own && <DeleteForMe {...props} />}
      danger
      onConfirm={async () => (purges ? (await parley.admin()).purge({ messages: [id] }) : chat.delete([id]))}
      onClose={onClose}
    >
      {preview}
      {!reachesServer && chat.conversation.value.history && <p class="centered">{t('deleteMessage.history')}</p>}
      {!own && <p class="centered">{t('deleteMessage.asAdmin', { name: nameOf(author) })}</p>}
    </Confirm>
  );
}

function DeleteForMe({ chat, message, onClose }: Props): JSX.Element {
  const { busy, problem, run } = useAction();
  const clickable = useClickGuard();
  return (
    <>
      <ErrorMessage of={problem} />
      <Button
        look="soft"
        disabled={busy || !clickable}
        onClick={() => void run(() => chat.deleteForMe(message.id).then(onClose))}
      >
        {t('deleteMessage.forMe')}
      </Button>
    </>
  );
}
