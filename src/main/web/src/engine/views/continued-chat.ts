/** An open dialog that continues earlier ones, because one of its two people has a new key. */
import { computed } from '@preact/signals';
import type { Chat, ChatId, Message, MessageId, ReportOptions } from '../../model';
import { required } from '../base/errors';
import type { Successors } from '../features/succession/successors';
import type { Session } from '../sync/session';
import { ChatView } from './chat';
import type { Parts } from './chat/scope';

/** With fewer messages than this, the view pages back towards the earlier dialog, to fill the screen. */
const FEW = 50;
/** The maximum number of paging steps to reach a message of the earlier dialog. */
const MAX_STEPS = 2_000;

export function continuedChat(
  { store }: Session,
  successors: Successors,
  id: ChatId,
  partsOf: (id: ChatId) => Parts,
): ChatView {
  const earlier = successors
    .earlier(id)
    .peek()
    .map(one => store.tables.chat.peekRequired(one))
    .filter(({ last }) => last)
    .sort((a, b) => a.time - b.time);
  const [first, ...rest] = [...earlier.map(one => one.id), id];
  return rest.reduce(
    (before, next) => new ContinuedChat(next, partsOf(next), successors, before),
    new ChatView(first, partsOf(first)),
  );
}

/**
 * A dialog that shows its predecessor above its first message. Those messages can be read and forwarded, but not
 * changed.
 */
class ContinuedChat extends ChatView {
  constructor(
    id: ChatId,
    parts: Parts,
    private readonly successors: Successors,
    private readonly before: ChatView,
  ) {
    super(id, parts);
    const { messages, earlier, later } = this;
    this.own = { messages, earlier, later };
    const isJoined = computed(() => earlier.value === 'end');
    Object.assign(this, {
      messages: computed(() => {
        if (!isJoined.value) return messages.value;
        const above = before.messages.value;
        return before.later.value ? above : [...above, this.line(above.at(-1), messages.value[0]), ...messages.value];
      }),
      earlier: computed(() => (isJoined.value ? before.earlier.value : earlier.value)),
      later: computed(() => later.value || (isJoined.value && before.later.value)),
    });
  }

  private readonly own: Pick<Chat, 'messages' | 'earlier' | 'later'>;

  /** Creates the notice that marks the key change between the two dialogs. */
  private line(above: Message | undefined, below: Message | undefined): Message {
    const { successors } = this;
    const { people, session } = this.parts;
    const peerOf = ({ conversation }: ChatView): string => required(conversation.value.peer, 'peer').address;
    const [old, peer] = [peerOf(this.before), peerOf(this)];
    const own = old === peer || peer === session.self;
    const { confirmedBy, time } = successors.of(own ? (successors.before(session.self).value ?? '') : old) ?? {};
    const earliest = above?.time ?? this.before.conversation.value.time;
    return {
      id: `continued-${this.id}`,
      author: people.at(own ? session.self : peer).value,
      own,
      time: Math.min(Math.max(time ?? 0, earliest), below?.time ?? Infinity),
      content: { type: 'new_account', ...(confirmedBy && { confirmedBy: people.at(confirmedBy).value }) },
      encrypted: false,
    };
  }

  /** The messages of the earlier dialog that `photos` and `attachments` have returned. */
  private readonly listedAbove = new Set<MessageId>();

  private isAbove(id: MessageId): boolean {
    return this.listedAbove.has(id) || this.before.messages.peek().some(message => message.id === id);
  }

  private noted(messages: readonly Message[]): readonly Message[] {
    messages.forEach(({ id }) => this.listedAbove.add(id));
    return messages;
  }

  override async start(): Promise<void> {
    await Promise.all([super.start(), this.before.start()]);
    await this.reachEarlier();
  }

  /** Pages back towards the earlier dialog. A window detects its beginning only by loading an empty page. */
  private async reachEarlier(): Promise<void> {
    if (this.own.earlier.peek() === 'more' && !this.own.later.peek() && this.own.messages.peek().length < FEW)
      await super.showEarlier();
  }

  override close(): void {
    super.close();
    this.before.close();
  }

  override showEarlier(): Promise<void> {
    return this.own.earlier.peek() === 'end' ? this.before.showEarlier() : super.showEarlier();
  }

  override showLater(): Promise<void> {
    return this.own.earlier.peek() === 'end' && this.before.later.peek() ? this.before.showLater() : super.showLater();
  }

  override async showNewest(): Promise<void> {
    await Promise.all([super.showNewest(), this.before.showNewest()]);
    await this.reachEarlier();
  }

  override async show(id: MessageId): Promise<void> {
    await this.before.show(id);
    if (!this.before.messages.peek().some(message => message.id === id)) return super.show(id);
    for (let steps = 0; steps < MAX_STEPS && this.own.earlier.peek() !== 'end'; steps++) await super.showEarlier();
  }

  override async showQuoted(...args: Parameters<Chat['showQuoted']>): ReturnType<Chat['showQuoted']> {
    return this.isAbove(args[0]) ? 'shown' : super.showQuoted(...args);
  }

  override file(id: MessageId, index: number): ReturnType<Chat['file']> {
    return this.isAbove(id) ? this.before.file(id, index) : super.file(id, index);
  }

  override async photos(around: MessageId): ReturnType<Chat['photos']> {
    return this.isAbove(around) ? this.noted(await this.before.photos(around)) : super.photos(around);
  }

  override async attachments(...[kind, after]: Parameters<Chat['attachments']>): ReturnType<Chat['attachments']> {
    const isAbove = after !== undefined && this.isAbove(after);
    const own = isAbove ? { messages: [], more: false } : await super.attachments(kind, after);
    if (own.more) return own;
    const { messages, more } = await this.before.attachments(kind, isAbove ? after : undefined);
    return { messages: [...own.messages, ...this.noted(messages)], more };
  }

  override can(message: Message): ReturnType<Chat['can']> {
    const actions = super.can(message);
    return this.isAbove(message.id) ? { ...actions, react: false, edit: false, delete: false } : actions;
  }

  override reactors(id: MessageId): ReturnType<Chat['reactors']> {
    return this.isAbove(id) ? this.before.reactors(id) : super.reactors(id);
  }

  override find(id: MessageId): ReturnType<ChatView['find']> {
    return this.isAbove(id) ? this.before.find(id) : super.find(id);
  }

  override deleteForMe(id: MessageId): Promise<void> {
    return this.isAbove(id) ? this.before.deleteForMe(id) : super.deleteForMe(id);
  }

  override report(id: MessageId, options: ReportOptions): Promise<void> {
    return this.isAbove(id) ? this.before.report(id, options) : super.report(id, options);
  }

  override forward(...args: Parameters<Chat['forward']>): Promise<void> {
    return this.isAbove(args[0]) ? this.before.forward(...args) : super.forward(...args);
  }

  override markRead(id: MessageId): void {
    const last = this.before.messages.peek().at(-1);
    if (this.isAbove(id)) return this.before.markRead(id);
    if (last && this.before.conversation.peek().unread > 0) this.before.markRead(last.id);
    super.markRead(id);
  }
}
