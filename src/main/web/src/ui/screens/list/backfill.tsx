import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { lazy } from '../../components/lazy';
import { useParley } from '../../shared/context';

const FetchNotice = lazy(async () => (await import('./rare-notices')).FetchNotice);
const MissingNotice = lazy(async () => (await import('./rare-notices')).MissingNotice);

/** The delay before the backfill progress is shown, so that short fetches do not flash it. */
const GRACE_MS = 1_500;

/** The backfill progress. It is not an ARIA live region, since it changes constantly. */
export function FetchProgress(): JSX.Element | null {
  const parley = useParley();
  const fetching = parley.backfill.fetching.value;
  const isFetching = fetching !== undefined && parley.connection.value.state === 'live';
  const [hasWaited, setHasWaited] = useState(false);
  useEffect(() => {
    setHasWaited(false);
    const timer = isFetching ? setTimeout(() => setHasWaited(true), GRACE_MS) : undefined;
    return () => clearTimeout(timer);
  }, [isFetching]);
  return isFetching && hasWaited ? <FetchNotice {...fetching} /> : null;
}

/** Says once that messages have expired before this device could fetch them. */
export function MissingStrip(): JSX.Element | null {
  const period = useParley().backfill.missing.value;
  return period ? <MissingNotice from={period.from} to={period.to} /> : null;
}
