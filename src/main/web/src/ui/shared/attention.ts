import { signal } from '@preact/signals';
import { hasMouse } from './viewport';

/** Whether the user is looking at this page. A desktop shows windows that nobody looks at; a phone does not. */
export const isInFront = (): boolean => document.visibilityState === 'visible' && (!hasMouse || document.hasFocus());

/** `isInFront` as a signal. */
export const hasAttention = signal(isInFront());

const update = (): void => void (hasAttention.value = isInFront());
document.addEventListener('visibilitychange', update);
addEventListener('focus', update);
addEventListener('blur', update);
