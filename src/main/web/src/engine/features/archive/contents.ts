/** Streams the records of an archive from the device's database. */
import type { ChatId, MessageId } from '../../../model';
import { base64 } from '../../base/bytes';
import { required } from '../../base/errors';
import { DELETE, encodeContent, filesOf, LINKING, SHARED } from '../../protocol/content';
import { encryptedFiles, storedFileName } from '../../protocol/files/item';
import { indexesOf } from '../../protocol/files/pieces';
import { encodeEntries, inMessages } from '../../protocol/shared-entries';
import { isCleared } from '../../store/chat-state';
import { coveredPeriods } from '../../store/coverage';
import type { Database } from '../../store/database';
import type { Change, Message } from '../../store/documents';
import { LIST } from '../../store/files';
import type { Messages } from '../../store/messages/messages';
import { viewOf } from '../../store/messages/stored';
import type { KeyStore } from '../../sync/e2ee/key-store';
import type { Session } from '../../sync/session';
import type { DeviceMap } from '../devices/device-map';
import type { Successors } from '../succession/successors';
import type { ArchivedKey, ArchiveRecord } from './records';

/** The batch size in characters, which keeps an archive record below its byte limit. */
const BATCH_CHARS = 128 * 1024;

/** Which messages to export. An archive cannot erase disappearing messages, so it gets only the `lasting` ones. */
type Which = 'lasting' | 'all';

function* batches<T>(items: readonly T[]): Generator<T[]> {
  let [batch, chars] = [[] as T[], 0];
  for (const item of items) {
    batch.push(item);
    if ((chars += JSON.stringify(item).length) < BATCH_CHARS) continue;
    yield batch;
    [batch, chars] = [[], 0];
  }
  if (batch.length > 0) yield batch;
}

function asMessage({ id, author, ts, hlc, encrypted, isErasure, content }: Change): Message {
  const { type, text, control } = encodeContent(content);
  // Export an erasure as encrypted, because only an encrypted delete applies to an encrypted text.
  return { id, author, ts, hlc, encrypted: encrypted || isErasure === true, type, text, control: base64(control) };
}

/** Merges the stored copies of a delete, one per target, back into a single message. */
function joinDeletes(changes: readonly Change[]): Message[] {
  const byId = new Map<MessageId, Change>();
  for (const change of changes) {
    if (change.content.type !== DELETE) continue;
    const before = byId.get(change.id)?.content;
    const targets = [...(before?.type === DELETE ? before.targets : []), ...change.content.targets];
    byId.set(change.id, { ...change, content: { ...change.content, targets } });
  }
  return [...byId.values()].map(asMessage);
}

export interface ArchiveParts {
  readonly session: Session;
  readonly messages: Messages;
  readonly chatKeys: KeyStore;
  readonly successors: Successors;
  readonly map: () => Promise<DeviceMap>;
}

/** The stored messages of a chat that are readable. */
export async function* messagesOf(
  { session, messages }: ArchiveParts,
  id: ChatId,
  which: Which,
): AsyncGenerator<Message[]> {
  const { db, tables } = session.store;
  const facts = await messages.loadFacts(id);
  for await (const page of db.allPages(tables.chat.requiredNumber(id)))
    yield page.filter(message => {
      if (message.closed || [LINKING, SHARED].includes(message.type)) return false;
      const { state, disappearsAt } = viewOf(message, facts, session.env.now());
      const isLasting = state !== 'disappeared' && !disappearsAt;
      return (isLasting || which === 'all') && !isCleared(tables.chat.peekRequired(id), message);
    });
}

export function chatOf({ session }: ArchiveParts, id: ChatId): ArchiveRecord & { type: 'chat' } {
  const chat = session.store.tables.chat.peekRequired(id);
  return { ...chat, type: 'chat' };
}

/** Returns the chat keys that have decrypted a message. Unused keys can still be read from their key grants. */
async function keysOf({ session, chatKeys }: ArchiveParts, chat: ChatId): Promise<ArchivedKey[]> {
  const [stored = [], held] = [await session.store.tables.keys.read(chat), await chatKeys.of(chat)];
  const keys: ArchivedKey[] = [];
  for (const key of stored.filter(({ id }) => held.get(id)?.writers))
    keys.push({ ...key, readers: await chatKeys.notedReaders(chat, required(held.get(key.id), 'key')) });
  return keys;
}

export async function* historyOf(parts: ArchiveParts, chat: ChatId, which: Which): AsyncGenerator<ArchiveRecord> {
  const { db, tables } = parts.session.store;
  yield chatOf(parts, chat);
  for (const ops of batches((await tables.group.read(chat))?.ops ?? [])) yield { type: 'ops', chat, ops };
  for (const keys of batches(await keysOf(parts, chat))) yield { type: 'keys', chat, keys };
  const waiting = await db.withRows(tables.chat.requiredNumber(chat), rows => rows.allWaiting());
  const deletes = waiting.flatMap(({ changes }) => changes);
  for await (const page of messagesOf(parts, chat, which)) {
    const changes = page.flatMap(({ changes = [] }) => changes);
    deletes.push(...changes.filter(({ type }) => type === DELETE));
    const texts = page.map(({ changes: _, ...message }) => message);
    const others = changes.filter(({ type }) => type !== DELETE).map(asMessage);
    for (const messages of batches([...texts, ...others])) yield { type: 'messages', chat, messages };
  }
  for (const messages of batches(joinDeletes(deletes))) yield { type: 'messages', chat, messages };
}

export async function* piecesOf(db: Database, chat: ChatId, message: Message): AsyncGenerator<ArchiveRecord> {
  for (const file of encryptedFiles(filesOf(message))) {
    const name = storedFileName({ chat, author: message.author }, file);
    const number = await db.read(raw => raw.getKeyFromIndex('held', 'name', name));
    if (number === undefined) continue;
    for (const index of [LIST, ...indexesOf(file.size)]) {
      const bytes = await db.read(raw => raw.get('pieces', [number, index]));
      if (bytes) yield { type: 'piece', chat, message: message.id, file: file.id, index, bytes };
      else if (index === LIST) break;
    }
  }
}

export function accountOf(parts: ArchiveParts): ArchiveRecord {
  const { tables } = parts.session.store;
  const { key, secret } = tables.account.peekRequired('me');
  const former = parts.successors.former.peek();
  return {
    type: 'account',
    key,
    secret,
    former,
    saved: parts.session.env.now(),
    covered: coveredPeriods(parts.session.store),
  };
}

/** Yields the shared device map and the known people. */
export async function* settingsOf(parts: ArchiveParts): AsyncGenerator<ArchiveRecord> {
  const { tables } = parts.session.store;
  for (const entries of inMessages((await parts.map()).entries()))
    yield { type: 'map', entries: encodeEntries(entries) };
  const known = tables.person.peekAll();
  for (const people of batches(known.filter(({ ts }) => ts > 0))) yield { type: 'people', people };
}

/** @param progress receives the completed fraction */
export async function* contentsOf(
  parts: ArchiveParts,
  progress: (share: number) => void,
): AsyncGenerator<ArchiveRecord> {
  const { db, tables } = parts.session.store;
  yield accountOf(parts);
  yield* settingsOf(parts);
  const chats = tables.chat.ids.peek();
  const holding = new Set((await db.read(raw => raw.getAll('held'))).map(({ chat }) => chat));
  const withFiles = chats.filter(id => holding.has(tables.chat.requiredNumber(id)));
  let done = 0;
  for (const id of chats) {
    yield* historyOf(parts, id, 'lasting');
    progress(++done / (chats.length + withFiles.length));
  }
  for (const id of withFiles) {
    for await (const page of messagesOf(parts, id, 'lasting'))
      for (const message of page) yield* piecesOf(db, id, message);
    progress(++done / (chats.length + withFiles.length));
  }
}
