import type { JSX } from 'preact';
import { OpenBackup } from '../../shared/open-backup';
import { t } from '../../shared/texts';
import { Step } from './frame';

export function FromBackup({ onBack }: { onBack: () => void }): JSX.Element {
  return (
    <Step icon="file" title={t('backup')} text={t('signIn.backup.text')} onBack={onBack}>
      <OpenBackup action={t('signIn.restore')} />
    </Step>
  );
}
