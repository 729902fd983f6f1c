/** Ids and contents of records, and the strings that are signed: the protocol's pure functions. */
import { blake3 } from '@noble/hashes/blake3.js';
import type { Address, ChatId } from '../../model';
import { concat, hex, sized, uint, unbase64, unhex, utf8 } from '../base/bytes';

export const KINDS = ['dm', 'group', 'channel', 'network'] as const;
/** The kinds of chats that have ops. `network` is the roster of a private network, which has no messages. */
export type GroupKind = Exclude<(typeof KINDS)[number], 'dm'>;
/** The kinds of chats that have messages. */
export type Kind = Exclude<(typeof KINDS)[number], 'network'>;

export type RecordKind = 'message' | 'member' | 'identity' | 'read' | 'file' | 'signal';

/** The subject of a signature: a record, or a request that stores nothing. */
export type Signable =
  | { readonly record: RecordKind; readonly content: Uint8Array }
  | { readonly method: string; readonly path: string; readonly body: Uint8Array }
  /** `digest` is the hash of the body. */
  | { readonly method: string; readonly path: string; readonly digest: Uint8Array };

export const hash = (domain: string, ...parts: Uint8Array[]): Uint8Array =>
  blake3(concat(utf8(domain), uint(0, 1), ...parts));

export function dialogId(one: Address, other: Address): ChatId {
  return hex(hash('p2p-mes/dm/1', ...[one, other].sort().map(unhex)));
}

export function groupId(creator: Address, kind: GroupKind, nonce: string): ChatId {
  return hex(hash('p2p-mes/group/1', unhex(creator), uint(KINDS.indexOf(kind), 1), unhex(nonce)));
}

/**
 * The id by which a purge references a file. It includes the author, so a message cannot point at another user's file.
 */
export function filePurgeId(author: Address, fileId: string): string {
  return hex(hash('p2p-mes/file-ref/1', unhex(author), unhex(fileId)));
}

const recordId = (type: 'msg' | 'op', author: Address, ts: number, digest: Uint8Array): string =>
  hex(hash(`p2p-mes/${type}/1`, unhex(author), uint(ts, 8), digest));

/** @param digest the hash of the message's content */
export const messageIdOf = (author: Address, ts: number, digest: Uint8Array): string =>
  recordId('msg', author, ts, digest);
export const messageId = (author: Address, ts: number, content: Uint8Array): string =>
  messageIdOf(author, ts, blake3(content));
export const opId = (author: Address, ts: number, content: Uint8Array): string =>
  recordId('op', author, ts, blake3(content));

/** The largest time that an HLC timestamp can hold. */
export const LATEST = 2 ** 47 - 1;
/** The maximum length of the directives `to` and `erases`. */
export const MAX_NAMED = 16;

/** The signed fields that tell nodes how to treat a message. `erases` excludes the others, and lists are sorted. */
export interface Directive {
  /** Nodes deliver the message only to these users. */
  readonly to?: readonly Address[] | undefined;
  /** The nodes delete these messages of the same author. */
  readonly erases?: readonly string[] | undefined;
  /** Nodes delete the message after this time. */
  readonly until?: number | undefined;
}

export interface MessageFields extends Directive {
  readonly chat_id: ChatId;
  readonly kind: Kind;
  /** The other user of a dialog. */
  readonly peer?: Address | undefined;
  readonly msg_type: number;
  readonly text: string;
  readonly control: Uint8Array;
}

/** The API path of a chat. */
export const pathOf = ({
  id,
  kind,
  peer,
}: {
  readonly id: ChatId;
  readonly kind: Kind;
  readonly peer?: Address | undefined;
}): string => (kind === 'dm' ? `/dialogs/${peer}` : `/groups/${id}`);

const NOBODY = new Uint8Array(20);

/** The common prefix of the signed content of a message and a file record. */
export const chatContent = ({ chat_id, kind, peer }: Pick<MessageFields, 'chat_id' | 'kind' | 'peer'>): Uint8Array =>
  concat(unhex(chat_id), uint(KINDS.indexOf(kind), 1), peer ? unhex(peer) : NOBODY);

function directiveContent({ to, erases, until }: Directive): Uint8Array {
  const named = to ?? erases;
  return concat(
    ...(named ? [Uint8Array.of(to ? 1 : 2, named.length), ...named.map(unhex)] : []),
    ...(until === undefined ? [] : [Uint8Array.of(3), uint(until, 8)]),
  );
}

export function messageContent(message: MessageFields): Uint8Array {
  const { msg_type, text, control } = message;
  return concat(chatContent(message), uint(msg_type, 1), sized(utf8(text)), sized(control), directiveContent(message));
}

export const OPS = ['create', 'add', 'remove', 'set_title', 'configure', 'purge'] as const;
export const ROLES = ['member', 'admin', 'invitation', 'node'] as const;
export type OpRole = (typeof ROLES)[number];

/** Whether a role is that of a link or a node. Neither is a member. */
export const isLimited = (role: OpRole): boolean => role === 'invitation' || role === 'node';

/** A change of a group, with the fields that its author signs. */
export interface OpFields {
  readonly op: (typeof OPS)[number];
  readonly target: Address;
  readonly role: OpRole;
  readonly kind: GroupKind;
  readonly nonce?: string | undefined;
  readonly title?: string | undefined;
  readonly prev?: readonly string[] | undefined;
  /** The op's optional attributes, in base64. */
  readonly terms?: string | undefined;
}

const NO_NONCE = '00'.repeat(16);

export function opContent(chat: ChatId, op: OpFields): Uint8Array {
  const prev = op.prev ?? [];
  return concat(
    unhex(chat),
    unhex(op.target),
    uint(OPS.indexOf(op.op), 1),
    uint(ROLES.indexOf(op.role), 1),
    uint(KINDS.indexOf(op.kind), 1),
    unhex(op.nonce ?? NO_NONCE),
    sized(utf8(op.title ?? '')),
    uint(prev.length, 1),
    ...prev.map(unhex),
    unbase64(op.terms ?? ''),
  );
}

export const readContent = (chat: ChatId, position: string): Uint8Array => concat(unhex(chat), uint(position, 8));
/** @param peer absent in a group */
export const signalContent = (chat: ChatId, peer: Address | undefined): Uint8Array =>
  concat(unhex(chat), peer ? unhex(peer) : new Uint8Array(20));

export const identityContent = sized;

/** A version of a user's identity: its signed time, and its blob in base64. */
interface IdentityVersion {
  readonly ts: number;
  readonly blob: string;
}

export const identityDigest = ({ blob }: IdentityVersion): string => hex(blake3(identityContent(unbase64(blob))));

/**
 * Whether an identity replaces another one of the same user. Nodes use the same order: the highest (ts, digest) wins.
 */
export const isNewerIdentity = (one: IdentityVersion, other: IdentityVersion): boolean =>
  one.ts === other.ts ? identityDigest(one) > identityDigest(other) : one.ts > other.ts;

/** The seven lines that a user signs. */
export function signingString(signed: Signable, user: Address, ts: number, node: string): string {
  const [second, third] = 'record' in signed ? ['RECORD', signed.record] : [signed.method, signed.path];
  const digest = 'digest' in signed ? signed.digest : blake3('record' in signed ? signed.content : signed.body);
  return ['p2p-mes-1', second, third, user, ts, node, hex(digest)].join('\n');
}

/** Unix milliseconds of a hybrid logical timestamp. */
export const timeOf = (hlc: string): number => Number(BigInt(hlc) >> 16n);
export const hlcAt = (time: number): string => String(BigInt(Math.max(0, Math.floor(time))) << 16n);
export const laterHlc = (a: string, b: string): string => (compareHlc(a, b) < 0 ? b : a);
export const compareHlc = (a: string, b: string): number => a.length - b.length || (a < b ? -1 : a > b ? 1 : 0);
