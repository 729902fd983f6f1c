import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Copy } from '../../model';
import { FlagOf, FlagRow } from '../components/flag';
import { Form } from '../components/form';
import { BackupProgress, OpenBackup } from '../shared/open-backup';
import { Name } from '../shared/person';
import { t } from '../shared/texts';
import { usePerson } from '../shared/use-person';
import { Step } from './frame';

export function FromBackup({ onBack }: { onBack: () => void }): JSX.Element {
  const [backup, setBackup] = useState<Copy>();
  if (backup) return <Owner backup={backup} onBack={onBack} />;
  return (
    <Step icon="file" title={t('backup')} text={t('signIn.backup.text')} onBack={onBack}>
      <OpenBackup action={t('welcome.continue')} onOpen={async opened => setBackup(opened)} />
    </Step>
  );
}

/** Shows whose account the file holds, before it is used. */
function Owner({ backup, onBack }: { backup: Copy; onBack: () => void }): JSX.Element {
  const [share, setShare] = useState(0);
  const owner = usePerson(backup.address);
  return (
    <Step
      picture={<FlagOf address={backup.address} size={80} />}
      title={t('signIn.backup.whose')}
      text={owner?.name && <Name person={owner} />}
      onBack={onBack}
    >
      <p class="centered">
        <FlagRow address={backup.address} size={28} />
      </p>
      <Form action={t('signIn.restore')} onSubmit={() => backup.use(setShare).finally(() => setShare(0))}>
        <BackupProgress share={share} />
      </Form>
    </Step>
  );
}
