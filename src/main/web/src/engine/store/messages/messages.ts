/**
 * The single write path for messages on this device, after verification and decryption. Each call is one IndexedDB
 * transaction that also updates the chat's document. A change is stored in the row of its target.
 */
import { batch, untracked } from '@preact/signals';
import type { Address, ChatId, MessageId } from '../../../model';
import type { Environment } from '../../base/environment';
import { computedFor } from '../../base/signals';
import { DAY } from '../../base/time';
import { DELETE } from '../../protocol/content';
import type { ChatFacts } from '../../protocol/conversation/chat-facts';
import { resolved } from '../../protocol/rules/resolve';
import { isCleared, isLate } from '../chat-state';
import { syncedAt } from '../coverage';
import { changeDocument, type Found } from '../database';
import type { Chat, ComparableFacts, Message, SignedCopy } from '../documents';
import { type Listing, updateInventory } from '../inventory';
import { blockedPeople, wasOwn } from '../persons';
import { retentionDays } from '../retention';
import { putSigned } from '../signed';
import type { Store, Written } from '../store';
import { factsOf } from './facts';
import { changedBy } from './outgoing';
import { tombstoneOf } from './stored';
import { Update } from './update';

/** Additional data to commit atomically with some messages. */
export interface ExtraWrites {
  readonly listing?: Listing;
  /** The signed copies of the user's own messages, for re-uploads. */
  readonly signed?: readonly SignedCopy[];
  readonly edit?: ((old: Chat) => Chat) | undefined;
  /** The event stream cursor to commit with the messages. */
  readonly cursor?: (() => string | undefined) | undefined;
}

interface Context {
  readonly self: Address;
  readonly env: Environment;
  readonly store: Store;
}

/** Those of a device that knows of no block, no key change and no stranger. */
const NO_FACTS: ComparableFacts = { standings: JSON.stringify([[], [], [], {}]), strangers: {} };

export class Messages {
  private readonly peerOf = computedFor(id => this.session.store.tables.chat.get(id)?.peer);
  private readonly stateOf = computedFor(id => {
    const ops = this.session.store.tables.group.get(id)?.ops;
    return ops && resolved(ops);
  });

  constructor(private readonly session: Context) {}

  /**
   * Returns the inputs of the conversation rules for a chat. Reactive; includes a group's state once its ops are
   * loaded.
   */
  facts(id: ChatId): ChatFacts {
    const peer = this.peerOf(id).value;
    return factsOf(this.session, { id, peer }, peer ? undefined : this.stateOf(id).value);
  }

  /** Like `facts`, but first loads a group's ops from disk. */
  async loadFacts(id: ChatId): Promise<ChatFacts> {
    if (!this.peerOf(id).peek()) await this.session.store.tables.group.read(id);
    return this.facts(id);
  }

  /**
   * Stores verified messages of a chat that has a document, unless the user has deleted them. Returns those that are
   * new, without reactions, edits and deletes.
   */
  async add(
    chat: ChatId,
    messages: readonly Message[],
    { listing, signed = [], edit, cursor }: ExtraWrites = {},
  ): Promise<Message[]> {
    const { self, env, store } = this.session;
    let node: Found<'node'> | undefined;
    const written = await this.update(chat, async update => {
      const { chat: old, rows } = update;
      // After an undo, the messages of the deletion must be fetched again.
      const isKept = (one: Pick<Message, 'author' | 'hlc'>): boolean => !(old.deleting && isCleared(old, one));
      if (listing) await updateInventory(rows.write, rows.number, { ...listing, valid: listing.valid.filter(isKept) });
      for (const copy of signed) if (!isCleared(old, copy.wire)) await putSigned(rows.write, copy);
      await update.add(messages.map(one => (listing && isLate(old, one, self) ? { ...one, late: env.now() } : one)));
      if (edit) update.chat = edit(update.chat);
      const reached = cursor?.();
      node = reached
        ? await changeDocument(rows.write, 'node', 'current', old => old && { ...old, cursor: reached })
        : undefined;
    });
    if (node) store.tables.node.publish(new Map([['current', node]]));
    return [...(written?.added ?? [])];
  }

  /** Erases a text without a placeholder. Its tombstone keeps it from being stored later. Idempotent. */
  async deleteForMe(chat: ChatId, text: Pick<Message, 'id' | 'author' | 'ts' | 'hlc'>): Promise<void> {
    const erased = { hasDisappeared: true } as const;
    await this.update(chat, async update => {
      const { storedAs = text.id } = await update.rows.waiting(text.id);
      if (await update.rows.get(storedAs)) await update.erase(storedAs, erased);
      else await update.add([tombstoneOf({ ...text, encrypted: true }, erased)]);
    });
  }

  /** See {@link Update.reevaluate}. */
  async reevaluate(chat: ChatId, ids: readonly MessageId[]): Promise<void> {
    await this.update(chat, update => update.reevaluate(ids));
  }

  /** Rebuilds the search index entries of stored messages, and publishes the messages as changed. */
  async reindex(chat: ChatId, ids: readonly MessageId[]): Promise<void> {
    await this.update(chat, async update => {
      await Promise.all(ids.map(id => update.rows.reindex(id)));
      await update.reevaluate(ids);
    });
  }

  /** See {@link Update.review}. */
  async review(chat: ChatId, ids: readonly MessageId[], knowsAdmins = false): Promise<MessageId[]> {
    let unconfirmed: MessageId[] = [];
    await this.update(chat, async update => void (unconfirmed = await update.review(ids, knowsAdmins)));
    return unconfirmed;
  }

  /** See {@link Update.readUpTo}. */
  async readUpTo(chat: ChatId, position: string, sendsReceipt: boolean): Promise<void> {
    await this.update(chat, update => update.readUpTo(position, sendsReceipt));
  }

  /** Changes a chat's document, and derives its preview and its counts from the stored messages again. */
  async rederive(chat: ChatId, edit: (old: Chat) => Chat = old => old): Promise<void> {
    await this.update(chat, async update => {
      update.chat = edit(update.chat);
      update.rederive();
    });
  }

  /**
   * Runs something that may block, retire, succeed or admit keys, and then derives the affected chats again. It also
   * completes an earlier call that was interrupted.
   */
  async changeFacts<T>(change: () => Promise<T>): Promise<T> {
    const { chat, network } = this.session.store.tables;
    const before = this.comparableFacts();
    const result = await change();
    const now = this.comparableFacts();
    const { derivedWith = NO_FACTS } = network.at('current').peek() ?? {};
    const differsIn = (id: ChatId, old: ComparableFacts): boolean =>
      old.standings !== now.standings || old.strangers[id] !== now.strangers[id];
    for (const { id, oldest } of chat.peekAll())
      if (oldest && (differsIn(id, before) || differsIn(id, derivedWith))) await this.rederive(id);
    if (JSON.stringify(derivedWith) !== JSON.stringify(now))
      await network.change('current', old => ({ ...old, derivedWith: now }));
    return result;
  }

  private comparableFacts(): ComparableFacts {
    return { standings: this.standings(), strangers: this.strangersByGroup() };
  }

  /** The facts that can concern any chat, in a comparable form. */
  private standings(): string {
    const { store } = this.session;
    return untracked(() => {
      const people = store.personMap.value;
      return JSON.stringify([
        blockedPeople(this.session).sort(),
        store.tables.person
          .peekAll()
          .flatMap(person => (wasOwn(person) ? person.address : []))
          .sort(),
        [...people.replaced]
          .sort()
          .map(key => people.chain(key))
          .filter(chain => chain.length > 1),
        store.retiredKeys.value,
      ]);
    });
  }

  /** The members of each listed group whom the roster lacks. A join of the network should not touch the other groups. */
  private strangersByGroup(): ComparableFacts['strangers'] {
    const { store } = this.session;
    const strangersIn = (id: ChatId): string =>
      (store.tables.members.at(id).peek() ?? []).filter(key => store.isStranger(key).peek()).join();
    const ids = store.tables.chat.peekAll().flatMap(({ id, listed }) => (listed ? id : []));
    return Object.fromEntries(ids.sort().flatMap(id => (strangersIn(id) ? [[id, strangersIn(id)]] : [])));
  }

  private async update(id: ChatId, work: (update: Update) => Promise<void>): Promise<Written | undefined> {
    const { store } = this.session;
    const number = store.tables.chat.numberOf(id);
    if (number === undefined) return undefined;
    const facts = await this.loadFacts(id);
    const { written, chat } = await store.db.withRows(number, async rows => {
      const old = await rows.chat();
      const retentionMs = (retentionDays(store) + 1) * DAY;
      const update = new Update(
        store.env,
        rows,
        old,
        facts,
        store.env.clock.confirmedNow(),
        retentionMs,
        syncedAt(store),
      );
      await work(update);
      const written = await update.finish();
      if (update.chat !== old) await rows.putChat(update.chat);
      return { written, chat: update.chat === old ? undefined : update.chat };
    });
    batch(() => {
      if (chat) store.tables.chat.publish(new Map([[id, { number, id, value: chat }]]));
      if (written.added.length + written.changed.length > 0) store.publish(written);
    });
    await this.dropUnsentChanges(written);
    return written;
  }

  /** Discards the outbox's changes of erased messages, since an unsent edit would keep their text on this device. */
  private async dropUnsentChanges({ changed }: Written): Promise<void> {
    const { outgoing } = this.session.store.tables;
    const erased = new Set(changed.filter(one => one.erased).map(({ id }) => id));
    const useless = outgoing.ids.peek().filter(id => {
      const one = outgoing.peekRequired(id);
      const targets = changedBy(one);
      const isMoot = targets.length > 0 && targets.every(target => erased.has(target));
      return isMoot && (one.content.type !== DELETE || one.problem);
    });
    if (useless.length > 0) await outgoing.changeAll(new Map(useless.map(id => [id, () => undefined])));
  }
}
