import { signal } from '@preact/signals';
import type { CallSession } from '../../engine/features/calls/api';
import type { Parley } from '../../model';

/** The session that the user has minimized. Any other one fills the screen. */
export const minimized = signal<CallSession | undefined>(undefined);

export const showCall = (): void => void (minimized.value = undefined);

/** Returns this tab's call, unless it has ended. Reactive. */
export function liveSession(parley: Parley): CallSession | undefined {
  const session = parley.features.calls.current.value;
  return session?.phase.value === 'ended' ? undefined : session;
}
