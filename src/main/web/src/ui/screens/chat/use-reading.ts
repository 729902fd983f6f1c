import { useComputed } from '@preact/signals';
import type { RefObject } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { Chat, Message } from '../../../model';
import { UI_FEATURES } from '../../../registry/ui';
import { openModals } from '../../components/modal';
import { hasAttention, isInFront } from '../../shared/attention';
import { useParley } from '../../shared/context';
import type { Entry } from './entries';
import { RowsOnScreen, rowsOf, visibleRange } from './visible-rows';

/** More messages are loaded when the user is this many rows from an end of the log. */
const AHEAD_ROWS = 5;

/**
 * Loading at one end of a full window drops messages at the other end. Those within this distance of the loading end
 * stay. One line can stand for more unreadable messages than that: then the user has to ask for more.
 */
const KEPT_MESSAGES = 200;

const isOutgoing = ({ delivery }: Message): boolean => ['waiting', 'sending', 'failed'].includes(delivery?.state ?? '');

/** The indexes of the first and the last message of some entries. */
const spanOf = (entries: readonly Entry[]): [first: number, last: number] => [
  Math.min(...entries.map(entry => entry.first)),
  entries.at(-1)?.last ?? -1,
];

/**
 * Marks the messages that the user can see as read, and loads more when an end of the window comes near.
 * `onScroll` gets the topmost visible row.
 */
export function useReading(
  scroller: RefObject<HTMLElement | null>,
  chat: Chat,
  shown: { readonly messages: readonly Message[]; readonly entries: readonly Entry[]; readonly isCovered: boolean },
  onScroll: (top: Entry | undefined) => void,
): void {
  const state = useRef({ shown, readId: '', readTime: 0, isLoading: false }).current;
  state.shown = shown;
  const parley = useParley();
  const isDeferred = useComputed(
    () => !hasAttention.value || openModals.value > 0 || UI_FEATURES.some(one => one.defersReading?.(parley)),
  );
  const onScreen = useMemo(() => new RowsOnScreen(() => look()), []);

  const load = (more: Promise<void>): void => {
    state.isLoading = true;
    void more.finally(() => (state.isLoading = false));
  };
  const look = (hasScrolled = false): void => {
    const { messages, entries, isCovered } = state.shown;
    // If the messages have changed, the upcoming render repeats this check.
    if (!scroller.current || isCovered || messages !== chat.messages.peek()) return;
    const [from, to] = visibleRange(scroller.current);
    if (hasScrolled) onScroll(entries[from]);
    const rows = rowsOf(scroller.current);
    const visible = entries.slice(from, to);
    const [first, last] = spanOf(visible);
    const [firstSeen, lastSeen] = spanOf(visible.filter((_, index) => onScreen.has(rows[from + index]!)));

    const isReading = !isDeferred.peek() && isInFront();
    const read = messages.findLast((message, index) => index <= lastSeen && !isOutgoing(message));
    if (read && read.id !== state.readId && read.time >= state.readTime && isReading) {
      [state.readId, state.readTime] = [read.id, read.time];
      chat.markRead(read.id);
    }

    if (chat.unseen.peek().length > 0 && isReading)
      chat.markSeen(messages.slice(firstSeen, lastSeen + 1).map(({ id }) => id));

    const wantsEarlier = from <= AHEAD_ROWS && chat.earlier.peek() === 'more';
    const wantsLater = to >= entries.length - AHEAD_ROWS && chat.later.peek();
    // Loading at both ends would move the window back and forth for ever.
    if (state.isLoading || (wantsEarlier && wantsLater)) return;
    if (wantsEarlier && last < KEPT_MESSAGES) load(chat.showEarlier());
    if (wantsLater && messages.length - first <= KEPT_MESSAGES) load(chat.showLater());
  };

  useEffect(() => {
    // A late message may have come in before the one that was read last.
    state.readId = '';
    look();
  }, [shown.entries, shown.isCovered, chat.earlier.value, chat.unseen.value, isDeferred.value]);
  useEffect(() => {
    const listeners = new AbortController();
    const resizes = new ResizeObserver(() => look());
    resizes.observe(scroller.current!);
    scroller.current!.addEventListener('scroll', () => look(true), listeners);
    return () => {
      listeners.abort();
      resizes.disconnect();
      onScreen.stop();
    };
  }, []);
}
