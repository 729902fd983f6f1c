/** The controls for a private network's limits. */
import type { JSX } from 'preact';
import type { Retention } from '../../../network';
import { Icon } from '../../components/icon';
import { Row } from '../../components/row';
import { chatText, t } from '../../shared/operator-texts';

const DAYS = [7, 30, 90, 365];
const FOREVER = 0;
/** The file retention that follows that of messages. So files stay forever only if messages do. */
const LIKE_MESSAGES = 0;

export const unlimitedLast = (value: number): number => value || Number.MAX_VALUE;

export const describeDays = (count: number): string =>
  count ? chatText('link.dayCount', { count }) : t('settings.forever');

interface RetentionProps {
  retention: Retention;
  onChange: (setting: keyof Retention, days: number) => void;
}

export function RetentionRows({ retention: { messageDays, fileDays }, onChange }: RetentionProps): JSX.Element {
  return (
    <>
      <LimitRow
        setting="keep"
        value={messageDays}
        options={[...DAYS, FOREVER]}
        describe={describeDays}
        onChange={days => onChange('messageDays', days)}
      />
      <LimitRow
        setting="keepFiles"
        value={fileDays === LIKE_MESSAGES ? messageDays : fileDays}
        options={[...DAYS, messageDays]}
        describe={describeDays}
        onChange={days => onChange('fileDays', days === messageDays ? LIKE_MESSAGES : days)}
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
  const expires = (setting === 'keep' || setting === 'keepFiles') && value !== 0;
  const all = [...new Set([...options, value])].sort((a, b) => unlimitedLast(a) - unlimitedLast(b));
  return (
    <Row label={label} detail={expires && t(`settings.${setting}.text`)}>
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
