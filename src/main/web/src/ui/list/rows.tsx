import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { ChatId, Conversation } from '../../model';
import { Row } from './row';

const STEP = 100;

/** A list of conversations. More rows are rendered when the user scrolls to the end. */
export function Rows({ chats, open }: { chats: readonly Conversation[]; open: ChatId | undefined }): JSX.Element {
  const [limit, setLimit] = useState(STEP);
  const end = useRef<HTMLLIElement>(null);
  const hasMore = chats.length > limit;
  useEffect(() => {
    if (!end.current) return undefined;
    const observer = new IntersectionObserver(([entry]) => entry?.isIntersecting && setLimit(limit + STEP));
    observer.observe(end.current);
    return () => observer.disconnect();
  }, [limit, hasMore]);
  return (
    <ul>
      {chats.slice(0, limit).map(chat => (
        <Row key={chat.id} chat={chat} current={chat.id === open} />
      ))}
      {hasMore && <li ref={end} />}
    </ul>
  );
}
