import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Admin, NetworkSettings } from '../../../network';
import { Confirm } from '../../components/confirm';
import { Icon } from '../../components/icon';
import { present } from '../../components/modal';
import { Row } from '../../components/row';
import { chatText, t } from '../../shared/operator-texts';
import { change, showError } from './changes';
import { BoardCard } from './server/board';
import { bytes } from './server/figures';

const DEFAULT_FILE_SIZE = 100 * 2 ** 20;

/** The selectable limits. 0 means unlimited; for the file retention, the same as for messages. */
const DAYS = [7, 30, 90, 365, 0];
const QUOTAS = [100e6, 500e6, 1e9, 5e9, 20e9, 0];
const FILE_SIZES = [10e6, 50e6, DEFAULT_FILE_SIZE, 500e6, 1e9, 0];

const unlimitedLast = (value: number): number => value || Number.MAX_VALUE;

const describeDays = (count: number): string => (count ? chatText('link.dayCount', { count }) : t('settings.forever'));

const describeFileDays = (count: number): string => (count ? describeDays(count) : t('settings.likeMessages'));

const describeSize = (size: number): string => (size ? bytes(size) : t('settings.unlimited'));

/** The default of 100 MiB is rounded down, to match the other options. */
const describeFileSize = (size: number): string => describeSize(size === DEFAULT_FILE_SIZE ? 100e6 : size);

/** The settings that all nodes of the network obey. */
export function NetworkSettingsCard({ admin, settings }: { admin: Admin; settings: NetworkSettings }): JSX.Element {
  /** The optimistic values that the controls show until a change completes or is cancelled. */
  const [wanted, setWanted] = useState<Partial<NetworkSettings>>({});
  const shown = { ...settings, ...wanted };
  const configure = (changed: Partial<NetworkSettings>): Promise<void> =>
    change(admin.configure(changed), t('settings.saved'));
  const apply = (changed: Partial<NetworkSettings>): void => {
    setWanted(changed);
    void configure(changed)
      .catch(showError)
      .finally(() => setWanted({}));
  };
  const keepFor = (setting: 'messageDays' | 'fileDays', days: number): void => {
    const changed = { [setting]: days };
    const effective = (value: number): number => value || (setting === 'fileDays' ? settings.messageDays : 0);
    if (unlimitedLast(effective(days)) >= unlimitedLast(effective(settings[setting]))) return apply(changed);
    setWanted(changed);
    const question = setting === 'fileDays' ? 'settings.shortenFiles' : 'settings.shorten';
    present(close => (
      <Confirm
        title={t(`${question}.title`, { time: describeDays(effective(days)) })}
        text={t(`${question}.text`)}
        action={t('settings.shorten')}
        danger
        onConfirm={() => configure(changed)}
        onClose={() => {
          close();
          setWanted({});
        }}
      />
    ));
  };
  return (
    <BoardCard title={chatText('settings')}>
      <SelectRow
        setting="keep"
        value={shown.messageDays}
        options={DAYS}
        describe={describeDays}
        onChange={days => keepFor('messageDays', days)}
      />
      <SelectRow
        setting="keepFiles"
        value={shown.fileDays}
        options={DAYS}
        describe={describeFileDays}
        onChange={days => keepFor('fileDays', days)}
      />
      <SelectRow
        setting="largestFile"
        value={shown.largestFile}
        options={FILE_SIZES}
        describe={describeFileSize}
        onChange={largestFile => apply({ largestFile })}
      />
      <SelectRow
        setting="quota"
        value={shown.quota}
        options={QUOTAS}
        describe={describeSize}
        onChange={quota => apply({ quota })}
      />
      <Row
        label={
          <small>
            <Icon name="lock" inline /> {t('settings.privacy')}
          </small>
        }
      />
    </BoardCard>
  );
}

interface SelectProps {
  setting: 'keep' | 'keepFiles' | 'largestFile' | 'quota';
  /** The current value, which may not be among the options if it was set on the command line. */
  value: number;
  options: readonly number[];
  describe: (value: number) => string;
  onChange: (value: number) => void;
}

function SelectRow({ setting, value, options, describe, onChange }: SelectProps): JSX.Element {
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
