import type { JSX } from 'preact';
import type { Me, OwnDevice } from '../../../../model';
import { ErrorMessage, useAction } from '../../../components/action';
import { Rename } from '../../../components/confirm';
import { Icon } from '../../../components/icon';
import { present } from '../../../components/modal';
import { Page } from '../../../components/page';
import { Card, Row } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { useParley } from '../../../shared/context';
import { currentTime } from '../../../shared/environment';
import { t } from '../../../shared/texts';
import { clock, date, isSameDay } from '../../../shared/time';
import { PageRow, WordsRow } from '../page-rows';
import { PasskeyRow } from './passkey';
import { Transfers } from './transfers';

/** All that keeps an account: moving it to a new phone, getting it back after a loss, and its devices. */
export function Account({ me }: { me: Me }): JSX.Element {
  return (
    <Page title={t('account')}>
      <Transfers />
      <Card label={t('account.newPhone')}>
        <PageRow page="link" icon="qr" label={t('device')} />
      </Card>
      <Card label={t('account.lostPhone')} hint={t('account.lostPhone.text')}>
        <PasskeyRow me={me} />
        <WordsRow me={me} />
        <PageRow page="lost" icon="alert" label={t('lost')} />
      </Card>
      <Devices />
    </Page>
  );
}

function Devices(): JSX.Element | null {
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
  const showOptions = (device: OwnDevice): void => present(close => <DeviceSheet device={device} onClose={close} />);
  if (!own) return null;
  return (
    <Card label={t('devices')}>
      <Row {...describe(own)} onClick={() => rename(own)}>
        <Icon name="edit" label={t('devices.rename')} />
      </Row>
      {others.map(device => (
        <Row key={device.id} {...describe(device)} arrow onClick={() => showOptions(device)} />
      ))}
    </Card>
  );
}

/** All devices share one key, so only a lock-out signs another device out. */
function DeviceSheet({ device: { id, name }, onClose }: { device: OwnDevice; onClose: () => void }): JSX.Element {
  const { devices } = useParley();
  const { problem, run } = useAction();
  return (
    <Sheet title={name} onClose={onClose}>
      <Card>
        <PageRow page="lost" icon="alert" label={t('lost')} />
        <Row
          icon="close"
          label={t('devices.forget')}
          detail={t('devices.forget.text')}
          onClick={() => void run(() => devices.forget(id).then(onClose))}
        />
      </Card>
      <ErrorMessage of={problem} />
    </Sheet>
  );
}

/** Describes a device. The time of day distinguishes devices with the same name. */
function describe({ name, added, seen, isThis }: OwnDevice) {
  const active = isThis ? (
    <span class="calm">{t('devices.this')}</span>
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
