import type { JSX } from 'preact';
import type { Retention } from '../../../network';
import { Card } from '../../components/row';
import { t } from '../../shared/texts';
import { bytes } from '../../shared/units';
import { RetentionRows } from '../../widgets/club/limit-rows';

/** The protocol's default. A node tells the actual quota only to members. */
const DEFAULT_QUOTA = 1e9;

interface Props {
  retention: Retention;
  onChange: (retention: Retention) => void;
}

/** Lets a network's first admin choose the retention, before anything can expire. */
export function FoundingLimits({ retention, onChange }: Props): JSX.Element {
  return (
    <Card hint={t('join.first.quota', { size: bytes(DEFAULT_QUOTA) })}>
      <RetentionRows retention={retention} onChange={(setting, days) => onChange({ ...retention, [setting]: days })} />
    </Card>
  );
}
