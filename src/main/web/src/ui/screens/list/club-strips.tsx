import type { JSX, TargetedMouseEvent } from 'preact';
import { Button } from '../../components/button';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { lazy } from '../../shared/lazy';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { FreeSpaceLink } from '../../widgets/club/free-space';
import { describeStorage, isNearlyFull } from '../../widgets/club/storage';

const LockedOut = lazy(async () => (await import('./locked-out')).LockedOut);

/** How many lock-outs an admin is shown at a time. */
const MAX_LOCK_OUTS = 3;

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

/** Tells of members who need a link, of nearly full storage, and that messages are kept for a shorter time. */
export function NetworkStrips(): JSX.Element | null {
  const parley = useParley();
  const network = parley.network.value;
  if (!network) return null;
  const { stored, settings, shortened } = network;
  const lockedOut = network.role === 'admin' ? parley.colleagues.lockedOut.value : [];
  const dismiss = ({ currentTarget }: TargetedMouseEvent<HTMLElement>): void => {
    currentTarget.closest('.list')!.querySelector('h1')!.focus();
    parley.colleagues.dismissNotice();
  };
  const ok = (
    <Button look="link" onClick={dismiss}>
      {t('ok')}
    </Button>
  );
  return (
    <>
      {lockedOut.slice(-MAX_LOCK_OUTS).map(person => (
        <LockedOut key={person.address} person={person} />
      ))}
      {isNearlyFull(stored, settings.quota) && (
        <Strip icon="disk" actions={<FreeSpaceLink />}>
          {t(stored < settings.quota ? 'network.nearlyFull' : 'network.full', { storage: describeStorage(network) })}
        </Strip>
      )}
      {shortened && (
        <Strip icon="clock" actions={ok}>
          {t('network.shortened', { count: shortened.to })}
        </Strip>
      )}
    </>
  );
}
