import { signal } from '@preact/signals';
import type { RefObject } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Chat, Parley } from '../../../../model';
import { useGestures } from '../../../components/gestures';
import { focusComposer, isInSelectedMessage, markUnselected, selectMessage } from '../../../shared/focus';
import { canReply } from '../../../widgets/messages/read-only';
import { openPerson } from '../../../widgets/people/open-person';
import { visibleRows } from '../visible-rows';
import { actionsOf, type MessageContext, openMessageMenu, reply } from './message-actions';
import { showReactors } from './reactions';

/** The swipe distance that triggers a reply, and the maximum distance that the message follows the finger. */
const REPLY_PX = 56;
const FARTHEST_PX = 72;

const rowAt = ({ target }: Event): HTMLElement | null => (target as Element).closest('.message');
const rowOf = (item: HTMLElement): HTMLElement => item.closest('.message') ?? item;

/** Delegated mouse, touch and keyboard handling for all messages. Attach `handlers` to the scroll container. */
export function useMessageInput(
  parley: Parley,
  chat: Chat,
  scroller: RefObject<HTMLElement | null>,
  swipeHint: RefObject<HTMLElement | null>,
) {
  const context = useMemo((): MessageContext => ({ parley, chat, hovered: signal(''), focused: signal('') }), []);
  const messageOf = (row: Element) => chat.messages.peek().find(({ id }) => id === row.id);

  useGestures(scroller, {
    selector: '.message, .reaction',
    onMenu: (item, anchor) => {
      const message = messageOf(rowOf(item));
      if (message && item.matches('.reaction')) showReactors(chat, message);
      else if (message) openMessageMenu(context, message, anchor);
    },
    onSwipe: (item, distance) => {
      if (canReply(context)) pull(rowOf(item), swipeHint.current!, Math.max(0, Math.min(distance, FARTHEST_PX)));
    },
    onSwipeEnd: (item, distance) => {
      const row = rowOf(item);
      row.toggleAttribute('data-released', true);
      row.style.translate = swipeHint.current!.style.opacity = '';
      const message = messageOf(row);
      if (message?.content.type === 'text' && distance >= REPLY_PX && canReply(context)) reply(context, message);
    },
  });

  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey || (event.target as Element).closest('dialog')) return;
    const row = rowAt(event);
    const message = row && messageOf(row);
    if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
      if (!moveFocus(scroller.current!, row, event.key === 'ArrowUp' ? -1 : 1)) return;
    } else if (message && event.key === 'F10' && event.shiftKey) {
      openMessageMenu(context, message, row.querySelector('.bubble')!);
    } else {
      if (!message || !isInSelectedMessage(row)) return;
      const action = actionsOf(context, message).find(({ key }) => key === event.key.toUpperCase());
      if (!action) return;
      action.select();
    }
    event.preventDefault();
  };
  const onFocusIn = (event: Event): void => void (context.focused.value = rowAt(event)?.id ?? '');
  const onPointerDown = (event: Event): void => markUnselected(rowAt(event)?.id);
  const onPointerOver = (event: PointerEvent): void => {
    if (event.pointerType === 'mouse') context.hovered.value = rowAt(event)?.id ?? '';
  };
  const onClick = (event: Event): void => {
    // A screen reader can click on a message without focusing it.
    onFocusIn(event);
    const message =
      (event.target as Element).closest('.message > .flag, .author > .person-name') && messageOf(rowAt(event)!);
    if (message) void openPerson(parley, message.author);
  };
  return { context, handlers: { onKeyDown, onFocusIn, onClick, onPointerDown, onPointerOver } };
}

/** Moves a row with the finger, and reveals the arrow behind it. */
function pull(row: HTMLElement, hint: HTMLElement, distance: number): void {
  const { top, height } = row.getBoundingClientRect();
  row.removeAttribute('data-released');
  row.style.translate = `calc(${distance}px * var(--reading))`;
  hint.style.translate = `0 ${top + height / 2 - hint.parentElement!.getBoundingClientRect().top}px`;
  hint.style.opacity = distance >= REPLY_PX ? '1' : `${distance / REPLY_PX / 2}`;
}

/** Moves the focus from the log to a visible message, then to its neighbours, and from the last one to the composer. */
function moveFocus(scroller: HTMLElement, from: HTMLElement | null, step: 1 | -1): boolean {
  const all = [...scroller.querySelectorAll<HTMLElement>('.message')];
  const next = from ? all[all.indexOf(from) + step] : visibleRows(scroller).findLast(row => row.matches('.message'));
  if (next) selectMessage(next as HTMLElement);
  else if (step > 0) focusComposer();
  return next !== undefined || step > 0;
}
