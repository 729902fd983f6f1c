/** The notices above the list that are rarely shown, and that the first screen does not load. */
import type { JSX } from 'preact';
import type { Me } from '../../../model';
import type { Network } from '../../../network';
import { Button } from '../../components/button';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { date } from '../../shared/time';
import { FreeSpaceLink } from '../../widgets/club/free-space';
import { describeStorage } from '../../widgets/club/storage';
import { DismissLink } from './dismiss-link';

export function QuotaNotice({ network }: { network: Network }): JSX.Element {
  const isFull = network.stored >= network.settings.quota;
  return (
    <Strip icon="disk" actions={<FreeSpaceLink />}>
      {t(isFull ? 'network.full' : 'network.nearlyFull', { storage: describeStorage(network) })}
    </Strip>
  );
}

export function RetentionNotice({ days }: { days: number }): JSX.Element {
  const { colleagues } = useParley();
  return (
    <Strip icon="clock" actions={<DismissLink label={t('ok')} onDismiss={() => colleagues.dismissNotice()} />}>
      {t('network.shortened', { count: days })}
    </Strip>
  );
}

export function MissingNotice({ from, to }: { from: number; to: number }): JSX.Element {
  const { backfill } = useParley();
  return (
    <Strip icon="history" actions={<DismissLink label={t('ok')} onDismiss={() => backfill.dismissMissing()} />}>
      <b>{t('missing.period', { from: date(from), to: date(to) })}</b> {t('missing.period.text')}
    </Strip>
  );
}

export function LockOutNotice({ lockOut }: { lockOut: Me['lockOut'] }): JSX.Element {
  const show = (
    <Button look="link" onClick={() => go({ at: 'settings', page: 'lost' })}>
      {t('lost.show')}
    </Button>
  );
  return (
    <Strip icon="lock" actions={show}>
      {t(lockOut === 'running' || lockOut === 'waiting' ? `lost.${lockOut}` : 'lost.strip')}
    </Strip>
  );
}

export function FetchNotice({ done, of, reached }: { done: number; of: number; reached: number }): JSX.Element {
  return (
    <div class="fetch-progress">
      <b>{t('backfill.title')}</b>
      <small>{t('backfill.progress', { done, count: of, date: date(reached) })}</small>
      <progress aria-label={t('backfill.title')} value={done} max={of} />
    </div>
  );
}
