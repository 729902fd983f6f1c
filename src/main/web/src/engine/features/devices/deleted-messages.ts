/** "Delete for me": an entry of the device map makes each of the user's devices erase one message. */
import type { ChatId } from '../../../model';
import { hex, Malformed } from '../../base/bytes';
import { type Entry, idOf, Kind } from '../../protocol/shared-entries';
import type { Message } from '../../store/documents';
import type { Messages } from '../../store/messages/messages';
import type { Session } from '../../sync/session';
import { isHash } from '../../protocol/wire';
import { changed } from './device-map';
import { parse, readHlc, readTime, u64 } from './fields';

interface Parts {
  readonly session: Session;
  readonly messages: Messages;
}

/** Stores the entry first, so that the erasure resumes after a crash. */
export async function deleteForMe(parts: Parts, chat: ChatId, { id, author, ts, hlc }: Message): Promise<void> {
  const { store, env } = parts.session;
  const entry = { kind: Kind.deletedMessage, key: id, value: chat + author.slice(2) + u64(ts) + u64(hlc) };
  const stored = await store.tables.entry.change(idOf(entry), old => ({
    ...changed(old, entry, env.now()),
    pending: true,
  }));
  await applyDeletedMessage(parts, stored);
}

/** Applies a pending entry, unless this device does not know its chat yet. */
export async function applyDeletedMessage({ session, messages }: Parts, entry: Entry): Promise<void> {
  const { tables } = session.store;
  const message = decode(entry);
  if (!message || !tables.chat.at(message.chat).peek()) return;
  await messages.deleteForMe(message.chat, message);
  await tables.entry.change(idOf(entry), old => old && { ...old, pending: false });
}

function decode(entry: Entry) {
  if (!isHash(entry.key)) return undefined;
  try {
    return parse(entry, reader => ({
      id: entry.key,
      chat: hex(reader.take(32)),
      author: `0x${hex(reader.take(20))}`,
      ts: readTime(reader),
      hlc: readHlc(reader),
    }));
  } catch (e) {
    if (e instanceof Malformed) return undefined;
    throw e;
  }
}
