import type { WireConversation } from '../../protocol/wire';
import type { Api } from './api';

export interface ConversationsPage {
  readonly conversations: readonly WireConversation[];
  readonly next: string | null;
}

/** @param only restricts the list to accepted chats or to chat requests */
export async function* conversationPages(api: Api, only?: 'accepted' | 'requests'): AsyncGenerator<ConversationsPage> {
  for (let next: string | null = ''; next !== null;) {
    const page: ConversationsPage = await api.get(
      `/conversations?limit=100${only ? `&only=${only}` : ''}${next && `&after=${next}`}`,
    );
    yield page;
    next = page.next;
  }
}
