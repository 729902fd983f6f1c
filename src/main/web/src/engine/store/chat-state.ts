/** Pure rules about a stored chat: which messages are deleted, new or unread, and what a new message changes. */
import type { Address, Time } from '../../model';
import { DAY } from '../base/time';
import { messageKind, TEXT } from '../protocol/content';
import type { ChatFacts } from '../protocol/conversation/chat-facts';
import { compareHlc, hlcAt, laterHlc } from '../protocol/records';
import type { Deleted } from './chat/deletion';
import type { ListedUnread } from './chat/reading';
import type { Chat, Message, Outgoing } from './documents';

type Timestamped = Pick<Message, 'author' | 'hlc'>;

/** Messages with an HLC timestamp this recent may still be in transit. */
export const IN_TRANSIT_MS = 60_000;

/** Whether messages of a type get a row in their chat. Of the undecrypted ones, only texts do. */
export const isOfShownType = ({ type, closed, erased }: Pick<Message, 'type' | 'closed' | 'erased'>): boolean =>
  closed ? type === TEXT : messageKind(type).shown !== 'no' && !erased?.hasDisappeared;

const deletionKeyOf = ({ hlc, author }: Timestamped): string => `${hlc} ${author}`;
export const hlcOfDeletionKey = (key: string): string => key.replace(/ .*/, '');

const deletionKeySets = new WeakMap<Deleted, ReadonlySet<string>>();

/** Whether the user has deleted a message together with its chat. */
export function isCleared({ deleted }: Pick<Chat, 'deleted'>, message: Timestamped): boolean {
  if (!deleted) return false;
  let keys = deletionKeySets.get(deleted);
  if (!keys) deletionKeySets.set(deleted, (keys = new Set(deleted.also)));
  return compareHlc(message.hlc, deleted.upTo) <= 0 || keys.has(deletionKeyOf(message));
}

/**
 * Builds a deletion marker that covers all current messages of a chat. The newest HLC timestamp is not a safe
 * high-water mark: a sender could postdate it, and so hide what others write next. So the mark is never in the future,
 * and stops at the first message of the last minute. Later messages are listed individually.
 * @param newest the stored messages since `IN_TRANSIT_MS` before `now`, and the one before them
 */
export function deleteAll(chat: Chat, newest: readonly Timestamped[], now: Time): Deleted {
  const known = [...newest, ...(chat.last ? [chat.last] : [])].sort((a, b) => compareHlc(a.hlc, b.hlc));
  const isPast = (hlc: string): boolean => compareHlc(hlc, hlcAt(now + 1)) < 0;
  const past = known.map(({ hlc }) => hlc).filter(isPast);
  const settled = hlcAt(now - IN_TRANSIT_MS);
  const limit = past.find(hlc => compareHlc(hlc, settled) > 0) ?? past.at(-1) ?? (known.length > 0 ? settled : '0');
  const { joined = '0', deleted } = chat;
  const upTo = [limit, deleted?.upTo ?? '0', isPast(joined) ? joined : '0'].reduce(laterHlc);
  const also = [...new Set([...(deleted?.also ?? []), ...known.map(deletionKeyOf)])];
  return { upTo, also: also.filter(deletionKey => compareHlc(hlcOfDeletionKey(deletionKey), upTo) > 0), time: now };
}

/** Whether a message in the outbox belongs to a deletion that can still be undone. */
export const isHeld = (chat: Chat | undefined, { id }: Outgoing): boolean =>
  chat?.deleting?.outgoing.includes(id) === true;

/** Whether a message in the outbox will be sent without any action of the user. */
export const isPending = (chat: Chat | undefined, outgoing: Outgoing): boolean =>
  !outgoing.problem && !isHeld(chat, outgoing);

/** When the user's membership began, but no later than this device learned of it. */
const membershipStart = ({ joined = '0', joinReceived }: Chat): string => joinReceived ?? joined;

/** The read position by which the user accepts the current membership. It is never in the future. */
export const acceptingPosition = ({ joinReceived, rejoined, joined = '0' }: Chat): string =>
  joinReceived ?? rejoined ?? joined;

export const isBeforeJoining = (chat: Chat, { hlc }: Pick<Message, 'hlc'>): boolean =>
  compareHlc(hlc, membershipStart(chat)) < 0;

/** Whether the user's message, op or read mark with this HLC timestamp implies that the user has accepted the chat. */
export const accepts = ({ rejoined = '0' }: Chat, hlc: string): boolean => compareHlc(hlc, rejoined) >= 0;

/** Whether a message cannot be decrypted because it was written for the members before the user joined. */
export const isUndecryptableForNewcomer = (chat: Chat, message: Pick<Message, 'hlc' | 'closed'>): boolean =>
  message.closed !== undefined && isBeforeJoining(chat, message);

/** The HLC timestamp after which messages can be unread. */
export const unreadAfter = (chat: Chat): string =>
  [chat.position, membershipStart(chat), chat.deleted?.upTo ?? '0'].reduce(laterHlc);

export const isUnread = (chat: Chat, message: Timestamped & Pick<Message, 'type'>, { isMine }: ChatFacts): boolean =>
  messageKind(message.type).isUnread === true &&
  compareHlc(message.hlc, unreadAfter(chat)) > 0 &&
  !isCleared(chat, message) &&
  !isMine(message.author);

/** The unread messages that mention the user or reply to her, oldest first. */
export const unreadMentions = (chat: Chat): readonly Timestamped[] =>
  chat.mentions?.filter(({ hlc }) => compareHlc(hlc, unreadAfter(chat)) > 0) ?? [];

/** Whether a text that arrives now belongs to a part of the chat that this device has shown as complete. */
export const isLate = (chat: Chat, message: Message, self: Address): boolean =>
  chat.shown !== undefined &&
  message.type === TEXT &&
  message.author !== self &&
  !isBeforeJoining(chat, message) &&
  compareHlc(message.hlc, chat.shown.from) > 0 &&
  compareHlc(message.hlc, chat.shown.upTo) < 0;

/** How long a read receipt waits for the key of a text that the user could not read. */
const RECEIPT_HOLD_MS = DAY;

/** The read position that others may learn: it stops before the first text that the user has not seen. */
export function publishablePosition({ position, told = '0', skipped = [], late = [] }: Chat, now: Time): string {
  return [...skipped.filter(({ since }) => now - since < RECEIPT_HOLD_MS), ...late]
    .filter(({ hlc }) => compareHlc(hlc, told) > 0)
    .reduce((end, { hlc }) => (compareHlc(hlc, end) <= 0 ? String(BigInt(hlc) - 1n) : end), position);
}

/** The node's unread count, unless it is stale. */
export const listedUnreadOf = (chat: Chat): ListedUnread | undefined =>
  chat.listedUnread?.after === unreadAfter(chat) ? chat.listedUnread : undefined;

/** How many messages after the read position are unread, also those that this device has not fetched yet. */
export const unreadOf = (chat: Chat): number => Math.max(chat.unread, listedUnreadOf(chat)?.count ?? 0);

/** Marks a chat for another sync with the node. */
export const withRecheck = (chat: Chat): Chat => ({ ...chat, rechecks: (chat.rechecks ?? 0) + 1 });

export const mutedUntil = ({ muted }: Chat): Time => (muted === true ? Infinity : muted || 0);

/** The `archivedUpTo` of a dialog that was archived before its first message, as that of a reminder is. */
export const ARCHIVED_EMPTY = '0';

/** Returns the fields that move a chat to the archive. */
export const archiving = ({ last }: Chat): Partial<Chat> => ({
  archived: true,
  archivedUpTo: last?.hlc ?? ARCHIVED_EMPTY,
  pinned: undefined,
});

/**
 * Whether a message leaves an archived chat in the archive, although it may be new to this device. The user's own
 * reminder is later than the archiving of its empty dialog, and her own offer later than that of the old group.
 */
export const keepsArchived = ({ peer, moves }: Chat, archivedUpTo: string, { author, hlc }: Timestamped): boolean =>
  compareHlc(hlc, archivedUpTo) <= 0 ||
  (archivedUpTo === ARCHIVED_EMPTY && peer !== undefined && author !== peer) ||
  (moves ?? []).some(move => move.isOwn && move.author === author && move.hlc === hlc);

/**
 * Relists a deleted chat after a new message, and unarchives it unless it is muted.
 * @param fetched a message that may be new only to this device
 */
export function backInList(chat: Chat, now: Time, fetched?: Timestamped): Chat {
  const { archivedUpTo } = chat;
  const archived =
    chat.archived &&
    (mutedUntil(chat) > now || (!!fetched && keepsArchived(chat, archivedUpTo ?? ARCHIVED_EMPTY, fetched)));
  // Otherwise the user's next message would keep the dialog in the archive of a new device.
  const isObsolete = chat.archived && !archived && archivedUpTo === ARCHIVED_EMPTY;
  return { ...chat, unlisted: false, archived, ...(isObsolete && { archivedUpTo: undefined }) };
}
