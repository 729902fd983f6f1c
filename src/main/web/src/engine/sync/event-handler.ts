/**
 * Dispatches batches of events from `Inbox` by record type: identities, ops, read marks and messages. Messages go to
 * `Ingest`, and new ones are then announced to the user. Runs only in the leader.
 */
import { Cache } from '../base/cache';
import type { Roster } from './roster';
import type { ChatId, MessageId, Time } from '../../model';
import { reportOrRethrow, required, tolerate } from '../base/errors';
import { timeOf } from '../protocol/records';
import { resolved } from '../protocol/rules/resolve';
import {
  isAddress,
  isHash,
  isHlc,
  require,
  type WireIdentity,
  type WireMember,
  type WireMessage,
  type WireRead,
} from '../protocol/wire';
import { withRecheck } from '../store/chat-state';
import type { Message } from '../store/documents';
import { type Chats, withoutRole } from './chats';
import type { Groups } from './groups';
import type { Reupload } from './reupload';
import type { IdentityWatch } from './identity-watch';
import type { Incoming, HandleEvents } from './inbox';
import type { Ingest } from './ingest';
import { isTemporary } from './node/problems';
import type { People } from './people';
import type { Session } from './session';

/** The name of the event queue for identities. Each chat and the roster have their own queues. */
export const PEOPLE = 'people';

const recordsOf = <T>(events: readonly Incoming[], wanted: string): T[] =>
  events.filter(({ type }) => type === wanted).map(({ record }) => record as T);

export class EventHandler {
  private readonly announced = new Cache<MessageId, true>(10_000);
  private readonly startedAt: Time;

  /** @param arrived receives other users' new messages, for notifications */
  constructor(
    private readonly session: Session,
    private readonly people: People,
    private readonly identity: IdentityWatch,
    private readonly roster: Roster,
    private readonly groups: Groups,
    private readonly chats: Chats,
    private readonly ingest: Ingest,
    private readonly reupload: Reupload,
    private readonly arrived: (chat: ChatId, messages: readonly Message[]) => void,
  ) {
    this.startedAt = session.env.now();
  }

  private get tables() {
    return this.session.store.tables;
  }

  /** Handles a batch of events. A failure in one kind of record does not keep the others from being stored. */
  readonly take: HandleEvents = async (queue, events, cursor) => {
    const failed = (e: unknown): Promise<void> => this.failed(queue, e);
    if (queue === PEOPLE) return this.handleIdentities(recordsOf(events, 'identity')).catch(failed);
    const ops = recordsOf<WireMember>(events, 'member');
    if (ops.length > 0) await this.handleOps(queue, ops).catch(failed);
    for (const read of recordsOf<WireRead>(events, 'read')) await this.chats.read(read).catch(failed);
    const wires = recordsOf<WireMessage>(events, 'message');
    if (wires.length > 0) await this.handleMessages(queue, wires, cursor).catch(failed);
  };

  /** If a follow-up request fails, the events are not replayed: a resync fetches the same data. */
  private async failed(queue: string, e: unknown): Promise<void> {
    reportOrRethrow(this.session.env, e);
    // Invalid events of a hostile node are dropped.
    if (!isTemporary(e)) return;
    await this.tables.chat.change(queue, old => old && withRecheck(old));
    await this.tables.node.change('current', old => old && { ...old, listed: false });
  }

  private async handleIdentities(identities: readonly WireIdentity[]): Promise<void> {
    await this.people.learnAll(identities, true);
    const addresses = identities.map(({ address }) => address);
    if (addresses.includes(this.session.self)) this.identity.changed();
    await this.roster.identitiesChanged(addresses);
  }

  private async handleOps(id: ChatId, ops: readonly WireMember[]): Promise<void> {
    for (const { op_id } of ops) this.session.api.siblings.saw(op_id);
    // Anybody can sign an op with the roster's kind, so the kind alone is not trusted for a known group.
    const isRoster =
      id === this.roster.id || (required(ops[0], 'op').kind === 'network' && !this.tables.chat.at(id).peek());
    await (isRoster ? this.roster.take(ops) : this.handleGroupOps(id, ops));
    this.reupload.retry();
  }

  private async handleGroupOps(id: ChatId, events: readonly WireMember[]): Promise<void> {
    const { self, background } = this.session;
    const known = new Set((await this.tables.group.read(id))?.ops.map(({ op_id }) => op_id));
    const { ops } = await this.groups.arrived(id, events);
    const last = required(events.at(-1), 'op');
    if (last.standing === null) {
      // The node may have invalidated the user's join, which the local ops need not show. A known op is only a
      // re-upload.
      if (!known.has(last.op_id)) await this.tables.chat.change(id, old => old && withoutRole(old));
      return;
    }
    if (!events.every(({ op_id }) => resolved(ops)?.authorized.has(op_id))) await this.groups.refresh(id);
    // While the node was missing the user's add, it sent no events for the group.
    if (events.some(({ op_id, op, target }) => op === 'add' && target === self && known.has(op_id)))
      await this.tables.chat.change(id, old => old && withRecheck(old));
    const genuine = new Set(ops.map(({ op_id }) => op_id));
    const own = events.findLast(op => op.author === self && op.standing !== null && genuine.has(op.op_id));
    if (own) await this.chats.accept(id, own.hlc);
    // Fetch the name of whoever has added the user, which the chat list shows.
    const { addedBy } = this.tables.chat.at(id).peek() ?? {};
    if (addedBy && events.some(({ target }) => target === self)) background(this.people.askAll([addedBy]));
  }

  private async handleMessages(
    id: ChatId,
    wires: readonly WireMessage[],
    cursor: () => string | undefined,
  ): Promise<void> {
    const { self, background } = this.session;
    const { kind, author, peer } = required(wires[0], 'message');
    let chat = this.tables.chat.at(id).peek();
    if (!chat && kind === 'dm') {
      const other = author === self ? peer : author;
      require(other !== undefined, 'address');
      chat = await this.chats.dialog(other);
    }
    chat ??= await this.chats.group(id);
    if (chat?.id !== id) return;
    const authors = wires.filter(one => !one.to && one.author !== self && isAddress(one.author)).map(one => one.author);
    const named = this.people.meet(authors).catch(tolerate(this.session.env));
    const added = await this.ingest.take(id, wires, { cursor });
    const incoming = await this.unannouncedAmong(id, wires, added);
    // Only the notification waits for the authors' names, and for the roster, which identifies strangers.
    background(Promise.all([named, this.roster.settled()]).then(() => this.arrived(id, incoming)));
  }

  /** Returns the messages to announce, including those that a history page delivered just before their event. */
  private async unannouncedAmong(
    id: ChatId,
    wires: readonly WireMessage[],
    added: readonly Message[],
  ): Promise<Message[]> {
    const { self, store } = this.session;
    const byId = new Map(added.map(message => [message.id, message]));
    const incoming: Message[] = [];
    for (const { msg_id, hlc, author, to } of wires) {
      if (author === self || to || !isHlc(hlc)) continue;
      const isRecent = timeOf(hlc) >= this.startedAt && isHash(msg_id);
      const message =
        byId.get(msg_id) ??
        (isRecent ? await store.db.message(this.tables.chat.requiredNumber(id), msg_id) : undefined);
      if (message && !this.announced.has(message.id)) incoming.push(message);
      if (message) this.announced.set(message.id, true);
    }
    return incoming;
  }
}
