/** The user's changes of messages, and forwarding. All of it goes through the outbox. This module is loaded lazily. */
import { type ChatId, type Draft, type MessageId, type NewFile, Refusal } from '../../model';
import { utf8 } from '../bytes';
import { backInList } from '../chat-state';
import { DELETE, EDIT, MAX_TARGETS, MAX_TEXT, REACTION, TEXT, TIMER } from '../content';
import { isOneEmoji } from '../conversation/emoji';
import type { MessageView } from '../conversation/message-view';
import { attachmentOf } from '../files/item';
import { markupOf, newOutgoing } from '../messages/outgoing';
import { idOf } from '../messages/stored';
import { discard } from '../outbox';
import type { Message, Outgoing } from '../store/documents';
import type { User } from '../user';

/** A message on this device, or else in the outbox. */
export type Target = Message | Outgoing;

const isStored = (target: Target): target is Message => 'author' in target;

/** For how many of those who have reacted the names are fetched. */
const NAMED = 100;

export class MessageActions {
  constructor(
    private readonly user: User,
    private readonly chat: ChatId,
  ) {}

  private get tables() {
    return this.user.session.store.tables;
  }

  private async enqueue(chat: ChatId, fields: Partial<Outgoing>): Promise<void> {
    const outgoing = newOutgoing(this.user.session.env, chat, fields);
    await this.tables.outgoing.change(outgoing.id, () => outgoing);
    await this.user.chats.accept(chat);
  }

  private viewOf(target: Target): MessageView {
    const { contents } = this.user;
    return isStored(target) ? contents.view(this.chat, target) : contents.viewOfOutgoing(target);
  }

  /** A change may be as plain as its target, unless the reader has had a key since. */
  private mayBePlain(target: Target): boolean {
    const { peer } = this.tables.chat.at(this.chat).peek()!;
    if (!isStored(target)) return target.plain;
    return !target.encrypted && !(peer && this.tables.person.at(peer).peek()?.hadKey);
  }

  async react(target: Target, emoji: string): Promise<void> {
    if (emoji && !isOneEmoji(emoji)) throw new Refusal({ code: 'refused', detail: 'not one emoji' });
    if (this.viewOf(target).state !== 'shown') return;
    await this.enqueue(this.chat, {
      type: REACTION,
      text: emoji,
      targets: [target.id],
      plain: this.mayBePlain(target),
    });
  }

  reactors(target: Target) {
    const { reactors } = this.viewOf(target).reactions;
    this.user.session.background(this.user.people.askAll(reactors.slice(0, NAMED).map(({ user }) => user)));
    return reactors.map(({ user, emoji }) => ({ person: this.user.people.at(user).peek(), emoji }));
  }

  async edit(target: Target, draft: Pick<Draft, 'text' | 'markdown' | 'mentions'>): Promise<void> {
    const bytes = utf8(draft.text).length;
    if (bytes > MAX_TEXT) throw new Refusal({ code: 'too_long', bytes, limit: MAX_TEXT });
    if (this.viewOf(target).state !== 'shown') return;
    const [markup, plain] = [markupOf(draft), this.mayBePlain(target)];
    await this.enqueue(this.chat, { type: EDIT, text: draft.text, markup, targets: [target.id], plain });
  }

  /** A message that no node can have is only taken out of the outbox. A delete has no text, so it may be plain. */
  async delete(targets: readonly Target[]): Promise<void> {
    const { session } = this.user;
    const send = (ids: readonly MessageId[]) => this.enqueue(this.chat, { type: DELETE, targets: ids, plain: true });
    for (const { id } of targets.filter(one => !isStored(one))) {
      if (!(await discard(session, id, ({ signed, problem }) => !signed || problem !== undefined))) await send([id]);
    }
    // A failure shows differently at the user's own messages.
    for (const own of [true, false]) {
      const ids = targets.filter(one => isStored(one) && (one.author === session.self) === own).map(({ id }) => id);
      for (let from = 0; from < ids.length; from += MAX_TARGETS) await send(ids.slice(from, from + MAX_TARGETS));
    }
  }

  /** The copy has no quote and no mentions, and the timer of its chat. Its files get new keys in each chat. */
  async forward(target: Target, to: readonly ChatId[]): Promise<void> {
    const { files, conversations } = this.user;
    const { content } = this.viewOf(target);
    if (content?.type !== TEXT) return;
    const { markdown } = content;
    // The words under a mention were never shown to the user.
    const text = this.user.contents.withNames({ ...content, markdown: false }, true);
    const [id, stored] = isStored(target) ? [idOf(target), target] : [target.id, undefined];
    const copies: NewFile[] = [];
    for (const [index, file] of (content.files ?? []).entries())
      copies.push({ ...attachmentOf(file), blob: await files.file(this.chat, id, index, stored).blob() });
    for (const chat of to) {
      const { timer } = conversations.at(chat).peek();
      await files.send(
        newOutgoing(this.user.session.env, chat, { text, markup: { markdown }, forwarded: true, timer }),
        copies,
      );
      await this.user.chats.accept(chat);
      await this.tables.chat.change(chat, old => old && backInList(old, this.user.session.env.now()));
    }
  }

  async setTimer(seconds: number): Promise<void> {
    const { kind, timer } = this.user.conversations.at(this.chat).peek();
    if (seconds === timer) return;
    if (kind === 'dialog') return this.enqueue(this.chat, { type: TIMER, timer: seconds, plain: true });
    await new (await import('./groups')).GroupActions(() => this.user).setTimer(this.chat, seconds);
  }
}
