/** Records as a node sends them, and their verification. */
import type { Address, ChatId, MessageId } from '../model';
import { Malformed, unbase64 } from './bytes';
import type { Op } from './group';
import {
  dialogId, groupId, identityContent, type Kind, messageContent, messageId, opContent, opId, type RecordKind, signingString, timeOf,
} from './records';
import { isSignedBy, type Signature } from './signing';

interface WireRecord extends Signature {
  readonly ts: number;
  readonly hlc: string;
  /** The peer id of the node for which the author signed. */
  readonly origin: string;
}

export interface WireMessage extends WireRecord {
  readonly msg_id: MessageId;
  readonly chat_id: ChatId;
  readonly kind: Kind;
  readonly author: Address;
  readonly peer?: Address;
  readonly msg_type: number;
  readonly text: string;
  readonly control?: string;
}

export type WireOp = WireRecord & Op;

export interface WireIdentity extends WireRecord {
  readonly address: Address;
  readonly blob: string;
}

/** An honest node accepts a record within 30 s of its signed time, and its clock may be 10 s off. */
const MAX_STAMP_ERROR_MS = 40_000;
const MINUTE = 60_000;

const ADDRESS = /^0x[0-9a-f]{40}$/;
const HASH = /^[0-9a-f]{64}$/;
const HLC = /^(0|[1-9][0-9]{0,18})$/;

export const isAddress = (value: unknown): value is Address => typeof value === 'string' && ADDRESS.test(value);
export const isHash = (value: unknown): value is string => typeof value === 'string' && HASH.test(value);
export const isHlc = (value: unknown): value is string => typeof value === 'string' && HLC.test(value);

export const controlOf = ({ control }: { readonly control?: string }): Uint8Array => unbase64(control ?? '');

function require(condition: boolean, what: string): asserts condition {
  if (!condition) throw new Malformed(what);
}

function checkSignature(record: WireRecord, author: Address, kind: RecordKind, content: Uint8Array): void {
  require(Number.isSafeInteger(record.ts) && isHlc(record.hlc), 'times');
  const text = signingString({ record: kind, content }, author, record.ts, record.origin);
  require(isSignedBy(author, text, record), 'the signature is not the author’s');
}

/** Throws {@link Malformed} unless the author wrote this message in this chat, at about this time. */
export function checkMessage(message: WireMessage, self: Address): void {
  const { msg_id: id, chat_id: chat, kind, author, peer } = message;
  require(isHash(id) && isHash(chat) && isAddress(author), 'ids');
  if (kind === 'dm') {
    require(isAddress(peer) && dialogId(author, peer) === chat, 'the chat id does not derive from its users');
    require(author === self || peer === self, 'a dialog of others');
  }
  const content = messageContent({ ...message, control: controlOf(message) });
  require(messageId(author, message.ts, content) === id, 'the id does not derive from the content');
  checkSignature(message, author, 'message', content);
  require(Math.abs(timeOf(message.hlc) - message.ts) <= MAX_STAMP_ERROR_MS, 'stamped at another time than signed');
}

/** Throws {@link Malformed} unless the author signed this op of this group. */
export function checkOp(op: WireOp, chat: ChatId): void {
  require(isHash(op.op_id) && isAddress(op.author) && isAddress(op.target), 'ids');
  if (op.op === 'create') {
    require(op.target === op.author && groupId(op.author, op.kind, op.nonce ?? '') === chat, 'the chat id does not derive from its creator');
  }
  const content = opContent(chat, op);
  require(opId(op.author, op.ts, content) === op.op_id, 'the id does not derive from the content');
  checkSignature(op, op.author, 'member', content);
}

/** Throws {@link Malformed} unless the user published this identity, in the past. */
export function checkIdentity(identity: WireIdentity, now: number): void {
  require(isAddress(identity.address), 'address');
  checkSignature(identity, identity.address, 'identity', identityContent(unbase64(identity.blob)));
  require(identity.ts <= now + MINUTE, 'an identity of the future');
}

/** The fields of a verified op that are stored. */
export function opOf({ op_id, op, target, role, kind, nonce, title, prev, author, ts, hlc }: WireOp): Op {
  return { op_id, op, target, role, kind, author, ts, hlc, ...(nonce && { nonce }), ...(title && { title }), ...(prev && { prev }) };
}

export interface WireConversation {
  readonly chat_id: ChatId;
  readonly kind: Kind;
  readonly peer?: Address;
  readonly title?: string;
  readonly accepted: boolean;
  /** The hlc of the newest message, if there is one. */
  readonly last_hlc?: string;
  /** The newest message, unless it is too long for the list. */
  readonly last?: WireMessage;
  readonly unread: number;
  readonly unread_capped: boolean;
  readonly read_position: string;
  /** How far the other user of a dialog has read. */
  readonly peer_read?: WireReading;
}

export interface WireReading {
  readonly position: string;
  readonly ts: number;
}

export interface WireRead {
  readonly chat_id: ChatId;
  readonly author: Address;
  readonly position: string;
  readonly hlc: string;
}

export type MemberRole = 'member' | 'admin' | null;
export type WireMember = WireOp & { readonly chat_id: ChatId; readonly standing: MemberRole };
