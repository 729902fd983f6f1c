/**
 * Deletes chats from this device in two steps. The first marks the messages as deleted, and can be undone. The second
 * erases them.
 */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { ChatId, Deletion } from '../../model';
import { tolerate } from '../base/errors';
import { orderAfter } from '../protocol/cursors';
import { hlcAt } from '../protocol/records';
import { deleteAll, IN_TRANSIT_MS, isCleared, withRecheck } from '../store/chat-state';
import type { Deleted } from '../store/chat/deletion';
import type { Chat } from '../store/documents';
import type { Messages } from '../store/messages/messages';
import type { Session } from '../sync/session';

function marked(chat: Chat, deleted: Deleted, outgoing: readonly string[]): Chat {
  const { unlisted, last, untold, draft, draftMentions, pinned, archived, archivedUpTo } = chat;
  return {
    ...chat,
    deleted,
    deleting: {
      before: { deleted: chat.deleted, unlisted, untold, draft, draftMentions, pinned, archived, archivedUpTo },
      outgoing,
    },
    // A message may have arrived since the user deleted the chat.
    unlisted: !last || isCleared({ deleted }, last),
    untold: untold && chat.accepted,
    draft: '',
    draftMentions: undefined,
    pinned: undefined,
    archived: false,
    archivedUpTo: undefined,
  };
}

/** Undoes a chat deletion, and keeps later changes. Old messages that arrived meanwhile were not stored. */
function restored({ deleting, ...chat }: Chat): Chat {
  if (!deleting) return chat;
  const { before } = deleting;
  return withRecheck({
    ...chat,
    deleted: before.deleted,
    unlisted: before.unlisted && chat.unlisted,
    untold: before.untold || chat.untold,
    ...(!chat.draft && { draft: before.draft, draftMentions: before.draftMentions }),
    pinned: before.pinned,
    archived: before.archived && chat.unlisted,
    archivedUpTo: before.archivedUpTo,
  });
}

export class Deletions {
  private readonly marking = signal<readonly ChatId[]>([]);
  private readonly latest = new Map<ChatId, Deletion>();

  /** The chats whose deletion is not stored yet. They are hidden already. */
  readonly beginning: ReadonlySignal<readonly ChatId[]> = this.marking;

  constructor(
    private readonly session: Session,
    private readonly messages: Messages,
  ) {}

  private get chats() {
    return this.session.store.tables.chat;
  }

  begin(id: ChatId): Deletion {
    const { outgoing } = this.session.store.tables;
    const unsent = outgoing.ids.peek().filter(one => outgoing.peekRequired(one).chat === id);
    const prepared = Promise.all([
      this.snapshotMessages(id),
      this.latest.get(id)?.commit().catch(tolerate(this.session.env)),
    ]);
    let decide: (erase: boolean) => void;
    const decision = new Promise<boolean>(resolve => (decide = resolve));
    this.marking.value = [...this.marking.peek(), id];
    const done = this.exclusively(id, async () => {
      try {
        const [deleted] = await prepared;
        await this.erase(id);
        await this.messages.rederive(id, old => marked(old, deleted, unsent));
      } finally {
        this.marking.value = this.marking.peek().filter((_, i, all) => i !== all.indexOf(id));
      }
      if (await decision) await this.erase(id);
      else await this.messages.rederive(id, restored);
    });
    this.session.background(done);
    const deletion = { undo: () => decide(false), commit: () => (decide(true), done) };
    this.latest.set(id, deletion);
    return deletion;
  }

  /**
   * Completes the chat deletions that closed tabs have left pending. One in another open tab can still be undone there.
   */
  async finish(among = this.chats.ids.peek()): Promise<void> {
    const begun = among.filter(id => this.chats.peekRequired(id).deleting);
    await Promise.all(begun.map(id => this.exclusively(id, () => this.erase(id))));
  }

  private exclusively(id: ChatId, work: () => Promise<void>): Promise<void> {
    return this.session.store.tabs.exclusively(`delete-${id}`, work);
  }

  /** Returns a deletion marker that covers the chat's current messages. */
  private async snapshotMessages(id: ChatId): Promise<Deleted> {
    const { store, env } = this.session;
    const [chat, number] = [this.chats.peekRequired(id), this.chats.requiredNumber(id)];
    const now = env.clock.earliestNow();
    const settled = orderAfter(hlcAt(now - IN_TRANSIT_MS));
    const newest = await Promise.all([
      store.db.messagesBefore(number, settled, 1),
      store.db.messagesAfter(number, settled),
    ]);
    return deleteAll(chat, newest.flat(), now);
  }

  private async erase(id: ChatId): Promise<void> {
    // Read from disk, since the notification of another tab's undo may not have arrived yet.
    const chat = (await this.session.store.db.get('chat', id))?.value;
    if (!chat?.deleting) return;
    await (await import('../store/erase')).erase(this.session.store, chat);
    await this.messages.rederive(id);
  }
}
