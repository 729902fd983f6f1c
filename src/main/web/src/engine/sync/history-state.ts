/**
 * Tracks how much of a chat's history is in sync. All functions are reactive.
 *
 * Events deliver everything that reaches the node while the event cursor is valid. Older messages are compared and
 * fetched, from the newest to the oldest. One such pass is a sync round.
 */
import type { Time } from '../../model';
import { DAY } from '../base/time';
import { hlcOf, isBefore } from '../protocol/cursors';
import { hlcAt, laterHlc, timeOf } from '../protocol/records';
import { listedUnreadOf, unreadAfter } from '../store/chat-state';
import type { Chat } from '../store/documents';
import { isFormerDialog, type Session } from './session';

/**
 * Identifies a chat's sync round. A new one starts with each epoch, and whenever the node's listing may have changed.
 */
export const roundOf = ({ store }: Session, chat: Pick<Chat, 'rechecks'>): string =>
  `${store.epoch.value} ${chat.rechecks ?? 0}`;

/** The cursor back to which the current sync round has come; undefined before its first step. */
export function syncedFrom(session: Session, chat: Chat): string | undefined {
  if (isFormerDialog(chat, session)) return '0';
  return chat.synced?.round === roundOf(session, chat) ? chat.synced.from : undefined;
}

/** The retention cutoff: the time before which the node has deleted all messages. */
export function cutoffOf({ env, store }: Session): Time {
  const days = store.messageDays.value;
  // Nodes delete by whole days.
  return days ? Math.max(0, Math.floor(env.now() / DAY - days) * DAY) : 0;
}

/** The time before which nothing is compared or fetched. */
export function floorOf(session: Session, { peer, deleted, readableFrom = 0 }: Chat): Time {
  // The user's own dialog carries the shared settings, which must be synced even after the notes were deleted.
  return Math.max(cutoffOf(session), readableFrom, deleted && peer !== session.self ? timeOf(deleted.upTo) : 0);
}

/** Whether this device has all that the node lists of a chat, from a time on. */
export function isComplete(session: Session, chat: Chat, since: Time = 0): boolean {
  const from = syncedFrom(session, chat);
  return from !== undefined && !isBefore(hlcAt(Math.max(since, floorOf(session, chat))), from);
}

/** Whether this device has all messages after the read position. */
export const hasAllUnread = (session: Session, chat: Chat): boolean =>
  isComplete(session, chat, timeOf(unreadAfter(chat)));

/** Whether events were missed, and neither the chat list nor the history has yet shown how many messages are unread. */
export const isUnreadUnknown = (session: Session, chat: Chat): boolean =>
  !session.store.tables.node.get('current')?.listed && !listedUnreadOf(chat) && !hasAllUnread(session, chat);

/**
 * Records that a chat was shown up to an HLC timestamp. Messages that are still being backfilled do not count as late.
 */
export function withShown(session: Session, chat: Chat, hlc: string): Chat {
  const synced = syncedFrom(session, chat);
  const { shown } = chat;
  if (synced === undefined || (shown && isBefore(shown.upTo, synced))) return chat;
  const from = shown && isBefore(shown.from, synced) ? shown.from : hlcOf(synced);
  const upTo = laterHlc(hlc, shown?.upTo ?? '0');
  return from === shown?.from && upTo === shown.upTo ? chat : { ...chat, shown: { from, upTo } };
}
