/** Menu items that report a message to the admins of a private network, or purge it or its chat. */
import type { Conversation, Message, Parley } from '../../model';
import type { MenuItem } from '../components/menu';
import { present } from '../components/modal';
import { lazy } from '../shared/lazy';
import { t } from '../shared/texts';

const ReportMessage = lazy(async () => (await import('./moderation-sheets')).ReportMessage);
const PurgeMessage = lazy(async () => (await import('./moderation-sheets')).PurgeMessage);
const PurgeChat = lazy(async () => (await import('./moderation-sheets')).PurgeChat);

const purgeItem = (select: () => void): MenuItem => ({ icon: 'disk', label: t('purge.open'), danger: true, select });

export function moderateMessage({ network }: Parley, chat: Conversation, { id, own, delivery }: Message): MenuItem[] {
  const role = network.peek()?.role;
  if (!role || ['waiting', 'sending', 'failed'].includes(delivery?.state ?? '')) return [];
  if (role === 'admin') return [purgeItem(() => present(close => <PurgeMessage message={id} onClose={close} />))];
  if (own || chat.kind !== 'channel') return [];
  const select = (): void => present(close => <ReportMessage chat={chat.id} message={id} onClose={close} />);
  return [{ icon: 'alert', label: t('report.open'), danger: true, select }];
}

export function moderateChat({ network }: Parley, chat: Conversation): MenuItem[] {
  if (network.value?.role !== 'admin') return [];
  return [purgeItem(() => present(close => <PurgeChat chat={chat} onClose={close} />))];
}
