import type { JSX } from 'preact';
import { lazy } from '../../components/lazy';
import { useParley } from '../../shared/context';
import { isNearlyFull, ownQuota } from '../../widgets/club/storage';

const LockedOut = lazy(async () => (await import('./locked-out')).LockedOut);
const LockOutNotice = lazy(async () => (await import('./rare-notices')).LockOutNotice);
const QuotaNotice = lazy(async () => (await import('./rare-notices')).QuotaNotice);
const RetentionNotice = lazy(async () => (await import('./rare-notices')).RetentionNotice);

/** Shows the progress of the user's own lock-out. */
export function LockOutStrip(): JSX.Element | null {
  const lockOut = useParley().me.value?.lockOut;
  return lockOut ? <LockOutNotice lockOut={lockOut} /> : null;
}

/** Tells an admin of the latest member who needs a link. */
export function LockedOutStrip(): JSX.Element | null {
  const { network, colleagues } = useParley();
  const person = network.value?.role === 'admin' && colleagues.lockedOut.value.at(-1);
  return person ? <LockedOut key={person.address} person={person} /> : null;
}

/** Says that the user's storage is full, or nearly so. */
export function QuotaStrip(): JSX.Element | null {
  const network = useParley().network.value;
  return network && isNearlyFull(network.stored, ownQuota(network)) ? <QuotaNotice network={network} /> : null;
}

/** Says that messages are kept for a shorter time. */
export function RetentionStrip(): JSX.Element | null {
  const shortened = useParley().network.value?.shortened;
  return shortened ? <RetentionNotice days={shortened.to} /> : null;
}
