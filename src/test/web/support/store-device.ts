/** A device's real message store, without a node. The test sets its time and the facts of the roster. */
import 'fake-indexeddb/auto';
import { randomUUID } from 'node:crypto';
import { sweep } from 'engine/features/moderation/sweep';
import type { ChatFacts } from 'engine/protocol/conversation/chat-facts';
import type { MessageView } from 'engine/protocol/conversation/message-view';
import type { Op } from 'engine/protocol/group';
import type { ReceivedPurge } from 'engine/protocol/rules/purges';
import { resolved } from 'engine/protocol/rules/resolve';
import { Database } from 'engine/store/database';
import type { Admissions, Chat, Message, Person } from 'engine/store/documents';
import { Messages } from 'engine/store/messages/messages';
import { shownOf } from 'engine/store/messages/shown';
import { Store, type WriteNotice } from 'engine/store/store';
import { Tabs } from 'engine/store/tabs';
import { newChat } from 'engine/sync/chats';
import { newPerson } from 'engine/sync/people';
import type { Session } from 'engine/sync/session';
import { IDBFactory } from 'fake-indexeddb';
import type { Address, ChatId, MessageId, Time } from 'model';
import { TestEnvironment } from './environment';

export const CHAT = 'c'.repeat(64);

const MAX_ROWS = 1_000;

/** Its clocks stand still, and agree with the node's. */
class StoppedEnvironment extends TestEnvironment {
  time = 0;

  protected override trueNow = (): Time => this.time;

  override monotonic = (): number => this.time;
}

export interface ShownRow {
  readonly row: Message;
  readonly view: MessageView;
}

/** The methods for messages and ops concern one chat. */
export class StoreDevice {
  private constructor(
    private readonly env: StoppedEnvironment,
    readonly store: Store,
    readonly messages: Messages,
    private readonly id: ChatId,
  ) {}

  /** Runs `work` on a new device, and discards it. */
  static async run<T>(
    self: Address,
    chat: Pick<Chat, 'kind' | 'peer'>,
    work: (device: StoreDevice) => Promise<T>,
  ): Promise<T> {
    globalThis.indexedDB = new IDBFactory();
    const [env, name] = [new StoppedEnvironment(), randomUUID()];
    env.clock.compare(0, 0);
    const store = new Store(env, await Database.open(env, name, () => undefined), new Tabs<WriteNotice>(name));
    try {
      return await work(
        await new StoreDevice(env, store, new Messages({ self, env, store }), CHAT).addChat(CHAT, chat),
      );
    } finally {
      store.db.close();
      store.tabs.close();
    }
  }

  /** Returns this device for another chat. */
  async addChat(id: ChatId, chat: Pick<Chat, 'kind' | 'peer'>): Promise<StoreDevice> {
    await this.store.tables.chat.change(id, () => newChat(id, chat, 0));
    return new StoreDevice(this.env, this.store, this.messages, id);
  }

  setTime(time: Time): void {
    this.env.time = time;
  }

  get chat(): Chat {
    return this.store.tables.chat.peekRequired(this.id);
  }

  get facts(): ChatFacts {
    return this.messages.facts(this.id);
  }

  private get number(): number {
    return this.store.tables.chat.requiredNumber(this.id);
  }

  async receive(...messages: Message[]): Promise<void> {
    await this.messages.add(this.id, messages);
  }

  async addOps(...ops: Op[]): Promise<void> {
    const all = [...((await this.store.tables.group.read(this.id))?.ops ?? []), ...ops];
    await this.store.tables.group.change(this.id, () => ({ ops: all, cursor: '', withheld: false }));
    await this.store.tables.members.change(this.id, () => [...new Set(all.map(({ target }) => target))]);
    await this.messages.rederive(this.id, old => ({ ...old, ...(resolved(all)?.listed && { listed: true }) }));
  }

  setBlocked(key: Address, blocked: boolean): Promise<void> {
    return this.changePerson(key, { blocked });
  }

  setSuccessor(key: Address, next: Address | undefined): Promise<void> {
    return this.changePerson(key, { succession: next === undefined ? undefined : { next, rivals: [], time: 0 } });
  }

  async setRetired(key: Address, since: Time | undefined): Promise<void> {
    await this.messages.changeFacts(() =>
      this.store.tables.network.change('current', old => ({ ...old, retired: { ...old?.retired, [key]: since } })),
    );
  }

  async setAdmissions(admissions: Admissions): Promise<void> {
    await this.messages.changeFacts(() => this.store.tables.admissions.change('current', () => admissions));
  }

  async setPurge(purge: ReceivedPurge, isInForce: boolean): Promise<void> {
    await this.store.tables.purges.change('current', old => {
      const others = old?.active.filter(({ id }) => id !== purge.id) ?? [];
      return { active: isInForce ? [...others, purge] : others, unswept: [purge] };
    });
    await sweep({ session: { store: this.store } as Session, messages: this.messages });
  }

  /** Erases what is due in all chats, as the eraser does after it has fetched the roster and the group's ops. */
  async erase(): Promise<void> {
    const { db, tables } = this.store;
    for (const [number, ids] of await db.due(this.env.time)) {
      const chat = tables.chat.ids.peek().find(id => tables.chat.numberOf(id) === number)!;
      await this.messages.review(chat, ids, true);
    }
  }

  /** All stored messages that could be shown, oldest first. */
  rows(): Promise<Message[]> {
    return this.store.db.messagesAfter(this.number, '', MAX_ROWS);
  }

  async shown(): Promise<ShownRow[]> {
    return (await this.rows()).flatMap(row => {
      const view = shownOf(this.chat, row, this.facts, this.env.time);
      return view ? { row, view } : [];
    });
  }

  message(id: MessageId): Promise<Message | undefined> {
    return this.store.db.message(this.number, id);
  }

  waitingFor(id: MessageId): Promise<Message['changes']> {
    return this.store.db.waitingChanges(this.number, id);
  }

  private async changePerson(key: Address, fields: Partial<Person>): Promise<void> {
    await this.messages.changeFacts(() =>
      this.store.tables.person.change(key, old => ({ ...(old ?? newPerson(key)), ...fields })),
    );
  }
}
