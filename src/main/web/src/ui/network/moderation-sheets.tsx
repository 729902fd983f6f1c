import type { JSX } from 'preact';
import type { Chat, Conversation, Message } from '../../model';
import type { Purge } from '../../network';
import { Preview } from '../chat/quote';
import { Confirm } from '../components/confirm';
import type { SheetProps } from '../components/sheet';
import { showToast } from '../components/toast';
import { useParley } from '../shared/context';
import { titleOf } from '../shared/person';
import { t } from '../shared/texts';

interface Props {
  onClose: () => void;
}

export function ReportMessage({ chat, message, onClose }: Props & { chat: Chat; message: Message }): JSX.Element {
  const report = async (): Promise<void> => {
    await chat.report(message.id);
    showToast(t('report.done'));
  };
  return (
    <Confirm
      title={t('report.title')}
      text={t('report.text')}
      action={t('report.open')}
      onConfirm={report}
      onClose={onClose}
    >
      <Preview chat={chat} message={message} />
    </Confirm>
  );
}

export function ConfirmPurge({ what, ...sheet }: SheetProps & { what: Purge }): JSX.Element {
  const parley = useParley();
  const purge = async (): Promise<void> => {
    await (await parley.admin()).purge(what);
    showToast(t('purge.done'));
  };
  return <Confirm {...sheet} action={t('delete')} danger onConfirm={purge} />;
}

export function PurgeChat({ chat, onClose }: Props & { chat: Conversation }): JSX.Element {
  const title = t('purge.chat', { title: titleOf(chat) });
  return <ConfirmPurge what={{ chats: [chat.id] }} title={title} text={t('purge.chat.text')} onClose={onClose} />;
}
