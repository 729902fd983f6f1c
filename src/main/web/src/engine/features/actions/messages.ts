/** The user's changes of messages, and forwarding. All of it goes through the outbox. This module is loaded lazily. */
import { knownExtensions } from '../../protocol/extensions';
import type { Messages } from '../../store/messages/messages';
import type { Roster } from '../../sync/roster';
import { deleteForMe } from '../devices/deleted-messages';
import type { Files } from '../files/files';
import {
  type Answer,
  type ChatId,
  type Conversation,
  type Draft,
  type MessageId,
  type NewFile,
  Refusal,
  type ReportOptions,
  type Restorable,
} from '../../../model';
import { FORWARDERS } from '../../../registry/engine';
import { utf8 } from '../../base/bytes';
import { tolerate } from '../../base/errors';
import { chunks, forEachConcurrently } from '../../base/lists';
import { DAY } from '../../base/time';
import {
  type Content,
  DELETE,
  EDIT,
  MAX_TARGETS,
  MAX_TEXT,
  REACTION,
  RESPONSE,
  RESTORE,
  TEXT,
  type Text,
  TIMER,
} from '../../protocol/content';
import { isOneEmoji } from '../../protocol/conversation/emoji';
import { DISAPPEARED, type MessageView } from '../../protocol/conversation/message-view';
import { attachmentOf } from '../../protocol/files/item';
import { timeOf } from '../../protocol/records';
import { backInList } from '../../store/chat-state';
import type { Change, Message, Outgoing } from '../../store/documents';
import { markupOf, newOutgoing } from '../../store/messages/outgoing';
import { attemptsOf, authorsRecordsOf, idOf } from '../../store/messages/stored';
import type { Chats } from '../../sync/chats';
import { changesOf, discard } from '../../sync/outbox';
import { MAX_BULK_REQUESTS } from '../files/connections';
import { report } from '../moderation/report';
import { explained } from '../network/invitations';
import type { GroupParts } from './groups';

/** A stored message, or an unsent one in the outbox. */
export type Target = Message | Outgoing;

const isStored = (target: Target): target is Message => 'author' in target;

/** The maximum number of reacting users whose names are fetched. */
const NAMED = 100;

export interface MessageParts extends GroupParts {
  readonly chats: Chats;
  readonly files: Files;
  readonly messages: Messages;
  readonly roster: Roster;
  readonly conversationOf: (chat: ChatId) => Conversation;
  readonly contents: {
    view(chat: ChatId, message: Message): MessageView | undefined;
    viewOfOutgoing(outgoing: Outgoing): MessageView;
    withNames(text: Text, forOthers: boolean): string;
  };
}

export class MessageActions {
  constructor(
    private readonly parts: MessageParts,
    private readonly chat: ChatId,
  ) {}

  private get tables() {
    return this.parts.session.store.tables;
  }

  private async enqueue(content: Content): Promise<void> {
    const outgoing = newOutgoing(this.parts.session.env, this.chat, content);
    await this.tables.outgoing.change(outgoing.id, () => outgoing);
    await this.parts.chats.accept(this.chat);
  }

  /** A message that the user no longer sees is treated like one that has disappeared. */
  viewOf(target: Target): MessageView {
    const { contents } = this.parts;
    return isStored(target) ? (contents.view(this.chat, target) ?? DISAPPEARED) : contents.viewOfOutgoing(target);
  }

  async react(target: Target, emoji: string): Promise<void> {
    if (emoji && !isOneEmoji(emoji)) throw new Refusal({ code: 'refused', detail: 'not one emoji' });
    if (this.viewOf(target).state !== 'shown') return;
    await this.enqueue({ type: REACTION, target: target.id, emoji });
  }

  reactors(target: Target) {
    const { reactors } = this.viewOf(target).reactions;
    this.parts.session.background(this.parts.people.askAll(reactors.slice(0, NAMED).map(({ user }) => user)));
    return reactors.map(({ user, emoji }) => ({ person: this.parts.people.at(user).peek(), emoji }));
  }

  async respond(target: Target, answer: Answer): Promise<void> {
    const { content, question } = this.viewOf(target);
    if (content?.type !== TEXT) return;
    if (!question?.allows(answer)) throw new Refusal({ code: 'refused', detail: 'invalid response' });
    const { kind, subKey, payload, text } = answer;
    await this.enqueue({ type: RESPONSE, target: target.id, kind, subKey, payload, text, hash: question.hash });
  }

  async edit(target: Target, draft: Pick<Draft, 'text' | 'markdown' | 'mentions'>): Promise<void> {
    const bytes = utf8(draft.text).length;
    if (bytes > MAX_TEXT) throw new Refusal({ code: 'too_long', bytes, limit: MAX_TEXT });
    if (this.viewOf(target).state !== 'shown') return;
    await this.enqueue({ type: EDIT, target: target.id, text: draft.text, ...markupOf(draft) });
  }

  /** Deletes messages. One that cannot have reached a node is only removed from the outbox. */
  async delete(targets: readonly Target[]): Promise<void> {
    const { session } = this.parts;
    const send = (ids: readonly MessageId[]) => this.enqueue({ type: DELETE, targets: ids });
    for (const { id } of targets.filter(one => !isStored(one))) {
      if (!(await discard(session, id, ({ signed, first, problem }) => !(signed ?? first) || problem !== undefined)))
        await send([id, ...this.unsentEdits(id)].slice(0, MAX_TARGETS));
    }
    const stored = targets.filter(isStored);
    // The nodes erase the user's own messages, and their edits with them.
    const own = stored
      .filter(({ author }) => author === session.self)
      .flatMap(one => [...authorsRecordsOf(one), ...this.unsentEdits(one.id)]);
    const others = stored.filter(({ author }) => author !== session.self).flatMap(attemptsOf);
    for (const ids of [own, others]) for (const some of chunks(ids, MAX_TARGETS)) await send(some);
  }

  async restorable(target: Target): Promise<Restorable | undefined> {
    if (!isStored(target) || !this.viewOf(target).isRestorable) return undefined;
    const { content } = this.viewOf({ ...target, changes: target.changes?.filter(({ type }) => type !== DELETE) });
    const text = content?.type === TEXT ? this.parts.contents.withNames(content, false) : '';
    return { text, others: (await this.deletedWith(target)).length };
  }

  async restore(target: Target, withOthers: boolean): Promise<void> {
    if (!isStored(target) || !this.viewOf(target).isRestorable) return;
    const all = [target, ...(withOthers ? await this.deletedWith(target) : [])];
    for (const targets of chunks(all.flatMap(attemptsOf), MAX_TARGETS)) await this.enqueue({ type: RESTORE, targets });
  }

  /**
   * Returns the chat's other restorable messages that only the same key has deleted, within a day of this one. A copy of
   * a delete does not say whose it was.
   */
  private async deletedWith(message: Message): Promise<Message[]> {
    const { db, tables } = this.parts.session.store;
    const deletesIn = ({ changes = [] }: Message) =>
      changes.filter(({ content }) => content.type === DELETE && !content.isCopy);
    const [first] = deletesIn(message);
    if (!first) return [];
    const isAlike = ({ author, hlc }: Change): boolean =>
      author === first.author && Math.abs(timeOf(hlc) - timeOf(first.hlc)) < DAY;
    const found: Message[] = [];
    for await (const page of db.allPages(tables.chat.requiredNumber(this.chat))) {
      for (const one of page.filter(({ id }) => id !== message.id)) {
        const deletes = deletesIn(one);
        if (deletes.length > 0 && deletes.every(isAlike) && this.viewOf(one).isRestorable) found.push(one);
      }
    }
    return found;
  }

  async deleteForMe(target: Target): Promise<void> {
    if (isStored(target)) await deleteForMe(this.parts, this.chat, target);
  }

  async report(target: Target, { includesFiles, ...options }: ReportOptions): Promise<void> {
    if (!isStored(target)) return;
    const { content } = this.viewOf(target);
    const words = content?.type === TEXT ? this.parts.contents.withNames(content, true) : '';
    const files = includesFiles && content?.type === TEXT ? await this.copyFiles(target, content) : [];
    await explained(this.parts.session.env, () => report(this.parts, this.chat, target, { ...options, words, files }));
  }

  /**
   * Returns the edits of a message that are still in the outbox. They are sent first, and the delete then references
   * their final ids.
   */
  private unsentEdits(target: MessageId): string[] {
    return changesOf(this.parts.session, target).filter(
      id => this.tables.outgoing.peekRequired(id).content.type === EDIT,
    );
  }

  /**
   * Forwards a message without its quote, mentions, answers and unknown items. Each copy gets its chat's timer, and
   * new file keys.
   * @param only the index of the one file to send, without the text
   */
  async forward(target: Target, to: readonly ChatId[], only?: number): Promise<void> {
    const { files, conversationOf } = this.parts;
    const { env } = this.parts.session;
    const view = this.viewOf(target);
    const { content } = view;
    if (content?.type !== TEXT) return;
    const { markdown } = content;
    const current = (await Promise.all(FORWARDERS.map(forwarder => forwarder(view, env.now())))).find(Boolean);
    const { text, extensions, responses } = current ?? {
      // Replace mentions with names, since the user has never seen the raw text behind a mention.
      text: only === undefined ? this.parts.contents.withNames({ ...content, markdown: false }, true) : '',
      extensions: knownExtensions(content),
      responses: [],
    };
    const copies = await this.copyFiles(target, content, only);
    for (const chat of to) {
      const { timer } = conversationOf(chat);
      const copy = newOutgoing(env, chat, { type: TEXT, text, markdown, extensions, forwarded: true, timer });
      const amendments = responses.map(one => newOutgoing(env, chat, { ...one, type: RESPONSE, target: copy.id }));
      if (copies.length > 0) await files.send(copy, copies);
      else await this.tables.outgoing.changeAll(new Map([copy, ...amendments].map(one => [one.id, () => one])));
      await this.parts.chats.accept(chat);
      await this.tables.chat.change(chat, old => old && backInList(old, env.now()));
    }
  }

  private async copyFiles(target: Target, content: Text, only?: number): Promise<NewFile[]> {
    const { files } = this.parts;
    const { env } = this.parts.session;
    const [id, stored] = isStored(target) ? [idOf(target), target] : [target.id, undefined];
    const copies: NewFile[] = [];
    const wanted = [...(content.files ?? []).entries()].filter(([index]) => only === undefined || index === only);
    await forEachConcurrently([...wanted.entries()], MAX_BULK_REQUESTS, async ([position, [index, file]]) => {
      const read = (part?: 'thumbnail'): Promise<Blob> => files.file(this.chat, id, index, stored, part).blob();
      const [blob, thumbnail] = await Promise.all([read(), file.thumbnail && read('thumbnail').catch(tolerate(env))]);
      copies[position] = { ...attachmentOf(file), blob, thumbnail };
    });
    return copies;
  }

  private async groupActions() {
    return new (await import('./groups')).GroupActions(() => this.parts);
  }

  async setTimer(seconds: number): Promise<void> {
    const { kind, timer } = this.parts.conversationOf(this.chat);
    if (seconds === timer) return;
    if (kind === 'dialog') return this.enqueue({ type: TIMER, seconds });
    await (await this.groupActions()).setTimer(this.chat, seconds);
  }
}
