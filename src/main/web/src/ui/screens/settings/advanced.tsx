import type { JSX } from 'preact';
import type { Me } from '../../../model';
import { UI_FEATURES } from '../../../registry/ui';
import { copyText } from '../../components/clipboard';
import { Confirm } from '../../components/confirm';
import { Icon } from '../../components/icon';
import { present } from '../../components/modal';
import { Page } from '../../components/page';
import { Card, Row } from '../../components/row';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { isReplaced } from '../../shared/membership';
import { offers, offersRoute } from '../../shared/offers';
import { go, type Route } from '../../shared/route';
import { t } from '../../shared/texts';
import { copyDiagnostics } from '../../widgets/status/diagnostics';
import { LockRows } from './account/lock';
import { PasskeyRow } from './account/passkey';
import { LeaveClubRow } from './leave-club';
import { BackupRow, WordsRow } from './page-rows';
import { StorageRow } from './storage';

/** The advanced settings: the only member-facing page that mentions keys, or shows an address. */
export function Advanced({ me }: { me: Me }): JSX.Element {
  const parley = useParley();
  return (
    <Page title={t('advanced')}>
      {parley.connection.value.origin === 'exposed' && <Strip>{t('welcome.exposed')}</Strip>}
      <Card>
        <StorageRow />
        <BackupRow />
      </Card>
      <Server />
      {UI_FEATURES.map(({ SettingsCard }) => SettingsCard && <SettingsCard />)}
      {offers('accountManagement') && (
        <Card label={t('devices.this')} hint={t(me.locked ? 'advanced.locked' : 'advanced.unlocked')}>
          <LockRows locked={me.locked} />
        </Card>
      )}
      <Card label={t('advanced.developers')}>
        <Row
          label={t('advanced.address')}
          detail={<code dir="ltr">{me.address.replace(/(?!^)(?=(.{4}){1,9}$)/g, ' ')}</code>}
          onClick={() => void copyText(me.address)}
        >
          <Icon name="copy" label={t('words.copy')} />
        </Row>
        <Row label={t('diagnostics')} detail={t('advanced.diagnostics')} onClick={() => copyDiagnostics(parley)}>
          <Icon name="copy" />
        </Row>
      </Card>
      {offers('accountManagement') && (
        <Card>
          <Row
            icon="leave"
            label={t('logOut')}
            danger
            onClick={() => present(close => <LogOut me={me} onClose={close} />)}
          />
          <LeaveClubRow />
        </Card>
      )}
    </Page>
  );
}

const STATUS: Route = { at: 'operator', page: 'server' };

function Server(): JSX.Element {
  const { state, catchingUp, nodes } = useParley().connection.value;
  const isLive = state === 'live';
  const shown = isLive && catchingUp ? 'catchingUp' : state;
  return (
    <Card label={t('advanced.server')}>
      <Row
        icon="disk"
        label={<bdi>{location.host}</bdi>}
        detail={<b class={shown === 'live' ? 'calm' : 'warn'}>{t(`advanced.${shown}`)}</b>}
      />
      {isLive && (
        <Row icon="globe" label={t('advanced.nodes')}>
          {nodes}
        </Row>
      )}
      {offersRoute(STATUS) && <Row icon="info" label={t('advanced.status')} arrow onClick={() => go(STATUS)} />}
    </Card>
  );
}

/** Deletes everything of Parley in this browser, after the offer to save the account. */
function LogOut({ me, onClose }: { me: Me; onClose: () => void }): JSX.Element {
  const parley = useParley();
  return (
    <Confirm
      title={t('logOut')}
      text={t(isReplaced(parley) ? 'logOut.replaced' : 'logOut.text')}
      action={t('logOut.go')}
      danger
      onConfirm={() => parley.account.remove()}
      onClose={onClose}
    >
      <Card label={t('logOut.save')}>
        {!isReplaced(parley) && <PasskeyRow me={me} />}
        <WordsRow me={me} />
        <BackupRow />
      </Card>
    </Confirm>
  );
}
