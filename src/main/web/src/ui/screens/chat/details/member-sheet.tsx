import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address, Chat, Member } from '../../../../model';
import { UI_FEATURES } from '../../../../registry/ui';
import { ErrorMessage, useAction } from '../../../components/action';
import { Badge } from '../../../components/badge';
import { PersonFlag } from '../../../components/flag';
import { Card, Row } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { showToast } from '../../../components/toast';
import { useParley } from '../../../shared/context';
import { offersBlocking, offersMemberChanges } from '../../../shared/offers';
import { nameOf } from '../../../shared/person';
import { go } from '../../../shared/route';
import { isSingleChat } from '../../../shared/single-chat';
import { t } from '../../../shared/texts';
import { date } from '../../../shared/time';
import { ConfirmBlock } from '../../../widgets/people/confirm-block';
import { RestartSheet } from '../restart';
import { PersonNotes } from './profile';
import { RemoveMember } from './remove-member';
import { RevertAdmin } from './revert-admin';

interface Props {
  chat: Chat;
  /** The member at the time of opening. Later changes are taken from the chat. */
  opened: Member;
  onClose: () => void;
}

/** Who a member is, and what the user may do. An action that needs a confirmation replaces this sheet. */
export function MemberSheet({ chat, opened, onClose }: Props): JSX.Element {
  const { groups, me, people } = useParley();
  const [next, setNext] = useState<'block' | 'remove' | 'revert' | 'restart' | null>(null);
  const { problem, run } = useAction();
  const current = chat.members.value.find(({ person }) => person.address === opened.person.address);
  const member = current ?? opened;
  const { person, role, can } = member;
  if (next === 'block') return <ConfirmBlock person={person} onClose={onClose} />;
  if (next === 'remove') return <RemoveMember chat={chat} person={person} onClose={onClose} />;
  if (next === 'revert') return <RevertAdmin chat={chat} person={person} onClose={onClose} />;
  if (next === 'restart') return <RestartSheet chat={chat} without={person} onClose={onClose} />;

  const conversation = chat.conversation.value;
  const name = nameOf(person);
  const isAdmin = role === 'admin';
  const isOther = person.address !== me.value?.address;
  const changesMembers = offersMemberChanges(chat);
  const message = async (): Promise<void> => go({ at: 'chat', chat: await people.dialog(person.address) });
  const toggleAdmin = async (): Promise<void> => {
    await groups.setRole(chat.id, person.address, isAdmin ? 'member' : 'admin');
    showToast(t(isAdmin ? 'member.noLongerAdmin' : 'member.nowAdmin', { name }));
  };
  return (
    <Sheet title={name} picture={<PersonFlag person={person} size={64} />} onClose={onClose}>
      <div class="member-about centered">
        <PersonNotes person={person} />
        {UI_FEATURES.map(({ MemberNote }) => MemberNote && <MemberNote chat={chat} person={person} />)}
        <p class="quiet">{current ? origin(member, me.value?.address, conversation.listed) : t('member.gone')}</p>
        {current && isAdmin && <Badge look="tag">{t('member.admin')}</Badge>}
      </div>
      <ErrorMessage of={problem} />
      {isOther && (!isSingleChat || offersBlocking(person)) && (
        <Card>
          {!isSingleChat && <Row icon="chat" label={t('member.message')} onClick={() => void run(message)} />}
          {changesMembers && current?.can.changeRole && (
            <Row
              icon="person"
              label={t(isAdmin ? 'member.removeAdmin' : 'member.makeAdmin')}
              onClick={() => void run(toggleAdmin)}
            />
          )}
          {offersBlocking(person) && (
            <Row
              icon="ban"
              label={t(person.blocked ? 'details.unblock' : 'details.block.action')}
              danger={!person.blocked}
              onClick={() => (person.blocked ? void run(() => people.unblock(person.address)) : setNext('block'))}
            />
          )}
        </Card>
      )}
      {isOther &&
        changesMembers &&
        current &&
        conversation.role === 'admin' &&
        (can.remove || !conversation.listed) && (
          <Card>
            {can.remove ? (
              <Row icon="leave" label={t('member.remove')} danger onClick={() => setNext('remove')} />
            ) : (
              <Row
                icon="group"
                label={t('restart')}
                detail={t('restart.leaveOut', { name })}
                danger
                onClick={() => setNext('restart')}
              />
            )}
            {can.undo && <Row icon="refresh" label={t('revert.open')} danger onClick={() => setNext('revert')} />}
          </Card>
        )}
    </Sheet>
  );
}

function origin({ person, addedBy, since }: Member, me: Address | undefined, isListed = false): string {
  // A hosting application's create has no date.
  if (since === 0) return '';
  const values = { name: nameOf(addedBy), date: date(since) };
  if (addedBy.address === person.address) return t(isListed ? 'member.joined' : 'member.created', values);
  return t(addedBy.address === me ? 'member.addedByYou' : 'member.addedBy', values);
}
