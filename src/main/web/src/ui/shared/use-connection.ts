import { useEffect, useState } from 'preact/hooks';
import { useParley } from './context';
import { isNodeRemoved, isOutside } from './membership';

/** Connection losses shorter than this are not shown. */
const GRACE_MS = 3_000;

/** The connection state to warn about; undefined if it is healthy, or a displayed problem explains it. */
export function useConnectionTrouble(): 'offline' | 'updating' | undefined {
  const parley = useParley();
  const { state, catchingUp } = parley.connection.value;
  const isExplained =
    isOutside(parley) ||
    isNodeRemoved(parley) ||
    parley.problems.value.some(({ code }) => code === 'unexpected' || code === 'login_required');
  const isLive = state === 'live';
  const [hasWaited, setHasWaited] = useState(false);
  useEffect(() => {
    setHasWaited(false);
    if (isLive || isExplained) return undefined;
    const timer = setTimeout(() => setHasWaited(true), GRACE_MS);
    return () => clearTimeout(timer);
  }, [isLive, isExplained]);
  if (isExplained) return undefined;
  if (isLive) return catchingUp ? 'updating' : undefined;
  if (!hasWaited) return undefined;
  return state === 'offline' ? 'offline' : 'updating';
}
