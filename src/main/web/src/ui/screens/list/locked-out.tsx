import type { JSX } from 'preact';
import type { Person } from '../../../model';
import { ErrorMessage, useAction } from '../../components/action';
import { Button } from '../../components/button';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { askToReplace } from '../admin/replace-account';

/** Tells an admin that a member has locked her account, and needs a link to return. */
export function LockedOut({ person }: { person: Person }): JSX.Element {
  const parley = useParley();
  const { busy, problem, run } = useAction();
  const replace = async (): Promise<void> => askToReplace(await parley.admin(), person);
  const actions = (
    <>
      <Button look="link" onClick={() => parley.colleagues.dismissLockOut(person.address)}>
        {t('lockedOut.ignore')}
      </Button>
      <Button look="link" disabled={busy} onClick={() => void run(replace)}>
        {t('lockedOut.link')}
      </Button>
    </>
  );
  return (
    <div>
      <Strip icon="person" actions={actions}>
        {t('lockedOut', { name: nameOf(person) })}
      </Strip>
      <ErrorMessage of={problem} />
    </div>
  );
}
