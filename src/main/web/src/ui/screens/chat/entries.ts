/** Turns the messages of a chat into the rows of its log. */
import type { Content, Message, MessageId, Person } from '../../../model';
import { midnight } from '../../shared/time';

/** Messages of one author form a run while they are at most this far apart. */
const RUN_MS = 5 * 60_000;

type Closed = Extract<Content, { type: 'closed' }>;

/** One row. `first` and `last` are the indexes of the messages that it stands for, and `message` is the last of them. */
interface Row {
  readonly key: string;
  readonly message: Message;
  readonly first: number;
  readonly last: number;
}

/** A run of consecutive undecryptable messages. */
export interface Stretch extends Row, Pick<Closed, 'reason'> {
  readonly type: 'stretch';
  readonly count: number;
}

export type Entry =
  | Stretch
  /**
   * `comings`: consecutive joins and leaves of other users, collapsed into one row. `members`: likewise, one admin's adds
   * or removals. `line`: see `MessageLine`.
   */
  | (Row & { readonly type: 'day' | 'unread' | 'event' | 'line' | 'comings' | 'members' })
  | (Row & { readonly type: 'bubble'; readonly startsRun: boolean });

const SET_UP: readonly Content['type'][] = ['member', 'title', 'picture', 'history', 'description'];

/** @param hidesSetUp leaves out the lines about a group's set-up that precede its first message */
export function entriesOf(
  messages: readonly Message[],
  firstUnread: MessageId | undefined,
  isLine?: (message: Message) => boolean,
  hidesSetUp = false,
): Entry[] {
  const entries: Entry[] = [];
  let stretch: Stretch | undefined;
  let lastDay = 0;
  for (const [index, message] of messages.entries()) {
    const { id, content, time } = message;
    if (hidesSetUp && entries.length === 0 && SET_UP.includes(content.type)) continue;
    const row = { key: id, message, first: index, last: index };
    if (content.type !== 'closed') {
      // The notice of an expired period shows its own dates, and needs no date divider.
      const day = content.type === 'expired' ? lastDay : midnight(time);
      if (day !== lastDay) entries.push({ ...row, type: 'day', key: `day ${id}` });
      lastDay = day;
      stretch = undefined;
    }
    if (id === firstUnread) entries.push({ ...row, type: 'unread', key: 'unread' });
    if (content.type === 'closed') {
      if (stretch) entries.splice(entries.lastIndexOf(stretch), 1);
      entries.push((stretch = extend(stretch, row, content)));
    } else if (repeatsDeletion(entries.at(-1), message)) {
      const before = entries.pop()!;
      entries.push({ ...before, ...row, first: before.first });
    } else if (isLine?.(message)) {
      entries.push({ ...row, type: 'line' });
    } else if (isBubble(content)) {
      entries.push({ ...row, type: 'bubble', startsRun: !continuesRun(entries.at(-1), message) });
    } else if (isComing(message) && endsWithComing(entries)) {
      const { first } = entries.pop()!;
      entries.push({ ...row, type: 'comings', first });
    } else if (repeatsMemberChange(entries.at(-1), message)) {
      const { first } = entries.pop()!;
      entries.push({ ...row, type: 'members', first });
    } else {
      entries.push({ ...row, type: 'event' });
    }
  }
  return entries;
}

/** Whether somebody wrote this message, in contrast to an event. */
export const isWritten = ({ content }: Message): boolean => isBubble(content) || content.type === 'closed';

const isBubble = ({ type }: Content): boolean => type === 'text' || type === 'deleted';

/** Whether a placeholder follows one of the same former member. A purged flood then takes a single row. */
const repeatsDeletion = (before: Entry | undefined, { author, content }: Message): boolean =>
  content.type === 'deleted' &&
  !content.isRestorable &&
  !!author.outside &&
  before?.type === 'bubble' &&
  before.message.content.type === 'deleted' &&
  before.message.author.address === author.address;

const isComing = ({ own, content }: Message): boolean =>
  !own && content.type === 'member' && ['joined', 'left', 'lost_access'].includes(content.change);

function endsWithComing(entries: readonly Entry[]): boolean {
  const last = entries.at(-1);
  return last?.type === 'comings' || (last?.type === 'event' && isComing(last.message));
}

/** Returns whom a message adds or removes. The user's own entry keeps its line, with the group's welcome. */
export function memberChangeOf({ content }: Message): { change: 'added' | 'removed'; whom: Person } | undefined {
  if (content.type !== 'member' || !content.whom || content.whom.isMe) return undefined;
  const { change, whom } = content;
  return change === 'added' || change === 'removed' ? { change, whom } : undefined;
}

function repeatsMemberChange(before: Entry | undefined, message: Message): boolean {
  if (before?.type !== 'event' && before?.type !== 'members') return false;
  const change = memberChangeOf(message)?.change;
  const isByOneAuthor = before.message.author.address === message.author.address;
  return change !== undefined && isByOneAuthor && change === memberChangeOf(before.message)?.change;
}

/** Adds an undecryptable message to a run. With different reasons, the run shows the most general one. */
const extend = (before: Stretch | undefined, row: Row, { reason }: Closed): Stretch => ({
  ...row,
  type: 'stretch',
  first: before?.first ?? row.first,
  count: (before?.count ?? 0) + 1,
  reason: !before || before.reason === reason ? reason : 'unavailable',
});

const continuesRun = (before: Entry | undefined, { author, time }: Message): boolean =>
  before?.type === 'bubble' && before.message.author.address === author.address && time - before.message.time < RUN_MS;
