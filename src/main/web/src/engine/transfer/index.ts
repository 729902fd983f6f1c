/** Copies the history to a device that was just linked. This folder is loaded lazily, by the leader tab. */
import { computed } from '@preact/signals';
import { whileDue } from '../files/chore';
import { backOff } from '../files/connections';
import type { User } from '../user';
import { Receiver } from './receiver';
import { Sender } from './sender';

/** The pause between two looks at the other device's notes doubles so often, up to four seconds. */
const DOUBLINGS = 4;

/** Works on a transfer whenever the device is connected and has room, until it is over or until `end`. */
export function runTransfer(user: User, id: string, end: AbortSignal): void {
  const transfer = user.session.store.tables.transfer.at(id);
  if (end.aborted || !transfer.peek()) return;
  const side = transfer.peek()!.role === 'old' ? new Sender(user, id) : new Receiver(user, id);
  const isDue = computed(() => {
    const { secret, outcome } = transfer.value ?? {};
    return secret !== undefined && user.status.value.state === 'live' && (Boolean(outcome) || !user.room.isFull.value);
  });
  let idle = 0;
  const stop = whileDue(user.session, isDue, async signal => {
    if (await side.step(signal)) idle = 0;
    else await backOff(user.session.env, Math.min(idle++, DOUBLINGS), signal);
    return true;
  });
  end.addEventListener('abort', stop);
}
