/** Detects that the layout has moved a keyboard's buttons on the screen. Scrolling does not count. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';

/** The gap between two buttons. A smaller shift cannot turn a tap on one into a tap on the other. */
const TOLERANCE_PX = 4;

/** Unlike `getBoundingClientRect`, this ignores animations and scrolling. */
const topOf = (element: Element | null): number =>
  element instanceof HTMLElement ? element.offsetTop + topOf(element.offsetParent) : 0;

function measure(keyboard: HTMLElement, log: Element) {
  const card = log.parentElement!.querySelector<HTMLElement>('.bot-notice');
  const origin = topOf(keyboard.offsetParent);
  const buttons = [...keyboard.querySelectorAll<HTMLElement>('a, button')];
  return {
    buttons: buttons.map(({ offsetLeft, offsetTop }) => ({ left: offsetLeft, top: origin + offsetTop })),
    height: log.scrollHeight,
    cardBottom: card ? topOf(card) + card.offsetHeight : -Infinity,
  };
}

/** Returns for each button how often it has moved, or has come out from under the card with an answer. */
export function useMoves(ref: RefObject<HTMLElement | null>): readonly number[] {
  const [moves, setMoves] = useState<readonly number[]>([]);
  useLayoutEffect(() => {
    const keyboard = ref.current!;
    const log = keyboard.closest('.log')!;
    let layout = measure(keyboard, log);
    let { scrollTop } = log;
    const onScroll = (): void => void (scrollTop = log.scrollTop);
    const onLayout = (): void => {
      const before = layout;
      layout = measure(keyboard, log);
      // The log scrolls by itself only when its height changes. Any other scrolling is the user's.
      const anchoring = layout.height === before.height ? 0 : log.scrollTop - scrollTop;
      onScroll();
      const hasMoved = layout.buttons.map((button, index) => {
        const old = before.buttons[index] ?? button;
        const top = button.top - scrollTop;
        const shift = Math.hypot(button.left - old.left, button.top - old.top - anchoring);
        return shift > TOLERANCE_PX || (top < before.cardBottom && top >= layout.cardBottom);
      });
      if (hasMoved.includes(true)) setMoves(old => hasMoved.map((one, index) => (old[index] ?? 0) + Number(one)));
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
  return moves;
}
