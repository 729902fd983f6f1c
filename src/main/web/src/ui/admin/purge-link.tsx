import type { JSX } from 'preact';
import type { MessageId } from '../../model';
import { Sheet } from '../components/sheet';
import { showInChat } from '../files/show-in-chat';
import { ConfirmPurge } from '../network/moderation-sheets';
import { chatText, t } from '../operator/texts';
import { ErrorMessage } from '../shared/action';
import { useParley } from '../shared/context';
import { openChat } from '../shared/open-chat';
import { replace, route } from '../shared/route';
import { useLoad } from '../shared/use-load';

const close = (): void => replace({ at: 'operator' });

/** Asks whether to purge the message that the link of a report names. */
export function PurgeLink(): JSX.Element | null {
  const isAdmin = useParley().network.value?.role === 'admin';
  const at = route.value;
  if (at.at !== 'operator' || !at.purge) return null;
  if (!isAdmin) return <Sheet title={chatText('report.link')} text={t('reported.adminsOnly')} onClose={close} />;
  return <ReportedMessage key={at.purge} id={at.purge} />;
}

/** Opens the message itself if the admin can read it, since the reporter can write anything beside the link. */
function ReportedMessage({ id }: { id: MessageId }): JSX.Element {
  const parley = useParley();
  const { value: isUnreadable, problem } = useLoad(async () => {
    const chat = await (await parley.admin()).chatOf(id);
    if (!chat) return true;
    replace({ at: 'chat', chat });
    await openChat(parley, chat);
    showInChat(parley.opened.peek()!, id);
    return false;
  }, []);
  if (!isUnreadable) return <ErrorMessage of={problem} />;
  return (
    <ConfirmPurge
      what={{ messages: [id] }}
      title={chatText('report.link')}
      text={t('reported.unreadable')}
      onClose={close}
    />
  );
}
