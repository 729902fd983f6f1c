import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Copy } from '../../model';
import { Field } from '../components/field';
import { Form } from '../components/form';
import { Card, Row } from '../components/row';
import { useParley } from './context';
import { t } from './texts';

export function BackupProgress({ share }: { share: number }): JSX.Element | null {
  return share > 0 ? <progress aria-label={t('backup')} value={share} /> : null;
}

interface Props {
  action: string;
  onOpen: (backup: Copy, progress: (share: number) => void) => Promise<void>;
}

/** Asks for a backup file and its passphrase, and checks the file. */
export function OpenBackup({ action, onOpen }: Props): JSX.Element {
  const { account } = useParley();
  const picker = useRef<HTMLInputElement>(null);
  const [file, setFile] = useState<File>();
  const [passphrase, setPassphrase] = useState('');
  const [share, setShare] = useState(0);
  const open = async (): Promise<void> => onOpen(await account.checkBackup(file!, passphrase, setShare), setShare);
  return (
    <Form action={action} disabled={!file} onSubmit={() => open().finally(() => setShare(0))}>
      <Card>
        <Row
          icon="file"
          label={file?.name ?? t('signIn.backup.choose')}
          arrow
          onClick={() => picker.current!.click()}
        />
      </Card>
      <input ref={picker} hidden type="file" onChange={event => setFile(event.currentTarget.files?.[0])} />
      <Field label={t('passphrase')} type="password" required value={passphrase} onInput={setPassphrase} />
      <BackupProgress share={share} />
    </Form>
  );
}
