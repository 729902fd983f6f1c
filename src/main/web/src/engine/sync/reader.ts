/**
 * Authenticates incoming messages by their signatures, and decrypts them, before `Ingest` stores them. Authorization is
 * checked at display time instead, since later ops can change it. Long batches yield to the event loop.
 */
import { base64 } from '../base/bytes';
import { tolerate } from '../base/errors';
import { keepValid, pacer } from '../base/pace';
import { bySignedTime } from '../protocol/conversation/posted';
import { isSealed } from '../protocol/e2ee/sealed';
import { decodeErasure } from '../protocol/erasure';
import { checkMessage, controlOf, type WireMessage } from '../protocol/wire';
import type { ChatAddress, Message } from '../store/documents';
import type { GrantReader } from './e2ee/grant-reader';
import type { Opener } from './e2ee/opener';
import type { Session } from './session';

/** Converts a verified record to a message. An encrypted one starts as `waiting`. */
export function messageOf(wire: WireMessage): Message {
  const { msg_id: id, author, ts, hlc, msg_type: type, text, control = '', erases, until } = wire;
  const message = { id, author, ts, hlc, type, text, control, encrypted: false, ...(until && { until }) };
  if (erases) {
    const fields = decodeErasure(wire, erases);
    return { ...message, ...fields, control: base64(fields.control), isErasure: true };
  }
  return isSealed(text, controlOf(wire)) ? { ...message, encrypted: true, closed: 'waiting' } : message;
}

export class Reader {
  constructor(
    private readonly session: Session,
    private readonly opener: Opener,
    private readonly grants: GrantReader,
  ) {}

  /** Keeps the messages that their authors have signed for this chat. */
  verify(chat: ChatAddress, wires: readonly WireMessage[], pause = pacer(this.session.env)): Promise<WireMessage[]> {
    // Check the kind too: anybody can sign a message to a "group" with the id of a dialog or a channel.
    const here = wires.filter(wire => wire.chat_id === chat.id && wire.kind === chat.kind && !wire.to);
    return keepValid(this.session.env, here, wire => checkMessage(wire, this.session.self), pause);
  }

  /** Decrypts verified messages. If a key is missing, it reads one page of grants: the newest usually have it. */
  async open(chat: ChatAddress, wires: readonly WireMessage[], pause = pacer(this.session.env)): Promise<Message[]> {
    const messages = await this.opener.open(chat, wires.map(messageOf).sort(bySignedTime), pause);
    if (!messages.some(({ closed }) => closed === 'waiting')) return messages;
    const hasRead = await this.grants.readPage(chat).catch(tolerate(this.session.env));
    return hasRead ? this.opener.open(chat, messages, pause) : messages;
  }
}
