import { signal } from '@preact/signals';
import { hasMouse } from './viewport';

/** A desktop shows windows that nobody looks at. A phone does not, and reports the focus unreliably. */
const isInFront = (): boolean => document.visibilityState === 'visible' && (!hasMouse || document.hasFocus());

/** Whether the user is looking at this page. */
export const hasAttention = signal(isInFront());

const update = (): void => void (hasAttention.value = isInFront());
document.addEventListener('visibilitychange', update);
addEventListener('focus', update);
addEventListener('blur', update);
