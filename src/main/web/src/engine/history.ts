/** The message history of a chat on this device; missing messages are fetched from the node. */
import type { ChatId, MessageId } from '../model';
import { type Chats, previewOf } from './chats';
import type { Opener } from './e2ee/opener';
import type { Reader } from './reader';
import { compareHlc, pathOf } from './records';
import type { Session } from './session';
import type { Chat, Message } from './store/documents';
import type { WireMessage } from './wire';

const PAGE = 50;

interface MessagesPage {
  readonly messages: readonly WireMessage[];
  readonly next?: string | null;
}

export class History {
  private readonly fetching = new Map<ChatId, Promise<Message[]>>();

  constructor(
    private readonly session: Session,
    private readonly reader: Reader,
    private readonly opener: Opener,
    private readonly chats: Chats,
  ) {}

  /**
   * How far back the local history is complete: a cursor, null if it is all here, undefined if nothing was fetched yet.
   */
  completeFrom(chat: Chat): string | null | undefined {
    return chat.complete?.era === this.era ? chat.complete.from : undefined;
  }

  private get era(): string {
    const { node } = this.session.store.tables;
    return node.at('current').peek()?.era ?? '';
  }

  /**
   * Fetches the newest messages of a chat, unless that was done in this era: events have brought all later ones.
   * Returns the new ones.
   */
  async prefetch(id: ChatId, limit: number): Promise<Message[]> {
    const chat = this.session.store.tables.chat.at(id).peek();
    return chat && this.completeFrom(chat) === undefined ? this.fetchEarlier(id, limit) : [];
  }

  /** Fetches the next older page, beginning with the newest messages; does nothing if the history is complete. */
  fetchEarlier(id: ChatId, limit = PAGE): Promise<Message[]> {
    let under = this.fetching.get(id);
    if (!under) {
      under = this.fetch(id, limit).finally(() => this.fetching.delete(id));
      this.fetching.set(id, under);
    }
    return under;
  }

  private async fetch(id: ChatId, limit: number): Promise<Message[]> {
    const chat = this.session.store.tables.chat.at(id).peek();
    const from = chat && this.completeFrom(chat);
    if (!chat || from === null) return [];
    const { era } = this;
    const page = await this.session.api.get<MessagesPage>(
      `${pathOf(chat)}/messages?limit=${limit}${from ? `&after=${from}` : ''}`,
    );
    const added = await this.take(id, page.messages);
    await this.session.store.tables.chat.change(id, old => {
      // A deletion or its undo has changed which messages are kept.
      if (!old || old.deleted?.time !== chat.deleted?.time) return old;
      const { deleted } = old;
      const restIsDeleted = deleted && page.messages.some(({ hlc }) => compareHlc(hlc, deleted.upTo) <= 0);
      return { ...old, complete: { era, from: restIsDeleted ? null : (page.next ?? null) } };
    });
    return added;
  }

  /**
   * Retries the undecrypted messages if the user's keys have changed: a message can arrive before the identity with its
   * key.
   */
  async openAgain(): Promise<void> {
    const { account, chat } = this.session.store.tables;
    const triedKeys = this.opener.ownKeys;
    if (account.at('me').peek()?.triedKeys === triedKeys) return;
    for (const id of chat.ids.peek()) {
      const opened = await this.openChatAgain(id);
      if (opened.length > 0) await this.chats.received(id, opened, false);
    }
    await account.change('me', old => old && { ...old, triedKeys });
  }

  private async openChatAgain(id: ChatId): Promise<Message[]> {
    return this.store(id, await this.opener.openAgain(id, this.session.store.tables.chat.at(id).peek()?.kind === 'dm'));
  }

  /** Verifies and stores messages. Returns the new ones. */
  async take(id: ChatId, wires: readonly WireMessage[]): Promise<Message[]> {
    const own = new Map<string, string>();
    const { outgoing } = this.session.store.tables;
    for (const local of outgoing.ids.peek()) {
      const signed = outgoing.at(local).peek()?.signed;
      if (signed) own.set(signed.id, local);
    }
    const keys = this.keysFor(id);
    const messages = await this.reader.read(id, wires);
    const added = await this.store(
      id,
      messages.map(message => (own.has(message.id) ? { ...message, local: own.get(message.id) } : message)),
    );
    // If a key has come meanwhile, these messages were not stored yet when it was tried.
    if (keys !== this.keysFor(id)) await this.openChatAgain(id);
    return added;
  }

  /** A stored message if it is newer than the chat's preview: an open chat can fetch a message before its event comes. */
  async notInPreview(id: ChatId, messageId: MessageId): Promise<Message[]> {
    const { db, tables } = this.session.store;
    const message = await db.message(tables.chat.numberOf(id)!, messageId);
    return message && compareHlc(message.hlc, tables.chat.at(id).peek()!.last?.hlc ?? '0') > 0 ? [message] : [];
  }

  /** A text that changes whenever this device gets another key that may decrypt messages of a chat. */
  private keysFor(id: ChatId): string {
    const given = this.session.store.tables.chat.at(id).peek()?.given?.at(-1);
    return `${this.opener.ownKeys} ${given?.id} ${given?.until}`;
  }

  /**
   * Stores messages and returns the new ones. A preview in the list that could not be decrypted is replaced by its
   * message.
   */
  private async store(id: ChatId, messages: readonly Message[]): Promise<Message[]> {
    const { store } = this.session;
    const added = await store.addMessages(id, messages);
    const { last } = store.tables.chat.at(id).peek() ?? {};
    const same = last?.closed && added.filter(({ author, hlc }) => author === last.author && hlc === last.hlc).at(-1);
    if (same)
      await store.tables.chat.change(id, old =>
        old?.last?.hlc === same.hlc && old.last.closed ? { ...old, last: previewOf(same) } : old,
      );
    return added;
  }
}
