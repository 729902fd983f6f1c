import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address, ChatId, Person } from '../../../model';
import type { SoleAdminGroup } from '../../../network';
import { UI_FEATURES } from '../../../registry/ui';
import { ErrorMessage, useAction } from '../../components/action';
import { Button } from '../../components/button';
import { Confirm } from '../../components/confirm';
import { present } from '../../components/modal';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { Strip } from '../../components/strip';
import { CheckRow } from '../../components/switch';
import { useParley } from '../../shared/context';
import { completedLeave } from '../../shared/membership';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { useLoad } from '../../shared/use-load';
import { PeoplePicker } from '../../widgets/people/people-picker';

export function LeaveClubRow(): JSX.Element | null {
  if (!useParley().network.value) return null;
  return (
    <Row icon="leave" label={t('leaveClub')} danger onClick={() => present(close => <LeaveClub onClose={close} />)} />
  );
}

/** Leaves the private network, and deletes the user's data on this device. Deleting it on the nodes is optional. */
function LeaveClub({ onClose }: { onClose: () => void }): JSX.Element {
  const { account, colleagues, connection, groups, networkName, unsent } = useParley();
  const [deletesData, setDeletesData] = useState(false);
  const isSending = unsent.value !== undefined;
  const { value: preview, problem, reload } = useLoad(() => colleagues.previewLeave(), [isSending]);
  /** The groups that have refused their successor. They must not keep the user from leaving. */
  const [refusing, setRefusing] = useState<readonly ChatId[]>([]);
  const successorIn = (group?: SoleAdminGroup) => (group && !refusing.includes(group.id) ? group.successor : undefined);
  const handOver = async (group: SoleAdminGroup): Promise<void> => {
    const successor = successorIn(group);
    try {
      if (successor) await groups.add(group.id, [successor.address], 'admin');
    } catch (e) {
      if (connection.peek().state === 'live') setRefusing([...refusing, group.id]);
      throw e;
    }
  };
  const leave = async (): Promise<void> => {
    for (const group of preview?.groups ?? []) await handOver(group);
    await colleagues.leave({ deletesData });
    completedLeave.value = { deletesData };
    await account.remove();
  };
  const vacancy = (title: string, group?: SoleAdminGroup): JSX.Element => (
    <Row
      key={group?.id}
      icon={group ? 'group' : 'globe'}
      label={<bdi>{title}</bdi>}
      detail={describeVacancy(successorIn(group))}
      arrow
      onClick={() => present(close => <AppointAdmin title={title} group={group} onDone={reload} onClose={close} />)}
    />
  );
  return (
    <Confirm
      title={t('leaveClub')}
      text={t('leaveClub.text')}
      action={t(deletesData ? 'leaveClub.delete.go' : 'leaveClub.go')}
      danger
      disabled={!preview && !problem}
      onConfirm={leave}
      onClose={onClose}
    >
      {(isSending || preview?.hasFailedMessages) && <Strip icon="clock">{t('leaveClub.unsent')}</Strip>}
      {preview && (preview.isSoleAdmin || preview.groups.length > 0) && (
        <Card label={t('leaveClub.soleAdmin')} hint={t('leaveClub.soleAdmin.hint')}>
          {preview.isSoleAdmin && vacancy(networkName.value || t('club.unknown'))}
          {preview.groups.map(group => vacancy(group.title, group))}
        </Card>
      )}
      <Card hint={t(deletesData ? 'leaveClub.delete.text' : 'leaveClub.stays')}>
        <CheckRow label={t('leaveClub.delete')} checked={deletesData} onChange={setDeletesData} />
      </Card>
      {deletesData && (
        <>
          {UI_FEATURES.map(({ AccountDeletionNotice }) => AccountDeletionNotice && <AccountDeletionNotice />)}
          <small class="card-hint">{t('leaveClub.delete.stays')}</small>
        </>
      )}
      <ErrorMessage of={problem} />
    </Confirm>
  );
}

const describeVacancy = (successor: Person | undefined): string =>
  successor ? t('leaveClub.successor', { name: nameOf(successor) }) : t('leaveClub.appoint');

interface AppointProps {
  title: string;
  /** Undefined for the network itself. */
  group: SoleAdminGroup | undefined;
  onDone: () => void;
  onClose: () => void;
}

function AppointAdmin({ title, group, onDone, onClose }: AppointProps): JSX.Element {
  const parley = useParley();
  const [chosen, setChosen] = useState<readonly Address[]>([]);
  const { busy, problem, run } = useAction();
  // An appointment is an add, which would bring a former member back.
  const outsiders = group?.candidates.flatMap(({ address, outside }) => (outside ? address : []));
  const appoint = async (): Promise<void> => {
    if (group) await parley.groups.add(group.id, chosen, 'admin');
    else for (const address of chosen) await (await parley.admin()).setRole(address, 'admin');
    onDone();
    onClose();
  };
  return (
    <Sheet title={t('leaveClub.appoint')} text={title} onClose={onClose}>
      <PeoplePicker chosen={chosen} onChange={setChosen} among={group?.candidates} without={outsiders} />
      <div class="sheet-footer stack">
        <ErrorMessage of={problem} />
        <Button look="main" disabled={busy || chosen.length === 0} onClick={() => void run(appoint)}>
          {t('member.makeAdmin')}
        </Button>
      </div>
    </Sheet>
  );
}
