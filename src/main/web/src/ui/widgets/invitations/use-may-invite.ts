import { useParley } from '../../shared/context';
import { offers } from '../../shared/offers';
import { useLoad } from '../../shared/use-load';

/** The last answer outlives the component, so that rows do not shift each time that a page is opened. */
let hasPoster = false;

/** Whether the user has an invite link to share. In a private network, a member has only the poster's. */
export function useMayInvite(): boolean {
  const { links, network } = useParley();
  const isOffered = offers('invitations');
  const isMember = isOffered && network.value !== undefined && network.value.role !== 'admin';
  const { value } = useLoad(async () => isMember && (await links.poster()) !== undefined, [isMember]);
  if (value !== undefined) hasPoster = value;
  return isOffered && (!isMember || hasPoster);
}
