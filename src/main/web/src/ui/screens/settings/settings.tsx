import type { JSX } from 'preact';
import type { Me } from '../../../model';
import { Badge } from '../../components/badge';
import { IconButton } from '../../components/button';
import { Rename } from '../../components/confirm';
import { Icon } from '../../components/icon';
import { present } from '../../components/modal';
import { Page } from '../../components/page';
import { Card, Row } from '../../components/row';
import { useParley } from '../../shared/context';
import { offers, offersSettings } from '../../shared/offers';
import type { SettingsPage } from '../../shared/route';
import { t } from '../../shared/texts';
import { hasMouse } from '../../shared/viewport';
import { moveTitle, serverNames } from '../../widgets/club/elsewhere';
import { showInviteSheet } from '../../widgets/invitations/show-sheets';
import { useMayInvite } from '../../widgets/invitations/use-may-invite';
import { InstallRow } from '../../widgets/notifications/install-row';
import { NotificationRows } from '../../widgets/notifications/settings-rows';
import { PhotoButton } from '../../widgets/profile-photo/photo-button';
import { Account } from './account/account';
import { Backup } from './account/backup';
import { LinkDevice } from './account/link-device';
import { LostDevice } from './account/lost-device';
import { Move } from './account/move';
import { RecoveryWords } from './account/recovery-words';
import { Advanced } from './advanced';
import { Blocked } from './blocked';
import { PageRow } from './page-rows';
import { Appearance, Keyboard, SettingSwitch } from './preferences';
import { SentFilesPage } from './sent-files';
import { NetworkCard } from './settings-card';
import { Storage } from './storage';

const PAGES = {
  account: Account,
  words: RecoveryWords,
  link: LinkDevice,
  move: Move,
  blocked: Blocked,
  storage: Storage,
  files: SentFilesPage,
  backup: Backup,
  advanced: Advanced,
  help: Help,
  lost: LostDevice,
};

export function Settings({ page }: { page?: SettingsPage }): JSX.Element | null {
  const me = useParley().me.value;
  const Shown = page ? PAGES[page] : Overview;
  return me ? <Shown me={me} /> : null;
}

function Overview({ me }: { me: Me }): JSX.Element {
  const blocked = useParley().blocked.value.length;
  const { elsewhere } = useParley().connection.value;
  return (
    <Page title={t('settings')}>
      <Profile me={me} />
      {offersSettings('account') && (
        <Card>
          <PageRow page="account" icon="person" label={t('account')}>
            {!me.saved && !me.hasAddedPasskey && <Badge>{t('words.notSaved')}</Badge>}
          </PageRow>
        </Card>
      )}
      <Card>
        <NotificationRows />
        {offers('disablingReceipts') && (
          <SettingSwitch icon="checks" setting="tellReads" detail={t('settings.tellReads.typing')} />
        )}
        <PageRow page="blocked" icon="ban" label={t('blocked')}>
          {blocked > 0 && blocked}
        </PageRow>
      </Card>
      <Appearance />
      <NetworkCard />
      {hasMouse && <Keyboard />}
      <Card>
        <InstallRow />
        {elsewhere && !elsewhere.isSelfHosted && (
          <PageRow page="move" icon="refresh" label={moveTitle(elsewhere)} detail={serverNames(elsewhere).other} />
        )}
        <PageRow page="advanced" icon="sliders" label={t('advanced')} />
        <PageRow page="help" icon="help" label={t('help')} />
      </Card>
    </Page>
  );
}

function Profile({ me }: { me: Me }): JSX.Element {
  const parley = useParley();
  const mayInvite = useMayInvite();
  const rename = (): void =>
    present(close => (
      <Rename
        title={t('settings.rename')}
        label={t('welcome.name')}
        name={me.name}
        onRename={name => parley.account.rename(name)}
        onClose={close}
      />
    ));
  return (
    <div class="card own-profile">
      <PhotoButton
        address={me.address}
        name={me.name}
        shape="dialog"
        picture={me.picture}
        size={60}
        onChange={picture => parley.account.setPicture(picture)}
      />
      {offers('renaming') ? (
        <button type="button" class="own-profile-main" onClick={rename}>
          <span class="own-profile-text stack">
            <span class="own-profile-name">
              <bdi class="name truncated">{me.name || t('welcome.name')}</bdi>
              <Icon name="edit" inline label={t('settings.rename')} />
            </span>
          </span>
        </button>
      ) : (
        <span class="own-profile-main">
          <span class="own-profile-name">
            <bdi class="name truncated">{me.name}</bdi>
          </span>
        </span>
      )}
      {mayInvite && (
        <IconButton icon="qr" label={t(parley.network.value ? 'network.invite' : 'invite')} onClick={showInviteSheet} />
      )}
    </div>
  );
}

function Help(): JSX.Element {
  return (
    <Page title={t('help')}>
      <Card>
        <Row icon="chat" label={t('help.using')} href="docs/start/client" arrow />
        <Row icon="addPerson" label={t('help.inviting')} href="docs/start/invite" arrow />
        <Row icon="shield" label={t('help.security')} href="docs/design/threat-model" arrow />
        <Row icon="file" label={t('help.docs')} href="docs" arrow />
      </Card>
    </Page>
  );
}
