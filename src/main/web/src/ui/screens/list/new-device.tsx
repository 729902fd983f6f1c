import type { JSX, TargetedMouseEvent } from 'preact';
import type { OwnDevice } from '../../../model';
import { Button } from '../../components/button';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { clock, date } from '../../shared/time';

/** Says that another device has logged in to the user's account. */
export function NewDevice({ device: { id, name, added } }: { device: OwnDevice }): JSX.Element {
  const { devices } = useParley();
  const dismiss = ({ currentTarget }: TargetedMouseEvent<HTMLElement>): void => {
    currentTarget.closest('.list')!.querySelector('h1')!.focus();
    void devices.dismiss(id);
  };
  const actions = (
    <>
      <Button look="link" onClick={dismiss}>
        {t('devices.new.mine')}
      </Button>
      <Button look="link" onClick={() => go({ at: 'settings', page: 'devices' })}>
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
