import type { JSX } from 'preact';
import type { ChatId, Conversation, MessageId } from '../../model';
import type { Purge } from '../../network';
import { Confirm } from '../components/confirm';
import { showToast } from '../components/toast';
import { useParley } from '../shared/context';
import { titleOf } from '../shared/person';
import { t } from '../shared/texts';

interface Props {
  onClose: () => void;
}

export function ReportMessage({ chat, message, onClose }: Props & { chat: ChatId; message: MessageId }): JSX.Element {
  const { colleagues } = useParley();
  const report = async (): Promise<void> => {
    await colleagues.report(chat, message);
    showToast(t('report.done'));
  };
  return (
    <Confirm
      title={t('report.title')}
      text={t('report.text')}
      action={t('report.open')}
      onConfirm={report}
      onClose={onClose}
    />
  );
}

export function ConfirmPurge({ what, ...sheet }: Props & { what: Purge; title: string; text: string }): JSX.Element {
  const parley = useParley();
  const purge = async (): Promise<void> => {
    await (await parley.admin()).purge(what);
    showToast(t('purge.done'));
  };
  return <Confirm {...sheet} action={t('purge.go')} danger onConfirm={purge} />;
}

/** Confirms the purge of a message. `byLink`: the user has opened a report's link, and does not see the message. */
export function PurgeMessage({
  message,
  byLink,
  onClose,
}: Props & { message: MessageId; byLink?: boolean }): JSX.Element {
  const text = byLink ? `${t('purge.byLink')} ${t('purge.message.text')}` : t('purge.message.text');
  return <ConfirmPurge what={{ messages: [message] }} title={t('purge.message')} text={text} onClose={onClose} />;
}

export function PurgeChat({ chat, onClose }: Props & { chat: Conversation }): JSX.Element {
  const title = t('purge.chat', { title: titleOf(chat) });
  return <ConfirmPurge what={{ chats: [chat.id] }} title={title} text={t('purge.chat.text')} onClose={onClose} />;
}
