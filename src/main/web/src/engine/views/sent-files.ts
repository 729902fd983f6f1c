/** Finds the messages that take most of the user's quota. This module is loaded lazily. */
import { hasExpired } from '../../file-format';
import type { ChatId, SentFiles } from '../../model';
import { required, tolerate } from '../base/errors';
import { MessageActions, type MessageParts } from '../features/actions/messages';
import { filesOf } from '../protocol/content';
import { actionsOn } from '../protocol/conversation/actions';
import { attachmentOf, encryptedFiles } from '../protocol/files/item';
import { timeOf } from '../protocol/records';
import type { Messages } from '../store/messages/messages';
import { idOf, postedOf } from '../store/messages/stored';
import type { NetworkState } from '../sync/network';

const MAX_LISTED = 200;

interface Parts extends MessageParts {
  readonly messages: Messages;
  readonly network: NetworkState;
}

export async function largestSentFiles(parts: Parts): Promise<SentFiles[]> {
  const { session, network } = parts;
  // Another device of the user may have sent or deleted files.
  session.background(network.refreshIfPrivate().catch(tolerate(session.env)));
  let largest: SentFiles[] = [];
  for (const chat of session.store.tables.chat.ids.peek()) {
    for await (const some of sentIn(parts, chat))
      largest = [...largest, ...some].sort((a, b) => b.size - a.size).slice(0, MAX_LISTED);
  }
  return largest;
}

/** Pages through the user's messages with files in a chat, back to the file retention cutoff. */
async function* sentIn(parts: Parts, id: ChatId): AsyncGenerator<SentFiles[]> {
  const { self, env, store } = parts.session;
  const chat = store.tables.chat.at(id).peek();
  if (!chat || !(chat.peer || chat.role)) return;
  const isExpired = (hlc: string): boolean => hasExpired(timeOf(hlc), env.now(), parts.files.days.peek());
  for await (const page of store.db.pagesBack(store.tables.chat.requiredNumber(id))) {
    const facts = await parts.messages.loadFacts(id);
    yield page.flatMap(message => {
      const view = message.author === self && !isExpired(message.hlc) && parts.contents.view(id, message);
      if (!view) return [];
      const files = filesOf(message);
      const size = encryptedFiles(files).reduce((sum, file) => sum + file.size, 0);
      if (size === 0 || !actionsOn(postedOf(message), view, facts).delete) return [];
      return {
        id: idOf(message),
        chat: parts.conversationOf(id),
        time: timeOf(message.hlc),
        files: files.map(attachmentOf),
        size,
        delete: () => new MessageActions(parts, id).delete([message]),
      };
    });
    if (isExpired(required(page[0], 'message').hlc)) return;
  }
}
