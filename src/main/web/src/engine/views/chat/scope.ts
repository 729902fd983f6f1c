import { computed, type ReadonlySignal } from '@preact/signals';
import type { Chat, ChatId, Conversation } from '../../../model';
import type { MessageActions } from '../../features/actions/messages';
import type { Files } from '../../features/files/files';
import type { Typing } from '../../features/typing';
import type { Chat as StoredChat } from '../../store/documents';
import type { Drafts } from '../../store/drafts';
import type { Messages } from '../../store/messages/messages';
import type { Status } from '../../store/status';
import type { Chats } from '../../sync/chats';
import type { Groups } from '../../sync/groups';
import type { History } from '../../sync/history';
import type { People } from '../../sync/people';
import type { Session } from '../../sync/session';
import type { Contents } from '../contents';
import type { GroupView } from '../group';
import type { Search } from '../search';
import { Window } from '../window';

export interface Parts {
  readonly session: Session;
  readonly people: People;
  readonly groups: Groups;
  readonly chats: Chats;
  readonly history: History;
  readonly messages: Messages;
  readonly contents: Contents;
  readonly files: Files;
  readonly actions: () => Promise<MessageActions>;
  readonly status: ReadonlySignal<Status>;
  readonly typing: Typing;
  readonly drafts: Drafts;
  readonly prepareSend: () => void;
  readonly conversation: ReadonlySignal<Conversation>;
  readonly group: GroupView | undefined;
  readonly finder: Search;
}

/** The shared state of a chat view's components: the chat's document and the message window. */
export class ChatScope {
  /** The deletion time as a separate signal, so that messages are not recomputed on every change of the chat. */
  readonly deletedAt = computed(() => this.get().deleted?.time ?? 0);

  /** @param view what the user sees. In a continued dialog, that includes the earlier dialog. */
  constructor(
    readonly id: ChatId,
    readonly window: Window,
    readonly view: Pick<Chat, 'messages' | 'earlier' | 'later' | 'members'>,
    private readonly parts: Pick<Parts, 'session'>,
  ) {}

  private get chats() {
    return this.parts.session.store.tables.chat;
  }

  /** The chat's key in the database. */
  get number(): number {
    return this.chats.requiredNumber(this.id);
  }

  /** Reads the document reactively. */
  get(): StoredChat {
    return this.chats.getRequired(this.id);
  }

  peek(): StoredChat {
    return this.chats.peekRequired(this.id);
  }

  change(edit: (old: StoredChat) => StoredChat): Promise<unknown> {
    return this.chats.change(this.id, old => old && edit(old));
  }
}
