import type { JSX } from 'preact';
import { t } from '../../shared/texts';
import { OpenBackup } from '../../widgets/recovery/open-backup';
import { Step } from './frame';

export function FromBackup({ onBack }: { onBack: () => void }): JSX.Element {
  return (
    <Step icon="file" title={t('backup')} text={t('signIn.backup.text')} onBack={onBack}>
      <OpenBackup action={t('signIn.restore')} />
    </Step>
  );
}
