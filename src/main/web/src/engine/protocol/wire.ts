/**
 * Records as a node sends them, and their authentication. Nodes are not trusted, so the client checks the form and the
 * author's signature of each record before using it.
 */
import type { Address, ChatId, MessageId } from '../../model';
import { Malformed, unbase64 } from '../base/bytes';
import { MAX_CORRECTION_MS } from '../base/corrected-clock';
import { MINUTE } from '../base/time';
import { MAX_HEADS, type Op } from './group';
import {
  dialogId,
  type Directive,
  groupId,
  hlcAt,
  identityContent,
  isLimited,
  type Kind,
  KINDS,
  LATEST,
  MAX_NAMED,
  messageContent,
  messageId,
  opContent,
  opId,
  OPS,
  type RecordKind,
  ROLES,
  signalContent,
  signingString,
  timeOf,
} from './records';
import { isSignedBy, type Signature } from './signing';
import { MAX_TERMS_BYTES, MAX_TITLE_TERMS_BYTES, readTerms } from './terms';

interface WireRecord extends Signature {
  readonly ts: number;
  readonly hlc: string;
  /** The peer id of the node for which the author signed. */
  readonly origin: string;
}

export interface WireMessage extends WireRecord, Directive {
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

/** The most that an HLC timestamp may differ from the signed time: a node's 30 s window, plus 10 s of clock skew. */
const MAX_HLC_ERROR_MS = 40_000;

const matches =
  (form: RegExp) =>
  (value: unknown): value is string =>
    typeof value === 'string' && form.test(value);

export const isAddress = matches(/^0x[0-9a-f]{40}$/);
export const isHash = matches(/^[0-9a-f]{64}$/);
export const isHlc = matches(/^(0|[1-9][0-9]{0,18})$/);
/** Whether a node may give this HLC timestamp to a record that was signed at `ts`. */
export const isHlcFor = (hlc: unknown, ts: number): hlc is string =>
  isHlc(hlc) && Math.abs(timeOf(hlc) - ts) <= MAX_HLC_ERROR_MS;
const isTime = (value: number): boolean => Number.isSafeInteger(value) && value >= 0;
const isNonce = matches(/^[0-9a-f]{32}$/);
export const isPeerId = matches(/^[0-9A-Za-z]{53}$/);
export const isBase64 = matches(/^[0-9A-Za-z+/]*={0,2}$/);
/** Rejects lone surrogates, which have the same UTF-8 as U+FFFD, so that one signature would match two texts. */
export const isText = matches(/^\P{Cs}*$/u);

export const controlOf = ({ control }: { readonly control?: string }): Uint8Array => unbase64(control ?? '');

export function require(condition: boolean, what: string): asserts condition {
  if (!condition) throw new Malformed(what);
}

/**
 * Verifies a record's signature. Callers must validate all fields first, or a node could move bytes between fields
 * without breaking the signature.
 */
function checkSignature(record: WireRecord, author: Address, kind: RecordKind, content: Uint8Array): void {
  const { ts, hlc, origin, sig, sig_version: version } = record;
  require(isTime(ts) && isHlc(hlc) && isPeerId(origin), 'fields');
  require(typeof sig === 'string' && (version === 1 || version === 2), 'fields');
  require(isHlcFor(hlc, ts), 'stamped at another time than signed');
  const text = signingString({ record: kind, content }, author, ts, origin);
  require(isSignedBy(author, text, record), 'the signature is not the author’s');
}

function checkDirective({ to, erases, until }: Directive): void {
  const isList = (list: unknown, isItem: (item: unknown) => item is string): boolean =>
    Array.isArray(list) &&
    list.length > 0 &&
    list.length <= MAX_NAMED &&
    list.every((item, i) => isItem(item) && item > (list[i - 1] ?? ''));
  require(erases === undefined || (to === undefined && until === undefined), 'several directives');
  require(to === undefined || isList(to, isAddress), 'addressees');
  require(erases === undefined || isList(erases, isHash), 'erased ids');
  require(until === undefined || (isTime(until) && until > 0 && until <= LATEST), 'an end');
}

/** Throws {@link Malformed} unless the author wrote this message in this chat, at about this time. */
export function checkMessage(message: WireMessage, self: Address): void {
  const { msg_id: id, chat_id: chat, kind, author, peer, msg_type: type, text, control = '' } = message;
  require(isHash(id) && isHash(chat) && isAddress(author) && isTime(message.ts), 'ids');
  require(KINDS.slice(0, 3).includes(kind) && type === (type & 255) && isText(text) && isBase64(control), 'fields');
  if (kind === 'dm') {
    require(isAddress(peer) && dialogId(author, peer) === chat, 'the chat id does not derive from its users');
    require(author === self || peer === self, 'a dialog of others');
  } else {
    require(peer === undefined, 'fields');
  }
  checkDirective(message);
  const content = messageContent({ ...message, control: controlOf(message) });
  require(messageId(author, message.ts, content) === id, 'the id does not derive from the content');
  checkSignature(message, author, 'message', content);
}

/** Throws {@link Malformed} unless the author signed this op of this group. */
export function checkOp(op: WireOp, chat: ChatId): void {
  checkSignature(op, op.author, 'member', checkedContent(op, chat));
}

/** The signed content of an op. Throws {@link Malformed} unless it has the form of an op of this group. */
export function checkedContent(op: Op, chat: ChatId): Uint8Array {
  const { nonce, title = '', prev = [] } = op;
  require(isHash(chat) && isHash(op.op_id) && isAddress(op.author) && isAddress(op.target) && isTime(op.ts), 'ids');
  require(OPS.includes(op.op) && ROLES.includes(op.role) && KINDS.indexOf(op.kind) > 0 && isText(title), 'fields');
  const hasTitle = op.op === 'create' || op.op === 'set_title';
  require(title === '' || hasTitle, 'fields');
  require(!isLimited(op.role) ||
    op.op === 'add' ||
    op.op === 'remove', 'a limited role in neither an add nor a remove');
  require(op.target === op.author || (op.op !== 'configure' && op.op !== 'purge'), 'the target is not the author');
  if (op.terms !== undefined) {
    const limit = hasTitle ? MAX_TITLE_TERMS_BYTES : MAX_TERMS_BYTES;
    require(isBase64(op.terms) && op.terms.length <= 2 * limit && unbase64(op.terms).length <= limit, 'terms');
    require(readTerms(op.terms).size > 0, 'terms');
  }
  require(Array.isArray(prev) &&
    prev.length <= MAX_HEADS &&
    prev.every((id, i) => isHash(id) && id > (prev[i - 1] ?? '')), 'prev');
  if (op.op === 'create') {
    require(isNonce(nonce) && prev.length === 0, 'fields');
    require(op.target === op.author &&
      groupId(op.author, op.kind, nonce) === chat, 'the chat id does not derive from its creator');
  } else {
    require(nonce === undefined && prev.length > 0, 'fields');
  }
  const content = opContent(chat, op);
  require(opId(op.author, op.ts, content) === op.op_id, 'the id does not derive from the content');
  return content;
}

export const isAhead = ({ ts }: { readonly ts: number }, now: number): boolean => ts > now + MINUTE;

/** Throws {@link Malformed} unless the user published this identity, in the past or by a clock that was fast. */
export function checkIdentity(identity: WireIdentity, now: number): void {
  require(isAddress(identity.address) && isBase64(identity.blob), 'fields');
  checkSignature(identity, identity.address, 'identity', identityContent(unbase64(identity.blob)));
  require(identity.ts <= now + MAX_CORRECTION_MS + MINUTE, 'an identity of the future');
}

export interface WireSignal extends Omit<WireRecord, 'hlc'> {
  readonly chat_id: ChatId;
  readonly author: Address;
  readonly peer?: Address;
}

export function checkSignal(signal: WireSignal): void {
  const { chat_id: chat, author, peer, ts } = signal;
  require(isHash(chat) && isAddress(author) && isTime(ts) && (peer === undefined || isAddress(peer)), 'fields');
  // A typing signal has no HLC timestamp, so derive one from the signed time.
  checkSignature({ ...signal, hlc: hlcAt(ts) }, author, 'signal', signalContent(chat, peer));
}

/** The fields of a verified op without its signature. */
export function opOf({ op_id, op, target, role, kind, nonce, title, prev, terms, author, ts, hlc }: Op): Op {
  return {
    op_id,
    op,
    target,
    role,
    kind,
    author,
    ts,
    hlc,
    ...(nonce && { nonce }),
    ...(title && { title }),
    ...(prev && { prev }),
    ...(terms && { terms }),
  };
}

export function signedOpOf(op: WireOp): WireOp {
  return { ...opOf(op), origin: op.origin, sig: op.sig, sig_version: op.sig_version };
}

/** Copies only the known fields of a verified message. An event has more, and a dishonest node may add any. */
export function signedMessageOf(wire: WireMessage): WireMessage {
  const {
    msg_id,
    chat_id,
    kind,
    author,
    peer,
    msg_type,
    text,
    control,
    to,
    erases,
    until,
    ts,
    hlc,
    origin,
    sig,
    sig_version,
  } = wire;
  return {
    msg_id,
    chat_id,
    kind,
    author,
    peer,
    msg_type,
    text,
    control,
    to,
    erases,
    until,
    ts,
    hlc,
    origin,
    sig,
    sig_version,
  };
}

export interface WireConversation {
  readonly chat_id: ChatId;
  readonly kind: Kind;
  readonly peer?: Address;
  readonly accepted: boolean;
  /** The HLC timestamp of the newest message, if there is one. */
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

type MemberRole = 'member' | 'admin' | null;
export type WireMember = WireOp & { readonly chat_id: ChatId; readonly standing: MemberRole };
