import type { RefObject } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Chat } from '../../model';

/**
 * Marks visible messages as read while the page is in the foreground, and loads more messages when an end of the window
 * becomes visible.
 */
export function useReading(scroller: RefObject<HTMLElement | null>, chat: Chat): void {
  const messages = chat.messages.value;
  useEffect(() => {
    const root = scroller.current;
    if (!root) return undefined;
    const order = new Map(messages.map((message, index) => [message.id, index]));
    let seen = -1;
    const tell = (): void => {
      const message = messages[seen];
      if (message && document.visibilityState === 'visible') chat.markRead(message.id);
    };
    const observer = new IntersectionObserver(
      entries => {
        const visible = entries.filter(entry => entry.isIntersecting).map(entry => entry.target as HTMLElement);
        if (visible.some(element => 'earlier' in element.dataset)) void chat.showEarlier();
        if (visible.some(element => 'later' in element.dataset)) void chat.showLater();
        const newest = Math.max(...visible.map(element => order.get(element.id) ?? -1), -1);
        if (newest > seen) {
          seen = newest;
          tell();
        }
      },
      { root },
    );
    for (const element of root.querySelectorAll('.message, [data-earlier], [data-later]')) observer.observe(element);
    document.addEventListener('visibilitychange', tell);
    return () => {
      observer.disconnect();
      document.removeEventListener('visibilitychange', tell);
    };
  }, [messages]);
}
