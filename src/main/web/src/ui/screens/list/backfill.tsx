import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { date } from '../../shared/time';
import { DismissLink } from './dismiss-link';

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
  if (!isFetching || !hasWaited) return null;
  const { done, of, reached } = fetching;
  return (
    <div class="fetch-progress">
      <b>{t('backfill.title')}</b>
      <small>{t('backfill.progress', { done, count: of, date: date(reached) })}</small>
      <progress aria-label={t('backfill.title')} value={done} max={of} />
    </div>
  );
}

/** Says once that messages have expired before this device could fetch them. */
export function MissingStrip(): JSX.Element | null {
  const { backfill } = useParley();
  const period = backfill.missing.value;
  if (!period) return null;
  const actions = <DismissLink label={t('ok')} onDismiss={() => backfill.dismissMissing()} />;
  return (
    <Strip icon="history" actions={actions}>
      <b>{t('missing.period', { from: date(period.from), to: date(period.to) })}</b> {t('missing.period.text')}
    </Strip>
  );
}
