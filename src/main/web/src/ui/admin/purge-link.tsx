import type { JSX } from 'preact';
import { Sheet } from '../components/sheet';
import { PurgeMessage } from '../network/moderation-sheets';
import { t } from '../operator/texts';
import { useParley } from '../shared/context';
import { replace, route } from '../shared/route';

const close = (): void => replace({ at: 'operator' });

/** Asks whether to purge the message that the link of a report names. */
export function PurgeLink(): JSX.Element | null {
  const isAdmin = useParley().network.value?.role === 'admin';
  const at = route.value;
  if (at.at !== 'operator' || !at.purge) return null;
  if (!isAdmin) return <Sheet title={t('reported.title')} text={t('reported.adminsOnly')} onClose={close} />;
  return <PurgeMessage key={at.purge} message={at.purge} byLink onClose={close} />;
}
