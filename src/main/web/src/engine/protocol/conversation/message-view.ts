/** Computes how a message is displayed after applying its edits, deletes, reactions and responses. */
import type { Address, CountedResponse, Time } from '../../../model';
import { DAY } from '../../base/time';
import { type Content, type Edit, EDIT, type Text, TEXT } from '../content';
import { amendedText, isEditable, type Question, questionOf } from '../extensions';
import { ALL, type Mention } from '../items';
import { timeOf } from '../records';
import { type ChatFacts, isAdminSince, isMember, mayWrite, NOW, personOf } from './chat-facts';
import { deletesOf, isUndoneBy, mayRestore } from './deletes';
import { bySignedTime, type Erased, mayChange, type Posted } from './posted';
import { NO_REACTIONS, type Reactions, reactionsTo } from './reactions';
import { countedResponseOf, validResponses } from './responses';
import { counts } from './standing';

/** How long a device keeps a text that an admin has deleted. */
export const ADMIN_DELAY_MS = 7 * DAY;

export interface MessageView {
  /**
   * `hidden`: deleted with another key than the author's, which can still be revoked. `deleted`: a placeholder is shown.
   * `disappeared`: nothing is shown.
   */
  readonly state: 'shown' | 'hidden' | 'deleted' | 'disappeared';
  /** The content after edits and amendments, with only the valid mentions. Absent unless the message is shown and readable. */
  readonly content?: Content | undefined;
  /** The admin who has hidden or deleted the message. */
  readonly admin?: Address | undefined;
  /** Whether the deletion rests on an admin's role, a succession or a purge, which must be checked before erasing. */
  readonly isRevocable?: true | undefined;
  /** Whether the user's restore would show the hidden message again. */
  readonly isRestorable?: true | undefined;
  /** The signed time of the effective edit. */
  readonly editedAt?: Time | undefined;
  readonly reactions: Reactions;
  /** The valid responses, such as votes. Set only for a shown text that accepts responses. */
  readonly responses?: readonly CountedResponse[] | undefined;
  /** The conditions for a new response. They follow from the text before its amendments. */
  readonly question?: Question | undefined;
  /** Whether the message is by somebody else and mentions the user. */
  readonly mentionsUser: boolean;
  /** When the message's timer expires. */
  readonly disappearsAt?: Time | undefined;
  /** When this view expires. The caller must then recompute it, and erase the message if that is due. */
  readonly eraseAt?: Time | undefined;
}

const BARE = { reactions: NO_REACTIONS, mentionsUser: false };

export const DISAPPEARED: MessageView = { state: 'disappeared', ...BARE };

/**
 * Applies changes to a message, in linear time. They may be in any order, and those with another target are ignored.
 */
export function messageView(message: Posted, changes: readonly Posted[], facts: ChatFacts, now: Time): MessageView {
  const { content, erased, author } = message;
  const text = content?.type === TEXT ? content : undefined;
  const end = Math.min(message.until ?? Infinity, text?.timer ? message.ts + text.timer * 1000 : Infinity);
  const disappearsAt = erased ? erased.disappearsAt : end === Infinity ? undefined : end;
  if (erased?.hasDisappeared || (disappearsAt !== undefined && disappearsAt <= now))
    return { ...DISAPPEARED, disappearsAt };

  const unchanged = { state: 'shown', ...(disappearsAt && { disappearsAt, eraseAt: disappearsAt }), ...BARE } as const;
  if (message.type !== TEXT) return { ...unchanged, content };
  const deletes = deletesOf(message, changes, facts);
  const purges = facts.roster?.purgesOf(message) ?? [];
  if (deletes.length + purges.length === 0 && !erased)
    return text ? shown(message, text, changes, facts, disappearsAt) : unchanged;
  const deleted = { state: 'deleted', disappearsAt, eraseAt: disappearsAt, ...BARE } as const;
  if ((erased && !erased.admin) || deletes.some(one => one.author === author)) return deleted;

  const all = [
    ...deletes,
    ...purges.map(({ id, by, until, receivedAt }) => ({ id, author: by, ts: until, receivedAt })),
  ];
  const isByAuthor = all.some(one => personOf(facts, one.author) === personOf(facts, author));
  const admin = isByAuthor ? undefined : (all.sort(bySignedTime)[0]?.author ?? erased?.admin);
  if (erased) return { ...deleted, admin };
  const finalAt =
    all.reduce((first, { receivedAt = Infinity }) => Math.min(first, receivedAt), Infinity) + ADMIN_DELAY_MS;
  if (finalAt <= now) return { ...deleted, admin, isRevocable: true };
  const eraseAt = Math.min(finalAt, disappearsAt ?? Infinity);
  // A device that is new or was offline receives old deletes, whose texts the other devices have erased.
  const isErasedElsewhere = deletes.some(
    ({ hlc, postedAfter = 0 }) => Math.max(timeOf(hlc), postedAfter) + ADMIN_DELAY_MS <= now,
  );
  const restore = { author: facts.self, hlc: NOW };
  const isRestorable =
    purges.length === 0 &&
    !isErasedElsewhere &&
    mayRestore(facts, restore, message) &&
    deletes.every(one => isUndoneBy(restore, one, message, facts));
  return {
    ...deleted,
    state: 'hidden',
    admin,
    eraseAt: eraseAt === Infinity ? undefined : eraseAt,
    ...(isRestorable && { isRestorable }),
  };
}

/** Returns the tombstone data if the message must now be erased with its edits and reactions; otherwise undefined. */
export function erasedOf({ state, admin, disappearsAt }: MessageView): Erased | undefined {
  if (state === 'disappeared') return { hasDisappeared: true };
  return state === 'deleted' ? { ...(admin && { admin }), ...(disappearsAt && { disappearsAt }) } : undefined;
}

function shown(
  message: Posted,
  original: Text,
  changes: readonly Posted[],
  facts: ChatFacts,
  disappearsAt: Time | undefined,
): MessageView {
  const edit = isEditable(original) ? latestEdit(message, original, changes, facts) : undefined;
  let content = original;
  if (edit) {
    const { text, markdown, mentions, keyboard } = edit.content as Edit;
    content = { ...content, text, markdown, mentions, keyboard };
    // Otherwise an edit could turn a text into a poll or an event, and go on changing it.
    if (!isEditable(content)) content = { ...content, extensions: undefined };
  }
  if (content.mentions)
    content = { ...content, mentions: content.mentions.filter(one => isAllowedMention(one, edit ?? message, facts)) };
  const question = questionOf(content);
  const responses =
    question && validResponses(message, question, changes, facts).map(one => countedResponseOf(one, facts));
  // The text is quoted, exported and reported under its author's name, so it takes nobody else's amendments.
  const byAuthor = responses?.filter(({ author }) => author === personOf(facts, message.author));
  if (byAuthor) content = { ...content, text: amendedText(content, byAuthor) };
  return {
    state: 'shown',
    content,
    editedAt: edit?.ts,
    reactions: reactionsTo(message, changes, facts),
    responses,
    question,
    mentionsUser:
      !!content.mentions?.some(({ user }) => user === ALL || facts.isMine(user)) && !facts.isMine(message.author),
    disappearsAt,
    eraseAt: disappearsAt,
  };
}

function latestEdit(message: Posted, text: Text, changes: readonly Posted[], facts: ChatFacts): Posted | undefined {
  let latest: Posted | undefined;
  for (const change of changes) {
    if (
      change.content?.type === EDIT &&
      change.content.target === message.id &&
      change.author === message.author &&
      mayChange(change, message) &&
      (change.content.text || text.files) &&
      (!latest || bySignedTime(change, latest) > 0) &&
      counts('edit', change, facts) &&
      mayWrite(facts, change.author, change.hlc)
    )
      latest = change;
  }
  return latest;
}

const isAllowedMention = ({ user }: Mention, { author, hlc }: Posted, facts: ChatFacts): boolean =>
  user === ALL ? isAdminSince(facts, author, hlc) : isMember(facts, user) || isMember(facts, user, hlc);
