import { useEffect, useState } from 'preact/hooks';
import { useParley } from './context';

/** A shorter break of the connection is not worth telling. */
const PATIENCE_MS = 3_000;

/** What the user should know about the connection; undefined while all is well. */
export function useConnectionTrouble(): 'offline' | 'updating' | undefined {
  const { state, catchingUp } = useParley().connection.value;
  const isLive = state === 'live';
  const [hasWaited, setHasWaited] = useState(false);
  useEffect(() => {
    setHasWaited(false);
    if (isLive) return undefined;
    const timer = setTimeout(() => setHasWaited(true), PATIENCE_MS);
    return () => clearTimeout(timer);
  }, [isLive]);
  if (isLive) return catchingUp ? 'updating' : undefined;
  if (!hasWaited) return undefined;
  return state === 'offline' ? 'offline' : 'updating';
}
