/**
 * Pure rules about the ranges of a chat's messages that this device has not fetched yet. They are in terms of stamps,
 * which all nodes agree on, so they stay valid at another node.
 */
import type { Time } from '../../model';
import { IN_TRANSIT_MS } from '../store/chat-state';
import { hlcAt, laterHlc, timeOf } from '../protocol/records';
import type { Chat, Range } from '../store/documents';

/** A message can reach a node long after its stamp, so this much before a break in the events is compared again. */
const OVERLAP_MS = 86_400_000;
const MAX_RANGES = 8;

export const isCursor = (text: unknown): text is string =>
  typeof text === 'string' && /^(0|[1-9]\d{0,18})(-[0-9a-f]{8})?$/.test(text);

/** Converts a cursor to a sort position. */
export const placeOf = (cursor: string): string => cursor.replace(/^\d+/, hlc => hlc.padStart(19, '0'));
export const isBefore = (cursor: string, other: string): boolean => placeOf(cursor) < placeOf(other);
export const hlcOf = (cursor: string): string => cursor.split('-')[0]!;
/** The cursor of a page that begins with the messages of this hlc. */
export const cursorAbove = (hlc: string): string => String(BigInt(hlc) + 1n);

const earlier = (a: string, b: string): string => (isBefore(a, b) ? a : b);
const isFilled = ({ from, before }: Range): boolean => isBefore(from, before);

/** Sorts ranges, the newest first, and joins those that overlap. Beyond the limit, the oldest are joined too. */
function joined(ranges: readonly Range[]): Range[] {
  const result: Range[] = [];
  for (const range of ranges.filter(isFilled).sort((a, b) => (isBefore(a.before, b.before) ? 1 : -1))) {
    const last = result.at(-1);
    if (!last || (isBefore(range.before, last.from) && result.length < MAX_RANGES)) result.push(range);
    else result[result.length - 1] = { from: earlier(last.from, range.from), before: last.before };
  }
  return result;
}

/** What is left to fetch of a chat, the newest first, without what the user has deleted. */
export function rangesOf({ backlog, deleted }: Chat): Range[] {
  const kept = deleted ? cursorAbove(deleted.upTo) : '0';
  return (backlog?.ranges ?? []).map(({ from, before }) => ({ from: laterHlc(from, kept), before })).filter(isFilled);
}

/**
 * Notes what a chat may lack after events were missed. Messages after `last` are left to their events.
 * @param last the hlc of the chat's newest message in the node's list
 * @param missedAfter see `NodeState`
 */
export function withMissed(chat: Chat, era: string, last: string | undefined, missedAfter = '0'): Chat {
  const { backlog } = chat;
  if (backlog?.era === era) return chat;
  const isKnown = backlog !== undefined && backlog.joined === chat.joined;
  const from = isKnown ? hlcAt(timeOf(missedAfter) - OVERLAP_MS) : '0';
  const top = last ? cursorAbove(last) : '0';
  const ranges = joined([...(backlog?.ranges ?? []), { from, before: top }]);
  return { ...chat, backlog: { era, top, joined: chat.joined, ranges } };
}

/** Whether a chat, or the user's membership in it, is newer than the node's list. */
export const isUnplanned = ({ backlog, joined }: Chat): boolean => !backlog || backlog.joined !== joined;

/** Notes the messages of such a chat that came in no event. */
export function withEarlier(chat: Chat, now: Time): Chat {
  if (!isUnplanned(chat)) return chat;
  const range = { from: '0', before: chat.joined ?? hlcAt(now - IN_TRANSIT_MS) };
  const ranges = joined([...(chat.backlog?.ranges ?? []), range]);
  return { ...chat, backlog: { ...chat.backlog, joined: chat.joined, ranges } };
}

/** Notes that all messages between two cursors were fetched. */
export function withFetched(chat: Chat, from: string, before: string): Chat {
  if (!chat.backlog?.ranges.length || !isBefore(from, before)) return chat;
  const rest = chat.backlog.ranges.flatMap(range => [
    { from: laterHlc(range.from, hlcOf(before)), before: isBefore(before, range.before) ? range.before : '0' },
    { from: range.from, before: earlier(range.before, from) },
  ]);
  return { ...chat, backlog: { ...chat.backlog, ranges: joined(rest) } };
}
