import type { Address, Chat, Conversation, Member } from '../../model';

export const canShareHistory = ({ kind, role, encryption }: Conversation): boolean =>
  kind === 'group' && role !== undefined && encryption.state === 'encrypted';

/** Whether a member joined after a message that the user can read. Outside the window, there may be such a message. */
export function hasMissedMessages(chat: Chat, { since }: Member, me: Address | undefined): boolean {
  const own = chat.members.value.find(({ person }) => person.address === me);
  if (!own || since < own.since) return false;
  if (chat.messages.value.some(({ content, time }) => content.type === 'text' && time < since)) return true;
  return since > own.since && (chat.earlier.value !== 'end' || chat.later.value);
}
