/** What the user can do with a message. */
import type { Signal } from '@preact/signals';
import type { Chat, Message, MessageId, Parley } from '../../model';
import { type Anchor, type MenuItem, openMenu } from '../components/menu';
import { present } from '../components/modal';
import { fileActions } from '../files/file-actions';
import { isOutside } from '../network/membership';
import { moderateMessage } from '../network/moderation';
import { copyText } from '../shared/clipboard';
import { describeDelivery } from '../shared/descriptions';
import { focusComposer } from '../shared/focus';
import { lazy } from '../shared/lazy';
import { Name } from '../shared/person';
import { t } from '../shared/texts';
import { textToCopy } from '../text/plain-text';
import { QuoteOf } from './quote';
import { whyReadOnly } from './read-only';
import { replyTarget } from './reply-target';
import { isRequest } from './request-bar';
import { discard } from './send-failure';

const MessageInfo = lazy(async () => (await import('./message-info')).MessageInfo);

/** What all rows of a log share. */
export interface MessageContext {
  readonly parley: Parley;
  readonly chat: Chat;
  /** The messages that had the mouse and the focus last. Only they render their tools. */
  readonly hovered: Signal<MessageId>;
  readonly focused: Signal<MessageId>;
}

export const canReply = ({ parley, chat }: Pick<MessageContext, 'parley' | 'chat'>): boolean =>
  !whyReadOnly(chat.conversation.value) && !isRequest(parley, chat.id) && !isOutside(parley);

export function reply({ chat }: Pick<MessageContext, 'chat'>, message: Message): void {
  replyTarget.value = { chat: chat.id, message };
  focusComposer();
}

export function actionsOf(context: MessageContext, message: Message): MenuItem[] {
  const { parley, chat } = context;
  const { content, delivery } = message;
  if (content.type !== 'text') return [];
  const shortcut = (key: string) => (parley.settings.value.singleKeys ? key : undefined);
  const items: (MenuItem | false | undefined)[] = [
    canReply(context) && {
      icon: 'reply',
      label: t('message.reply'),
      key: shortcut('R'),
      select: () => reply(context, message),
    },
    content.text !== '' && {
      icon: 'copy',
      label: t('message.copy'),
      key: shortcut('C'),
      select: () => void copyText(textToCopy(content)),
    },
    ...fileActions(chat, message),
    {
      icon: 'info',
      label: t('message.info'),
      value: delivery && describeDelivery(delivery, chat.conversation.value.kind !== 'dialog'),
      key: shortcut('I'),
      select: () => present(close => <MessageInfo chat={chat} message={message} onClose={close} />),
    },
    ...moderateMessage(parley, chat.conversation.value, message),
    delivery?.state === 'failed' && {
      icon: 'trash',
      label: t('delete'),
      danger: true,
      select: () => discard(chat, message),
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
  openMenu({
    title: t('message.menu'),
    preview: <QuoteOf message={message} heading={message.own ? t('message.you') : <Name person={message.author} />} />,
    items: actionsOf(context, message),
    anchor,
    onClose: mark(document.getElementById(message.id)!, 'menu'),
  });
}
