import type { ChatFacts } from 'engine/protocol/conversation/chat-facts';
import type { Address } from 'model';

/** The facts of a chat outside a private network, in which nobody is blocked. */
export const plainFacts = (self: Address, others: Partial<ChatFacts> = {}): ChatFacts => ({
  self,
  peer: undefined,
  group: undefined,
  roster: undefined,
  isMine: key => key === self,
  isBlocked: () => false,
  retiredSince: () => undefined,
  ...others,
});
