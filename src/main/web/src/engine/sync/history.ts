/** The message history of a chat on this device; missing messages are fetched from the node. */
import type { ChatId, MessageId, Time } from '../../model';
import { cursorAbove, isBefore, isCursor, withFetched } from '../backfill/backlog';
import { IN_TRANSIT_MS, unreadAfter } from '../store/chat-state';
import type { Chats } from './chats';
import { type Previous, TEXT } from '../protocol/content';
import type { GrantReader } from './e2ee/grant-reader';
import type { KeyStore } from './e2ee/key-store';
import type { Opener } from './e2ee/opener';
import { Undecrypted } from './e2ee/undecrypted';
import { tolerate } from '../base/errors';
import type { Messages } from '../store/messages/messages';
import { pacer } from '../base/pace';
import type { Reader } from './reader';
import { compareHlc, hlcAt, pathOf, timeOf } from '../protocol/records';
import type { Session } from './session';
import { orderAfter, orderOf } from '../store/database';
import type { Chat, Message, Range } from '../store/documents';
import { isFormerDialog } from '../features/succession/successors';
import { isHash, isHlc, require, type WireMessage } from '../protocol/wire';

const PAGE = 50;
/** How many messages a writer looks at for a key that somebody else has made. */
const NEWEST = 20;
/** The most messages that a node sends at once. */
const LARGEST_PAGE = 500;
/** How many requests one step back may take to get past reactions, edits and deletes. */
const REQUESTS = 4;
/** A hostile node could send pages for ever. */
const MAX_MISSED_PAGES = 200;

interface MessagesPage {
  readonly messages: readonly WireMessage[];
  readonly next?: string | null;
}

export class History {
  readonly undecrypted: Undecrypted;
  private readonly fetching = new Map<ChatId, Promise<Message[]>>();

  constructor(
    private readonly session: Session,
    private readonly reader: Reader,
    private readonly opener: Opener,
    private readonly keys: KeyStore,
    private readonly grants: GrantReader,
    private readonly chats: Chats,
    private readonly messages: Messages,
  ) {
    this.undecrypted = new Undecrypted(session);
  }

  /**
   * How far back the local history is complete: a cursor, null if it is all here, undefined if nothing was fetched yet.
   */
  completeFrom(chat: Chat): string | null | undefined {
    if (isFormerDialog(chat, this.session)) return null;
    return chat.complete?.era === this.era ? chat.complete.from : undefined;
  }

  /** Whether this device has fetched all that the node lists from a time on. */
  isCompleteSince(chat: Chat, time: Time): boolean {
    const from = this.completeFrom(chat);
    return from === null || (from !== undefined && compareHlc(from.split('-')[0]!, hlcAt(time)) < 0);
  }

  /** Fetches a message by its id and its signed time, near which its stamp is. */
  async fetchOne(id: ChatId, { id: wanted, ts }: Previous): Promise<void> {
    const period = `from_ts=${Math.max(0, ts - IN_TRANSIT_MS)}&to_ts=${ts + IN_TRANSIT_MS}`;
    const { messages } = await this.session.api.get<MessagesPage>(
      `${pathOf(this.session.store.tables.chat.at(id).peek()!)}/messages?limit=${LARGEST_PAGE}&${period}`,
    );
    await this.take(
      id,
      messages.filter(({ msg_id }) => msg_id === wanted),
    );
  }

  private get era(): string {
    const { node } = this.session.store.tables;
    return node.at('current').peek()?.era ?? '';
  }

  /**
   * Fetches the newest messages of a chat, unless that was done in this era: events have brought all later ones.
   * Returns the new ones.
   */
  async prefetch(id: ChatId, limit: number): Promise<Message[]> {
    const chat = this.session.store.tables.chat.at(id).peek();
    return chat && this.completeFrom(chat) === undefined ? this.fetchEarlier(id, limit) : [];
  }

  /**
   * Fetches about `limit` older texts and what lies between them, beginning with the newest messages. Does nothing if
   * the history is complete.
   */
  fetchEarlier(id: ChatId, limit = PAGE): Promise<Message[]> {
    let under = this.fetching.get(id);
    if (!under) {
      under = this.fetch(id, limit).finally(() => this.fetching.delete(id));
      this.fetching.set(id, under);
    }
    return under;
  }

  private async fetch(id: ChatId, wanted: number): Promise<Message[]> {
    const added: Message[] = [];
    let [fetched, texts] = [0, 0];
    for (let requests = 0; requests < REQUESTS && texts < wanted; requests++) {
      // The rest is expected to have the same share of texts.
      const limit = Math.min(LARGEST_PAGE, Math.ceil(((wanted - texts) * (fetched + 1)) / (texts + 1)));
      const page = await this.fetchPage(id, limit);
      if (!page?.wires.length) break;
      added.push(...page.added);
      fetched += page.wires.length;
      texts += page.wires.filter(({ msg_type }) => msg_type === TEXT).length;
      if (page.wires.length < limit) break;
    }
    await this.recountIfComplete(id);
    return added;
  }

  private async recountIfComplete(id: ChatId): Promise<void> {
    const chat = this.session.store.tables.chat.at(id).peek();
    if (chat?.hasDisappeared && chat.unread > 0 && this.isCompleteAfter(chat, unreadAfter(chat)))
      await this.chats.recount(id);
  }

  /**
   * Fetches the newest page of a range of the backlog, and stores it together with the progress. It gives way to all
   * other work, and changes neither the chat's preview nor what is unread.
   */
  async fetchRange(id: ChatId, { from, before }: Range, limit: number) {
    const { api, store } = this.session;
    const giveWay = () => Promise.allSettled([store.db.activity.settled(), ...this.fetching.values()]);
    const { era } = this;
    const chat = store.tables.chat.at(id).peek()!;
    const { messages: wires, next } = await api.get<MessagesPage>(
      `${pathOf(chat)}/messages?limit=${limit}&after=${before}&from_ts=${timeOf(from)}`,
    );
    require(wires.length <= limit && (!next || (isCursor(next) && isBefore(next, before))), 'a page out of order');
    const reached = next || from;
    await giveWay();
    const edit = (old: Chat): Chat => {
      if (old.deleting || old.deleted?.time !== chat.deleted?.time) return old;
      const { complete, backlog } = old;
      const known = complete?.era === era ? complete.from : backlog?.era === era ? backlog.top : undefined;
      const continues = known && !isBefore(before, known) && isBefore(reached, known);
      const isAll = !isBefore(old.deleted ? cursorAbove(old.deleted.upTo) : '0', reached);
      return {
        ...withFetched(old, reached, before),
        ...(continues && { complete: { era, from: isAll ? null : reached } }),
      };
    };
    await this.take(id, await this.withoutKnown(id, wires), edit, pacer(this.session.env, giveWay));
    await this.recountIfComplete(id);
    return { wires, isLast: !next };
  }

  /** Leaves out the messages that are stored and decrypted, so that no signature is checked twice. */
  private async withoutKnown(id: ChatId, wires: readonly WireMessage[]): Promise<WireMessage[]> {
    const { db, tables } = this.session.store;
    const formed = wires.filter(({ hlc, msg_id }) => isHlc(hlc) && isHash(msg_id));
    const positions = formed.map(({ hlc, msg_id }) => orderOf({ hlc, id: msg_id }));
    if (formed.length === 0) return [];
    const sorted = [...positions].sort();
    const known = await db.openedPositions(tables.chat.numberOf(id)!, sorted[0]!, sorted.at(-1)!);
    return formed.filter((_, i) => !known.has(positions[i]!));
  }

  /** Whether this device has all messages of a chat that are newer than an hlc. */
  isCompleteAfter(chat: Chat, hlc: string): boolean {
    const from = this.completeFrom(chat);
    return from === null || (from !== undefined && compareHlc(from.split('-')[0]!, hlc) <= 0);
  }

  private async fetchPage(id: ChatId, limit: number) {
    const chat = this.session.store.tables.chat.at(id).peek();
    const from = chat && this.completeFrom(chat);
    if (!chat || from === null) return undefined;
    const { era } = this;
    const page = await this.session.api.get<MessagesPage>(
      `${pathOf(chat)}/messages?limit=${limit}${from ? `&after=${from}` : ''}`,
    );
    const newest = page.messages[0]?.hlc;
    const before = from ?? (isHlc(newest) ? cursorAbove(newest) : '0');
    const reached = page.next ?? '0';
    const isWhole = isCursor(reached) && isCursor(before) && !(await this.session.api.node()).network.catching_up;
    const added = await this.take(id, await this.withoutKnown(id, page.messages), old => {
      // A deletion or its undo has changed which messages are kept.
      if (old.deleted?.time !== chat.deleted?.time) return old;
      const { deleted } = old;
      const restIsDeleted = deleted && page.messages.some(({ hlc }) => compareHlc(hlc, deleted.upTo) <= 0);
      const fetched = isWhole && !old.deleting ? withFetched(old, reached, before) : old;
      return { ...fetched, complete: { era, from: restIsDeleted ? null : (page.next ?? null) } };
    });
    return { added, wires: page.messages };
  }

  /**
   * Fetches the changes and timers since an hlc, after events were missed. The texts of a request can wait until it is
   * opened, but a deleted one must not stay on this device until then.
   */
  async fetchMissedChanges(chat: Chat, since: string): Promise<void> {
    const path = `${pathOf(chat)}/messages?limit=${LARGEST_PAGE}&from_ts=${Math.max(0, timeOf(since) - IN_TRANSIT_MS)}`;
    let next: string | null | undefined = '';
    for (let pages = 0; pages < MAX_MISSED_PAGES && (pages === 0 || next); pages++) {
      const page: MessagesPage = await this.session.api.get(`${path}${next && `&after=${next}`}`);
      const changes = page.messages.filter(({ msg_type }) => msg_type !== TEXT);
      if (changes.length > 0) await this.take(chat.id, changes);
      next = page.next;
    }
  }

  /** Fetches the message of a chat's preview if only the node's list has brought it, so that changes reach it. */
  async fetchPreviewed(id: ChatId): Promise<void> {
    const { db, tables } = this.session.store;
    const chat = tables.chat.at(id).peek()!;
    if (!chat.last) return;
    const { hlc } = chat.last;
    const [stored] = await db.messagesBefore(tables.chat.numberOf(id)!, orderAfter(hlc), 1);
    if (stored?.hlc === hlc) return;
    const period = `from_ts=${timeOf(hlc)}&to_ts=${timeOf(hlc) + 1}`;
    const { messages } = await this.session.api.get<MessagesPage>(`${pathOf(chat)}/messages?${period}`);
    await this.take(
      id,
      messages.filter(wire => wire.hlc === hlc),
    );
  }

  /** Fetches the newest page of a chat, although events should have brought it: they may be late. */
  async fetchNewest(id: ChatId): Promise<void> {
    const chat = this.session.store.tables.chat.at(id).peek()!;
    const { messages } = await this.session.api.get<MessagesPage>(`${pathOf(chat)}/messages?limit=${NEWEST}`);
    const added = await this.take(id, await this.withoutKnown(id, messages));
    // Their events will find them stored already.
    const newer = added.filter(({ hlc }) => compareHlc(hlc, chat.last?.hlc ?? '0') > 0);
    await this.chats.received(id, newer, true);
  }

  /** Takes the keys of a grant that has come in an event. */
  async takeGrant(chat: Chat, wire: WireMessage): Promise<void> {
    await this.grants.take(chat, [wire]);
    await this.openWaiting(chat.id);
  }

  /** Decrypts the stored messages whose keys have come. */
  async openWaiting(id: ChatId): Promise<void> {
    await this.chats.received(id, await this.decryptStored(id), false);
  }

  private async decryptStored(id: ChatId): Promise<Message[]> {
    const { db, tables } = this.session.store;
    const [waiting, keys] = [await this.undecrypted.of(id), await this.keys.of(id)];
    const ready = waiting.filter(({ keyId }) => keys.has(keyId));
    const added: Message[] = [];
    for (let at = 0; at < ready.length; at += LARGEST_PAGE) {
      const some = ready.slice(at, at + LARGEST_PAGE);
      const stored = await Promise.all(some.map(one => db.message(tables.chat.numberOf(id)!, one.id)));
      const undecrypted = stored.flatMap(message => (message?.closed ? message : []));
      added.push(...(await this.messages.add(id, await this.opener.open(tables.chat.at(id).peek()!, undecrypted))));
      this.undecrypted.remove(id, some);
    }
    return added;
  }

  /** Verifies and stores messages, together with a change of their chat's document. Returns the new ones. */
  async take(
    id: ChatId,
    wires: readonly WireMessage[],
    edit?: (old: Chat) => Chat,
    pause = pacer(this.session.env),
  ): Promise<Message[]> {
    const own = new Map<string, string>();
    const { outgoing } = this.session.store.tables;
    for (const local of outgoing.ids.peek()) {
      const signed = outgoing.at(local).peek()?.signed;
      if (signed) own.set(signed.id, local);
    }
    const chat = this.session.store.tables.chat.at(id).peek();
    if (!chat) return [];
    const messages = await this.reader.read(chat, wires, pause);
    const added = await this.messages.add(
      id,
      messages.map(message => (own.has(message.id) ? { ...message, local: own.get(message.id) } : message)),
      edit,
    );
    if (!messages.some(({ closed }) => closed === 'waiting')) return added;
    // The newest grants usually have the keys. The leader tab searches the older ones in the background.
    await this.grants.readPage(chat).catch(tolerate(this.session.env));
    await this.decryptStored(id);
    const { db, tables } = this.session.store;
    const latest = async (one: Message) => (one.closed ? db.message(tables.chat.numberOf(id)!, one.id) : one);
    return (await Promise.all(added.map(latest))).flatMap(message => message ?? []);
  }

  /** A stored message if it is newer than the chat's preview: an open chat can fetch a message before its event comes. */
  async notInPreview(id: ChatId, messageId: MessageId): Promise<Message[]> {
    const { db, tables } = this.session.store;
    const message = await db.message(tables.chat.numberOf(id)!, messageId);
    return message && compareHlc(message.hlc, tables.chat.at(id).peek()!.last?.hlc ?? '0') > 0 ? [message] : [];
  }
}
