import { useEffect, useMemo, useState } from 'preact/hooks';
import { Refusal } from '../../../model';
import { useParley } from '../../shared/context';
import { reportUnexpected } from '../../shared/errors';

const TYPING_PAUSE_MS = 400;

interface NameCheck {
  /** Whether `requireFree` has refused the current name. */
  readonly isRefused: boolean;
  requireFree(): Promise<void>;
}

/**
 * Checks a name against the members of a link's network. It asks in a pause of typing, so that usually no request
 * comes between the tap and the creation of a passkey, which needs a recent user gesture.
 */
export function useNameCheck(code: string, name: string): NameCheck {
  const { joining } = useParley();
  const [refused, setRefused] = useState<string>();
  const cache = useMemo((): { answer?: Promise<boolean> } => ({}), [name]);
  const isTaken = async (): Promise<boolean> => name !== '' && (cache.answer ??= joining.isNameTaken(code, name));
  useEffect(() => {
    const timer = setTimeout(() => void isTaken().catch(reportUnexpected), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [name]);
  return {
    isRefused: refused === name,
    async requireFree() {
      if (!(await isTaken().finally(() => delete cache.answer))) return;
      setRefused(name);
      throw new Refusal({ code: 'name_taken' });
    },
  };
}
