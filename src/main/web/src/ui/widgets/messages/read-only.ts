import type { Chat, ChatId, Conversation, Message, Parley } from '../../../model';
import { isOutside } from '../../shared/membership';

/** Whether the user has not accepted this chat yet. */
export const isUnaccepted = ({ requests, hidden }: Parley, chat: ChatId): boolean =>
  requests.value.some(({ id }) => id === chat) || hidden.value.some(({ id }) => id === chat);

/** Only people of the user's own machine reach a local node, so its requests need no folder and no question. */
const asksAboutRequests = ({ access }: Parley): boolean => access.value !== 'local';

/** Whether the user must accept this chat before writing in it. */
export const isRequest = (parley: Parley, chat: ChatId): boolean =>
  asksAboutRequests(parley) && isUnaccepted(parley, chat);

/** The chats in the folder for requests. */
export const listedRequests = (parley: Parley): readonly Conversation[] =>
  asksAboutRequests(parley) ? parley.requests.value : [];

/** The chats of the main list: the pinned ones, and then the others by time. */
export function listedChats(parley: Parley): readonly Conversation[] {
  const accepted = parley.conversations.value;
  if (asksAboutRequests(parley)) return accepted;
  const others = [...accepted.filter(({ pinned }) => !pinned), ...parley.requests.value];
  return [...accepted.filter(({ pinned }) => pinned), ...others.sort((a, b) => b.time - a.time)];
}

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
