import type { JSX } from 'preact';
import type { Network } from '../../../network';
import { Card, Row } from '../../components/row';
import { useParley } from '../../shared/context';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { describeStorage, isNearlyFull, ownQuota } from '../../widgets/club/storage';

/** How much of their quota the user's messages and files take. */
export function QuotaRow({ network }: { network: Network }): JSX.Element {
  const isTight = isNearlyFull(network.stored, ownQuota(network));
  return (
    <Row icon="disk" label={t('network.storage')}>
      <span class={isTight ? 'warn' : undefined}>{describeStorage(network)}</span>
    </Row>
  );
}

export function NetworkCard(): JSX.Element | null {
  const network = useParley().network.value;
  if (!network) return null;
  const { name, people, role } = network;
  return (
    <Card>
      <Row icon="globe" label={<bdi class="name">{name}</bdi>} detail={t('member.count', { count: people })} />
      {role === 'admin' && (
        <Row icon="shield" label={t('network.manage')} arrow onClick={() => go({ at: 'operator' })} />
      )}
    </Card>
  );
}
