/** The one place where messages are written to this device. A change is stored in the row of its target. */
import { batch } from '@preact/signals';
import type { ChatId, MessageId } from '../../../model';
import { computedFor } from '../../base/signals';
import { DAY } from '../../base/time';
import { DELETE } from '../../protocol/content';
import type { ChatFacts } from '../../protocol/conversation/chat-facts';
import { KEY_REQUEST } from '../../protocol/e2ee/key-request';
import { takeKeyRequests } from '../../sync/e2ee/standing-requests';
import type { Groups } from '../../sync/groups';
import { keptDays } from '../../sync/network';
import type { Session } from '../../sync/session';
import type { Chat, Message, Preview } from '../documents';
import type { Written } from '../store';
import { previewOf, viewOf } from './stored';
import { Update } from './update';


export class Messages {
  private readonly peerOf = computedFor(id => this.session.store.tables.chat.get(id)?.peer);
  private readonly stateOf = computedFor(id => {
    const ops = this.session.store.tables.group.get(id)?.ops;
    return ops && this.groups.resolve(ops);
  });

  constructor(
    private readonly session: Session,
    private readonly groups: Groups,
    private readonly takeShared: (messages: readonly Message[]) => Promise<void>,
  ) {}

  /** What the rules need to know about a chat. It is reactive, and has a group's state once its ops are loaded. */
  facts(id: ChatId): ChatFacts {
    const { self, store } = this.session;
    const peer = this.peerOf(id).value;
    const blocked = (user: string): boolean => store.tables.person.get(user)?.blocked === true;
    return { self, peer, group: peer ? undefined : this.stateOf(id).value, blocked };
  }

  /** The facts, after a group's ops were read from the disk. */
  async loadFacts(id: ChatId): Promise<ChatFacts> {
    if (!this.peerOf(id).peek()) await this.session.store.tables.group.read(id);
    return this.facts(id);
  }

  previewOf(chat: ChatId, message: Message): Preview {
    return previewOf(message, viewOf(message, this.facts(chat), this.session.env.now()));
  }

  /**
   * Stores verified messages of a chat that has a document, unless the user has deleted them. Returns those that are
   * new, without reactions, edits and deletes.
   * @param edit a change of the chat's document that is written in the same transaction
   */
  async add(chat: ChatId, messages: readonly Message[], edit?: (old: Chat) => Chat): Promise<Message[]> {
    if (messages.length === 0 && !edit) return [];
    const { self } = this.session;
    const shared = messages.filter(({ fromOwnDevice, author }) => fromOwnDevice && author === self);
    if (shared.length > 0 && this.peerOf(chat).peek() === self) await this.takeShared(shared);
    const requests = messages.filter(({ type, encrypted }) => type === KEY_REQUEST && !encrypted);
    await takeKeyRequests(this.session, chat, requests);
    const written = await this.update(chat, async update => {
      await update.add(messages);
      if (edit) update.chat = edit(update.chat);
    });
    return [...(written?.added ?? [])];
  }

  /** See {@link Update.review}. */
  async review(chat: ChatId, ids: readonly MessageId[], knowsAdmins = false): Promise<MessageId[]> {
    let unconfirmed: MessageId[] = [];
    await this.update(chat, async update => void (unconfirmed = await update.review(ids, knowsAdmins)));
    return unconfirmed;
  }

  /** Changes a chat's document in a way that may set its preview. A text that was erased meanwhile does not return. */
  async changeChat(chat: ChatId, edit: (old: Chat) => Chat = old => old): Promise<void> {
    await this.update(chat, update => {
      update.chat = edit(update.chat);
      return update.checkPreview();
    });
  }

  private async update(id: ChatId, work: (update: Update) => Promise<void>): Promise<Written | undefined> {
    const { store } = this.session;
    const number = store.tables.chat.numberOf(id);
    if (number === undefined) return undefined;
    const facts = await this.loadFacts(id);
    const { written, chat } = await store.db.withRows(number, async rows => {
      const old = await rows.chat();
      const update = new Update(rows, old, facts, this.session.env.now(), (keptDays(this.session) + 1) * DAY);
      await work(update);
      const written = await update.finish();
      if (update.chat !== old) await rows.putChat(update.chat);
      return { written, chat: update.chat === old ? undefined : update.chat };
    });
    batch(() => {
      if (chat) store.tables.chat.publish(new Map([[id, { number, id, value: chat }]]));
      if (written.added.length + written.changed.length > 0) store.publish(written);
    });
    await this.dropUnsentChanges(written);
    return written;
  }

  /** An edit in the outbox would keep the text of an erased message on this device. */
  private async dropUnsentChanges({ changed }: Written): Promise<void> {
    const { outgoing } = this.session.store.tables;
    const erased = new Set(changed.filter(one => one.erased).map(({ id }) => id));
    const useless = outgoing.ids.peek().filter(id => {
      const { type, targets, problem } = outgoing.at(id).peek()!;
      return (type !== DELETE || problem) && targets?.every(target => erased.has(target));
    });
    if (useless.length > 0) await outgoing.changeAll(new Map(useless.map(id => [id, () => undefined])));
  }
}
