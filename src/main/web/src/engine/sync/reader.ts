/** Verifies and decrypts message records. Only authentic messages from allowed authors pass. */
import type { ChatId } from '../../model';
import { base64 } from '../base/bytes';
import { DELETE, encodeContent, TEXT } from '../protocol/content';
import { isSealed } from '../protocol/e2ee/sealed';
import { mayRespond, mayWrite } from '../protocol/group';
import type { Groups } from './groups';
import type { Opener } from './e2ee/opener';
import { keepValid, pacer } from '../base/pace';
import type { Kind } from '../protocol/records';
import type { Session } from './session';
import type { ChatAddress, Message } from '../store/documents';
import { checkMessage, controlOf, type WireMessage } from '../protocol/wire';

/** A verified record as a message. An encrypted one is `waiting`. */
function messageOf(wire: WireMessage): Message {
  const { msg_id: id, author, ts, hlc, msg_type: type, text, control = '', erases, until } = wire;
  const message = { id, author, ts, hlc, type, text, control, encrypted: false, ...(until && { until }) };
  if (erases) {
    const items = base64(encodeContent({ type: DELETE, targets: erases }).control);
    return { ...message, type: DELETE, text: '', control: items, isErasure: true };
  }
  return isSealed(text, controlOf(wire)) ? { ...message, encrypted: true, closed: 'waiting' } : message;
}

export class Reader {
  constructor(
    private readonly session: Session,
    private readonly groups: Groups,
    private readonly opener: Opener,
  ) {}

  /** Returns the authentic messages, oldest first, decrypted if this device has their keys. */
  async read(chat: ChatAddress, wires: readonly WireMessage[], pause = pacer(this.session.env)): Promise<Message[]> {
    const verified = await this.verify(chat.id, chat.kind, wires, pause);
    return this.opener.open(chat, verified.sort((a, b) => a.ts - b.ts).map(messageOf), pause);
  }

  /** Tries again to decrypt messages that `read` has returned. */
  reopen(chat: ChatAddress, messages: readonly Message[]): Promise<Message[]> {
    return this.opener.open(chat, messages);
  }

  /** Keeps the messages that were signed for this chat, by authors who may write in it. */
  private async verify(
    chat: ChatId,
    kind: Kind,
    wires: readonly WireMessage[],
    pause: () => Promise<void>,
  ): Promise<WireMessage[]> {
    // Anybody can sign a message to a "group" with the id of a dialog or a channel.
    const here = wires.filter(wire => wire.chat_id === chat && wire.kind === kind && !wire.to);
    const genuine = await keepValid(this.session.env, here, wire => checkMessage(wire, this.session.self), pause);
    return genuine.length === 0 || kind === 'dm' ? genuine : this.allowed(chat, genuine);
  }

  /** Drops messages whose authors may not write in this chat, which a dishonest node could deliver. */
  private async allowed(chat: ChatId, wires: readonly WireMessage[]): Promise<WireMessage[]> {
    let state = await this.groups.state(chat);
    const isAllowed = ({ author, hlc, msg_type, erases }: WireMessage): boolean =>
      state !== undefined && (msg_type === TEXT && !erases ? mayWrite : mayRespond)(state, author, hlc);
    if (!wires.every(isAllowed)) state = this.groups.require(chat, (await this.groups.fetch(chat)).ops);
    return wires.filter(isAllowed);
  }
}
