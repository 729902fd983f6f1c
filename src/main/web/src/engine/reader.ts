/** Verifies and decrypts message records. Only authentic messages from allowed authors pass. */
import type { ChatId } from '../model';
import { isSealed } from './e2ee/sealed';
import { mayWrite } from './group';
import type { Groups } from './groups';
import type { Opener } from './e2ee/opener';
import { keepValid, pacer } from './pace';
import type { Kind } from './records';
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
  async read(chat: ChatId, wires: readonly WireMessage[], pause = pacer(this.session.env)): Promise<Message[]> {
    const kind = this.session.store.tables.chat.at(chat).peek()?.kind;
    const messages: Message[] = [];
    // The oldest first: it may have the keys of the others.
    for (const wire of (await this.verify(chat, kind, wires, pause)).sort((a, b) => a.ts - b.ts)) {
      messages.push(...(await this.readOne(chat, wire)));
      await pause();
    }
    return messages;
  }

  /** Keeps the messages that were signed for this chat, by authors who may write in it. */
  async verify(
    chat: ChatId,
    kind: Kind | undefined,
    wires: readonly WireMessage[],
    pause = pacer(this.session.env),
  ): Promise<WireMessage[]> {
    // Anybody can sign a message to a "group" with the id of a dialog or a channel.
    const here = wires.filter(wire => wire.chat_id === chat && wire.kind === kind);
    const genuine = await keepValid(this.session.env, here, wire => checkMessage(wire, this.session.self), pause);
    return genuine.length === 0 || kind === 'dm' ? genuine : this.allowed(chat, genuine);
  }

  private async readOne(chat: ChatId, wire: WireMessage): Promise<Message[]> {
    const message = {
      id: wire.msg_id,
      author: wire.author,
      ts: wire.ts,
      hlc: wire.hlc,
      type: wire.msg_type,
      text: wire.text,
      control: wire.control ?? '',
    };
    return isSealed(wire.text, controlOf(wire))
      ? this.opener.open(
          { chat, author: wire.author, dialog: wire.kind === 'dm' },
          { ...message, encrypted: true, closed: 'waiting' },
        )
      : [{ ...message, encrypted: false }];
  }

  /** Drops messages whose authors may not write in this chat, which a dishonest node could deliver. */
  private async allowed(chat: ChatId, wires: readonly WireMessage[]): Promise<WireMessage[]> {
    let state = await this.groups.state(chat);
    const isAllowed = ({ author, hlc }: WireMessage): boolean => state !== undefined && mayWrite(state, author, hlc);
    if (!wires.every(isAllowed)) state = this.groups.require(chat, (await this.groups.fetch(chat)).ops);
    return wires.filter(isAllowed);
  }
}
