import type { Chat, ChatId, Conversation, Message, Parley } from '../../../model';
import { isOutside } from '../../shared/membership';

/** Whether the user has not accepted this chat yet. */
export const isRequest = ({ requests, hidden }: Parley, chat: ChatId): boolean =>
  requests.value.some(({ id }) => id === chat) || hidden.value.some(({ id }) => id === chat);

/** Why the user cannot write in a chat; undefined if they can. */
export function whyReadOnly({
  kind,
  role,
  awaitsAdmin,
  peer,
  superseded,
}: Conversation): 'blocked' | 'peerOutside' | 'left' | 'awaitsAdmin' | 'restarted' | 'adminsOnly' | undefined {
  if (kind === 'dialog') return peer?.blocked ? 'blocked' : peer?.outside && 'peerOutside';
  if (!role) return awaitsAdmin ? 'awaitsAdmin' : 'left';
  if (superseded) return 'restarted';
  return kind === 'channel' && role !== 'admin' ? 'adminsOnly' : undefined;
}

export const canReply = ({ parley, chat }: { parley: Parley; chat: Chat }): boolean =>
  !whyReadOnly(chat.conversation.value) && !isRequest(parley, chat.id) && !isOutside(parley);

/** Whether the user may react to a message. A channel's members can, although they cannot write. */
export function canReact({ parley, chat }: { parley: Parley; chat: Chat }, message: Message): boolean {
  const reason = whyReadOnly(chat.conversation.value);
  return (
    (!reason || reason === 'adminsOnly') && !isRequest(parley, chat.id) && !isOutside(parley) && chat.can(message).react
  );
}
