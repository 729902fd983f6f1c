/**
 * The texts and timers of a whole chat as they are shown. It depends on the set of messages, the group's state and the
 * time, and not on the order of arrival.
 */
import { append } from 'engine/base/lists';
import { targetsOf, TEXT, TIMER } from 'engine/protocol/content';
import { type ChatFacts, isHidden, mayWrite } from 'engine/protocol/conversation/chat-facts';
import { gapBefore } from 'engine/protocol/conversation/gaps';
import { type MessageView, messageView } from 'engine/protocol/conversation/message-view';
import { compareIds, type Posted } from 'engine/protocol/conversation/posted';
import type { Previous } from 'engine/protocol/items';
import { compareHlc } from 'engine/protocol/records';
import type { MessageId, Time } from 'model';

export interface Row {
  readonly message: Posted;
  readonly view: MessageView;
  /** The text that is missing before it. */
  readonly missingBefore?: Previous | undefined;
}

/** Finds the changes that target a message. */
export function changesByTarget(messages: readonly Posted[]): (id: MessageId) => readonly Posted[] {
  const changes = new Map<MessageId, Posted[]>();
  for (const message of messages) targetsOf(message.content).forEach(target => append(changes, target, message));
  return id => changes.get(id) ?? [];
}

const hasRow = ({ type, content, author, hlc, encrypted }: Posted, facts: ChatFacts): boolean =>
  (type === TEXT || (facts.peer !== undefined && content?.type === TIMER && encrypted)) &&
  mayWrite(facts, author, hlc) &&
  !isHidden(facts, author);

/** The rows in the order of their stamps. Each message must be given once. */
export function chatView(messages: readonly Posted[], facts: ChatFacts, now: Time): Row[] {
  const changes = changesByTarget(messages);
  const known = new Set(messages.map(({ id }) => id));
  return messages
    .filter(message => hasRow(message, facts))
    .sort((a, b) => compareHlc(a.hlc, b.hlc) || compareIds(a.id, b.id))
    .flatMap(message => {
      const view = messageView(message, changes(message.id), facts, now);
      if (view.state === 'disappeared') return [];
      const missingBefore = gapBefore(message, view, id => known.has(id), changes, facts, now);
      // Two devices of one user can name the same text. It is reported once.
      if (missingBefore) known.add(missingBefore.id);
      return { message, view, missingBefore };
    });
}
