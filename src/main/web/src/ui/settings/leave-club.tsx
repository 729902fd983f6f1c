import type { JSX } from 'preact';
import { Confirm } from '../components/confirm';
import { present } from '../components/modal';
import { Card, Row } from '../components/row';
import { Strip } from '../components/strip';
import { hasLeftClub } from '../network/membership';
import { useParley } from '../shared/context';
import { language, t } from '../shared/texts';
import { useLoad } from '../shared/use-load';

export function LeaveClubCard(): JSX.Element | null {
  if (!useParley().network.value) return null;
  return (
    <Card>
      <Row icon="leave" label={t('leaveClub')} danger onClick={() => present(close => <LeaveClub onClose={close} />)} />
    </Card>
  );
}

/** Leaves the private network, and deletes the user's data on its nodes and on this device. */
function LeaveClub({ onClose }: { onClose: () => void }): JSX.Element {
  const parley = useParley();
  const { account, colleagues, network } = parley;
  const { value: orphaned = [] } = useLoad(async () => (await parley.admin()).soleAdminGroups(), []);
  const leave = async (): Promise<void> => {
    await colleagues.deleteAccount();
    hasLeftClub.value = true;
    await account.remove();
  };
  return (
    <Confirm
      title={t('leaveClub')}
      text={t('leaveClub.text')}
      action={t('leaveClub.go')}
      danger
      onConfirm={leave}
      onClose={onClose}
    >
      <Card>
        <Row label={<small>{t('leaveClub.stays')}</small>} />
      </Card>
      {network.value?.role === 'admin' && <Strip>{t('leaveClub.admin')}</Strip>}
      {orphaned.length > 0 && (
        <Strip>
          {t('leaveClub.groups', {
            groups: new Intl.ListFormat(language.value).format(orphaned.map(({ title }) => title)),
          })}
        </Strip>
      )}
    </Confirm>
  );
}
