import type { JSX } from 'preact';
import type { OwnDevice } from '../../../model';
import { Button } from '../../components/button';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { clock, date } from '../../shared/time';
import { DismissLink } from './dismiss-link';

/** Says that another device has logged in to the user's account. */
export function NewDevice({ device: { id, name, added } }: { device: OwnDevice }): JSX.Element {
  const { devices } = useParley();
  const actions = (
    <>
      <DismissLink label={t('devices.new.mine')} onDismiss={() => void devices.dismiss(id)} />
      <Button look="link" onClick={() => go({ at: 'settings', page: 'account' })}>
        {t('devices.new.review')}
      </Button>
    </>
  );
  return (
    <Strip icon="laptop" actions={actions}>
      {t('devices.new', { name, date: date(added), time: clock(added) })}
    </Strip>
  );
}
