/** The codec for the records of an archive or a history transfer. All functions are pure. */
import { type Address, type ChatId, type DraftMention, type MessageId, type Period, type Time } from '../../../model';
import { concat, fromJson, fromUtf8, hex, Malformed, Reader, sized, uint, unhex, utf8 } from '../../base/bytes';
import { TEXT } from '../../protocol/content';
import { keyId, parseKey } from '../../protocol/e2ee/chat-key';
import { MAX_SEEN } from '../../protocol/e2ee/grant';
import type { StoredKey } from '../../protocol/e2ee/key-rules';
import type { Op } from '../../protocol/group';
import { KINDS, LATEST } from '../../protocol/records';
import { isPrivateKey } from '../../protocol/signing';
import { checkedContent, isAddress, isBase64, isHash, isHlc, isText, opOf, require } from '../../protocol/wire';
import { MAX_PERIODS } from '../../store/coverage';
import type { Chat, Message, Person } from '../../store/documents';
import { LIST } from '../../store/files';
import { ByteQueue } from './byte-queue';

export const MAX_RECORD_BYTES = 1024 * 1024;
const HEAD_BYTES = 5;
const MAX_FIELD_BYTES = 65_536;
const MAX_FORMER = 256;
const MAX_READINGS = 256;
/** The reserved piece index that denotes a file's list of piece hashes. */
const LIST_INDEX = 0xffffffff;

/** A record's kind is its position here, from 1. */
const TYPES = ['account', 'map', 'people', 'chat', 'ops', 'messages', 'piece', 'keys'] as const;

export interface ArchivedAccount {
  readonly key: string;
  /** Absent if the device has only a signing key. */
  readonly secret?: string | undefined;
  /** The addresses that the account had before it got new keys. */
  readonly former: readonly Address[];
  readonly saved: Time;
  /** The periods for which the device's message history was complete. */
  readonly covered?: readonly Period[];
}

type ArchivedPerson = Pick<Person, 'address' | 'blob' | 'ts'>;

export interface ArchivedChat extends Pick<Chat, 'id' | 'kind' | 'peer' | 'accepted' | 'position' | 'reads'> {
  /** The chat's draft. Included only when the account moves to another origin. */
  readonly unsent?: { readonly text: string; readonly mentions: readonly DraftMention[] };
}

/** A chat key with the readers that were recorded for it. */
export interface ArchivedKey extends StoredKey {
  readonly readers?: readonly Address[] | undefined;
}

export interface Piece {
  readonly chat: ChatId;
  readonly message: MessageId;
  readonly file: string;
  /** The piece index, or `LIST` for the list of piece hashes. */
  readonly index: number;
  readonly bytes: Uint8Array;
}

export type ArchiveRecord =
  | ({ readonly type: 'account' } & ArchivedAccount)
  | { readonly type: 'map'; readonly entries: Uint8Array }
  | { readonly type: 'people'; readonly people: readonly ArchivedPerson[] }
  | ({ readonly type: 'chat' } & ArchivedChat)
  | { readonly type: 'ops'; readonly chat: ChatId; readonly ops: readonly Op[] }
  | { readonly type: 'messages'; readonly chat: ChatId; readonly messages: readonly Message[] }
  | ({ readonly type: 'piece' } & Piece)
  | { readonly type: 'keys'; readonly chat: ChatId; readonly keys: readonly ArchivedKey[] };

export const encodeRecord = (record: ArchiveRecord): Uint8Array =>
  concat(uint(TYPES.indexOf(record.type) + 1, 1), sized(bodyOf(record)));

const json = (value: object): Uint8Array => utf8(JSON.stringify(value));

function bodyOf(record: ArchiveRecord): Uint8Array {
  switch (record.type) {
    case 'account': {
      const { key, secret, former, saved, covered } = record;
      return json({ key, secret, former, saved, covered });
    }
    case 'map':
      return record.entries;
    case 'people':
      return json({
        people: record.people.map(({ address, blob, ts }) => ({ address, blob, ts })),
      });
    case 'chat': {
      const { id, kind, peer, accepted, position, unsent: draft } = record;
      const reads = Object.entries(record.reads).map(([user, { position, time }]) => ({ user, position, ts: time }));
      return json({ chat_id: id, kind, peer, accepted, read_position: position, reads, draft });
    }
    case 'ops':
      return json({ chat_id: record.chat, ops: record.ops.map(opOf) });
    case 'messages':
      return json({ chat_id: record.chat, messages: record.messages.map(messageJson) });
    case 'keys':
      return json({ chat_id: record.chat, keys: record.keys.map(keyJson) });
    case 'piece': {
      const { chat, message, file, index, bytes } = record;
      return concat(unhex(chat), unhex(message), unhex(file), uint(index === LIST ? LIST_INDEX : index, 4), bytes);
    }
  }
}

const keyJson = ({ key, grant, readers, writers, awaits }: ArchivedKey) => ({
  key,
  grant,
  readers,
  writers,
  awaits,
});

const messageJson = ({ id, author, ts, hlc, type, text, control, encrypted, erased, ...more }: Message) => ({
  ...{ msg_id: id, author, ts, hlc, msg_type: type, text, control, encrypted },
  ...{ shared: more.shared, until: more.until },
  ...(erased && { deleted_by: erased.admin ?? author, disappears: erased.hasDisappeared ? 0 : erased.disappearsAt }),
});

/** Splits a stream into records. Throws {@link Malformed} at the first that is invalid or incomplete. */
export async function* decodeRecords(
  stream: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<ArchiveRecord> {
  const queue = new ByteQueue();
  let head: { kind: number; length: number } | undefined;
  for await (const bytes of stream) {
    queue.add(bytes);
    while (queue.length >= (head?.length ?? HEAD_BYTES)) {
      if (head) {
        yield decodeRecord(head.kind, queue.take(head.length));
        head = undefined;
      } else {
        const reader = new Reader(queue.take(HEAD_BYTES));
        head = { kind: reader.uint(1), length: reader.uint(4) };
        require(head.length <= MAX_RECORD_BYTES, 'a record is too long');
      }
    }
  }
  require(!head && queue.length === 0, 'the last record is incomplete');
}

/** JSON that is not validated yet. */
type Unchecked = { readonly [name: string]: any };

const isTime = (value: unknown): value is Time =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) <= LATEST;

const isHlcTimestamp = (value: unknown): value is string => isHlc(value) && BigInt(value) < 2n ** 63n;

const isBytes = (value: unknown): value is string =>
  isBase64(value) && value.length % 4 === 0 && value.length <= 4 * Math.ceil(MAX_FIELD_BYTES / 3);

function listOf<T>(value: unknown, read: (item: any) => T, limit = Infinity): T[] {
  require(Array.isArray(value) && value.length <= limit && !value.includes(null), 'a list');
  return value.map(read);
}

function addressesIn(value: unknown, limit = Infinity): Address[] {
  const addresses = listOf(value, address => address, limit);
  require(addresses.every(isAddress), 'addresses');
  return addresses;
}

const parse = (body: Uint8Array): Unchecked => fromJson(fromUtf8(body)) ?? {};

function decodeRecord(kind: number, body: Uint8Array): ArchiveRecord {
  const type = TYPES[kind - 1];
  switch (type) {
    case 'account':
      return { type, ...readAccount(parse(body)) };
    case 'map':
      return { type, entries: body };
    case 'people':
      return { type, people: listOf(parse(body)['people'], readPerson) };
    case 'chat':
      return { type, ...readChat(parse(body)) };
    case 'ops': {
      const { chat_id: chat, ops } = parse(body);
      require(isHash(chat), 'a chat id');
      return { type, chat, ops: listOf(ops, op => readOp(op, chat)) };
    }
    case 'messages': {
      const { chat_id: chat, messages } = parse(body);
      require(isHash(chat), 'a chat id');
      return { type, chat, messages: listOf(messages, readMessage) };
    }
    case 'keys': {
      const { chat_id: chat, keys } = parse(body);
      require(isHash(chat), 'a chat id');
      return { type, chat, keys: listOf(keys, key => readKey(key, chat)) };
    }
    case 'piece': {
      const reader = new Reader(body);
      const [chat, message, file] = [hex(reader.take(32)), hex(reader.take(32)), hex(reader.take(32))];
      const index = reader.uint(4);
      return { type, chat, message, file, index: index === LIST_INDEX ? LIST : index, bytes: reader.rest() };
    }
    default:
      throw new Malformed('a record of an unknown kind');
  }
}

function readAccount({ key, secret, former = [], saved, covered }: Unchecked): ArchivedAccount {
  require(secret === undefined || isHash(secret), 'the secret');
  require(isHash(key) && isPrivateKey(unhex(key)) && isTime(saved), 'the account');
  return {
    key,
    secret,
    former: addressesIn(former, MAX_FORMER),
    saved,
    ...(covered && { covered: listOf(covered, readPeriod, MAX_PERIODS) }),
  };
}

function readPeriod({ from, to }: Unchecked): Period {
  require(isTime(from) && isTime(to), 'a period');
  return { from, to };
}

function readKey({ key, grant, readers, writers, awaits }: Unchecked, chat: ChatId): ArchivedKey {
  const parsed = typeof key === 'string' ? parseKey(unhex(key)) : undefined;
  require(parsed !== undefined && (grant === undefined || isHash(grant)), 'a chat key');
  require(awaits === undefined || listOf(awaits, isHash, MAX_SEEN).every(Boolean), 'ops');
  return {
    ...{ id: keyId(parsed, chat), key: hex(parsed.bytes), ...(grant && { grant }), ...(awaits && { awaits }) },
    ...(readers && { readers: addressesIn(readers) }),
    ...(writers?.length && { writers: addressesIn(writers) }),
  };
}

function readPerson({ address, blob, ts }: Unchecked): ArchivedPerson {
  require(isAddress(address) && isBytes(blob) && isTime(ts), 'a person');
  return { address, blob, ts };
}

function readChat(chat: Unchecked): ArchivedChat {
  const { chat_id: id, kind, peer, accepted, read_position: position = '0', reads = [] } = chat;
  require(isHash(id) && KINDS.slice(0, 3).includes(kind) && isHlcTimestamp(position), 'a chat');
  require(kind === 'dm' ? isAddress(peer) : peer === undefined, 'a chat');
  const readReading = ({ user, position, ts }: Unchecked) => {
    require(isAddress(user) && isHlcTimestamp(position) && isTime(ts), 'a read position');
    return [user, { position, time: ts }] as const;
  };
  return {
    ...{ id, kind, ...(peer && { peer }), accepted: accepted === true, position },
    reads: Object.fromEntries(listOf(reads, readReading, MAX_READINGS)),
    ...(chat['draft'] && { unsent: readDraft(chat['draft']) }),
  };
}

function readDraft({ text, mentions }: Unchecked): ArchivedChat['unsent'] {
  require(typeof text === 'string', 'a draft');
  const readMention = ({ start, end, address }: Unchecked): DraftMention => {
    require(Number.isInteger(start) && Number.isInteger(end) && (!address || isAddress(address)), 'a mention');
    return { start, end, ...(address && { address }) };
  };
  return { text, mentions: listOf(mentions, readMention) };
}

function readOp(op: Op, chat: ChatId): Op {
  require(isTime(op.ts) && isHlcTimestamp(op.hlc) && (op.terms === undefined || isBytes(op.terms)), 'an op');
  checkedContent(op, chat);
  return opOf(op);
}

function readMessage(message: Unchecked): Message {
  const { msg_id: id, author, ts, hlc, msg_type: type, text = '', control = '', deleted_by: deleter } = message;
  require(isHash(id) && isAddress(author) && isTime(ts) && isHlcTimestamp(hlc) && type === (type & 255), 'a message');
  require(isText(text) && text.length <= MAX_FIELD_BYTES && isBytes(control), 'a message');
  require(deleter === undefined || (isAddress(deleter) && type === TEXT && !text && !control), 'a deleted message');
  const { shared, until, encrypted, disappears } = message;
  require(until === undefined || isTime(until), 'an end');
  const timer = isTime(disappears) && (disappears ? { disappearsAt: disappears } : { hasDisappeared: true });
  return {
    ...{ id, author, ts, hlc, type, text, control, encrypted: encrypted === true },
    ...(shared === true && { shared }),
    ...(until && { until }),
    ...(deleter && { erased: { ...(deleter !== author && { admin: deleter }), ...timer } }),
  };
}
