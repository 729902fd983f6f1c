import type { JSX } from 'preact';
import type { Reported } from '../../../report-link';
import { ErrorMessage } from '../../components/action';
import { PersonFlag } from '../../components/flag';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { useParley } from '../../shared/context';
import { openChat } from '../../shared/open-chat';
import { chatText, t } from '../../shared/operator-texts';
import { replace, route } from '../../shared/route';
import { useLoad } from '../../shared/use-load';
import { usePerson } from '../../shared/use-person';
import { showInChat } from '../../widgets/files/show-in-chat';
import { Name } from '../../widgets/people/person';
import { askToRemovePerson } from './remove';

const close = (): void => replace({ at: 'operator' });

/** Follows the link of a report. */
export function PurgeLink(): JSX.Element | null {
  const at = route.value;
  if (at.at !== 'operator' || !at.purge) return null;
  return <ReportedMessage key={at.purge.message} {...at.purge} />;
}

/**
 * Opens the message itself if the user can read it, since the reporter can write anything beside the link. Any other id
 * may be that of a vote or a key grant, so no purge is offered for it.
 */
function ReportedMessage({ message: id, author }: Reported): JSX.Element {
  const parley = useParley();
  const person = usePerson(author);
  const { value: isUnreadable, problem } = useLoad(async () => {
    const chat = await (await parley.admin()).chatOf(id);
    if (!chat) return true;
    replace({ at: 'chat', chat });
    await openChat(parley, chat);
    showInChat(parley.opened.peek()!, id);
    return false;
  }, []);
  if (!isUnreadable) return <ErrorMessage of={problem} />;
  if (parley.network.value?.role !== 'admin')
    return <Sheet title={chatText('report.link')} text={t('reported.adminsOnly')} onClose={close} />;
  return (
    <Sheet title={chatText('report.link')} text={t('reported.unreadable')} onClose={close}>
      {person && !person.isMe && (
        <Card>
          <Row
            picture={<PersonFlag person={person} size={36} />}
            label={<Name person={person} />}
            detail={chatText('remove.fromClub')}
            arrow
            onClick={() => askToRemovePerson(person)}
          />
        </Card>
      )}
    </Sheet>
  );
}
