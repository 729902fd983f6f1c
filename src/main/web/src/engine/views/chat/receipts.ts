import { computed, effect, signal, untracked } from '@preact/signals';
import type { Address, Copies, Delivery, MessageId, Person, Readers } from '../../../model';
import { tolerate } from '../../base/errors';
import { MINUTE } from '../../base/time';
import type { WireReading } from '../../protocol/wire';
import type { Chat, Message as Stored } from '../../store/documents';
import { idOf } from '../../store/messages/stored';
import { isOwn } from '../../store/persons';
import { MAX_READINGS, withReadings } from '../../sync/chats';
import { Recipients } from '../../sync/recipients';
import { copiesOf } from '../../sync/replication';
import { watchPeople } from '../../sync/watchers';
import { isUndelivered, nodesWith, readingOf, storedOn } from '../delivery';
import { Poller } from './poller';
import type { ChatScope, Parts } from './scope';

/** The first delay between two fetches of read positions: after a reply or in a message's info, and in a quiet chat. */
export const FAST_POLL_MS = 5_000;
const SLOW_POLL_MS = 2 * MINUTE;
const SLOWEST_POLL_MS = 10 * MINUTE;

/** The delivery state of the user's sent messages: replication and read receipts. */
export class Receipts {
  /** The messages that a second node has confirmed since the chat was opened. */
  private readonly replicated = signal<ReadonlySet<MessageId>>(new Set());

  /** The fetched read positions of all members. A large group stores only some. */
  private readonly fetched = signal<ReadonlyMap<Address, WireReading>>(new Map());
  private readonly reads = computed(() => withReadings(this.scope.get(), this.fetched.value, Infinity).reads);
  private readonly recipients = computed(() => {
    const state = this.parts.group?.state.value;
    return state && new Recipients(this.parts.session, state);
  });

  private readonly latestSent = computed(
    () => this.scope.view.messages.value.findLast(({ own, content }) => own && content.type === 'text')?.id,
  );

  /** Whether the first messages are loaded and the chat is still open. */
  private readonly isActive = signal(false);
  private isClosed = false;

  constructor(
    private readonly scope: ChatScope,
    private readonly parts: Pick<Parts, 'chats' | 'group' | 'people' | 'session' | 'status'>,
  ) {}

  deliveryOf(message: Stored): Delivery {
    const { session, status } = this.parts;
    if (isUndelivered(this.scope.get(), message)) return { state: 'lost' };
    const nodes = Math.max(nodesWith(message.hlc, status.value), this.replicated.value.has(message.id) ? 2 : 1);
    if (this.recipients.value?.haveAllRead(message, this.reads.value)) return { state: 'read', nodes };
    const read = !this.parts.group && readingOf(session, this.scope.get(), message.hlc);
    return read ? { ...read, nodes } : storedOn(nodes);
  }

  start(): void {
    this.isActive.value = !this.isClosed;
  }

  close(): void {
    this.isClosed = true;
    this.isActive.value = false;
  }

  readersOf(id: MessageId | undefined): Readers | undefined {
    const { session, people } = this.parts;
    const message = this.scope.window.messages.value.findLast(one => idOf(one) === id);
    if (!message || !isOwn(session, message.author)) return undefined;
    const [read, unconfirmed]: [Person[], Person[]] = [[], []];
    for (const [address, hasRead] of this.recipients.value?.of(message, this.reads.value) ?? [])
      (hasRead ? read : unconfirmed).push(people.at(address).value);
    return read.length + unconfirmed.length > 0 ? { read, unconfirmed } : undefined;
  }

  watchReaders(id?: MessageId): () => void {
    const { session, status, people } = this.parts;
    const canFetch = computed(() => this.isActive.value && status.value.state === 'live' && !!this.scope.get().role);
    const stops = [
      effect(() => {
        // A new epoch means that events were missed.
        void session.store.epoch.value;
        return canFetch.value ? untracked(() => this.poll(id)) : undefined;
      }),
      id
        ? watchPeople(session, status, people, () => this.scope.view.members.value.map(one => one.person.address))
        : this.storeReadByAll(),
    ];
    return () => stops.forEach(stop => stop());
  }

  /** Polls while a message, by default the user's latest, is not confirmed by all. Returns a stop function. */
  private poll(id: MessageId | undefined): () => void {
    const { session, chats } = this.parts;
    const watched = computed(() => id ?? this.latestSent.value);
    const isUnconfirmed = computed(() => !!this.readersOf(watched.value)?.unconfirmed.length);
    const fetch = async (): Promise<void> => {
      if (isUnconfirmed.peek()) this.fetched.value = await chats.fetchReadMarks(this.scope.id);
    };
    const poller = new Poller(session, fetch, id ? FAST_POLL_MS : SLOW_POLL_MS, id ? MINUTE : SLOWEST_POLL_MS);
    // Changes when receipts may escape this device: their events go to the author of a reply, or exceed what is stored.
    const activity = computed(() => {
      const { last, reads } = this.scope.get();
      const isCovered = last?.author === session.self && Object.keys(reads).length < MAX_READINGS;
      return isUnconfirmed.value && !isCovered && `${watched.value} ${last?.id}`;
    });
    const initial = activity.peek();
    const stop = activity.subscribe(now => now && now !== initial && poller.restart(FAST_POLL_MS));
    poller.pollNow();
    return () => {
      stop();
      poller.stop();
    };
  }

  /** Keeps the chat list's ticks in step with this view, which knows more read positions. Returns a stop function. */
  private storeReadByAll(): () => void {
    const updated = (chat: Chat): Chat => this.recipients.value?.withReadByAll(chat, this.reads.value) ?? chat;
    const due = computed(() => this.isActive.value && updated(this.scope.get()).readByAll);
    return due.subscribe(hlc => {
      if (hlc !== false && hlc !== this.scope.peek().readByAll)
        this.parts.session.background(this.scope.change(updated));
    });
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
