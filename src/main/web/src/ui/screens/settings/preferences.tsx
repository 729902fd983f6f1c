import type { JSX } from 'preact';
import type { Settings } from '../../../model';
import type { IconName } from '../../components/icon';
import { present } from '../../components/modal';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { Choice, RadioRow, SwitchRow } from '../../components/switch';
import { useParley } from '../../shared/context';
import { setTextSize, TEXT_SIZES, textSize } from '../../shared/text-size';
import { language, languages, locale, t } from '../../shared/texts';
import { ShortcutHelp } from './shortcut-help';

interface SwitchProps {
  setting: 'tellReads' | 'enterSends' | 'singleKeys';
  icon: IconName;
  detail?: string;
}

export function SettingSwitch({ setting, ...row }: SwitchProps): JSX.Element {
  const parley = useParley();
  return (
    <SwitchRow
      {...row}
      label={t(`settings.${setting}`)}
      checked={parley.settings.value[setting]}
      onChange={on => parley.change({ [setting]: on })}
    />
  );
}

export function Appearance(): JSX.Element {
  const parley = useParley();
  return (
    <Card>
      <Row
        icon="zoomIn"
        label={t('settings.textSize')}
        arrow
        onClick={() => present(close => <TextSizeSheet onClose={close} />)}
      >
        {describeSize(textSize.value)}
      </Row>
      <Row icon="moon" label={t('settings.appearance')}>
        <Choice<Settings['theme']>
          label={t('settings.appearance')}
          options={[
            ['system', t('settings.auto')],
            ['day', t('settings.light')],
            ['night', t('settings.dark')],
          ]}
          value={parley.settings.value.theme}
          onChange={theme => parley.change({ theme })}
        />
      </Row>
      <Row
        icon="globe"
        label={t('settings.language')}
        arrow
        onClick={() => present(close => <LanguageSheet onClose={close} />)}
      >
        {languages.find(({ tag }) => tag === language.value)!.name}
      </Row>
    </Card>
  );
}

const describeSize = (size: number): string =>
  size === 1 ? t('settings.auto') : size.toLocaleString(locale.value, { style: 'percent' });

function TextSizeSheet({ onClose }: { onClose: () => void }): JSX.Element {
  return (
    <Sheet title={t('settings.textSize')} onClose={onClose}>
      <Card>
        {TEXT_SIZES.map(size => (
          <RadioRow
            group="text-size"
            label={describeSize(size)}
            checked={textSize.value === size}
            onChange={() => setTextSize(size)}
          />
        ))}
      </Card>
    </Sheet>
  );
}

function LanguageSheet({ onClose }: { onClose: () => void }): JSX.Element {
  const parley = useParley();
  const options = [{ tag: '', name: t('settings.auto'), isReviewed: true }, ...languages];
  return (
    <Sheet title={t('settings.language')} onClose={onClose}>
      <Card>
        {options.map(({ tag, name, isReviewed }) => (
          <RadioRow
            group="language"
            label={<bdi lang={tag || undefined}>{name}</bdi>}
            detail={!isReviewed && t('settings.language.unreviewed')}
            checked={parley.settings.value.language === tag}
            onChange={() => parley.change({ language: tag })}
          />
        ))}
      </Card>
    </Sheet>
  );
}

export function Keyboard(): JSX.Element {
  return (
    <Card>
      <SettingSwitch icon="send" setting="enterSends" />
      <SettingSwitch icon="edit" setting="singleKeys" detail={t('settings.singleKeys.text')} />
      <Row icon="keyboard" label={t('keys')} arrow onClick={() => present(close => <ShortcutHelp onClose={close} />)} />
    </Card>
  );
}
