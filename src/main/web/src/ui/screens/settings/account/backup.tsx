import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Me } from '../../../../model';
import { Button } from '../../../components/button';
import { Form } from '../../../components/form';
import { Page } from '../../../components/page';
import { Card } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { showToast } from '../../../components/toast';
import { useClickGuard } from '../../../shared/click-guard';
import { useParley } from '../../../shared/context';
import { t } from '../../../shared/texts';
import { download } from '../../../widgets/files/download';
import { BackupProgress, OpenBackup } from '../../../widgets/recovery/open-backup';
import { WordsRow } from '../page-rows';

/** The Swedish locale formats dates as in ISO 8601: 2026-12-28. */
const fileName = (): string => `parley-backup-${new Date().toLocaleDateString('sv')}.parley`;

/** Saves an archive, and restores one. */
export function Backup({ me }: { me: Me }): JSX.Element {
  const { account } = useParley();
  const clickable = useClickGuard();
  const [share, setShare] = useState(0);
  const [isRestoring, setRestoring] = useState(false);
  const save = async (): Promise<void> =>
    await download(await account.createBackup(setShare).finally(() => setShare(0)), fileName());
  const restored = (): void => {
    setRestoring(false);
    showToast(t('backup.merged'));
  };
  // A passkey does not open the file once the server or the account is gone.
  const saved = me.saved && me.passkey?.areWordsSaved !== false;
  return (
    <Page title={t('backup')}>
      <p class="page-intro quiet">{t('backup.text')}</p>
      {!saved && (
        <Card>
          <WordsRow me={{ ...me, saved }} />
        </Card>
      )}
      <Form action={t('backup.save')} disabled={!clickable} onSubmit={save}>
        <BackupProgress share={share} />
      </Form>
      <Button look="soft" onClick={() => setRestoring(true)}>
        {t('backup.merge')}
      </Button>
      {isRestoring && (
        <Sheet title={t('backup.merge')} text={t('signIn.backup.text')} onClose={() => setRestoring(false)}>
          <OpenBackup action={t('welcome.continue')} onRestored={restored} />
        </Sheet>
      )}
    </Page>
  );
}
