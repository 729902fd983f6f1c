import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Admin, NetworkSettings, Retention } from '../../../network';
import { Confirm } from '../../components/confirm';
import { Icon } from '../../components/icon';
import { present } from '../../components/modal';
import { Row } from '../../components/row';
import { chatText, t } from '../../shared/operator-texts';
import { describeDays, LimitRow, RetentionRows, unlimitedLast } from './limit-rows';
import { change, showError } from './changes';
import { BoardCard } from './server/board';
import { bytes } from './server/figures';

const DEFAULT_FILE_SIZE = 100 * 2 ** 20;

/** The selectable limits. 0 means unlimited. */
const QUOTAS = [100e6, 500e6, 1e9, 5e9, 20e9, 0];
const FILE_SIZES = [10e6, 50e6, DEFAULT_FILE_SIZE, 500e6, 1e9, 0];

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
  const keepFor = (setting: keyof Retention, days: number): void => {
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
      <RetentionRows retention={shown} onChange={keepFor} />
      <LimitRow
        setting="largestFile"
        value={shown.largestFile}
        options={FILE_SIZES}
        describe={describeFileSize}
        onChange={largestFile => apply({ largestFile })}
      />
      <LimitRow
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
