import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { ChatId, Person } from '../../../model';
import type { Admin } from '../../../network';
import { ErrorMessage } from '../../components/action';
import { Confirm } from '../../components/confirm';
import { PersonFlag } from '../../components/flag';
import { present } from '../../components/modal';
import { Card } from '../../components/row';
import { CheckRow } from '../../components/switch';
import { showToast } from '../../components/toast';
import { chatText, t } from '../../shared/operator-texts';
import { nameOf } from '../../shared/person';
import { startOver } from '../../shared/route';
import { useLoad } from '../../shared/use-load';

export const askToHandOver = (admin: Admin, person: Person): void =>
  present(close => <HandOver admin={admin} person={person} onClose={close} />);

/**
 * The sheet for handing over the admin role. It lists the groups, since the new admin can then read them, and some may
 * be private.
 */
function HandOver({ admin, person, onClose }: { admin: Admin; person: Person; onClose: () => void }): JSX.Element {
  const { value: groups, problem } = useLoad(() => admin.soleAdminGroups(), []);
  const [excluded, setExcluded] = useState<readonly ChatId[]>([]);
  const name = nameOf(person);
  const handOver = async (): Promise<void> => {
    const chosen = groups!.map(({ id }) => id).filter(id => !excluded.includes(id));
    await admin.handOver(person.address, chosen);
    startOver({ at: 'list' });
    showToast(chatText('member.nowAdmin', { name }));
  };
  return (
    <Confirm
      title={t('handOver.title', { name })}
      picture={<PersonFlag person={person} />}
      text={t('handOver.text', { name })}
      action={t('handOver.go')}
      disabled={!groups}
      onConfirm={handOver}
      onClose={onClose}
    >
      {groups && groups.length > 0 && (
        <Card label={t('handOver.groups')} hint={t('handOver.groups.hint', { name })}>
          {groups.map(({ id, title }) => (
            <CheckRow
              key={id}
              label={title}
              checked={!excluded.includes(id)}
              onChange={on => setExcluded(on ? excluded.filter(one => one !== id) : [...excluded, id])}
            />
          ))}
        </Card>
      )}
      <ErrorMessage of={problem} />
    </Confirm>
  );
}
