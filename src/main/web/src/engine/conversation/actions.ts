/** What the reader can do with a message, so that other readers accept it. */
import { TEXT } from '../content';
import { type ChatFacts, isAdminSince, mayWrite } from './chat-facts';
import type { MessageView } from './message-view';
import type { Posted } from './posted';

export interface Actions {
  readonly react: boolean;
  readonly edit: boolean;
  readonly delete: boolean;
  readonly forward: boolean;
}

/** A stamp after all others. */
const NOW = String(2n ** 63n);

/** `encrypts` says whether the reader's next message in this chat would be encrypted. */
export function actionsOn(message: Posted, view: MessageView, facts: ChatFacts, encrypts: boolean): Actions {
  const isShown = message.type === TEXT && view.state === 'shown';
  const isReadable = isShown && view.content !== undefined;
  const writes = mayWrite(facts, facts.self, NOW);
  const isOwn = message.author === facts.self;
  return {
    react: writes && isReadable,
    edit: writes && isReadable && isOwn && (encrypts || !message.encrypted),
    delete: writes && isShown && (isOwn || isAdminSince(facts, facts.self, NOW)),
    forward: isReadable,
  };
}
