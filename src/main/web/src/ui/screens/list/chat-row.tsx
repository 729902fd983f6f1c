import type { JSX, TargetedMouseEvent } from 'preact';
import type { Address, Conversation } from '../../../model';
import { UI_FEATURES } from '../../../registry/ui';
import { Badge } from '../../components/badge';
import { Icon } from '../../components/icon';
import { useParley } from '../../shared/context';
import { line } from '../../shared/descriptions';
import { nameOf, shortNameOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { brief } from '../../shared/time';
import { draftFiles, inChat } from '../../widgets/files/draft-files';
import { iconOf } from '../../widgets/files/file-icon';
import { Ticks } from '../../widgets/messages/ticks';
import { Typing } from '../../widgets/messages/typing';
import { ChatFlag, TitleOf } from '../../widgets/people/person';
import { archiveAction, muteAction } from '../chat/chat-actions';

/** The length to which a preview is truncated. No row can show more, and the rest would slow down layout. */
const PREVIEW_LENGTH = 160;
const MAX_COUNT = 99;

interface Props {
  chat: Conversation;
  isOpen: boolean;
  isSwiped: boolean;
}

/** A chat in the list. `ChatList` handles its buttons. */
export function ChatRow({ chat, isOpen, isSwiped }: Props): JSX.Element {
  const parley = useParley();
  const me = parley.me.peek()?.address;
  const attached = inChat(draftFiles.value, chat.id).length;
  const delivery =
    chat.draft || attached > 0 || chat.reaction || chat.last?.content.type === 'deleted'
      ? undefined
      : chat.last?.delivery;
  return (
    <li class="chat-item" data-chat={chat.id} data-sideways={isSwiped || undefined}>
      <button type="button" class="chat-row" aria-current={isOpen || undefined}>
        <ChatFlag chat={chat} />
        <span class="chat-row-title">
          <TitleOf chat={chat} />
          {chat.muted && <Icon name="mute" inline label={t('mute.muted')} />}
          <span class={`chat-row-time ${delivery?.state ?? ''}`}>
            {delivery && <Ticks delivery={delivery} />}
            {brief(chat.time)}
          </span>
        </span>
        <span class="chat-row-preview">
          {UI_FEATURES.map(one => one.listPreview?.(parley, chat)).find(Boolean) ?? preview(chat, me, attached)}
          {chat.mentioned && (
            <Badge look="mentioned" label={t('mention.unread')}>
              <Icon name="at" />
            </Badge>
          )}
          {chat.unread > 0 && unreadBadge(chat)}
          {chat.unread === 0 && chat.markedUnread && (
            <Badge look={chat.muted ? 'muted' : 'unread'}>{t('list.markedUnread')}</Badge>
          )}
          {chat.pinned && <Icon name="pin" inline label={t('list.pinned')} />}
        </span>
      </button>
      <button type="button" class="chat-more" aria-label={t('list.more')} aria-haspopup="true">
        <Icon name="dots" />
      </button>
      {isSwiped && <SwipeActions chat={chat} />}
    </li>
  );
}

/** Renders a chat's last message. Author and text are separate boxes, so that each has its own text direction. */
function preview(chat: Conversation, me: Address | undefined, attached: number): JSX.Element {
  const { draft, last, kind, peer, typing, newAccount, returning, reaction } = chat;
  if (typing) {
    return (
      <span class="preview-text preview-typing">
        <Typing people={typing} short={kind === 'dialog'} />
      </span>
    );
  }
  if (draft || attached > 0) {
    return (
      <>
        <span class="preview-author alarm">{t('list.draft')}</span>
        {attached > 0 && <Icon name="attach" inline />}
        {userText(draft || t('files.document', { count: attached }))}
      </>
    );
  }
  const replaced = newAccount?.now && peer?.replaced ? peer : undefined;
  const notice = replaced
    ? t('they.newAccount', { author: nameOf(replaced) })
    : chat.restart && !chat.superseded
      ? t('restart.follow')
      : returning && t('list.returning', { name: nameOf(returning) });
  if (notice) {
    return (
      <>
        <Icon name="buoy" inline />
        <span class="preview-text">{notice}</span>
      </>
    );
  }
  if (reaction)
    return (
      <span class="preview-text">{t('list.reaction', { name: nameOf(reaction.author), emoji: reaction.emoji })}</span>
    );
  if (!last) return <NoMessages />;
  const { author, own, content } = last;
  const text = line(content, nameOf(author), own, me);
  if (content.type === 'deleted') {
    return (
      <>
        <Icon name="ban" inline />
        <span class="preview-text deleted">{text}</span>
      </>
    );
  }
  if (content.type !== 'text') return <span class="preview-text">{text}</span>;
  return (
    <>
      {(own || kind === 'group') && !peer?.isMe && (
        <span class="preview-author">
          <bdi class="truncated">{own ? t('message.you') : shortNameOf(author)}</bdi>:
        </span>
      )}
      {content.forwarded && <Icon name="forward" inline label={t('message.forwarded')} />}
      {content.files && <Icon name={iconOf(content.files)} inline />}
      {userText(text)}
    </>
  );
}

function NoMessages(): JSX.Element {
  return <span class="preview-text">{useParley().isLoadingChats.value ? '…' : t('list.noMessages')}</span>;
}

const userText = (text: string): JSX.Element => <bdi class="preview-text">{text.slice(0, PREVIEW_LENGTH)}</bdi>;

function unreadBadge({ unread, unreadCapped, muted }: Conversation): JSX.Element {
  const count = Math.min(unread, MAX_COUNT);
  const hasMore = unreadCapped || unread > count;
  return (
    <Badge look={muted ? 'muted' : 'unread'} label={t(hasMore ? 'list.unreadMore' : 'list.unread', { count })}>
      {hasMore ? `${count}+` : count}
    </Badge>
  );
}

function SwipeActions({ chat }: { chat: Conversation }): JSX.Element {
  const parley = useParley();
  const middle = { x: innerWidth / 2, y: innerHeight / 2 };
  // Moves the focus to the row, since its swipe actions are removed when one is pressed.
  const focusRow = ({ currentTarget }: TargetedMouseEvent<HTMLElement>): void =>
    currentTarget.closest('li')!.querySelector('button')!.focus({ preventScroll: true });
  return (
    <span class="swipe-actions" onClickCapture={focusRow}>
      {[muteAction(parley, chat, middle), archiveAction(parley, chat)].map(({ icon, label, select }) => (
        <button type="button" onClick={select}>
          <Icon name={icon} />
          <span class="truncated">{label}</span>
        </button>
      ))}
    </span>
  );
}
