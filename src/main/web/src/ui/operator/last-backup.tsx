import type { JSX } from 'preact';
import type { Time } from '../../model';
import { Card, Row } from '../components/row';
import { ago } from './figures';
import { t } from './texts';

/** How old the last backup of this node is. The row opens the guide to backups. */
export function LastBackup({ time, now }: { time: Time | null; now: Time }): JSX.Element {
  return (
    <Card>
      <Row
        icon="history"
        label={t('backup.title')}
        detail={time === null && t('backup.how')}
        href="docs/run/data#backups"
        arrow
      >
        {time === null ? <span class="warn">{t('backup.none')}</span> : ago(Math.max(0, now - time))}
      </Row>
    </Card>
  );
}
