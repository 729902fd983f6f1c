import { type ReadonlySignal, useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { day, midnight } from '../../shared/time';
import type { Entry } from './entries';

/** How long the floating date stays after scrolling. It is then hidden, since it covers a part of a message. */
const SHOWN_MS = 1_500;

/** The day to show, or 0. Call `follow` with the topmost row when the log scrolls, or without one to hide the date. */
export function useFloatingDate(): { date: ReadonlySignal<number>; follow(top: Entry | undefined): void } {
  const date = useSignal(0);
  const timer = useRef(0);
  const follow = (top: Entry | undefined): void => {
    // Show no date for a date divider, or for a run of undecryptable messages, which can span days.
    date.value = top?.type === 'bubble' || top?.type === 'event' ? midnight(top.message.time) : 0;
    clearTimeout(timer.current);
    timer.current = window.setTimeout(() => (date.value = 0), SHOWN_MS);
  };
  return { date, follow };
}

export function FloatingDate({ date }: { date: ReadonlySignal<number> }): JSX.Element | null {
  if (date.value === 0) return null;
  return (
    <span class="floating-date name" aria-hidden="true">
      {day(date.value)}
    </span>
  );
}
