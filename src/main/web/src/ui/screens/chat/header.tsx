import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Chat, Conversation } from '../../../model';
import { UI_FEATURES } from '../../../registry/ui';
import { IconButton } from '../../components/button';
import { Icon } from '../../components/icon';
import { openMenu } from '../../components/menu';
import { useParley } from '../../shared/context';
import { focusComposer } from '../../shared/focus';
import { describeOutside, titleOf } from '../../shared/person';
import { back, go, route } from '../../shared/route';
import { isSingleChat } from '../../shared/single-chat';
import { t } from '../../shared/texts';
import { exactDuration } from '../../shared/units';
import { useConnectionTrouble } from '../../shared/use-connection';
import { columns, hasMouse } from '../../shared/viewport';
import { isUnaccepted } from '../../widgets/messages/read-only';
import { blockAction } from '../../widgets/people/block-action';
import { AdminBadge, ChatFlag, TitleOf } from '../../widgets/people/person';
import { BackButton } from './back-button';
import { archiveAction, deleteAction, muteAction, pinAction } from './chat-actions';
import { searchedChat } from './search-state';

export function Header({ chat, isSearching }: { chat: Chat; isSearching: boolean }): JSX.Element {
  const parley = useParley();
  const conversation = chat.conversation.value;
  const heading = useRef<HTMLHeadingElement>(null);
  const hasDetails = route.value.at === 'details';
  useEffect(() => {
    if (!hasMouse && !document.activeElement?.closest('.message')) heading.current!.focus();
  }, []);
  useEffect(() => {
    if (hasDetails || isSearching || document.activeElement !== document.body) return;
    // Restore the focus after the details or the search have closed.
    if (hasMouse) focusComposer();
    if (document.activeElement === document.body) heading.current!.focus();
  }, [hasDetails, isSearching]);

  const actions = UI_FEATURES.flatMap(one => one.headerActions?.({ parley, chat }) ?? []);
  // On a phone, the search moves to the menu to leave room for the title.
  const isCrowded = columns.value === 1 && actions.length > 0 && !isSearching;
  const toggleSearch = (): void => void (searchedChat.value = isSearching ? null : chat.id);
  const showDetails = (): void => go({ at: 'details', chat: chat.id });
  const showMenu = (anchor: Element): void => {
    const isListed = !isUnaccepted(parley, chat.id);
    openMenu({
      title: titleOf(conversation),
      anchor,
      items: [
        { icon: 'info', label: t('details.title'), select: showDetails },
        isCrowded && { icon: 'search', label: t('search.inChat'), select: toggleSearch },
        isListed && muteAction(parley, conversation, anchor),
        isListed && !isSingleChat && pinAction(parley, conversation),
        isListed && !isSingleChat && archiveAction(parley, conversation),
        conversation.peer !== undefined && !conversation.peer.isMe && blockAction(parley, conversation.peer),
        !isSingleChat && deleteAction(parley, conversation),
      ],
    });
  };
  return (
    <header class={isCrowded ? 'bar chat-header crowded' : 'bar chat-header'}>
      {columns.value === 1 && !isSingleChat && <BackButton />}
      <div class="chat-identity">
        <ChatFlag chat={conversation} size={38} />
        <div>
          <h1 ref={heading} tabIndex={-1}>
            <button type="button" class="truncated" title={t('details.title')} onClick={showDetails}>
              <TitleOf chat={conversation} />
            </button>
            {conversation.muted && <Icon name="mute" inline label={t('mute.muted')} />}
          </h1>
          <SecondLine conversation={conversation} members={chat.members.value.length} />
        </div>
      </div>
      {(columns.value > 1 || isCrowded) &&
        actions.map(({ icon, label, select }) => <IconButton icon={icon} label={label} onClick={select} />)}
      {!isCrowded && (
        <IconButton
          icon="search"
          label={t('search.inChat')}
          look={isSearching ? 'soft' : undefined}
          aria-expanded={isSearching}
          onClick={toggleSearch}
        />
      )}
      {columns.value === 3 && (
        <IconButton
          icon="pane"
          label={t('details.title')}
          look={hasDetails ? 'soft' : undefined}
          aria-expanded={hasDetails}
          onClick={hasDetails ? back : showDetails}
        />
      )}
      <IconButton
        icon="more"
        label={t('list.more')}
        aria-haspopup="dialog"
        onClick={event => showMenu(event.currentTarget)}
      />
    </header>
  );
}

function SecondLine({ conversation, members }: { conversation: Conversation; members: number }): JSX.Element {
  const { encryption, peer, timer } = conversation;
  const isUpdating = useConnectionTrouble() === 'updating' && columns.value === 1;
  const leftOut = encryption.state === 'encrypted' ? encryption.without.length : 0;
  const isBrief = columns.value === 1 || !peer;
  const counts = !isUpdating && members > 0;
  return (
    <p class="second-line quiet">
      {peer && !peer.isMe && <AdminBadge person={peer} />}
      {peer?.outside && !peer.replaced && <span>{describeOutside(peer)}</span>}
      {counts && leftOut > 0 && <span class="warn">{t('header.leftOut', { count: leftOut })}</span>}
      {counts && leftOut === 0 && <span>{t('member.count', { count: members })}</span>}
      {timer > 0 && !isUpdating && (
        <span>
          <Icon name="timer" inline label={isBrief ? t('timer') : undefined} />{' '}
          {isBrief ? exactDuration(timer) : t('timer.header', { time: exactDuration(timer) })}
        </span>
      )}
      <span role="status">{isUpdating && t('strip.updating')}</span>
    </p>
  );
}
