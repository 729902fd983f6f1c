import { signal } from '@preact/signals';
import type { Parley } from '../../model';
import type { LeaveOptions } from '../../network';

/** Whether the server itself is no longer in its network. */
export const isNodeRemoved = ({ problems }: Parley): boolean =>
  problems.value.some(({ code }) => code === 'node_removed');

/** Whether a new account has taken the place of this one. */
export const isReplaced = ({ problems }: Parley): boolean =>
  problems.value.some(problem => problem.code === 'not_invited' && problem.replaced);

/** Whether the server has a private network that this account is not, or no longer, in. */
export const isOutside = ({ problems }: Parley): boolean => problems.value.some(({ code }) => code === 'not_invited');

/** Whether the server has forgotten that this account joined. */
export const isJoinLost = ({ problems }: Parley): boolean =>
  problems.value.some(problem => problem.code === 'not_invited' && problem.lost);

/** Set once the user has left the network in this tab. */
export const completedLeave = signal<LeaveOptions | undefined>(undefined);

/** Whether the user is the only person in a private network, and so has nobody to add to a group. */
export const isAloneInClub = ({ network }: Parley): boolean => network.value?.people === 1;
