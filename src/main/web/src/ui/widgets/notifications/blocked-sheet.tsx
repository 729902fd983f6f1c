import type { JSX } from 'preact';
import { isInstalled } from '../../../workarounds';
import { Button } from '../../components/button';
import { Sheet } from '../../components/sheet';
import { t } from '../../shared/texts';

/** Explains how to allow notifications. A page cannot ask again once the permission is denied. */
export function BlockedSheet({ onClose }: { onClose: () => void }): JSX.Element {
  const steps = t(isInstalled() ? 'notifications.unblockApp' : 'notifications.unblock');
  return (
    <Sheet title={t('notifications.blocked')} text={steps} onClose={onClose}>
      <Button onClick={onClose}>{t('close')}</Button>
    </Sheet>
  );
}
