import type { JSX } from 'preact';
import type { Replacement } from '../../model';
import { askToReplace } from '../admin/replace-account';
import { Button } from '../components/button';
import { Strip } from '../components/strip';
import { showToast } from '../components/toast';
import { ErrorMessage, useAction } from '../shared/action';
import { useClickGuard } from '../shared/click-guard';
import { useParley } from '../shared/context';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';

/** Asks an admin whether a member's new account is really theirs. */
export function ConfirmSuccessor({ change }: { change: Replacement }): JSX.Element {
  const parley = useParley();
  const { busy, problem, run } = useAction();
  const disabled = !useClickGuard() || busy;
  const { before, now, knownAs } = change;
  const name = knownAs ?? nameOf(before);
  const confirm = async (): Promise<void> => {
    await (await parley.admin()).confirm(change);
    showToast(`${t('they.newAccount', { author: name })} ${t('newAccount.confirmedByYou')}`);
  };
  const reject = async (): Promise<void> => askToReplace(await parley.admin(), before);
  const actions = (
    <>
      <Button look="link" disabled={disabled} onClick={() => void run(reject)}>
        {t('newAccount.reject')}
      </Button>
      <Button look="link" disabled={disabled} onClick={() => void run(confirm)}>
        {t('newAccount.confirm')}
      </Button>
    </>
  );
  return (
    <>
      <Strip icon="person" actions={actions}>
        {t('newAccount.ask', { name })}{' '}
        {now.name && now.name !== (knownAs ?? before.name) && t('newAccount.named', { name: nameOf(now) })}
      </Strip>
      <ErrorMessage of={problem} />
    </>
  );
}
