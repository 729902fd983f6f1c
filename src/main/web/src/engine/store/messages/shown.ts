/** The only way to read a stored message for display, so that no caller assembles its own conditions. */
import type { ChatId, Time } from '../../../model';
import { hex, unbase64 } from '../../base/bytes';
import { MOVED, TEXT } from '../../protocol/content';
import { type ChatFacts, isForOthers, mayWrite } from '../../protocol/conversation/chat-facts';
import type { MessageView } from '../../protocol/conversation/message-view';
import type { Posted } from '../../protocol/conversation/posted';
import { counts } from '../../protocol/conversation/standing';
import { isCleared, isOfShownType } from '../chat-state';
import type { Chat, Message } from '../documents';
import { viewOf } from './stored';

const CHAT_ID_BYTES = 32;

/** Returns the group that a message offers; undefined if it is no well-formed offer. */
export function offeredBy({ type, closed, control }: Message): ChatId | undefined {
  const id = type === MOVED && !closed ? unbase64(control) : undefined;
  return id?.length === CHAT_ID_BYTES ? hex(id) : undefined;
}

const isMalformedMove = (message: Message): boolean => message.type === MOVED && !message.closed && !offeredBy(message);

/**
 * Whether a stored message has a row in its chat until it disappears. It is decided anew each time, since a later op or
 * block can change the answer either way.
 */
export const hasRow = (chat: Pick<Chat, 'deleted'>, message: Message, facts: ChatFacts): boolean =>
  isOfShownType(message) &&
  !isCleared(chat, message) &&
  !isForOthers(facts, message) &&
  !isMalformedMove(message) &&
  counts(message.type === TEXT ? 'text' : 'notice', message, facts) &&
  (!facts.group || mayWrite(facts, message.author, message.hlc));

/**
 * Returns what the user sees of a stored message, which may be a placeholder; undefined if she sees nothing.
 * @param pending changes that are not stored, such as those in the outbox
 */
export function shownOf(
  chat: Pick<Chat, 'deleted'>,
  message: Message,
  facts: ChatFacts,
  now: Time,
  pending?: readonly Posted[],
): MessageView | undefined {
  const view = hasRow(chat, message, facts) ? viewOf(message, facts, now, pending) : undefined;
  return view?.state === 'disappeared' ? undefined : view;
}
