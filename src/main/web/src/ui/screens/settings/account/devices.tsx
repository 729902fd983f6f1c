import type { JSX } from 'preact';
import type { OwnDevice } from '../../../../model';
import { Button } from '../../../components/button';
import { Confirm, Rename } from '../../../components/confirm';
import { Icon } from '../../../components/icon';
import { present } from '../../../components/modal';
import { Page } from '../../../components/page';
import { Card, Row } from '../../../components/row';
import { useParley } from '../../../shared/context';
import { currentTime } from '../../../shared/environment';
import { go } from '../../../shared/route';
import { t } from '../../../shared/texts';
import { clock, date, isSameDay } from '../../../shared/time';
import { Transfers } from './transfers';

export function Devices(): JSX.Element {
  const { devices } = useParley();
  const [own, ...others] = devices.all.value;
  const rename = ({ name }: OwnDevice): void =>
    present(close => (
      <Rename
        title={t('devices.rename')}
        label={t('details.name')}
        name={name}
        onRename={name => devices.rename(name)}
        onClose={close}
      />
    ));
  const forget = ({ id, name }: OwnDevice): void =>
    present(close => (
      <Confirm
        title={t('devices.forget.title', { name })}
        text={t('devices.forget.text')}
        action={t('devices.forget')}
        onConfirm={() => devices.forget(id)}
        onClose={close}
      />
    ));
  return (
    <Page title={t('devices')}>
      <Transfers />
      {own && (
        <Card label={t('devices.this')}>
          <Row {...describe(own)} onClick={() => rename(own)}>
            <Icon name="edit" label={t('devices.rename')} />
          </Row>
        </Card>
      )}
      {others.length > 0 && (
        <Card label={t('devices.others')}>
          {others.map(device => (
            <Row key={device.id} {...describe(device)} arrow onClick={() => forget(device)} />
          ))}
        </Card>
      )}
      <section class="card-group">
        <Button look="main" icon="qr" onClick={() => go({ at: 'settings', page: 'link' })}>
          {t('device')}
        </Button>
        <small class="card-hint">{t('devices.hint')}</small>
      </section>
      <Card>
        <Row icon="alert" label={t('lost')} danger arrow onClick={() => go({ at: 'settings', page: 'lost' })} />
      </Card>
    </Page>
  );
}

/** Describes a device. The time of day distinguishes devices with the same name. */
function describe({ name, added, seen, isThis }: OwnDevice) {
  const active = isThis ? (
    <span class="calm">{t('devices.activeNow')}</span>
  ) : isSameDay(seen, currentTime()) ? (
    t('devices.activeToday')
  ) : (
    t('devices.lastActive', { date: date(seen) })
  );
  return {
    icon: /phone|ipad|android|handy/i.test(name) ? 'mobile' : 'laptop',
    label: (
      <span class="one-line">
        <bdi class="name">{name}</bdi>
      </span>
    ),
    detail: (
      <>
        {active}
        <br />
        {t('devices.added', { date: date(added), time: clock(added) })}
      </>
    ),
  } as const;
}
