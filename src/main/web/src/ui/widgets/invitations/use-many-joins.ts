import { useState } from 'preact/hooks';
import { Refusal } from '../../../model';

/**
 * For an action that the engine refuses with `many_joins` until the user confirms it. The refusal is shown like any
 * other, and pressing the button again is the confirmation.
 */
export function useManyJoins(): { confirmed: boolean; attempt: (action: Promise<unknown>) => Promise<void> } {
  const [confirmed, setConfirmed] = useState(false);
  const attempt = async (action: Promise<unknown>): Promise<void> => {
    try {
      await action;
    } catch (error) {
      if (error instanceof Refusal && error.problem.code === 'many_joins') setConfirmed(true);
      throw error;
    }
  };
  return { confirmed, attempt };
}
