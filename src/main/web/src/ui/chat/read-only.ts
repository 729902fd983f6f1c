import type { Conversation } from '../../model';

/** Why the user cannot write in a chat; undefined if they can. */
export function whyReadOnly({
  kind,
  role,
  peer,
}: Conversation): 'blocked' | 'peerOutside' | 'left' | 'adminsOnly' | undefined {
  if (kind === 'dialog') return peer?.blocked ? 'blocked' : peer?.outside && 'peerOutside';
  if (!role) return 'left';
  return kind === 'channel' && role !== 'admin' ? 'adminsOnly' : undefined;
}
