import type { JSX, TargetedMouseEvent } from 'preact';
import { Button } from '../components/button';
import { Strip } from '../components/strip';
import { useParley } from '../shared/context';
import { lazy } from '../shared/lazy';
import { go } from '../shared/route';
import { t } from '../shared/texts';
import { FreeSpaceLink } from './free-space';
import { describeStorage, isNearlyFull } from './storage';

const ConfirmSuccessor = lazy(async () => (await import('../lost/confirm-successor')).ConfirmSuccessor);

/** How many successions an admin is asked about at a time. */
const MAX_SUCCESSIONS = 3;

/** Warns that the user's storage is nearly full, and that messages are kept for a shorter time than before. */
export function NetworkStrips(): JSX.Element | null {
  const parley = useParley();
  const network = parley.network.value;
  if (!network) return null;
  const lockOut = parley.me.value?.lockOut;
  const { stored, settings, shortened } = network;
  const unconfirmed =
    network.role === 'admin' ? parley.colleagues.unconfirmed.value.filter(({ now }) => !now.isMe) : [];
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
      {lockOut && (
        <Strip
          icon="lock"
          actions={
            <Button look="link" onClick={() => go({ at: 'settings', page: 'lost' })}>
              {t('lost.show')}
            </Button>
          }
        >
          {t(lockOut === 'running' ? 'lost.running' : 'lost.strip')}
        </Strip>
      )}
      {unconfirmed.slice(-MAX_SUCCESSIONS).map(change => (
        <ConfirmSuccessor key={change.now.address} change={change} />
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
