import { required } from '../base/errors';
import type { History } from '../sync/history';
import { type ReadonlySignal, signal, type Signal } from '@preact/signals';
import type { ChatId } from '../../model';
import type { MessageParts } from '../features/actions/messages';
import type { Typing } from '../features/typing';
import { acceptingPosition, unreadOf } from '../store/chat-state';
import type { Chat } from '../store/documents';
import type { Drafts } from '../store/drafts';
import type { Status } from '../store/status';
import { watchPeople } from '../sync/watchers';
import { ChatView } from './chat';
import type { Parts } from './chat/scope';
import { GroupView } from './group';
import { Search, type SearchParts } from './search';

interface OpenChatParts extends SearchParts, Omit<MessageParts, 'contents'> {
  readonly history: History;
  readonly status: ReadonlySignal<Status>;
  readonly typing: Typing;
  readonly drafts: Drafts;
  readonly prepareSend: (chat: ChatId) => void;
  readonly isAccepted: (chat: ChatId) => boolean;
}

export class OpenChat {
  readonly view: Signal<ChatView | undefined> = signal(undefined);
  private stopWatchingPeople = (): void => undefined;

  constructor(private readonly parts: OpenChatParts) {}

  async open(id: ChatId): Promise<void> {
    this.close();
    const { session, status, people, groups, successors, isAccepted } = this.parts;
    const chat = session.store.tables.chat.at(id).peek();
    if (!chat) return;
    if (chat.markedUnread)
      session.background(session.store.tables.chat.change(id, old => old && { ...old, markedUnread: false }));
    if (chat.kind !== 'dm') await session.store.tables.group.read(id);
    // Only the roster's ops say whether the node of a listed group is still there, and who has become a reader.
    const roster = !chat.peer && session.store.tables.network.at('current').peek()?.roster;
    if (roster) session.background(session.store.tables.group.read(roster.id));
    const group = chat.kind === 'dm' ? undefined : new GroupView(session, people, groups, successors, id);
    const isContinued = successors.earlier(id).peek().length > 0;
    const view = isContinued
      ? (await import('./continued-chat')).continuedChat(session, successors, id, one => this.partsOf(one))
      : new ChatView(id, this.partsOf(id, group));
    this.view.peek()?.close();
    this.view.value = view;
    this.stopWatchingPeople();
    this.stopWatchingPeople = watchPeople(
      session,
      status,
      people,
      () => group?.named.value ?? [required(chat.peer, 'peer')],
    );
    await view.start();
    if (!chat.accepted && isAccepted(id)) await this.accept(chat);
  }

  close(): void {
    this.stopWatchingPeople();
    this.view.peek()?.close();
    this.view.value = undefined;
  }

  private partsOf(id: ChatId, group?: GroupView): Parts {
    const { session, people, chats, history, messages, contents, files, status, typing, conversations } = this.parts;
    return {
      ...{ session, people, chats, history, messages, contents, files, status, typing, group },
      groups: this.parts.groups,
      drafts: this.parts.drafts,
      prepareSend: () => this.parts.prepareSend(id),
      conversation: conversations.at(id),
      finder: new Search(() => this.parts, id),
      actions: async () => new (await import('../features/actions/messages')).MessageActions(this.parts, id),
    };
  }

  /** Opening a chat from a contact accepts it. The node learns that from a read position, even in an empty group. */
  private async accept(chat: Chat): Promise<void> {
    const { id, joined } = chat;
    const { chats, session } = this.parts;
    await chats.accept(id);
    if (joined && unreadOf(chat) === 0) await chats.moveTo(id, acceptingPosition(chat));
    session.background(chats.sendReadReceipts());
  }
}
