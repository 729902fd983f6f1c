import { signal } from '@preact/signals';
import type { CallSession } from '../../../engine/features/calls/api';
import { labelOf } from '../../../engine/features/calls/format';
import type { ChatId, Parley } from '../../../model';
import { t } from '../../shared/texts';

/** The session that the user has minimized. Any other one fills the screen. */
export const minimized = signal<CallSession | undefined>(undefined);

export const showCall = (): void => void (minimized.value = undefined);

/** Returns this tab's call, unless it has ended. Reactive. */
export function liveSession(parley: Parley): CallSession | undefined {
  const session = parley.features.calls.current.value;
  return session?.phase.value === 'ended' ? undefined : session;
}

export const kindOf = (isVideo: boolean): string => t(labelOf(isVideo));

/** Starts a call, or shows the current one, which a stray tap must not hang up. */
export function startCall(parley: Parley, chat: ChatId, isVideo: boolean): void {
  if (liveSession(parley)) showCall();
  else void parley.features.calls.start(chat, isVideo, `📞 ${kindOf(isVideo)}`);
}
