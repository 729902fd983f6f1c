import type { JSX } from 'preact';
import { present } from '../../components/modal';
import { Row } from '../../components/row';
import { install, needsHomeScreen } from '../../shared/install';
import { t } from '../../shared/texts';
import { HomeScreenSheet } from './home-screen-sheet';

/** The settings row that installs the web client as an app, where that is possible. */
export function InstallRow(): JSX.Element | null {
  const start = needsHomeScreen() ? () => present(close => <HomeScreenSheet onClose={close} />) : install.value;
  return start ? <Row icon="addToHome" label={t('install')} arrow onClick={start} /> : null;
}
