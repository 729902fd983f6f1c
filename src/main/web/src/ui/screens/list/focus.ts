/** Keyboard focus management for the chat list. */
import { useSignalEffect } from '@preact/signals';
import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { focus } from '../../shared/focus';
import { previousRoute, route } from '../../shared/route';
import { view } from './view';

const isFocusLost = (): boolean => document.activeElement === null || document.activeElement === document.body;

/** When the focused row of a list moves, it keeps the focus. When it disappears, its neighbour gets it. */
export function useFocusKeeper(list: RefObject<HTMLElement | null>): void {
  // Capture the rows during rendering, before the DOM changes.
  const items = list.current?.contains(document.activeElement) ? [...list.current.children] : [];
  const index = items.findIndex(item => item.contains(document.activeElement));
  useLayoutEffect(() => {
    if (index < 0 || !isFocusLost()) return;
    const item = [...items.slice(index), ...items.slice(0, index).reverse()].find(one => one.isConnected);
    focus(item?.querySelector('button') ?? list.current?.closest('.list')?.querySelector('h1'));
  });
}

/**
 * When a chat, a page or a folder closes, returns the focus to the button that opened it. The returned function must
 * get all clicks in the pane.
 */
export function useFocusReturn(pane: RefObject<HTMLElement | null>): (click: MouseEvent) => void {
  const opener = useRef<HTMLElement | null>(null);
  const find = (selector: string) => pane.current?.querySelector<HTMLElement>(selector);

  const shown = view.value;
  const shownBefore = useRef(shown);
  useEffect(() => {
    const left = shownBefore.current;
    shownBefore.current = shown;
    if (left === shown || shown === 'search') return;
    // Leaving the search field also closes the keyboard of a phone.
    if (isFocusLost() || left === 'search') focus(find(`[data-folder="${left}"]`) ?? find('h1'));
  }, [shown]);

  useSignalEffect(() => {
    const left = previousRoute();
    if (route.value.at !== 'list' || left.at === 'list') return undefined;
    const frame = requestAnimationFrame(() => {
      if (!isFocusLost()) return;
      const button = opener.current?.isConnected ? opener.current : undefined;
      const row = 'chat' in left ? find(`[data-chat="${left.chat}"] > .chat-row`) : undefined;
      // A search result is a row too, but a chat can have several.
      focus((button?.matches('.search-hit') ? button : row) ?? button ?? find('.chat-row') ?? find('h1'));
    });
    return () => cancelAnimationFrame(frame);
  });

  return ({ target }) => void (opener.current = (target as Element).closest('button'));
}
