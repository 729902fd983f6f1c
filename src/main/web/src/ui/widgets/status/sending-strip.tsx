import type { JSX } from 'preact';
import { Strip } from '../../components/strip';
import { mustStayOpen } from '../../shared/background-sync';
import { t } from '../../shared/texts';

/** The banner that says when unsent messages will go. */
export function SendingStrip({ isOffline }: { isOffline: boolean }): JSX.Element | null {
  if (!isOffline) return mustStayOpen.value ? <Strip icon="clock">{t('unsent.keepOpen')}</Strip> : null;
  return (
    <Strip icon="offline">
      <b>{t('strip.offline')}</b> {t(mustStayOpen.value ? 'unsent.keepOpen' : 'strip.offline.text')}
    </Strip>
  );
}
