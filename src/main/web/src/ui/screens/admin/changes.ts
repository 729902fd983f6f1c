import { signal } from '@preact/signals';
import { showToast } from '../../components/toast';
import { describeProblem } from '../../shared/descriptions';
import { problemOf } from '../../shared/errors';
import type { Loaded } from '../../shared/use-load';
import { usePolled } from '../../shared/use-polled';

const POLL_MS = 10_000;

/** Counts the admin's changes. The cards load their data again after each. */
export const changes = signal(0);

export const markChanged = (): void => void changes.value++;

/** Waits for a change, and says `done` in a toast. A change that fails may have happened in part. */
export async function change(action: Promise<unknown>, done: string): Promise<void> {
  await action.finally(markChanged);
  showToast(done);
}

/** Shows an error in a toast, for a change that has no sheet of its own. */
export const showError = (error: unknown): void => showToast(describeProblem(problemOf(error)));

/** Loads data after each change, and polls, since other admins make changes too. */
export const useAdminData = <T>(load: () => Promise<T>, inputs: readonly unknown[] = []): Loaded<T> =>
  usePolled(load, [changes.value, ...inputs], POLL_MS);
