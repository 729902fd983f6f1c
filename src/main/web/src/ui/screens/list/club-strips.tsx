import type { JSX } from 'preact';
import { Button } from '../../components/button';
import { lazy } from '../../components/lazy';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { FreeSpaceLink } from '../../widgets/club/free-space';
import { describeStorage, isNearlyFull, ownQuota } from '../../widgets/club/storage';
import { DismissLink } from './dismiss-link';

const LockedOut = lazy(async () => (await import('./locked-out')).LockedOut);

/** Shows the progress of the user's own lock-out. */
export function LockOutStrip(): JSX.Element | null {
  const lockOut = useParley().me.value?.lockOut;
  if (!lockOut) return null;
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

/** Tells an admin of the latest member who needs a link. */
export function LockedOutStrip(): JSX.Element | null {
  const { network, colleagues } = useParley();
  const person = network.value?.role === 'admin' && colleagues.lockedOut.value.at(-1);
  return person ? <LockedOut key={person.address} person={person} /> : null;
}

/** Says that the user's storage is full, or nearly so. */
export function QuotaStrip(): JSX.Element | null {
  const network = useParley().network.value;
  if (!network || !isNearlyFull(network.stored, ownQuota(network))) return null;
  const isFull = network.stored >= network.settings.quota;
  return (
    <Strip icon="disk" actions={<FreeSpaceLink />}>
      {t(isFull ? 'network.full' : 'network.nearlyFull', { storage: describeStorage(network) })}
    </Strip>
  );
}

/** Says that messages are kept for a shorter time. */
export function RetentionStrip(): JSX.Element | null {
  const { network, colleagues } = useParley();
  const shortened = network.value?.shortened;
  if (!shortened) return null;
  return (
    <Strip icon="clock" actions={<DismissLink label={t('ok')} onDismiss={() => colleagues.dismissNotice()} />}>
      {t('network.shortened', { count: shortened.to })}
    </Strip>
  );
}
