import type { JSX } from 'preact';
import type { Chat, Message, Problem } from '../../../../model';
import { Button } from '../../../components/button';
import { Icon } from '../../../components/icon';
import { describeProblem } from '../../../shared/descriptions';
import { focusLog } from '../../../shared/focus';
import { isSingleChat } from '../../../shared/single-chat';
import { t } from '../../../shared/texts';
import { FreeSpaceLink } from '../../../widgets/club/free-space';
import { discard } from '../../../widgets/files/cancel-upload';

interface Props {
  chat: Chat;
  message: Message;
  problem: Problem;
}

/** Shows why the user's message was not sent, with buttons to retry or delete it. */
export function SendFailure({ chat, message, problem }: Props): JSX.Element {
  const change = message.delivery?.state === 'failed' && message.delivery.change;
  const retry = (): void => {
    focusLog();
    void chat.retry(message.id);
  };
  return (
    <div class="message-note">
      <p class="alarm" role="alert">
        <Icon name="alert" inline /> {t(change ? `notSent.${change}` : 'delivery.failed')} {describeProblem(problem)}
      </p>
      {problem.code === 'quota_exceeded' && !isSingleChat && <FreeSpaceLink />}{' '}
      {problem.code !== 'file_lost' && (
        <Button look="link" onClick={retry}>
          {t('retry')}
        </Button>
      )}{' '}
      <Button look="link" onClick={() => void discard(chat, message)}>
        {t(change ? 'cancel' : 'delete')}
      </Button>
    </div>
  );
}
