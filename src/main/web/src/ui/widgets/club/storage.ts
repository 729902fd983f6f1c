import type { Network } from '../../../network';
import { t } from '../../shared/texts';
import { bytes } from '../../shared/units';

const NEARLY_FULL = 0.9;

export const isNearlyFull = (stored: number, quota: number): boolean => quota > 0 && stored >= NEARLY_FULL * quota;

export const describeStorage = ({ stored, settings: { quota } }: Network): string =>
  quota ? t('network.storageOf', { used: bytes(stored), limit: bytes(quota) }) : bytes(stored);
