/** The actions in a chat's details: tiles at the top and rows at the end, without duplicates. */
import type { JSX } from 'preact';
import type { Chat, Conversation, Parley } from '../../../../model';
import { Confirm } from '../../../components/confirm';
import { Icon, type IconName } from '../../../components/icon';
import { type MenuItem, openMenu } from '../../../components/menu';
import { present } from '../../../components/modal';
import { Card, Row } from '../../../components/row';
import { useParley } from '../../../shared/context';
import { isAloneInClub } from '../../../shared/membership';
import { offersMemberChanges } from '../../../shared/offers';
import { titleOf } from '../../../shared/person';
import { isSingleChat } from '../../../shared/single-chat';
import { t } from '../../../shared/texts';
import { AddBotRow } from '../../../widgets/invitations/add-bot';
import { isUnaccepted } from '../../../widgets/messages/read-only';
import { blockAction } from '../../../widgets/people/block-action';
import { archiveAction, deleteAction, muteAction, pinAction } from '../chat-actions';
import { RestartRow } from '../housekeeping';
import { moderateChat } from '../moderation';
import { searchIn } from '../search-state';
import { AddPeople } from './add-people';
import { ExportChat } from './export-chat';

interface TileProps {
  icon: IconName;
  label: string;
  onClick: (tile: Element) => void;
}

function Tile({ icon, label, onClick }: TileProps): JSX.Element {
  return (
    <button type="button" onClick={event => onClick(event.currentTarget)}>
      <Icon name={icon} />
      {label}
    </button>
  );
}

export function Tiles({ chat }: { chat: Chat }): JSX.Element {
  const parley = useParley();
  const conversation = chat.conversation.value;
  const { muted, role } = conversation;
  const add = (): void => present(close => <AddPeople chat={chat} onClose={close} />);
  const more = (anchor: Element): void =>
    openMenu({ title: titleOf(conversation), anchor, items: moreActions(parley, conversation) });
  return (
    <div class="details-tiles">
      {role === 'admin' && offersMemberChanges(chat) && !isAloneInClub(parley) && (
        <Tile icon="addPerson" label={t('details.add')} onClick={add} />
      )}
      <Tile
        icon={muted ? 'bell' : 'mute'}
        label={t(muted ? 'mute.end' : 'details.mute')}
        onClick={tile => muteAction(parley, conversation, tile).select()}
      />
      <Tile icon="search" label={t('search')} onClick={() => searchIn(chat.id)} />
      {!isSingleChat && <Tile icon="dots" label={t('details.more')} onClick={more} />}
    </div>
  );
}

export function ActionRows({ chat }: { chat: Chat }): JSX.Element {
  const parley = useParley();
  const { peer, role } = chat.conversation.value;
  const showExport = (): void => present(close => <ExportChat chat={chat.conversation.value} onClose={close} />);
  const changesMembers = offersMemberChanges(chat);
  const last = peer ? !peer.isMe && blockAction(parley, peer) : role && changesMembers && leaveAction(parley, chat);
  return (
    <>
      <Card label={t('advanced')}>
        <AddBotRow conversation={chat.conversation.value} />
        <Row icon="download" label={t('export')} onClick={showExport} />
        {changesMembers && <RestartRow chat={chat} />}
      </Card>
      {last && (
        <Card>
          <Row icon={last.icon} label={last.label} danger={last.danger} onClick={last.select} />
        </Card>
      )}
    </>
  );
}

function moreActions(parley: Parley, conversation: Conversation): MenuItem[] {
  return [
    ...(isUnaccepted(parley, conversation.id)
      ? []
      : [pinAction(parley, conversation), archiveAction(parley, conversation)]),
    deleteAction(parley, conversation),
    ...moderateChat(parley, conversation),
  ];
}

function leaveAction({ groups }: Parley, chat: Chat): MenuItem {
  const conversation = chat.conversation.value;
  const label = t('details.leaveGroup');
  const ask = (): void => {
    const members = chat.members.value;
    const admins = members.filter(member => member.role === 'admin');
    const leavesNoAdmin = conversation.role === 'admin' && admins.length === 1 && members.length > 1;
    present(close => (
      <Confirm
        title={t('details.leave.title', { title: conversation.title })}
        text={t(
          conversation.listed
            ? 'details.leave.listed'
            : leavesNoAdmin
              ? 'details.leave.lastAdmin'
              : 'details.leave.text',
        )}
        action={label}
        danger
        onConfirm={() => groups.leave(chat.id)}
        onClose={close}
      />
    ));
  };
  return { icon: 'leave', label, danger: true, select: ask };
}
