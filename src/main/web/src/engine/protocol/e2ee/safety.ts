import type { Address } from '../../../model';
import { Reader, unhex } from '../../base/bytes';
import { derive } from './keys';

/** The safety number: 30 digits for each address. If two people see the same number, there is no man in the middle. */
export function safetyNumber(...addresses: Address[]): string {
  return [...addresses]
    .sort()
    .flatMap(address => digitGroups(derive(new Uint8Array(), unhex(address), 'safety', [], 30)))
    .join(' ');
}

/** Five digits for each five bytes of a hash, for people to compare. */
export function digitGroups(hash: Uint8Array): string[] {
  const reader = new Reader(hash);
  return Array.from({ length: hash.length / 5 }, () => String(reader.uint(5) % 100_000).padStart(5, '0'));
}
