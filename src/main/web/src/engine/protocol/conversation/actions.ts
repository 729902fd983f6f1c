/** Decides which actions on a message the user may take, by the rules that other clients apply. */
import { TEXT } from '../content';
import { isEditable } from '../extensions';
import { type ChatFacts, isAdminSince, mayRespond, mayWrite, NOW, personOf } from './chat-facts';
import type { MessageView } from './message-view';
import type { Posted } from './posted';

export interface Actions {
  /** Whether the user may react, or respond, for example with a vote. */
  readonly react: boolean;
  readonly edit: boolean;
  readonly delete: boolean;
  readonly restore: boolean;
  readonly forward: boolean;
}

export function actionsOn(message: Posted, view: MessageView, facts: ChatFacts): Actions {
  const isIntact = message.type === TEXT && view.state === 'shown';
  const isReadable = isIntact && view.content !== undefined;
  const isFinal = view.content?.type === TEXT && !isEditable(view.content);
  const writes = mayWrite(facts, facts.self, NOW);
  const isOwn = message.author === facts.self;
  const isAdmin = isAdminSince(facts, facts.self, NOW);
  return {
    react: mayRespond(facts, facts.self, NOW) && isReadable,
    edit: writes && isReadable && isOwn && !isFinal,
    delete: writes && isIntact && (isOwn || personOf(facts, message.author) === facts.self || isAdmin),
    restore: view.isRestorable === true,
    forward: isReadable,
  };
}
