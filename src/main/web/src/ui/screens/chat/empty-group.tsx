import type { JSX } from 'preact';
import type { Chat } from '../../../model';
import { Button } from '../../components/button';
import { lazy } from '../../components/lazy';
import { present } from '../../components/modal';
import { useParley } from '../../shared/context';
import { isAloneInClub, isOutside } from '../../shared/membership';
import { offers } from '../../shared/offers';
import { t } from '../../shared/texts';

const AddPeople = lazy(async () => (await import('./details/add-people')).AddPeople);
const GroupInviteSheet = lazy(async () => (await import('../../widgets/invitations/invite-sheets')).GroupInviteSheet);

/** Offers ways to invite people to a group whose only member is its admin. */
export function EmptyGroup({ chat }: { chat: Chat }): JSX.Element | null {
  const parley = useParley();
  const conversation = chat.conversation.value;
  if (conversation.role !== 'admin' || chat.members.value.length !== 1 || isOutside(parley)) return null;
  const invite = (): void => present(close => <GroupInviteSheet conversation={conversation} onClose={close} />);
  const add = (): void => present(close => <AddPeople chat={chat} onClose={close} />);
  return (
    <div class="empty-group stack centered">
      <small>{t('log.alone')}</small>
      <div class="button-pair">
        {offers('invitations') && (
          <Button look="soft" icon="link" onClick={invite}>
            {t(conversation.listed ? 'network.invite' : 'link.invite')}
          </Button>
        )}
        {!isAloneInClub(parley) && (
          <Button look="soft" icon="addPerson" onClick={add}>
            {t('member.add')}
          </Button>
        )}
      </div>
    </div>
  );
}
