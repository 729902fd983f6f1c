/** Verifies and decrypts message records. Only authentic messages from allowed authors pass. */
import { type ChatId, Refusal } from '../model';
import { PART } from './content';
import { isSealed } from './e2ee/sealed';
import { mayWrite } from './group';
import type { Groups } from './groups';
import type { Opener } from './opener';
import { keepValid } from './pace';
import type { Session } from './session';
import type { Message } from './store/documents';
import { checkMessage, controlOf, type WireMessage } from './wire';

export class Reader {
  constructor(
    private readonly session: Session,
    private readonly groups: Groups,
    private readonly opener: Opener,
  ) {}

  /** Returns the authentic messages, and earlier ones that their keys decrypt. */
  async read(chat: ChatId, wires: readonly WireMessage[]): Promise<Message[]> {
    const genuine = await keepValid(wires.filter(wire => wire.chat_id === chat && wire.msg_type !== PART), wire => checkMessage(wire, this.session.self));
    const messages: Message[] = [];
    // The oldest first: it may have the keys of the others.
    for (const wire of (await this.allowed(chat, genuine)).sort((a, b) => a.ts - b.ts)) {
      messages.push(...(await this.readOne(chat, wire)));
    }
    return messages;
  }

  private async readOne(chat: ChatId, wire: WireMessage): Promise<Message[]> {
    const message = { id: wire.msg_id, author: wire.author, ts: wire.ts, hlc: wire.hlc, type: wire.msg_type, text: wire.text, control: wire.control ?? '' };
    return isSealed(wire.text, controlOf(wire))
      ? this.opener.open({ chat, author: wire.author, dialog: wire.kind === 'dm' }, { ...message, encrypted: true, closed: 'waiting' })
      : [{ ...message, encrypted: false }];
  }

  /** Drops messages whose authors may not write in this chat, which a dishonest node could deliver. */
  private async allowed(chat: ChatId, all: readonly WireMessage[]): Promise<WireMessage[]> {
    const kind = this.session.store.tables.chat.at(chat).peek()?.kind;
    // Anybody can sign a message to a "group" with the id of a dialog or a channel.
    const wires = all.filter(wire => wire.kind === kind);
    if (wires.length === 0 || kind === 'dm') return wires;
    let state = await this.groups.state(chat);
    const isAllowed = ({ author, hlc }: WireMessage): boolean => state !== undefined && mayWrite(state, author, hlc);
    if (!wires.every(isAllowed)) state = this.groups.resolve((await this.groups.fetch(chat)).ops);
    if (!state) throw new Refusal({ code: 'node_withholds', chat });
    return wires.filter(isAllowed);
  }
}
