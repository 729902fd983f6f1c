import { useRef, useState } from 'preact/hooks';
import type { ChatId } from '../../../model';

/** The swipe distance that opens or closes a row's actions. */
const THRESHOLD_PX = 40;

interface Swipe {
  /** The chat whose row shows its actions. */
  readonly chat: ChatId | undefined;
  readonly move: (item: HTMLElement, distance: number) => void;
  readonly release: (item: HTMLElement, distance: number) => void;
  readonly close: () => void;
}

const widthOfActions = (item: HTMLElement): number =>
  item.querySelector<HTMLElement>('.swipe-actions')?.offsetWidth ?? Infinity;

/** Lets a finger push one row aside, to reveal the actions behind it. */
export function useSwipe(): Swipe {
  const [chat, setChat] = useState<ChatId>();
  /** The swiped row. `rest` is its offset before the gesture began. */
  const swiped = useRef<{ item: HTMLElement; rest: number }>(undefined);
  const push = (item: HTMLElement, pixels: number, isHeld: boolean): void => {
    item.style.setProperty('--pushed', `${pixels}px`);
    item.toggleAttribute('data-held', isHeld);
  };
  const close = (): void => {
    if (swiped.current) push(swiped.current.item, 0, false);
    swiped.current = undefined;
    setChat(undefined);
  };
  const move = (item: HTMLElement, distance: number): void => {
    if (swiped.current?.item !== item) {
      close();
      swiped.current = { item, rest: 0 };
      setChat(item.dataset['chat']);
    }
    push(item, Math.max(0, Math.min(swiped.current.rest - distance, widthOfActions(item))), true);
  };
  const release = (item: HTMLElement, distance: number): void => {
    if (swiped.current?.item !== item) return;
    const opens = swiped.current.rest > 0 ? distance < THRESHOLD_PX : distance < -THRESHOLD_PX;
    const width = widthOfActions(item);
    if (!opens || width === Infinity) return close();
    push(item, (swiped.current.rest = width), false);
  };
  // The row may have left the list while it was open.
  return { chat: swiped.current?.item.isConnected ? chat : undefined, move, release, close };
}
