import type { Conversation } from '../../model';

/** Why the user cannot write in a chat; undefined if they can. */
export function whyReadOnly({
  kind,
  role,
  awaitsAdmin,
  peer,
}: Conversation): 'blocked' | 'peerOutside' | 'left' | 'awaitsAdmin' | 'adminsOnly' | undefined {
  if (kind === 'dialog') return peer?.blocked ? 'blocked' : peer?.outside && 'peerOutside';
  if (!role) return awaitsAdmin ? 'awaitsAdmin' : 'left';
  return kind === 'channel' && role !== 'admin' ? 'adminsOnly' : undefined;
}
