/** The leader tab's background job for replaced keys. */
import { computed, effect, type ReadonlySignal } from '@preact/signals';
import type { Status } from '../../store/status';
import type { LockOutParts } from './lock-out';
import type { Successors } from './successors';

interface Parts extends LockOutParts {
  readonly status: ReadonlySignal<Status>;
  readonly isOutside: ReadonlySignal<boolean>;
  readonly successors: Successors;
}

/** Creates the dialogs that continue those of replaced keys, and completes a lock-out. Returns a stop function. */
export function watchSuccessions(parts: Parts): () => void {
  const { session, status, isOutside, successors } = parts;
  const { continuations, continuedIn } = successors;
  const plan = () => session.store.tables.account.get('me')?.lockOut;
  // A node that accepts a locked key has lost the lock-out, for example in a restore.
  const resumes = computed(() => {
    const isAccepted = status.value.state === 'live' && !isOutside.value;
    return plan()?.isLocked ? isAccepted : plan() && !plan()?.byLink && (isAccepted || isOutside.value);
  });
  const stops = [
    effect(() => {
      if ([...continuations.value.keys()].some(id => !continuedIn(id).value))
        session.background(import('./dialogs').then(({ continueDialogs }) => continueDialogs(session, successors)));
    }),
    resumes.subscribe(isDue => {
      if (isDue) session.background(import('./lock-out').then(({ resume }) => resume(parts)));
    }),
  ];
  return () => stops.forEach(stop => stop());
}
