/** Detects that the layout has moved a keyboard's buttons on the screen. Scrolling does not count. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';

/** The gap between two buttons. A smaller shift cannot turn a tap on one into a tap on the other. */
const TOLERANCE_PX = 4;

/** Unlike `getBoundingClientRect`, this ignores animations and scrolling. */
const topOf = (element: Element | null): number =>
  element instanceof HTMLElement ? element.offsetTop + topOf(element.offsetParent) : 0;

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

function boxOf(element: HTMLElement, origin = topOf(element.offsetParent)): Box {
  const { offsetLeft: left, offsetTop, offsetWidth, offsetHeight } = element;
  return { left, right: left + offsetWidth, top: origin + offsetTop, bottom: origin + offsetTop + offsetHeight };
}

const scrolled = (box: Box, scrollTop: number): Box => ({
  ...box,
  top: box.top - scrollTop,
  bottom: box.bottom - scrollTop,
});

const overlapsVertically = (a: Box | null, b: Box): boolean => a !== null && a.top < b.bottom && b.top < a.bottom;

/** How far a box reaches beyond its earlier place. */
const overhang = (now: Box, old: Box): number =>
  Math.max(old.left - now.left, now.right - old.right, old.top - now.top, now.bottom - old.bottom);

function measure(keyboard: HTMLElement, log: HTMLElement) {
  const notice = log.parentElement!.querySelector<HTMLElement>('.bot-notice');
  const origin = topOf(keyboard.offsetParent);
  const buttons = [...keyboard.querySelectorAll<HTMLElement>('a, button')];
  return {
    boxes: buttons.map(button => boxOf(button, origin)),
    labels: buttons.map(({ textContent }) => textContent),
    notice: notice && boxOf(notice),
    view: boxOf(log),
    height: log.scrollHeight,
  };
}

/** Returns for each button how often it has moved or grown in sight, or has come out from under a notice. */
export function useLayoutShifts(ref: RefObject<HTMLElement | null>): readonly number[] {
  const [shifts, setShifts] = useState<readonly number[]>([]);
  useLayoutEffect(() => {
    const keyboard = ref.current!;
    const log = keyboard.closest<HTMLElement>('.log')!;
    let layout = measure(keyboard, log);
    let { scrollTop } = log;
    const onScroll = (): void => void (scrollTop = log.scrollTop);
    const onLayout = (): void => {
      const before = layout;
      layout = measure(keyboard, log);
      // The log scrolls by itself only when its height changes. Any other scrolling is the user's.
      const anchoring = layout.height === before.height ? 0 : log.scrollTop - scrollTop;
      onScroll();
      const hasMoved = layout.boxes.map((box, index) => {
        const onScreen = scrolled(box, scrollTop);
        if (!overlapsVertically(layout.view, onScreen)) return false;
        const label = layout.labels[index]!;
        // When a list loses an item, the next one takes its place.
        const isFromElsewhere = before.labels[index] !== label && before.labels.includes(label);
        const isUncovered = overlapsVertically(before.notice, onScreen) && !overlapsVertically(layout.notice, onScreen);
        return (
          isFromElsewhere ||
          isUncovered ||
          overhang(scrolled(box, anchoring), before.boxes[index] ?? box) > TOLERANCE_PX
        );
      });
      if (hasMoved.includes(true)) setShifts(old => hasMoved.map((one, index) => (old[index] ?? 0) + Number(one)));
    };
    const mutations = new MutationObserver(onLayout);
    mutations.observe(log.parentElement!, { subtree: true, childList: true, characterData: true });
    const resizes = new ResizeObserver(onLayout);
    resizes.observe(log);
    resizes.observe(log.firstElementChild!);
    log.addEventListener('scroll', onScroll);
    return () => {
      mutations.disconnect();
      resizes.disconnect();
      log.removeEventListener('scroll', onScroll);
    };
  }, []);
  return shifts;
}
