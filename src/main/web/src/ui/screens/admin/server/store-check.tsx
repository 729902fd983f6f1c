import type { JSX } from 'preact';
import type { StoreCheck } from '../../../../operator';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { Sheet } from '../../../components/sheet';
import { t } from '../../../shared/operator-texts';
import { HelpLink, type NodeSheetProps } from './board';
import { moment } from './figures';
import { describeRefusal } from './refusal';

export function CheckResult({ check }: { check: StoreCheck }): JSX.Element {
  if (check.running) return <>{t('check.progress', { read: check.read, tables: check.tables })}</>;
  const time = moment(check.started);
  const count = check.damaged.length;
  return <span class={count ? 'alarm' : 'calm'}>{t(count ? 'check.damaged' : 'check.good', { time, count })}</span>;
}

export function CheckStore({ controls, state: { check }, onClose }: NodeSheetProps): JSX.Element {
  const { problem, run } = useAction();
  return (
    <Sheet title={t('check.title')} text={t('check.text')} onClose={onClose}>
      <p class={check ? 'centered' : 'visually-hidden'} role="status">
        {check && <CheckResult check={check} />}
      </p>
      {check?.running && <progress aria-label={t('check.running')} value={check.read} max={check.tables} />}
      {check && !check.running && check.damaged.length > 0 && (
        <p class="inset">
          <code>{check.damaged.join(', ')}</code>{' '}
          <HelpLink path="docs/run/troubleshooting#repair-a-corrupted-database">{t('problem.help')}</HelpLink>
        </p>
      )}
      <ErrorMessage of={problem} describe={describeRefusal} />
      <Button
        look="main"
        aria-disabled={check?.running}
        onClick={() => check?.running || void run(() => controls.checkStore())}
      >
        {t(check?.running ? 'check.running' : 'check.start')}
      </Button>
    </Sheet>
  );
}
