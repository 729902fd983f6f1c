import type { Network } from '../../../network';
import { t } from '../../shared/texts';
import { bytes } from '../../shared/units';

const NEARLY_FULL = 0.9;

export const isNearlyFull = (stored: number, quota: number): boolean => quota > 0 && stored >= NEARLY_FULL * quota;

/** The user's quota in bytes; 0 if there is none, as for an admin. */
export const ownQuota = ({ role, settings }: Network): number => (role === 'admin' ? 0 : settings.quota);

export function describeStorage(network: Network): string {
  const [used, quota] = [bytes(network.stored), ownQuota(network)];
  return quota ? t('network.storageOf', { used, limit: bytes(quota) }) : used;
}
