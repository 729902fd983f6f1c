import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Field } from '../components/field';
import { Form } from '../components/form';
import { Button } from '../components/button';
import { Page } from '../components/page';
import { Sheet } from '../components/sheet';
import { Strip } from '../components/strip';
import { showToast } from '../components/toast';
import { ErrorMessage, useAction } from '../shared/action';
import { useClickGuard } from '../shared/click-guard';
import { useParley } from '../shared/context';
import { download } from '../shared/download';
import { BackupProgress, OpenBackup } from '../shared/open-backup';
import { back } from '../shared/route';
import { t } from '../shared/texts';

/** The Swedish locale formats dates as in ISO 8601: 2026-12-28. */
const fileName = (): string => `parley-backup-${new Date().toLocaleDateString('sv')}.parley`;

/** Saves an archive, encrypted with a passphrase that the client proposes. */
export function Backup(): JSX.Element {
  const parley = useParley();
  const clickable = useClickGuard();
  const [typed, setTyped] = useState('');
  const [savedWith, setSavedWith] = useState('');
  const [share, setShare] = useState(0);
  const [isRestoring, setRestoring] = useState(false);
  const { problem, run } = useAction();
  useEffect(() => void run(async () => setTyped(await parley.account.proposePassphrase())), []);
  // Normalize whitespace: the restore field has a single line, and a trailing space is invisible on paper.
  const passphrase = typed.trim().replace(/\s+/g, ' ');
  const save = async (): Promise<void> => {
    download(await parley.account.createBackup(passphrase, setShare).finally(() => setShare(0)), fileName());
    setSavedWith(passphrase);
  };
  return (
    <Page title={t('backup')}>
      <p class="page-intro quiet">{t('backup.text')}</p>
      <Form action={t('backup.save')} disabled={!clickable || !passphrase} onSubmit={save}>
        <Field label={t('passphrase')} required verbatim rows={2} value={typed} onInput={setTyped} />
        <Strip>{t('backup.warning')}</Strip>
        <BackupProgress share={share} />
      </Form>
      <Button look="soft" onClick={() => setRestoring(true)}>
        {t('backup.merge')}
      </Button>
      {isRestoring && (
        <Sheet title={t('backup.merge')} text={t('signIn.backup.text')} onClose={() => setRestoring(false)}>
          <OpenBackup
            action={t('backup.restore')}
            onOpen={async (backup, progress) => {
              await backup.use(progress);
              setRestoring(false);
              showToast(t('backup.merged'));
            }}
          />
        </Sheet>
      )}
      <ErrorMessage of={problem} />
      {savedWith && (
        <Sheet title={t('backup.saved')} text={t('backup.saved.text')} onClose={() => setSavedWith('')}>
          <p class="secret inset centered" translate={false}>
            {savedWith}
          </p>
          <Button look="main" onClick={back}>
            {t('backup.written')}
          </Button>
        </Sheet>
      )}
    </Page>
  );
}
