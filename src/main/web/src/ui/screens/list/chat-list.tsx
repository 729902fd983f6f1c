import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { Conversation, Parley } from '../../../model';
import { useGestures } from '../../components/gestures';
import { type Anchor, type MenuItem, openMenu } from '../../components/menu';
import { usePaging } from '../../components/use-paging';
import { useParley } from '../../shared/context';
import { titleOf } from '../../shared/person';
import { go, route } from '../../shared/route';
import { isUnaccepted } from '../../widgets/messages/read-only';
import { archiveAction, deleteAction, muteAction, pinAction, readAction } from '../chat/chat-actions';
import { ChatRow } from './chat-row';
import { useFocusKeeper } from './focus';
import { useSwipe } from './use-swipe';

function menuOf(parley: Parley, chat: Conversation, anchor: Anchor): MenuItem[] {
  if (isUnaccepted(parley, chat.id)) return [deleteAction(parley, chat)];
  return [
    pinAction(parley, chat),
    muteAction(parley, chat, anchor),
    readAction(parley, chat),
    archiveAction(parley, chat),
    deleteAction(parley, chat),
  ];
}

/** Rows of chats. The list handles the events of all of them, so that a row renders only when its chat changes. */
export function ChatList({ chats, onOpen }: { chats: readonly Conversation[]; onOpen?: () => void }): JSX.Element {
  const parley = useParley();
  const list = useRef<HTMLUListElement>(null);
  const open = useComputed(() => ('chat' in route.value ? route.value.chat : undefined)).value;
  const [shown, end] = usePaging(chats);
  const swipe = useSwipe();
  useFocusKeeper(list);

  const chatOf = (item: HTMLElement): Conversation | undefined => shown.find(({ id }) => id === item.dataset['chat']);
  const showMenu = (item: HTMLElement, anchor: Anchor): void => {
    const chat = chatOf(item);
    if (!chat) return;
    swipe.close();
    // Focus the row first, so that the menu restores the focus to it.
    if (!item.contains(document.activeElement)) item.querySelector('button')!.focus({ preventScroll: true });
    openMenu({ title: titleOf(chat), showTitle: true, anchor, items: menuOf(parley, chat, anchor) });
  };
  useGestures(list, {
    selector: '.chat-item',
    onMenu: showMenu,
    onSwipe: (item, distance) => {
      const chat = chatOf(item);
      if (chat && !isUnaccepted(parley, chat.id)) swipe.move(item, distance);
    },
    onSwipeEnd: swipe.release,
  });
  const click = ({ target }: MouseEvent): void => {
    const button = (target as Element).closest('button');
    const item = button?.closest<HTMLElement>('.chat-item');
    if (!button || !item) return;
    if (swipe.chat) swipe.close();
    else if (button.matches('.chat-more')) showMenu(item, button);
    else if (button.matches('.chat-row')) {
      go({ at: 'chat', chat: item.dataset['chat']! });
      onOpen?.();
    }
  };
  // Opens the menu on Shift+F10, which not every system turns into a `contextmenu` event.
  const press = (event: KeyboardEvent): void => {
    const item = (event.target as Element).closest<HTMLElement>('.chat-item');
    if (!item || event.key !== 'F10' || !event.shiftKey) return;
    event.preventDefault();
    showMenu(item, item);
  };

  return (
    <>
      <ul ref={list} onClick={click} onKeyDown={press}>
        {shown.map(chat => (
          <ChatRow key={chat.id} chat={chat} isOpen={chat.id === open} isSwiped={chat.id === swipe.chat} />
        ))}
      </ul>
      {end}
    </>
  );
}
