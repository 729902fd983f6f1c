import type { ComponentChildren, JSX } from 'preact';
import type { Me } from '../../../model';
import { Badge } from '../../components/badge';
import { Row, type RowText } from '../../components/row';
import { offersSettings } from '../../shared/offers';
import { go, type SettingsPage } from '../../shared/route';
import { t } from '../../shared/texts';

/** The row that opens a settings page, if that is offered. */
export function PageRow({
  page,
  ...row
}: RowText & { page: SettingsPage; children?: ComponentChildren }): JSX.Element | null {
  if (!offersSettings(page)) return null;
  return <Row {...row} arrow onClick={() => go({ at: 'settings', page })} />;
}

export function WordsRow({ me }: { me: Me }): JSX.Element {
  return (
    <PageRow page="words" icon="buoy" label={t('words')} detail={!me.saved && <Badge>{t('words.notSaved')}</Badge>} />
  );
}

export const BackupRow = (): JSX.Element => <PageRow page="backup" icon="file" label={t('backup')} />;
