import type { Address } from '../../model';
import { Reader, unhex } from '../bytes';
import { derive } from './keys';

/** The safety number: 30 digits for each address. If two people see the same number, there is no man in the middle. */
export function safetyNumber(...addresses: Address[]): string {
  return [...addresses].sort().flatMap(digits).join(' ');
}

function digits(address: Address): string[] {
  const hash = new Reader(derive(new Uint8Array(), unhex(address), 'safety', [], 30));
  return Array.from({ length: 6 }, () => String(hash.uint(5) % 100_000).padStart(5, '0'));
}
