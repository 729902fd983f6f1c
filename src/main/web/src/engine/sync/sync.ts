/** Keeps this device up to date with the node in use. Only one tab does it. */
import type { ChatId, Problem } from '../../model';
import { fromJson, hex } from '../base/bytes';
import { type Cancel, type Environment, sleep, withJitter } from '../base/environment';
import { isStorageFull, reportIfUnexpected, tolerate } from '../base/errors';
import type { Newcomers } from '../features/network/newcomers';
import type { Typing } from '../features/typing';
import { TEXT, TIMER } from '../protocol/content';
import { membershipsOf } from '../protocol/group';
import { laterHlc } from '../protocol/records';
import { isAddress, isHash, require, type WireIdentity, type WireMember, type WireMessage } from '../protocol/wire';
import { isBeforeJoining, isShown } from '../store/chat-state';
import type { Message } from '../store/documents';
import type { ChatList } from './chat-list';
import type { Chats } from './chats';
import type { Groups } from './groups';
import type { History } from './history';
import type { NetworkState } from './network';
import { ApiError, type NodeInfo, Unreachable } from './node/api';
import { Connection } from './node/connection';
import { readEvents, type ServerEvent } from './node/events';
import type { Failover } from './node/failover';
import { isRetryable, isTemporary, problemOf } from './node/problems';
import type { Outbox } from './outbox';
import type { OwnIdentity } from './own-identity';
import { FRESH_MS, type People } from './people';
import type { Session } from './session';
import { CONNECTING, equalSince, type Status } from './status';

const CHECK_AGAIN_MS = 5_000;
/** How often to ask for the state of the node's network, about which there are no events. */
const CHECK_NODE_MS = 15_000;
const FIRST_LIST_PAUSE_MS = 1_000;
const LONGEST_LIST_PAUSE_MS = 120_000;

export interface Parts {
  readonly session: Session;
  readonly people: People;
  readonly groups: Groups;
  readonly chats: Chats;
  readonly history: History;
  /** Loaded lazily, since most page loads only resume the event stream. */
  readonly list: () => Promise<ChatList>;
  readonly outbox: Outbox;
  readonly network: NetworkState;
  readonly failover: Failover;
  readonly newcomers: Newcomers;
  readonly identity: OwnIdentity;
  readonly typing: Typing;
  ranOutOfRoom(): void;
}

export class Sync {
  private status = CONNECTING;
  private readonly problems = new Map<Problem['code'], Problem>();
  private readonly connection: Connection;
  private readonly env: Environment;
  private subscribed = false;
  private sending = false;
  private sendAgain = false;
  private cancelKeyCheck: Cancel | undefined;
  /** The problems that were reported because the node refused a check of the user's key. */
  private readonly keyRefusals = new Set<Problem['code']>();
  private listing = false;
  private cancelListing: Cancel | undefined;
  private listPauseMs = FIRST_LIST_PAUSE_MS;
  /** The problem that was reported because the list could not be read. */
  private listProblem: Problem['code'][] = [];
  /** The chats whose latest event has failed temporarily. */
  private readonly failing = new Set<ChatId | undefined>();
  private end: AbortSignal | undefined;
  /** The peer id of the node that has answered last. */
  private peer: string | undefined;

  constructor(
    private readonly parts: Parts,
    private readonly tell: (status: Status) => void,
    private readonly arrived: (chat: ChatId, messages: readonly Message[]) => void,
  ) {
    this.env = parts.session.env;
    this.connection = new Connection(
      this.env,
      (signal, heard) => {
        const caughtUp = parts.session.activity.begin();
        return this.listen(signal, heard, caughtUp).finally(caughtUp);
      },
      e => this.lost(e),
    );
  }

  private get node() {
    return this.parts.session.store.tables.node;
  }

  /** Stays connected until `end`. */
  async run(end: AbortSignal): Promise<void> {
    this.end = end;
    const stopChecking = this.env.every(CHECK_NODE_MS, () => {
      // The event stream decides whether the node is reachable.
      if (this.status.state === 'live') this.parts.session.background(this.checkNode());
    });
    const stopWatching = this.parts.failover.start(() => this.switched());
    end.addEventListener('abort', () => {
      stopWatching();
      stopChecking();
      this.cancelKeyCheck?.();
      this.cancelListing?.();
    });
    await this.connection.run(end);
  }

  /** Connects at once if there is no connection. */
  retry(): void {
    this.connection.retry();
  }

  /** Leaves the connection to the node that was in use. */
  private switched(): void {
    this.setProblem(undefined, 'node_removed', 'node_unavailable', 'node_full', 'busy');
    this.change({ state: 'connecting', catchingUp: false });
    this.connection.renew();
    this.connection.retry();
  }

  /** Called when the user has joined by a link. */
  admitted(): void {
    this.setProblem(undefined, 'not_invited');
    this.change({});
    this.connection.retry();
  }

  private lost(e: unknown): boolean {
    this.parts.failover.failed(e);
    if (!(e instanceof Unreachable)) this.setProblem(problemOf(this.env, e));
    this.change({ state: 'offline', catchingUp: false });
    return e instanceof ApiError && e.code === 'not_invited';
  }

  private change(status: Partial<Status>): void {
    this.status = { ...this.status, ...status, problems: [...this.problems.values()] };
    this.tell(this.status);
  }

  /** Adds a problem, after removing the `solved` ones. */
  private setProblem(problem: Problem | undefined, ...solved: Problem['code'][]): void {
    solved.forEach(code => this.problems.delete(code));
    if (problem?.code === 'storage_full') return this.parts.ranOutOfRoom();
    if (problem?.code === 'not_invited') problem = { ...problem, removed: this.wasMember };
    if (problem) this.problems.set(problem.code, problem);
  }

  /** Another node at the same URL may belong to another network. */
  private get wasMember(): boolean {
    return this.parts.network.roster !== undefined && this.node.at('current').peek()?.peer === this.peer;
  }

  private async listen(signal: AbortSignal, heard: () => void, caughtUp: () => void): Promise<void> {
    const { peer_id: peer } = await this.checkNode(true);
    const known = this.node.at('current').peek();
    const cursor = known?.peer === peer ? known.cursor : undefined;
    if (!cursor) await this.beginEra(peer);
    const path = cursor ? `/events?after=${cursor}` : '/events';
    const response = await this.parts.session.api.request('GET', path, '', {
      signal,
      headers: { Accept: 'text/event-stream' },
    });
    this.setProblem(undefined, 'not_invited', 'node_removed', 'refused', 'unexpected');
    for await (const event of readEvents(response.body!, heard)) {
      if (event.type === 'end') return;
      await this.parts.session.activity.track(this.take(event, peer));
      if (event.type === 'ready') caughtUp();
      if (event.id && event.type !== 'signal')
        await this.node.change('current', old => old && { ...old, cursor: event.id });
    }
  }

  /** Starts a new era: everything that was compared with the node must be compared again. */
  private async beginEra(peer: string): Promise<void> {
    this.subscribed = false;
    const { chat } = this.parts.session.store.tables;
    const newest = chat.ids.peek().reduce((hlc, id) => laterHlc(hlc, chat.at(id).peek()!.last?.hlc ?? '0'), '0');
    await this.node.change('current', old => ({
      peer,
      era: hex(this.env.random(8)),
      missedAfter: old?.missedAfter ?? (newest === '0' ? undefined : newest),
    }));
  }

  private async take({ type, data }: ServerEvent, peer: string): Promise<void> {
    if (!data) return;
    if (type === 'ready') return this.parts.session.background(this.ready());
    if (type === 'resync') return this.beginEra(peer);
    let chat: ChatId | undefined;
    try {
      const record = fromJson(data);
      require(type === 'identity' ? isAddress(record?.address) : isHash(record?.chat_id), 'a record');
      if (type === 'signal') return this.parts.typing.take(record);
      chat = record.chat_id;
      if (type === 'message') await this.takeMessage(record);
      if (type === 'member') await this.takeMember(record);
      if (type === 'read') await this.parts.chats.read(record);
      if (type === 'identity') await this.takeIdentity(record);
      this.failing.delete(chat);
    } catch (e) {
      // The cursor stays before the event, so it comes again when there is room.
      if (isStorageFull(e)) throw e;
      reportIfUnexpected(this.env, e);
      // Invalid events of a hostile node must not end the stream.
      if (!isTemporary(e)) return;
      // A temporary failure ends it, so that the next stream repeats the event.
      if (!this.failing.has(chat)) {
        this.failing.add(chat);
        throw e;
      }
      // A chat that keeps failing must not hold up the others. The event is skipped, and the list brings it later.
      await this.beginEra(peer);
      this.readListLater();
    }
  }

  private async takeMessage(wire: WireMessage): Promise<void> {
    const { session, people, chats, history } = this.parts;
    const { chat_id: id, kind, author, peer } = wire;
    if (author !== session.self && !wire.to) await people.ask(author, FRESH_MS).catch(tolerate(this.env));
    const chat = kind === 'dm' ? await chats.dialog(author === session.self ? peer! : author) : await chats.group(id);
    if (chat?.id !== id) return;
    if (wire.to) return history.takeGrant(chat, wire);
    if (chat.peer === author && !chat.accepted)
      await this.parts.network.findColleagues([author]).catch(tolerate(this.env));
    const taken = await history.take(id, [wire]);
    if (wire.msg_type !== TEXT && taken.length === 0) await history.fetchPreviewed(id);
    const added = taken.length > 0 ? taken : await history.notInPreview(id, wire.msg_id);
    await chats.received(id, added, true);
    const news = added.filter(
      message =>
        message.author !== session.self &&
        isShown(message) &&
        message.type !== TIMER &&
        !isBeforeJoining(chat, message),
    );
    if (news.length > 0) this.arrived(id, news);
  }

  private async takeMember({ chat_id: id, standing, ...op }: WireMember): Promise<void> {
    const { groups, chats, people, session, network, newcomers } = this.parts;
    session.api.siblings.saw(op.op_id);
    // Anybody can sign an op of a group with the kind of the roster, so that alone decides nothing for a known group.
    if (id === network.roster?.id || (op.kind === 'network' && !session.store.tables.chat.at(id).peek())) {
      await network.refresh();
      return;
    }
    const { ops } = await groups.add(id, [op]);
    if (!groups.resolve(ops)?.counting.has(op.op_id) && standing !== null) await groups.fetch(id);
    const chat = await chats.group(id);
    if (standing !== null && op.author === session.self && ops.some(({ op_id }) => op_id === op.op_id))
      await chats.accept(id, op.hlc);
    const state = groups.resolve((await session.store.tables.group.read(id))?.ops ?? ops);
    const isJoin = state && membershipsOf(state, op.target).some(({ add, byLink }) => byLink && add === op.op_id);
    if (isJoin && op.target !== session.self && chat?.kind === 'group') newcomers.expect(op.target);
    // The list says who has added the user.
    if (op.target === session.self && chat?.addedBy) session.background(people.askAll([chat.addedBy]));
    if (op.target === session.self && chat?.addedBy && !chat.accepted)
      await network.findColleagues([chat.addedBy]).catch(tolerate(this.env));
    // A new member may be able to read the earlier messages.
    if (
      standing !== null &&
      op.target === session.self &&
      op.op === 'add' &&
      (chat?.history || chat?.kind === 'channel')
    )
      await (await this.parts.list()).fetchLast(chat);
    if (standing === null && op.target === session.self)
      await session.store.tables.chat.change(id, old => old && { ...old, role: undefined });
  }

  private async takeIdentity(identity: WireIdentity): Promise<void> {
    await this.parts.people.learn(identity);
    if (identity.address === this.parts.session.self) await this.checkKeys();
  }

  /** Called when the stream has delivered all missed events. */
  private async ready(): Promise<void> {
    // Publishes the user's key before anything is sent, so that recipients can encrypt their replies.
    await this.attempt(() => this.checkKeys());
    this.change({ state: 'live' });
    this.parts.session.background(this.renewPush());
    await this.readList();
    await this.attempt(() => this.parts.chats.sendReadReceipts());
    this.change({});
  }

  /** Renews the push subscription once in an era. After a failure the next connection tries again. */
  private async renewPush(): Promise<void> {
    const { session } = this.parts;
    if (this.subscribed) return;
    this.subscribed = true;
    if (!session.store.tables.account.at('me').peek()?.push) return;
    if (!(await (await import('../features/push/subscription')).renew(session))) this.subscribed = false;
  }

  /** Runs work that can be retried on the next connection; returns whether it succeeded. */
  private async attempt(work: () => Promise<void>): Promise<boolean> {
    try {
      await work();
      return true;
    } catch (e) {
      if (!(e instanceof Unreachable)) this.setProblem(problemOf(this.env, e));
      return false;
    }
  }

  /** Reads the list of conversations, once in an era. Retries with backoff until all of it is here. */
  private async readList(): Promise<void> {
    const { era, listed } = this.node.at('current').peek()!;
    if (listed || this.listing) return;
    this.listing = true;
    try {
      await (await this.parts.list()).read();
      const { chat } = this.parts.session.store.tables;
      const senders = chat.ids
        .peek()
        .map(id => chat.at(id).peek()!)
        .flatMap(({ accepted, peer, addedBy }) => (accepted ? [] : (peer ?? addedBy ?? [])));
      await this.parts.network.findColleagues(senders);
      await this.node.change('current', old =>
        old?.era === era ? { ...old, listed: true, missedAfter: undefined } : old,
      );
      this.setProblem(undefined, ...this.listProblem.splice(0));
      this.listPauseMs = FIRST_LIST_PAUSE_MS;
    } catch (e) {
      const problem = e instanceof Unreachable ? undefined : problemOf(this.env, e);
      this.setProblem(problem, ...this.listProblem);
      this.listProblem = problem ? [problem.code] : [];
      this.listPauseMs = Math.min(
        LONGEST_LIST_PAUSE_MS,
        Math.max(2 * this.listPauseMs, e instanceof ApiError ? e.retryAfterMs : 0),
      );
    }
    this.listing = false;
    this.change({});
    // A new era may also have begun meanwhile.
    if (!this.node.at('current').peek()?.listed) this.readListLater();
  }

  private readListLater(): void {
    if (this.end?.aborted) return;
    this.cancelListing ??= this.env.after(withJitter(this.listPauseMs, this.env.random), () => {
      this.cancelListing = undefined;
      // Otherwise the next connection reads it.
      if (this.status.state === 'live') this.parts.session.background(this.readList());
    });
  }

  async checkKeys(): Promise<void> {
    this.cancelKeyCheck?.();
    try {
      this.setProblem(await this.parts.identity.check(), 'keys_replaced', 'keys_unknown', ...this.keyRefusals);
      this.keyRefusals.clear();
      if (this.parts.identity.isPostponed) this.checkKeysIn(CHECK_AGAIN_MS);
    } catch (e) {
      // Tries again after any failure: while the key is not published, nobody can write to the user.
      this.checkKeysIn(e instanceof ApiError && isRetryable(e) ? e.retryAfterMs : CHECK_AGAIN_MS);
      if (!(e instanceof ApiError)) throw e;
      const problem = problemOf(this.env, e);
      this.setProblem(problem);
      this.keyRefusals.add(problem.code);
    }
    this.change({});
  }

  private checkKeysIn(ms: number): void {
    this.cancelKeyCheck?.();
    if (this.end?.aborted) return;
    this.cancelKeyCheck = this.env.after(ms, () => this.parts.session.background(this.attempt(() => this.checkKeys())));
  }

  private async checkNode(connecting = false) {
    const { api } = this.parts.session;
    const unsigned = await api.node(true);
    await this.parts.failover.answered(unsigned);
    this.peer = unsigned.peer_id;
    // A private node tells only its members about its peers.
    const info =
      unsigned.access === 'private' ? await api.get<NodeInfo>('/node').catch(tolerate(this.env, unsigned)) : unsigned;
    const messageDays = Number.isInteger(info.message_days) ? info.message_days : undefined;
    const largestFile = Number.isInteger(info.largest_file) ? info.largest_file : undefined;
    this.change({
      version: /^\d+\.\d+\.\d+/.exec(info.version)?.[0],
      catchingUp: Boolean(info.network.catching_up),
      messageDays,
      fileDays: Number.isInteger(info.file_days) ? info.file_days : undefined,
      largestFile,
      equal: equalSince(info, this.env.now()),
    });
    await this.parts.network.update(info, connecting);
    // The signed answer may name a sibling.
    return unsigned;
  }

  /** Sends the outbox until it is empty or the node is unreachable. */
  async send(): Promise<void> {
    this.sendAgain = true;
    if (this.sending) return;
    this.sending = true;
    try {
      while (this.sendAgain && !this.end?.aborted) {
        this.sendAgain = false;
        const outcome = await this.parts.session.activity.track(this.parts.outbox.send());
        this.setProblem(undefined, 'busy', 'node_unavailable', 'node_full', 'clock');
        if (outcome === 'unreachable') this.connection.renew();
        if (typeof outcome === 'object') {
          this.setProblem(outcome.problem);
          this.change({});
          await sleep(this.env, outcome.retryMs, this.end);
          this.sendAgain = true;
        }
      }
    } finally {
      this.sending = false;
    }
    this.change({});
  }
}
