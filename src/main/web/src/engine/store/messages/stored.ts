/** Connects stored messages to the rules of a conversation. Everything here is pure. */
import { kindOf } from '../../../file-format';
import type { Address, MessageId, Time } from '../../../model';
import { reportedIn } from '../../../report-link';
import { append } from '../../base/lists';
import {
  type Content,
  contentIn,
  DELETE,
  EDIT,
  messageKind,
  RESPONSE,
  RESTORE,
  TEXT,
  type Text,
  withTarget,
} from '../../protocol/content';
import { type ChatFacts, isByAdmin } from '../../protocol/conversation/chat-facts';
import { plain } from '../../protocol/conversation/markdown';
import { ADMIN_DELAY_MS, type MessageView, messageView } from '../../protocol/conversation/message-view';
import { bySignedTime, compareIds, type Erased, type Posted } from '../../protocol/conversation/posted';
import { formatLabel, knownExtensions } from '../../protocol/extensions';
import { slotOf, withinResponseLimit } from '../../protocol/conversation/responses';
import { isRetiredAt } from '../../protocol/conversation/standing';
import { attachmentOf, type FileItem } from '../../protocol/files/item';
import { clean } from '../../protocol/names';
import { compareHlc, timeOf } from '../../protocol/records';
import type { Preview } from '../chat/summary';
import type { Change, Message } from '../documents';

const PREVIEW_CHARS = 140;
/**
 * How many of an author's edits of a text are kept, and likewise of her reactions. The latest ones stop counting if the
 * device learns later that she had been removed by then.
 */
export const KEPT_VERSIONS = 4;
/** The size limit for prefetching pictures and voice messages. Larger ones are fetched when opened. */
const MAX_PREFETCH_BYTES = 16 * 1024 * 1024;
/** The placeholder for a mention in a stored preview, since the person's display name can change. */
export const MENTION_MARK = '\ufffc';

/** The beginning of a text in one line, without markers. */
function lineOf(content: Pick<Text, 'text' | 'markdown' | 'mentions'>): { text: string; mentioned: Address[] } {
  const all: Address[] = [];
  const whole = plain({ ...content, text: content.text.replaceAll(MENTION_MARK, '\ufffd') }, ({ user }) => {
    all.push(user);
    return MENTION_MARK;
  });
  const text = clean(whole.slice(0, 4 * PREVIEW_CHARS)).slice(0, PREVIEW_CHARS);
  return { text, mentioned: all.slice(0, text.split(MENTION_MARK).length - 1) };
}

/** The stable id of a message on this device, which does not change when it is sent. */
export const idOf = ({ id, local }: Message): string => local ?? id;

/** The ids of all attempts to send a text. A change may name any of them. */
export const attemptsOf = ({ id, attempts = [] }: Message): MessageId[] => [id, ...attempts];

/** The ids of the author's records with the words of a text: its attempts and all its edits. */
export function authorsRecordsOf(message: Message): MessageId[] {
  const { author, changes = [], replacedEdits = [] } = message;
  const own = changes.filter(one => one.type === EDIT && one.author === author);
  return [...attemptsOf(message), ...own.map(({ id }) => id), ...replacedEdits];
}

/** Whether an attachment is prefetched. If it has a thumbnail, only the thumbnail is. */
export const isPrefetched = (file: FileItem): boolean =>
  kindOf(file) === 'video'
    ? file.thumbnail !== undefined
    : file.size <= MAX_PREFETCH_BYTES && ['picture', 'voice'].includes(kindOf(file));

export const postedOf = (message: Message): Posted => ({
  ...message,
  content: message.closed || message.erased ? undefined : contentIn(message),
});

/**
 * Applies a message's changes, whether or not the user sees it. For display, use `shownOf`.
 * @param pending the user's changes that are still in the outbox
 */
export const viewOf = (message: Message, facts: ChatFacts, now: Time, pending: readonly Posted[] = []): MessageView =>
  messageView(postedOf(message), [...(message.changes ?? []), ...pending], facts, now);

/** A change as it is stored with one of its targets. */
export const changeOf = (
  { id, author, ts, hlc, type, encrypted, isErasure }: Message,
  content: Content,
  target: MessageId,
  receivedAt: Time,
): Change => ({
  id,
  author,
  ts,
  hlc,
  type,
  encrypted,
  ...(isErasure && { isErasure }),
  content: withTarget(content, target),
  receivedAt,
});

/**
 * Changes with the same key supersede each other. The key keeps a possibly invalid change from superseding a valid one.
 */
const keyOf = ({ id, author, hlc, type, encrypted, isErasure = false, content }: Change, facts: ChatFacts): string =>
  [
    author,
    type,
    encrypted,
    isErasure,
    isRetiredAt(facts, author, timeOf(hlc)),
    content.type === EDIT && content.text === '',
    content.type === RESPONSE && slotOf(id, content),
    dependsOnRole(type) && id,
  ].join();

const dependsOnRole = (type: number): boolean => type === DELETE || type === RESTORE;

/**
 * Keeps the first and the last of each author's deletes, and likewise of the restores. Those that the author has signed
 * as an admin count separately, so that void ones cannot displace them.
 */
function withinDeleteLimit(changes: readonly Change[], facts: ChatFacts): readonly Change[] {
  const byAuthor = new Map<string, Change[]>();
  for (const one of changes)
    if (dependsOnRole(one.type))
      append(byAuthor, `${keyOf({ ...one, id: '' }, facts)} ${isByAdmin(facts, one, one)}`, one);
  const byHlc = (a: Change, b: Change): number => compareHlc(a.hlc, b.hlc) || compareIds(a.id, b.id);
  const dropped = new Set([...byAuthor.values()].flatMap(all => all.sort(byHlc).slice(1, -1)));
  return changes.filter(one => !dropped.has(one));
}

/**
 * Merges changes and drops superseded ones, which bounds the storage for a flood. A known change adopts the node's HLC
 * timestamp. Returns `known` if nothing is new.
 */
export function mergeChanges(
  known: readonly Change[],
  incoming: readonly Change[],
  facts: ChatFacts,
): readonly Change[] {
  const byId = new Map(known.map(change => [change.id, change]));
  const news = incoming.filter(({ id, hlc }) => byId.get(id)?.hlc !== hlc);
  if (news.length === 0) return known;
  for (const change of news) byId.set(change.id, change);
  const byKey = new Map<string, Change[]>();
  for (const change of byId.values()) append(byKey, keyOf(change, facts), change);
  const latest = [...byKey.values()].flatMap(all =>
    all.sort(bySignedTime).slice(all[0]?.type === RESPONSE ? -1 : -KEPT_VERSIONS),
  );
  const isNew = new Set(news);
  return latest.some(change => isNew.has(change)) ? withinResponseLimit(withinDeleteLimit(latest, facts)) : known;
}

/** Reduces an erased message to its tombstone. */
export const tombstoneOf = (
  { id, author, ts, hlc, encrypted, local, attempts }: Omit<Message, 'type' | 'text' | 'control'>,
  erased: Erased,
): Message => ({
  id,
  author,
  ts,
  hlc,
  type: TEXT,
  text: '',
  control: '',
  encrypted,
  ...(local && { local }),
  ...(attempts && { attempts }),
  erased,
});

export const firstReceived = (changes: readonly Change[]): Time =>
  changes.reduce((first, { receivedAt }) => Math.min(first, receivedAt), Infinity);

/**
 * When to re-evaluate a message for erasure. A delete may become authorized once more of the group's ops are known.
 * @param retryAt the time to use for a delete that is overdue
 */
export function dueOf(message: Message, view: MessageView, now: Time, retryAt: Time): Time | undefined {
  if (view.state === 'disappeared') return undefined;
  const final = firstReceived(message.changes?.filter(({ type }) => type === DELETE) ?? []) + ADMIN_DELAY_MS;
  const due = Math.min(
    view.eraseAt ?? Infinity,
    final > now && (!view.isRevocable || message.erased) ? final : retryAt,
  );
  return due === Infinity ? undefined : due;
}

/** The text that a view shows; undefined if it shows none. */
export const textIn = ({ content }: MessageView): string | undefined =>
  content?.type === TEXT ? content.text : undefined;

export function previewOf(message: Message, view: MessageView): Preview {
  const { id, local, author, hlc, type, closed, encrypted, shared } = message;
  const { state, content, admin, disappearsAt } = view;
  const { files, seconds, ...words } = (content && messageKind(type).preview?.(content)) ?? {};
  const whole = words.text ?? (type === TEXT ? '' : message.text);
  // The chat list must not keep showing the insult that a report quotes.
  const { text, mentioned } = lineOf(
    reportedIn(whole) ? { text: whole.replace(/\n.*/s, '') } : { ...words, text: whole },
  );
  return {
    id,
    ...(local && { local }),
    author,
    hlc,
    type,
    text,
    encrypted,
    ...(shared && { shared }),
    ...(files && { files: files.map(attachmentOf) }),
    ...(content?.type === TEXT && formatLabel(content) && { extensions: knownExtensions(content) }),
    ...(mentioned.length > 0 && { mentioned }),
    ...(seconds !== undefined && { seconds }),
    ...(disappearsAt && { disappears: disappearsAt }),
    ...(state !== 'shown' && { deleted: { ...(admin && { admin }) } }),
    ...(closed && { closed }),
  };
}

/**
 * Whether somebody else's text in a group passes a mute: it notifies all, mentions the user, or replies to one of
 * their messages.
 * @param find returns a stored message of the chat
 */
export async function addressesUser(
  { mentionsUser, content }: MessageView,
  facts: ChatFacts,
  find: (id: MessageId) => Promise<Message | undefined>,
): Promise<boolean> {
  if (mentionsUser || facts.peer || content?.type !== TEXT) return mentionsUser;
  if (content.notifiesAll) return true;
  const answered = content.replyTo && (await find(content.replyTo));
  return !!answered && facts.isMine(answered.author);
}
