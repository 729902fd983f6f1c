/** The menu and actions of a message. */
import type { Signal } from '@preact/signals';
import { linkToMessage } from '../../../../chat-link';
import type { Chat, Message, MessageId, Parley } from '../../../../model';
import { UI_FEATURES } from '../../../../registry/ui';
import { copyText } from '../../../components/clipboard';
import { lazy } from '../../../components/lazy';
import { type Anchor, type MenuItem, openMenu } from '../../../components/menu';
import { present } from '../../../components/modal';
import { describeDelivery } from '../../../shared/descriptions';
import { focusComposer } from '../../../shared/focus';
import { textToCopy } from '../../../shared/plain-text';
import { isSingleChat } from '../../../shared/single-chat';
import { t } from '../../../shared/texts';
import { discard } from '../../../widgets/files/cancel-upload';
import { fileActions } from '../../../widgets/files/file-actions';
import { Preview } from '../../../widgets/messages/quote';
import { canReply } from '../../../widgets/messages/read-only';
import { replyTarget } from '../../../widgets/messages/reply-target';
import { startEditing, stopEditing } from '../composer/editing';
import { moderateMessage } from '../moderation';
import { quickReactions, showReactors } from './reactions';

const MessageInfo = lazy(async () => (await import('./message-info')).MessageInfo);
const Forward = lazy(async () => (await import('./forward')).Forward);
const DeleteMessage = lazy(async () => (await import('./delete-message')).DeleteMessage);

/** The context that all rows of the message log share. */
export interface MessageContext {
  readonly parley: Parley;
  readonly chat: Chat;
  /** The most recently hovered and focused messages. Only they render their toolbars. */
  readonly hovered: Signal<MessageId>;
  readonly focused: Signal<MessageId>;
}

export function reply({ chat }: Pick<MessageContext, 'chat'>, message: Message): void {
  stopEditing(chat);
  replyTarget.value = { chat: chat.id, message };
  focusComposer();
}

/** @param only the index of the one file to forward */
export function forward(chat: Chat, message: Message, only?: number): void {
  present(close => <Forward chat={chat} message={message} only={only} onClose={close} />);
}

export function actionsOf(context: MessageContext, message: Message): MenuItem[] {
  const { parley, chat } = context;
  const { content, delivery } = message;
  const isText = content.type === 'text';
  const can = chat.can(message);
  const hasFailed = delivery?.state === 'failed' && !delivery.change;
  const recordId = chat.recordIdOf(message.id);
  const shortcut = (key: string) => (parley.settings.value.singleKeys ? key : undefined);
  const items: (MenuItem | false | undefined)[] = [
    isText &&
      canReply(context) && {
        icon: 'reply',
        label: t('message.reply'),
        key: shortcut('R'),
        select: () => reply(context, message),
      },
    can.edit &&
      canReply(context) && {
        icon: 'edit',
        label: t('message.edit'),
        key: shortcut('E'),
        select: () => startEditing(chat, message),
      },
    isText &&
      content.text !== '' && {
        icon: 'copy',
        label: t('message.copy'),
        key: shortcut('C'),
        select: () => void copyText(textToCopy(content)),
      },
    isText &&
      !!recordId && {
        icon: 'link',
        label: t('invite.copyShort'),
        select: () => void copyText(linkToMessage(chat.id, recordId), t('invite.copied')),
      },
    can.forward &&
      !isSingleChat && { icon: 'forward', label: t('message.forward'), select: () => forward(chat, message) },
    ...UI_FEATURES.map(feature => feature.messageAction?.(context, message)),
    ...fileActions(chat, message),
    !!message.reactions?.length && {
      icon: 'smile',
      label: t('reaction.list'),
      select: () => showReactors(chat, message),
    },
    {
      icon: 'info',
      label: t('message.info'),
      value: delivery && describeDelivery(delivery),
      key: shortcut('I'),
      select: () => showInfo(chat, message),
    },
    ...moderateMessage(parley, chat, message),
    (can.delete || isText) &&
      !hasFailed && {
        icon: 'trash',
        label: t('message.delete'),
        danger: true,
        select: () => present(close => <DeleteMessage chat={chat} message={message} onClose={close} />),
      },
    hasFailed && {
      icon: 'trash',
      label: t('delete'),
      danger: true,
      select: () => void discard(chat, message),
    },
  ];
  return items.filter(item => !!item);
}

/** Highlights a row whose menu is open, or that the user has jumped to, until the returned function is called. */
export function mark(row: HTMLElement, reason: 'menu' | 'found'): () => void {
  row.setAttribute('data-marked', reason);
  return () => row.removeAttribute('data-marked');
}

export function openMessageMenu(context: MessageContext, message: Message, anchor: Anchor): void {
  open(context, message, anchor, t('message.menu'), actionsOf(context, message));
}

/** Opens only the row of quick reactions. */
export function openReactionMenu(context: MessageContext, message: Message, anchor: Anchor): void {
  open(context, message, anchor, t('reaction.add'), []);
}

function open(context: MessageContext, message: Message, anchor: Anchor, title: string, items: MenuItem[]): void {
  openMenu({
    title,
    preview: <Preview chat={context.chat} message={message} />,
    quick: quickReactions(context, message, anchor),
    items,
    anchor,
    onClose: mark(document.getElementById(message.id)!, 'menu'),
  });
}

export function showInfo(chat: Chat, message: Message): void {
  present(close => <MessageInfo chat={chat} message={message} onClose={close} />);
}
