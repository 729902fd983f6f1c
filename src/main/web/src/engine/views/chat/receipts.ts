import { computed, signal } from '@preact/signals';
import type { Address, Copies, Delivery, MessageId } from '../../../model';
import { tolerate } from '../../base/errors';
import type { WireReading } from '../../protocol/wire';
import type { Message as Stored } from '../../store/documents';
import { idOf } from '../../store/messages/stored';
import { expiryMs } from '../../store/retention';
import { withReadings } from '../../sync/chats';
import { copiesOf } from '../../sync/replication';
import { isUndelivered, nodesWith, readingOf, storedOn } from '../delivery';
import type { ChatScope, Parts } from './scope';

/** The delivery state of the user's sent messages: replication and read receipts. */
export class Receipts {
  /** The messages that a second node has confirmed since the chat was opened. */
  private readonly replicated = signal<ReadonlySet<MessageId>>(new Set());

  /** The read positions of all members, once the user has asked for them. A large group stores only some. */
  private readonly readings = signal<ReadonlyMap<Address, WireReading>>(new Map());
  private readonly withAllReadings = computed(() => withReadings(this.scope.get(), this.readings.value, Infinity));

  constructor(
    private readonly scope: ChatScope,
    private readonly parts: Pick<Parts, 'chats' | 'group' | 'messages' | 'people' | 'session' | 'status'>,
  ) {}

  deliveryOf(message: Stored): Delivery {
    const { people, status } = this.parts;
    if (isUndelivered(this.scope.get(), message)) return { state: 'lost' };
    const nodes = Math.max(nodesWith(message.hlc, status.value), this.replicated.value.has(message.id) ? 2 : 1);
    const { group } = this.parts.messages.facts(this.scope.id);
    const read = readingOf(this.withAllReadings.value, message, group, people, expiryMs(this.parts.session.store));
    return read ? { ...read, nodes } : storedOn(nodes);
  }

  async askReaders(): Promise<void> {
    const { session, chats, group } = this.parts;
    if (group)
      this.readings.value = await chats
        .fetchReadMarks(this.scope.id)
        .catch(tolerate(session.env, this.readings.peek()));
  }

  async checkCopies(id: MessageId): Promise<Copies> {
    const { session } = this.parts;
    const message = this.scope.window.messages.peek().find(one => idOf(one) === id);
    if (message?.author !== session.self) return 'unknown';
    const chat = this.scope.peek();
    const copies = await copiesOf(session, chat, message.id, message.hlc).catch(tolerate(session.env, 'unknown'));
    if (copies === 'replicated') this.replicated.value = new Set(this.replicated.peek()).add(message.id);
    return copies;
  }
}
