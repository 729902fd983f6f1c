import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Message } from '../../../model';
import { isWritten } from './entries';
import { visibleRows } from './visible-rows';

/** Picks a visible row as the scroll anchor. Date dividers are skipped, since they move when earlier messages load. */
function anchorIn(scroller: HTMLElement): Element | undefined {
  const rows = visibleRows(scroller);
  return rows.find(row => row.matches('.message')) ?? rows.find(row => row.id);
}

/**
 * Scroll anchoring: keeps the visible messages in place while the window of messages changes. A user at the newest
 * message stays there, and sees new messages rise.
 */
export function useScrollAnchor(
  scroller: RefObject<HTMLElement | null>,
  messages: readonly Message[],
  endsAtNewest: boolean,
): void {
  const drawn = useRef({ messages, endsAtNewest });
  const element = scroller.current;
  const hasChanged = element !== null && drawn.current.messages !== messages;
  const follows = hasChanged && drawn.current.endsAtNewest && element.scrollTop > -2;
  // During rendering, the DOM still has the previous messages.
  const anchor = hasChanged && !follows ? anchorIn(element) : undefined;
  const before = anchor?.getBoundingClientRect().top ?? 0;
  useLayoutEffect(() => {
    if (follows) markArrivals(drawn.current.messages, messages);
    drawn.current = { messages, endsAtNewest };
    const shift = anchor?.isConnected ? anchor.getBoundingClientRect().top - before : 0;
    if (shift !== 0) element!.scrollTop += shift;
  }, [messages, endsAtNewest]);
}

function markArrivals(before: readonly Message[], now: readonly Message[]): void {
  const newest = before.at(-1)?.id;
  const known = now.findLastIndex(({ id }) => id === newest);
  const arrived = now.slice(known + 1);
  // Do not animate if the window has jumped or was just filled. A group shows its notices even before that.
  if (arrived.length > 1 && (known < 0 || !before.some(isWritten))) return;
  for (const { id } of arrived) document.getElementById(id)?.toggleAttribute('data-arrived', true);
}
