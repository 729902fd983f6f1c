import type { JSX } from 'preact';
import { t } from '../shared/texts';
import { Step } from './frame';

export function LoggedOut(): JSX.Element {
  return <Step icon="check" title={t('loggedOut.title')} text={t('loggedOut.text')} />;
}
