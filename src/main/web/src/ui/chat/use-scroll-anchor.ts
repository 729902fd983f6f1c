import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Message } from '../../model';

function firstVisible(scroller: HTMLElement): Element | undefined {
  const { top } = scroller.getBoundingClientRect();
  return [...scroller.querySelectorAll('.message')].find(message => message.getBoundingClientRect().bottom > top);
}

/**
 * Scroll anchoring: keeps the visible messages in place while the window of messages changes. A user at the newest
 * message stays there.
 */
export function useScrollAnchor(
  scroller: RefObject<HTMLElement | null>,
  messages: readonly Message[],
  endsAtNewest: boolean,
): void {
  const drawn = useRef({ messages, endsAtNewest });
  const element = scroller.current;
  const follows = drawn.current.endsAtNewest && element !== null && element.scrollTop > -2;
  // During rendering, the DOM still has the previous messages.
  const anchor = element && drawn.current.messages !== messages && !follows ? firstVisible(element) : undefined;
  const before = anchor?.getBoundingClientRect().top;
  useLayoutEffect(() => {
    drawn.current = { messages, endsAtNewest };
    if (!element || !anchor?.isConnected || before === undefined) return;
    element.scrollTop += anchor.getBoundingClientRect().top - before;
  }, [messages, endsAtNewest]);
}
