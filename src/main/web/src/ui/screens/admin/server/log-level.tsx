import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { LOG_LEVELS, type LogLevel, type NodeState } from '../../../../operator';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { Card } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { Choice, RadioRow } from '../../../components/switch';
import { showToast } from '../../../components/toast';
import { t } from '../../../shared/operator-texts';
import { clock } from '../../../shared/time';
import type { NodeSheetProps } from './board';
import { duration } from './figures';
import { describeRefusal } from './refusal';

const MINUTE_MS = 60_000;
const MINUTES = [1, 10, 60];

export const currentLevel = ({ level, until }: NonNullable<NodeState['node']['log']>): string =>
  until === null ? level : t('log.until', { level, time: clock(until) });

/** Changes the log level for a limited time, so that nobody has to remember to reset it. */
export function ChangeLogLevel({ controls, onClose }: NodeSheetProps): JSX.Element {
  const [level, setLevel] = useState<LogLevel>('debug');
  const [minutes, setMinutes] = useState(10);
  const { problem, run } = useAction();
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (!(await run(() => controls.log(level, minutes)))) return;
    onClose();
    showToast(t('log.done', { level }));
  };
  return (
    <Sheet title={t('log.title')} onClose={onClose}>
      <form class="stack" onSubmit={event => void submit(event)}>
        <div role="radiogroup" aria-label={t('log.title')}>
          <Card>
            {LOG_LEVELS.map(one => (
              <RadioRow
                key={one}
                group="log-level"
                label={one}
                checked={one === level}
                onChange={() => setLevel(one)}
              />
            ))}
          </Card>
        </div>
        <Choice
          label={t('log.duration')}
          options={MINUTES.map(one => [one, duration(one * MINUTE_MS)] as const)}
          value={minutes}
          onChange={setMinutes}
        />
        <ErrorMessage of={problem} describe={describeRefusal} />
        <Button type="submit" look="main">
          {t('log.action')}
        </Button>
      </form>
    </Sheet>
  );
}
