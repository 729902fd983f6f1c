import type { Conversation } from '../../model';

/** Why the user cannot write in a chat; undefined if they can. */
export function whyReadOnly({ kind, role, peer }: Conversation): 'blocked' | 'left' | 'adminsOnly' | undefined {
  if (kind === 'dialog') return peer?.blocked && 'blocked';
  if (!role) return 'left';
  return kind === 'channel' && role !== 'admin' ? 'adminsOnly' : undefined;
}
