import { useEffect, useState } from 'preact/hooks';
import { isNodeRemoved, isOutside } from '../network/membership';
import { useParley } from './context';

/** A shorter break of the connection is not worth telling. */
const PATIENCE_MS = 3_000;

/** What the user should know about the connection; undefined while all is well, and if the server refuses the user. */
export function useConnectionTrouble(): 'offline' | 'updating' | undefined {
  const parley = useParley();
  const { state, catchingUp } = parley.connection.value;
  const isRefused = isOutside(parley) || isNodeRemoved(parley);
  const isLive = state === 'live';
  const [hasWaited, setHasWaited] = useState(false);
  useEffect(() => {
    setHasWaited(false);
    if (isLive || isRefused) return undefined;
    const timer = setTimeout(() => setHasWaited(true), PATIENCE_MS);
    return () => clearTimeout(timer);
  }, [isLive, isRefused]);
  if (isRefused) return undefined;
  if (isLive) return catchingUp ? 'updating' : undefined;
  if (!hasWaited) return undefined;
  return state === 'offline' ? 'offline' : 'updating';
}
