import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';

const STEP = 20;

/** The first items of a long list, and an element to put after them. When it scrolls into view, more items follow. */
export function usePaging<T>(items: readonly T[]): [shown: readonly T[], end: JSX.Element | null] {
  const [limit, setLimit] = useState(STEP);
  if (items.length <= limit) return [items, null];
  return [items.slice(0, limit), <PagingEnd key={limit} onReached={() => setLimit(limit + STEP)} />];
}

export function PagingEnd({ onReached }: { onReached: () => void }): JSX.Element {
  const end = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const observer = new IntersectionObserver(entries => entries.at(-1)!.isIntersecting && onReached());
    observer.observe(end.current!);
    return () => observer.disconnect();
  }, []);
  return <div ref={end} class="paging-end" />;
}
