import type { JSX } from 'preact';
import type { Chat, Message, Problem } from '../../model';
import { t } from '../shared/texts';
import { describeProblem } from '../shared/descriptions';

/** Shows why the user's message was not sent, with buttons to retry or delete it. */
export function SendFailure({
  chat,
  message,
  problem,
}: {
  chat: Chat;
  message: Message;
  problem: Problem;
}): JSX.Element {
  const plain =
    (problem.code === 'no_key' || problem.code === 'too_many') &&
    chat.conversation.value.encryption.state !== 'encrypted';
  return (
    <span class="failed">
      <span class="alarm">
        {t('delivery.failed')} {describeProblem(problem)}
      </span>{' '}
      {problem.code === 'no_key' && `${t('sendLater')} `}
      <button type="button" class="link" onClick={() => void chat.retry(message.id, plain)}>
        {t(plain ? 'sendPlain' : 'retry')}
      </button>
      {' · '}
      <button type="button" class="link" onClick={() => void chat.discard(message.id)}>
        {t('delete')}
      </button>
    </span>
  );
}
