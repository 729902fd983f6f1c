import type { JSX } from 'preact';
import { Card, Row } from '../components/row';
import { useParley } from '../shared/context';
import { go } from '../shared/route';
import { t } from '../shared/texts';
import { describeStorage, isNearlyFull } from './storage';

/** The private network in the user's settings. */
export function NetworkCard(): JSX.Element | null {
  const network = useParley().network.value;
  if (!network) return null;
  const { name, people, role, stored, settings } = network;
  const days = settings.messageDays;
  return (
    <Card hint={days > 0 && t('network.keeps', { count: days })}>
      <Row icon="globe" label={<bdi class="name">{name}</bdi>} detail={t('network.people', { count: people })} />
      <Row icon="disk" label={t('network.storage')}>
        <span class={isNearlyFull(stored, settings.quota) ? 'warn' : undefined}>{describeStorage(network)}</span>
      </Row>
      {role === 'admin' && (
        <Row icon="shield" label={t('network.manage')} arrow onClick={() => go({ at: 'operator' })} />
      )}
    </Card>
  );
}
