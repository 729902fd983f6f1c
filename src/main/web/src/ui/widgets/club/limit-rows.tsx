/** The controls for a private network's limits, on the admin's page and when founding. */
import type { JSX } from 'preact';
import type { Retention } from '../../../network';
import { Icon } from '../../components/icon';
import { Row } from '../../components/row';
import { chatText, t } from '../../shared/operator-texts';

/** The selectable retention times. 0 means unlimited; for files, the same as for messages. */
const DAYS = [7, 30, 90, 365, 0];

export const unlimitedLast = (value: number): number => value || Number.MAX_VALUE;

export const describeDays = (count: number): string =>
  count ? chatText('link.dayCount', { count }) : t('settings.forever');

const describeFileDays = (count: number): string => (count ? describeDays(count) : t('settings.likeMessages'));

interface RetentionProps {
  retention: Retention;
  onChange: (setting: keyof Retention, days: number) => void;
}

export function RetentionRows({ retention, onChange }: RetentionProps): JSX.Element {
  return (
    <>
      <LimitRow
        setting="keep"
        value={retention.messageDays}
        options={DAYS}
        describe={describeDays}
        onChange={days => onChange('messageDays', days)}
      />
      <LimitRow
        setting="keepFiles"
        value={retention.fileDays}
        options={DAYS}
        describe={describeFileDays}
        onChange={days => onChange('fileDays', days)}
      />
    </>
  );
}

interface LimitProps {
  setting: 'keep' | 'keepFiles' | 'largestFile' | 'quota';
  /** The current value, which may not be among the options if it was set on the command line. */
  value: number;
  options: readonly number[];
  describe: (value: number) => string;
  onChange: (value: number) => void;
}

export function LimitRow({ setting, value, options, describe, onChange }: LimitProps): JSX.Element {
  const label = t(`settings.${setting}`);
  const all = [...new Set([...options, value])].sort((a, b) => unlimitedLast(a) - unlimitedLast(b));
  return (
    <Row label={label} detail={t(`settings.${setting}.text`)}>
      <span class="select">
        <select aria-label={label} value={value} onChange={event => onChange(Number(event.currentTarget.value))}>
          {all.map(option => (
            <option key={option} value={option}>
              {describe(option)}
            </option>
          ))}
        </select>
        <Icon name="down" inline />
      </span>
    </Row>
  );
}
