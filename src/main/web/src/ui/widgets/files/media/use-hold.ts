import { useEffect, useRef } from 'preact/hooks';
import { ignoreNextClick } from '../../../components/gestures';

/** A shorter press is a tap. */
const HOLD_MS = 250;
/** How far a finger slides to end the hold. */
const SLIDE_PX = 70;

/** `locked`: the finger has slid upwards, or the system has taken the touch, for example to ask for a permission. */
export type HoldPhase = 'held' | 'released' | 'cancelled' | 'locked';

/** Returns the `pointerdown` handler of a button that can be held. It listens on the window, so the button may go. */
export function useHold(onPhase: (phase: HoldPhase) => void): (start: PointerEvent) => void {
  const current = useRef<AbortController>(undefined);
  useEffect(() => () => current.current?.abort(), []);
  return start => {
    if (start.button !== 0 || !start.isPrimary) return;
    current.current?.abort();
    const listeners = (current.current = new AbortController());
    let isHeld = false;
    const timer = setTimeout(() => {
      isHeld = true;
      ignoreNextClick();
      onPhase('held');
    }, HOLD_MS);
    listeners.signal.addEventListener('abort', () => clearTimeout(timer));
    const end = (phase: HoldPhase): void => {
      listeners.abort();
      if (isHeld) onPhase(phase);
    };
    const listen = (type: 'pointermove' | 'pointerup' | 'pointercancel', handle: (event: PointerEvent) => void) =>
      addEventListener(type, event => event.pointerId === start.pointerId && handle(event), listeners);
    listen('pointermove', ({ clientX, clientY }) => {
      const [aside, up] = [Math.abs(clientX - start.clientX), start.clientY - clientY];
      if (Math.hypot(aside, up) > SLIDE_PX) end(up > aside ? 'locked' : 'cancelled');
    });
    listen('pointerup', () => end('released'));
    listen('pointercancel', () => end('locked'));
  };
}
