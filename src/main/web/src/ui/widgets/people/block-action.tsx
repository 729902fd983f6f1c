import type { Parley, Person } from '../../../model';
import { lazy } from '../../components/lazy';
import type { MenuItem } from '../../components/menu';
import { present } from '../../components/modal';
import { offersBlocking } from '../../shared/offers';
import { startOver } from '../../shared/route';
import { t } from '../../shared/texts';

const ConfirmBlock = lazy(async () => (await import('./confirm-block')).ConfirmBlock);

/** Unblocks the other person of a private chat at once. To block, it asks, and then leaves the chat. */
export function blockAction({ people }: Parley, person: Person): MenuItem | undefined {
  const { address, blocked } = person;
  if (blocked) return { icon: 'ban', label: t('details.unblock'), select: () => void people.unblock(address) };
  if (!offersBlocking(person)) return undefined;
  const ask = (): void =>
    present(close => <ConfirmBlock person={person} onBlocked={() => startOver({ at: 'list' })} onClose={close} />);
  return { icon: 'ban', label: t('details.block.action'), danger: true, select: ask };
}
