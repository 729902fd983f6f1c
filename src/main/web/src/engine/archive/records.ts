/** The records of an archive, and of the history that a new device gets. Everything here is pure. */
import type { Address, ChatId, DraftMention, MessageId, Period, Time } from '../../model';
import { MAX_PERIODS } from '../backfill/coverage';
import { concat, fromJson, fromUtf8, hex, Malformed, Reader, sized, uint, unhex, utf8 } from '../bytes';
import { TEXT } from '../content';
import { LATEST } from '../e2ee/key-messages';
import type { Op } from '../group';
import { KINDS } from '../records';
import { isPrivateKey } from '../signing';
import type { Chat, Message, Person, SecretLine } from '../store/documents';
import { LIST } from '../store/held';
import { checkedContent, isAddress, isBase64, isHash, isHlc, isText, opOf, require } from '../wire';
import { ByteQueue } from './byte-queue';

export const MAX_RECORD_BYTES = 1024 * 1024;
const HEAD_BYTES = 5;
const MAX_FIELD_BYTES = 65_536;
const MAX_LINES = 64;
const MAX_EPOCHS = 1_000;
const MAX_FORMER = 256;
const MAX_READERS = 256;
export const MAX_GIVEN = 2_048;
/** The index of a file's list, where the other records have that of a piece. */
const LIST_INDEX = 0xffffffff;

/** A record's kind is its position here, from 1. */
const TYPES = ['account', 'map', 'people', 'chat', 'ops', 'messages', 'piece'] as const;

export interface ArchivedAccount {
  readonly key: string;
  readonly secrets: readonly SecretLine[];
  /** The addresses that the account had before it got new keys. */
  readonly former: readonly Address[];
  readonly saved: Time;
  /** The periods of which the device had all messages. */
  readonly covered?: readonly Period[];
}

export type ArchivedPerson = Pick<Person, 'address' | 'blob' | 'ts' | 'hadKey'>;

export interface ArchivedChat extends Pick<Chat, 'id' | 'kind' | 'peer' | 'accepted' | 'position' | 'reads' | 'plain'> {
  readonly keys: readonly { readonly key: string; readonly until: Time }[];
  /** Only for a new device: the message keys that have outlived the user's secrets. */
  readonly kept?: ArchivedChat['keys'];
  /** Only in a move: the draft. */
  readonly unsent?: { readonly text: string; readonly mentions: readonly DraftMention[] };
}

export interface Piece {
  readonly chat: ChatId;
  readonly message: MessageId;
  readonly file: string;
  /** `LIST` for the list. */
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
  | ({ readonly type: 'piece' } & Piece);

export const encodeRecord = (record: ArchiveRecord): Uint8Array =>
  concat(uint(TYPES.indexOf(record.type) + 1, 1), sized(bodyOf(record)));

const json = (value: object): Uint8Array => utf8(JSON.stringify(value));

function bodyOf(record: ArchiveRecord): Uint8Array {
  switch (record.type) {
    case 'account': {
      const { key, secrets, former, saved, covered } = record;
      return json({ key, secrets: secrets.map(lineOf), former, saved, covered });
    }
    case 'map':
      return record.entries;
    case 'people':
      return json({
        people: record.people.map(({ address, blob, ts, hadKey }) => ({ address, blob, ts, had_key: hadKey })),
      });
    case 'chat': {
      const { id, kind, peer, accepted, position, plain, unsent: draft } = record;
      const reads = Object.entries(record.reads).map(([user, { position, time }]) => ({ user, position, ts: time }));
      const [keys, kept] = [record.keys, record.kept].map(all => all?.map(({ key, until }) => ({ key, until })));
      return json({ chat_id: id, kind, peer, accepted, read_position: position, reads, plain, keys, kept, draft });
    }
    case 'ops':
      return json({ chat_id: record.chat, ops: record.ops.map(opOf) });
    case 'messages':
      return json({ chat_id: record.chat, messages: record.messages.map(messageJson) });
    case 'piece': {
      const { chat, message, file, index, bytes } = record;
      return concat(unhex(chat), unhex(message), unhex(file), uint(index === LIST ? LIST_INDEX : index, 4), bytes);
    }
  }
}

const lineOf = ({ epoch, secret, latest, announced, replaced }: SecretLine): SecretLine => ({
  ...{ epoch, secret, latest, announced },
  ...(replaced !== undefined && { replaced }),
});

const messageJson = ({ id, author, ts, hlc, type, text, control, encrypted, erased, ...more }: Message) => ({
  ...{ msg_id: id, author, ts, hlc, msg_type: type, text, control, encrypted },
  ...{ readers: more.readers, sealed_for: more.sealedFor, old_key: more.oldKey },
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

/** JSON whose form is not checked yet. */
type Unchecked = { readonly [name: string]: any };

const isTime = (value: unknown): value is Time =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) <= LATEST;

const isStamp = (value: unknown): value is string => isHlc(value) && BigInt(value) < 2n ** 63n;

const isBytes = (value: unknown): value is string =>
  isBase64(value) && value.length % 4 === 0 && value.length <= 4 * Math.ceil(MAX_FIELD_BYTES / 3);

function listOf<T>(value: unknown, read: (item: any) => T, limit = Infinity): T[] {
  require(Array.isArray(value) && value.length <= limit && !value.includes(null), 'a list');
  return value.map(read);
}

function addressesIn(value: unknown, limit: number): Address[] {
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

function readAccount({ key, secrets, former = [], saved, covered }: Unchecked): ArchivedAccount {
  require(isHash(key) && isPrivateKey(unhex(key)) && isTime(saved), 'the account');
  return {
    key,
    secrets: listOf(secrets, readLine, MAX_LINES),
    former: addressesIn(former, MAX_FORMER),
    saved,
    ...(covered && { covered: listOf(covered, readPeriod, MAX_PERIODS) }),
  };
}

function readPeriod({ from, to }: Unchecked): Period {
  require(isTime(from) && isTime(to), 'a period');
  return { from, to };
}

function readLine(line: SecretLine): SecretLine {
  const { epoch, secret, latest, replaced = 0 } = line;
  const announced = listOf(line.announced, time => time, MAX_EPOCHS);
  require(isHash(secret) && Number.isInteger(epoch) && epoch > 0 && latest === epoch + announced.length, 'a secret');
  require(latest < 2 ** 32 && announced.every(isTime) && isTime(replaced), 'a secret');
  return lineOf(line);
}

function readPerson({ address, blob, ts, had_key: hadKey }: Unchecked): ArchivedPerson {
  require(isAddress(address) && isBytes(blob) && isTime(ts), 'a person');
  return { address, blob, ts, hadKey: hadKey === true };
}

function readChat(chat: Unchecked): ArchivedChat {
  const { chat_id: id, kind, peer, accepted, read_position: position = '0', reads = [], plain, keys = [] } = chat;
  require(isHash(id) && KINDS.slice(0, 3).includes(kind) && isStamp(position), 'a chat');
  require(kind === 'dm' ? isAddress(peer) : peer === undefined, 'a chat');
  const readReading = ({ user, position, ts }: Unchecked) => {
    require(isAddress(user) && isStamp(position) && isTime(ts), 'a read position');
    return [user, { position, time: ts }] as const;
  };
  const readKey = ({ key, until }: Unchecked) => {
    require(isHash(key) && isTime(until), 'a message key');
    return { key, until };
  };
  return {
    ...{ id, kind, ...(peer && { peer }), accepted: accepted === true, position, plain: plain === true },
    reads: Object.fromEntries(listOf(reads, readReading, MAX_READERS)),
    keys: listOf(keys, readKey, MAX_GIVEN),
    ...(chat['draft'] && { unsent: readDraft(chat['draft']) }),
    ...(chat['kept'] && { kept: listOf(chat['kept'], readKey, MAX_GIVEN) }),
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
  require(isTime(op.ts) && isStamp(op.hlc) && (op.terms === undefined || isBytes(op.terms)), 'an op');
  checkedContent(op, chat);
  return opOf(op);
}

function readMessage(message: Unchecked): Message {
  const { msg_id: id, author, ts, hlc, msg_type: type, text = '', control = '', deleted_by: deleter } = message;
  require(isHash(id) && isAddress(author) && isTime(ts) && isStamp(hlc) && type === (type & 255), 'a message');
  require(isText(text) && text.length <= MAX_FIELD_BYTES && isBytes(control), 'a message');
  require(deleter === undefined || (isAddress(deleter) && type === TEXT && !text && !control), 'a deleted message');
  const { readers, sealed_for: sealedFor, old_key: oldKey, encrypted, disappears } = message;
  const timer = isTime(disappears) && (disappears ? { disappearsAt: disappears } : { hasDisappeared: true });
  return {
    ...{ id, author, ts, hlc, type, text, control, encrypted: encrypted === true },
    ...(readers && { readers: addressesIn(readers, MAX_READERS) }),
    ...(sealedFor && { sealedFor: addressesIn(sealedFor, MAX_READERS) }),
    ...(oldKey === true && { oldKey }),
    ...(deleter && { erased: { ...(deleter !== author && { admin: deleter }), ...timer } }),
  };
}
