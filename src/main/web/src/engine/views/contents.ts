/** Builds the view models of messages with their changes applied, optimistically including those in the outbox. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { Address, ChatId, Content, Message, MessageId, Person, Quote } from '../../model';
import { hex, unbase64 } from '../base/bytes';
import { append } from '../base/lists';
import { computedFor, computedList } from '../base/signals';
import { MOVED, type ShownType, type Text, TEXT, TIMER } from '../protocol/content';
import { plain } from '../protocol/conversation/markdown';
import { type MessageView, messageView } from '../protocol/conversation/message-view';
import type { Posted } from '../protocol/conversation/posted';
import { attachmentOf } from '../protocol/files/item';
import { ALL } from '../protocol/items';
import { timeOf } from '../protocol/records';
import type { Preview } from '../store/chat/summary';
import type { Message as Stored, Outgoing } from '../store/documents';
import type { Messages } from '../store/messages/messages';
import { changedBy, isUnsigned, mapReferences, postedToBe } from '../store/messages/outgoing';
import { shownOf } from '../store/messages/shown';
import { idOf, MENTION_MARK } from '../store/messages/stored';
import { isOwn } from '../store/persons';
import type { People } from '../sync/people';
import type { Session } from '../sync/session';
import type { Clock } from './clock';

type Fields = Pick<Stored, 'type' | 'closed'> & Partial<Pick<Stored, 'text' | 'control'>>;
type QuoteOf = (id: MessageId) => Quote;

/** Resolves the users that a message references, for display. */
interface Reader {
  isSelf(user: Address): boolean;
  person(user: Address): Person;
}

/** Messages that are reordered by less than this are not marked as late. */
const REORDER_TOLERANCE_MS = 10_000;

const NONE: readonly Outgoing[] = [];

export class Contents {
  private readonly changes = computedList(() => {
    const { outgoing } = this.session.store.tables;
    return outgoing.all().filter(one => changedBy(one).length > 0);
  });
  private readonly byTarget = computed(() => {
    const found = new Map<MessageId, Outgoing[]>();
    for (const change of this.changes.value) changedBy(change).forEach(target => append(found, target, change));
    return found;
  });
  /** A separate signal, so that views are not recomputed on every change of their chat. */
  private readonly clearedAt = computedFor(id => this.session.store.tables.chat.get(id)?.deleted?.time);
  private readonly rewrites = signal(0);
  private readonly reader: Reader = {
    isSelf: user => isOwn(this.session, user),
    person: user => this.people.at(user).value,
  };

  /** A signal that changes whenever a text is edited or removed. */
  readonly revision: ReadonlySignal<string> = computed(
    () => `${this.rewrites.value} ${this.changes.value.map(({ id }) => id)}`,
  );

  constructor(
    private readonly session: Session,
    private readonly people: People,
    private readonly messages: Messages,
    private readonly clock: Clock,
  ) {
    session.store.onMessages(({ outdated }) => outdated.length > 0 && this.rewrites.value++);
  }

  /** The user's changes of a message that are in the outbox, also the failed ones. */
  unsent({ id, local }: Partial<Pick<Preview, 'id' | 'local'>>): readonly Outgoing[] {
    const all = this.byTarget.value;
    return all.get(id ?? '') ?? all.get(local ?? '') ?? NONE;
  }

  private pending(id: MessageId, unsent: readonly Outgoing[]): Posted[] {
    return unsent.map(one =>
      postedToBe(
        mapReferences(one, () => id),
        this.session.self,
        this.session.env.now(),
        this.session.store.tables.outgoing.numberOf(one.id),
      ),
    );
  }

  /** Returns what the user sees of a stored message, with her unsent changes; undefined if nothing. Reactive. */
  view(chat: ChatId, message: Stored, unsent = this.unsent(message)): MessageView | undefined {
    const pending = this.pending(message.id, unsent.filter(isUnderWay));
    const { env, store } = this.session;
    void this.clearedAt(chat).value;
    const view = shownOf(store.tables.chat.peekRequired(chat), message, this.messages.facts(chat), env.now(), pending);
    // A text is hidden on time, although erasing it may have to wait for the node.
    if (view?.disappearsAt !== undefined) this.clock.watch(view.disappearsAt);
    return view;
  }

  viewOfOutgoing(outgoing: Outgoing): MessageView {
    const changes = this.pending(outgoing.id, this.unsent(outgoing));
    const facts = this.messages.facts(outgoing.chat);
    return messageView(
      postedToBe(outgoing, this.session.self, this.session.env.now()),
      changes,
      facts,
      this.session.env.now(),
    );
  }

  /** Converts a message; undefined if the user does not see it. */
  message(chat: ChatId, message: Stored): Message | undefined {
    const view = this.view(chat, message);
    return view && this.messageOf(message, view);
  }

  /** Converts a message with its view, without the fields that depend on its conversation. */
  messageOf(message: Stored, view: MessageView, quoteOf?: QuoteOf): Message {
    return {
      id: idOf(message),
      author: this.people.at(message.author).value,
      own: isOwn(this.session, message.author),
      time: timeOf(message.hlc),
      encrypted: message.encrypted,
      ...(message.late && message.late - timeOf(message.hlc) > REORDER_TOLERANCE_MS && { late: true }),
      ...this.shown(message, view, quoteOf),
    };
  }

  shown(
    fields: Fields,
    view: MessageView,
    quoteOf?: QuoteOf,
  ): Pick<Message, 'content' | 'edited' | 'reactions' | 'responses' | 'disappears'> {
    const { editedAt, reactions, responses, disappearsAt } = view;
    return {
      content: contentOf(fields, view, this.reader, quoteOf),
      ...(editedAt !== undefined && { edited: isUnsigned(editedAt) ? this.session.env.now() : editedAt }),
      ...(reactions.counts.length > 0 && { reactions: reactions.counts }),
      ...(responses && { responses }),
      ...(disappearsAt !== undefined && !isUnsigned(disappearsAt) && { disappears: disappearsAt }),
    };
  }

  /** Returns the content of a chat's preview in the chat list. */
  preview(chat: ChatId, last: Preview, unsent: readonly Outgoing[]): Content {
    const { id, author, hlc, type, text, mentioned, files, extensions, seconds, deleted, closed } = last;
    if (deleted) return deletedBy(deleted.admin, this.reader);
    if (seconds !== undefined) return { type: 'timer', seconds };
    // The preview says that the group has moved, but does not link to the new group.
    if (type === MOVED && !closed) return { type: 'moved', to: chat };
    const items = files?.map(({ thumbnail: _, ...one }) => ({ ...one, key: '', id: '' }));
    const content: Text = { type: TEXT, text, files: items, extensions };
    const posted = { id, author, ts: 0, hlc, type, encrypted: false, content: closed ? undefined : content };
    const pending = this.pending(id, unsent.filter(isUnderWay));
    // Purges were applied when the preview was stored.
    const facts = { ...this.messages.facts(chat), roster: undefined };
    const view = messageView(posted, pending, facts, this.session.env.now());
    if (!mentioned || view.state !== 'shown' || view.editedAt !== undefined) return contentOf(last, view, this.reader);
    // These mentions were checked when the preview was stored.
    let end = 0;
    const mentions = mentioned.map(user => ({ start: (end = text.indexOf(MENTION_MARK, end) + 1) - 1, end, user }));
    return textOf({ ...content, mentions }, this.reader);
  }

  /**
   * A text with the user's names for the people that it mentions. It keeps its markers unless `markdown` is set.
   * @param forOthers leaves out the nicknames that the user has given
   */
  withNames(content: Pick<Text, 'text' | 'markdown' | 'mentions'>, forOthers = false): string {
    const nameOf = ({ name, profileName = name }: Person): string => (forOthers ? profileName : name) || '…';
    return plain(content, ({ user }) => `@${user === ALL ? 'all' : nameOf(this.reader.person(user))}`);
  }
}

const isUnderWay = ({ problem }: Outgoing): boolean => !problem;

function deletedBy(admin: Address | undefined, reader: Reader): Content {
  return { type: 'deleted', ...(admin && { admin: reader.person(admin) }) };
}

interface Readable extends Pick<MessageView, 'content'> {
  readonly control: string | undefined;
  readonly reader: Reader;
  readonly quoteOf: QuoteOf | undefined;
}

/** The view model builder for each message type. It returns undefined for a malformed message. */
const SHOW: Record<ShownType, (message: Readable) => Content | undefined> = {
  [TEXT]: ({ content, reader, quoteOf }) =>
    content?.type === TEXT && (content.text || content.files) ? textOf(content, reader, quoteOf) : undefined,
  [MOVED]: ({ control = '' }) =>
    unbase64(control).length === 32 ? { type: 'moved', to: hex(unbase64(control)) } : undefined,
  [TIMER]: ({ content }) => (content?.type === TIMER ? { type: 'timer', seconds: content.seconds } : undefined),
};

export function contentOf(
  { type, text, control, closed }: Fields,
  view: MessageView,
  reader: Reader,
  quoteOf?: QuoteOf,
): Content {
  const { state, content, admin, isRestorable } = view;
  if (state !== 'shown') return { ...deletedBy(admin, reader), ...(isRestorable && { isRestorable }) };
  if (closed) return { type: 'closed', reason: closed };
  const known = SHOW[type as ShownType]?.({ content, control, reader, quoteOf });
  // Otherwise the content has a format that this version does not know. Only a text can be deleted, and may be shown.
  return known ?? (text && type === TEXT ? { type: 'text', text } : { type: 'closed', reason: 'newer_version' });
}

function textOf(
  { text, replyTo, files, markdown, mentions, forwarded, extensions, keyboard }: Text,
  reader: Reader,
  quoteOf?: QuoteOf,
): Content {
  const named = mentions?.map(({ start, end, user }) =>
    user === ALL ? { start, end, me: true } : { start, end, person: reader.person(user), me: reader.isSelf(user) },
  );
  return {
    type: 'text',
    text,
    ...(replyTo && quoteOf && { replyTo: quoteOf(replyTo) }),
    ...(files && { files: files.map(attachmentOf) }),
    ...(markdown && { markdown: true }),
    ...(named?.length && { mentions: named }),
    ...(forwarded && { forwarded: true }),
    ...(extensions && { extensions }),
    ...(keyboard && { keyboard }),
  };
}
