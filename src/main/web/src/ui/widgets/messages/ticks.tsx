import type { JSX } from 'preact';
import type { Delivery } from '../../../model';
import { Icon, type IconName } from '../../components/icon';
import { describeDelivery } from '../../shared/descriptions';

export const DELIVERY_ICONS: Record<Delivery['state'], IconName> = {
  waiting: 'clock',
  sending: 'clock',
  sent: 'check',
  on_nodes: 'check',
  read: 'checks',
  failed: 'alert',
  lost: 'alert',
};

/** The delivery icon of the user's message: a clock, one tick or two ticks, in the surrounding text colour. */
export function Ticks({ delivery }: { delivery: Delivery }): JSX.Element {
  return <Icon name={DELIVERY_ICONS[delivery.state]} label={describeDelivery(delivery)} inline />;
}
