/** The `PreparedLeave` of a page that unloads may get lost, so the next page in its tab sends the leave if it is missing. */
import type { Session } from '../../sync/session';
import { encodePresence } from './call-state';
import type { StoredCalls } from './stored-calls';

const KEY = 'parley-interrupted-call';

export const noteInterruptedCall = (device: string): void => sessionStorage.setItem(KEY, device);

export function leaveInterruptedCall({ self, env, background }: Session, stored: StoredCalls): void {
  let device = globalThis.sessionStorage?.getItem(KEY);
  if (!device) return;
  sessionStorage.removeItem(KEY);
  stored.active.subscribe(calls => {
    for (const call of calls) {
      const own = call.present.find(one => one.user === self && one.device === device);
      if (!own) continue;
      device = null;
      background(stored.respondTo(call, encodePresence({ ...own, state: 'left', updatedAt: env.now() })));
    }
  });
}
