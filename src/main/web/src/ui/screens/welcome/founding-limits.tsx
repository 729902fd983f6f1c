import type { JSX } from 'preact';
import type { Retention } from '../../../network';
import { Card } from '../../components/row';
import { t } from '../../shared/texts';
import { bytes } from '../../shared/units';
import { RetentionRows } from '../../widgets/club/limit-rows';

interface Props {
  retention: Retention;
  quota: number;
  onChange: (retention: Retention) => void;
}

/** Lets a network's first admin choose the retention, before anything can expire. */
export function FoundingLimits({ retention, quota, onChange }: Props): JSX.Element {
  return (
    <Card hint={t('join.first.quota', { size: bytes(quota) })}>
      <RetentionRows retention={retention} onChange={(setting, days) => onChange({ ...retention, [setting]: days })} />
    </Card>
  );
}
