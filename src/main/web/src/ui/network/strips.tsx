import type { JSX, TargetedMouseEvent } from 'preact';
import { Button } from '../components/button';
import { Strip } from '../components/strip';
import { useParley } from '../shared/context';
import { go } from '../shared/route';
import { t } from '../shared/texts';
import { FreeSpaceLink } from './free-space';
import { describeStorage, isNearlyFull } from './storage';

/** Warns that the user's storage is nearly full, and that messages are kept for a shorter time than before. */
export function NetworkStrips(): JSX.Element | null {
  const parley = useParley();
  const network = parley.network.value;
  if (!network) return null;
  const lockOut = parley.me.value?.lockOut;
  const { stored, settings, shortened } = network;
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
