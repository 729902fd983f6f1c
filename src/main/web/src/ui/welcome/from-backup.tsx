import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Copy } from '../../model';
import { Field } from '../components/field';
import { FlagOf, FlagRow } from '../components/flag';
import { Form } from '../components/form';
import { Card, Row } from '../components/row';
import { useParley } from '../shared/context';
import { Name } from '../shared/person';
import { t } from '../shared/texts';
import { usePerson } from '../shared/use-person';
import { Step } from './frame';

/** Far more than a backup file has. A video that was picked by mistake is not read whole. */
const MAX_BYTES = 64 * 1024;

export function FromBackup({ onBack }: { onBack: () => void }): JSX.Element {
  const parley = useParley();
  const picker = useRef<HTMLInputElement>(null);
  const [file, setFile] = useState<File>();
  const [passphrase, setPassphrase] = useState('');
  const [backup, setBackup] = useState<Copy>();
  if (backup) return <Owner backup={backup} onBack={onBack} />;
  const read = async (): Promise<void> =>
    setBackup(await parley.account.readCopy(await file!.slice(0, MAX_BYTES).text(), passphrase));
  return (
    <Step icon="file" title={t('backup')} text={t('signIn.backup.text')} onBack={onBack}>
      <Form action={t('welcome.continue')} disabled={!file} onSubmit={read}>
        <Card>
          <Row
            icon="file"
            label={file?.name ?? t('signIn.backup.choose')}
            arrow
            onClick={() => picker.current!.click()}
          />
        </Card>
        <input
          ref={picker}
          hidden
          type="file"
          accept=".json,application/json"
          onChange={event => setFile(event.currentTarget.files?.[0])}
        />
        <Field label={t('passphrase')} type="password" required value={passphrase} onInput={setPassphrase} />
      </Form>
    </Step>
  );
}

/** Shows whose account the file holds, before it is used. */
function Owner({ backup, onBack }: { backup: Copy; onBack: () => void }): JSX.Element {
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
      <Form action={t('signIn.restore')} onSubmit={() => backup.use()} />
    </Step>
  );
}
