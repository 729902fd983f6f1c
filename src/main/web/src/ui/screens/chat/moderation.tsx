/** The menu items for moderation in a private network. */
import type { Chat, Conversation, Message, Parley, Person } from '../../../model';
import { lazy } from '../../components/lazy';
import type { MenuItem } from '../../components/menu';
import { present } from '../../components/modal';
import { t } from '../../shared/texts';
import { groupAdminsOf, hasRecipient } from '../../widgets/club/report-recipients';

const ReportMessage = lazy(async () => (await import('../../widgets/club/moderation-sheets')).ReportMessage);
const PurgeChat = lazy(async () => (await import('../../widgets/club/moderation-sheets')).PurgeChat);
const RemovePerson = lazy(async () => (await import('../admin/remove')).RemovePerson);

export function moderateMessage(parley: Parley, chat: Chat, message: Message): MenuItem[] {
  if (!parley.network.peek() || message.own) return [];
  const report: MenuItem = {
    icon: 'alert',
    label: t('report.open'),
    select: () => present(close => <ReportMessage chat={chat} message={message} onClose={close} />),
  };
  const isReportable = message.content.type === 'text' && hasRecipient(groupAdminsOf(chat, message.author));
  return [...(isReportable ? [report] : []), ...moderatePerson(parley, message.author)];
}

function moderatePerson({ network }: Parley, person: Person): MenuItem[] {
  if (network.value?.role !== 'admin' || person.isMe || (person.outside && !person.replaced)) return [];
  const select = (): void => present(close => <RemovePerson person={person} onClose={close} />);
  return [{ icon: 'leave', label: t('remove.fromClub'), danger: true, select }];
}

export function moderateChat(parley: Parley, chat: Conversation): MenuItem[] {
  if (chat.peer) return moderatePerson(parley, chat.peer);
  if (parley.network.value?.role !== 'admin' || chat.purged) return [];
  const select = (): void => present(close => <PurgeChat chat={chat} onClose={close} />);
  return [{ icon: 'trash', label: t('purge.open'), danger: true, select }];
}
