import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { ErrorMessage } from '../../components/action';
import { Field } from '../../components/field';
import { Form } from '../../components/form';
import { Card, Row } from '../../components/row';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { useLoad } from '../../shared/use-load';
import { WordsForm } from './words-form';

export function BackupProgress({ share }: { share: number }): JSX.Element | null {
  return share > 0 ? <progress aria-label={t('backup')} value={share} /> : null;
}

interface Props {
  action: string;
  onRestored?: () => void;
}

/** Restores a backup file. It asks for words or a passphrase only if this device cannot open the file. */
export function OpenBackup({ action, onRestored }: Props): JSX.Element {
  const { account } = useParley();
  const picker = useRef<HTMLInputElement>(null);
  const [file, setFile] = useState<File>();
  const [passphrase, setPassphrase] = useState('');
  const [share, setShare] = useState(0);
  const { value, problem } = useLoad(async () => file && { file, lock: await account.backupLock(file) }, [file]);
  const lock = value?.file === file ? value?.lock : undefined;
  const restore = (phrase?: string): Promise<void> =>
    account
      .checkBackup(file!, phrase, setShare)
      .then(backup => backup.use(setShare))
      .then(onRestored)
      .finally(() => setShare(0));
  return (
    <div class="stack">
      <Card>
        <Row
          icon="file"
          label={file?.name ?? t('signIn.backup.choose')}
          arrow
          onClick={() => picker.current!.click()}
        />
      </Card>
      <input ref={picker} hidden type="file" onChange={event => setFile(event.currentTarget.files?.[0])} />
      <ErrorMessage of={problem} />
      {lock === 'none' && <Form action={action} onSubmit={restore} />}
      {lock === 'words' && <WordsForm action={action} onSubmit={restore} />}
      {lock === 'passphrase' && (
        <Form action={action} onSubmit={() => restore(passphrase)}>
          <Field label={t('passphrase')} type="password" required value={passphrase} onInput={setPassphrase} />
        </Form>
      )}
      <BackupProgress share={share} />
    </div>
  );
}
