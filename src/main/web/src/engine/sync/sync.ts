/**
 * The start of the receive path: reads the current node's server-sent events into `Inbox`, and resumes at the stored
 * cursor after a reconnect. If events were missed, it starts a new epoch, which makes all chats resync. Runs only in
 * the leader.
 */
import { aborted, childController } from '../base/abort';
import type { NetworkState } from './network';
import { hex } from '../base/bytes';
import type { Cancel } from '../base/environment';
import { reportIfUnexpected, tolerate } from '../base/errors';
import { MINUTE } from '../base/time';
import { isAddress, isHash, type WireSignal } from '../protocol/wire';
import { forgetInvalid } from '../store/inventory';
import { VERSION } from '../store/schema';
import { type EventHandler, PEOPLE } from './event-handler';
import type { Reupload } from './reupload';
import type { IdentityWatch } from './identity-watch';
import { Inbox } from './inbox';
import { Connection, MAX_REFUSED_BACKOFF_MS } from './node/connection';
import { recordIn } from './node/events';
import type { Failover } from './node/failover';
import { type Mode, PollingFallback } from './node/polling-fallback';
import { isTemporary, problemOf } from './node/problems';
import type { Session } from './session';
import { type StatusBoard, statusOf, type WireStatus } from './status';

/** The time after which the siblings behind a load balancer are assumed to have converged. */
const SIBLINGS_AGREE_MS = MINUTE;

/** Long enough for other requests to end, and too short for a warning about the connection. */
const PAUSE_MS = 2_000;

/** The linear backoff while the user awaits approval: initial delay, increment and maximum. */
const [FIRST_WAITING_PAUSE_MS, WAITING_STEP_MS, LAST_WAITING_PAUSE_MS] = [2_000, 250, 30_000];

/** Whether the stream has left events out: `skipped` if they were too many, `lost` if the node may lack records too. */
type Gap = 'skipped' | 'lost' | undefined;

interface Opened {
  readonly stream: PollingFallback;
  readonly peer: string;
  readonly isResumed: boolean;
  /** The check of the user's identity, if it has begun. */
  readonly checking: Promise<void> | undefined;
}

export interface Parts {
  readonly session: Session;
  readonly board: StatusBoard;
  readonly events: EventHandler;
  readonly network: NetworkState;
  readonly failover: Failover;
  readonly identity: IdentityWatch;
  readonly reupload: Reupload;
  /** Handles a typing indicator. */
  readonly signalled: (signal: WireSignal) => void;
}

export class Sync {
  private readonly connection: Connection;
  private inbox: Inbox | undefined;
  private cancelResync: Cancel | undefined;
  /** Set if the stream is to end after its replay. */
  private untilReady: AbortController | undefined;
  /** The peer id of the node that has answered last. */
  private peer: string | undefined;
  private approvalBackoffMs = FIRST_WAITING_PAUSE_MS;
  /** Undefined until this tab has found out; the stored value applies until then. */
  private isPolling: boolean | undefined;
  private readonly mode: Mode = {
    isPolling: () => this.isPolling ?? this.node.at('current').peek()?.isPolling ?? false,
    setPolling: isPolling => {
      if (isPolling === this.mode.isPolling()) return;
      this.isPolling = isPolling;
      this.parts.session.background(this.node.change('current', old => old && { ...old, isPolling }));
    },
  };

  constructor(private readonly parts: Parts) {
    this.connection = new Connection(
      parts.session.env,
      (signal, heard) => {
        const caughtUp = parts.session.activity.begin();
        return this.listen(signal, heard, caughtUp).finally(() => {
          parts.board.isListening.value = false;
          caughtUp();
        });
      },
      e => this.lost(e),
    );
  }

  private get node() {
    return this.parts.session.store.tables.node;
  }

  /** Stays connected until `end`. */
  run(end: AbortSignal): Promise<void> {
    return this.connect(end, end);
  }

  /**
   * Reads the missed events and ends the stream, without going live: nothing is sent or re-uploaded. The events are
   * stored in the background, until `end`.
   */
  catchUp(end: AbortSignal): Promise<void> {
    this.untilReady = childController(end);
    return this.connect(this.untilReady.signal, end);
  }

  private async connect(streamEnd: AbortSignal, end: AbortSignal): Promise<void> {
    const stopWatching = this.parts.failover.start(() => this.switched());
    const stopReporting = this.parts.session.env.isLoginRequired.subscribe(isRequired =>
      this.parts.board.report('login', isRequired ? { code: 'login_required' } : undefined),
    );
    end.addEventListener('abort', () => {
      stopWatching();
      stopReporting();
      this.cancelResync?.();
      this.inbox?.close();
    });
    await this.connection.run(streamEnd);
  }

  /** Connects at once. After an interruption a stream may be dead without any error, so it is replaced. */
  resume(wasInterrupted: boolean): void {
    const { board } = this.parts;
    this.approvalBackoffMs = FIRST_WAITING_PAUSE_MS;
    if (!wasInterrupted) return this.connection.retry();
    if (board.isLive.peek()) board.change({ state: 'connecting' });
    this.connection.restart();
  }

  /** Closes the stream, and opens it again after a moment. */
  pause(): void {
    this.parts.board.change({ state: 'connecting' });
    this.connection.restart(PAUSE_MS);
  }

  /** Closes a connection that a failed request has shown to be dead, and reconnects. */
  renew(): void {
    this.connection.renew();
  }

  /** Called when the user has joined by a link. */
  admitted(): void {
    this.parts.board.report('stream', undefined);
    this.connection.retry();
  }

  /** Drops the connection to the previous node after a failover. */
  private switched(): void {
    const { board, session } = this.parts;
    session.api.siblings.forgetAnswers();
    for (const part of ['stream', 'list', 'outbox'] as const) board.report(part, undefined);
    board.change({ state: 'connecting', catchingUp: false });
    this.connection.restart();
  }

  /** Handles a lost connection. Returns the maximum backoff if the node has denied the user access. */
  private lost(e: unknown): number | undefined {
    const { board, failover, identity, network, session } = this.parts;
    failover.failed(e);
    let problem = problemOf(session.env, e);
    // Another node at the same URL may belong to another network.
    const wasMember = network.roster !== undefined && this.node.at('current').peek()?.peer === this.peer;
    if (problem.code === 'not_invited' && !problem.removed && !problem.waiting && wasMember)
      problem = { ...problem, lost: true };
    if (problem.code !== 'offline') board.report('stream', problem);
    board.change({ state: 'offline', catchingUp: false });
    if (problem.code !== 'not_invited' || problem.lost) return undefined;
    if (problem.waiting) identity.introduce();
    if (!problem.waiting || globalThis.document?.hidden) return MAX_REFUSED_BACKOFF_MS;
    return Math.min(LAST_WAITING_PAUSE_MS, (this.approvalBackoffMs += WAITING_STEP_MS));
  }

  /**
   * Opens the event stream, and fetches the node info in parallel. The stream is not read until the node is identified.
   */
  private async open(signal: AbortSignal): Promise<Opened> {
    const { session, failover, identity, network } = this.parts;
    const { api, env } = session;
    const known = this.node.at('current').peek();
    const isKnown = known?.cursor !== undefined && known.peer === api.knownPeer;
    const asking = api.node(true);
    const stream = new PollingFallback(api, this.mode, isKnown ? known.cursor : undefined, signal);
    await Promise.race([asking, aborted(signal)]);
    signal.throwIfAborted();
    const info = await asking;
    await failover.answered(info);
    await network.noteAccess(info);
    // A newcomer can send nothing until the key is published, so that does not wait for the stream.
    const checking = this.peer ? undefined : identity.checkedIfNew();
    this.peer = info.peer_id;
    // A new device must know the roster before it reads the list.
    if (!network.roster) await network.refreshIfPrivate().catch(tolerate(env));
    await stream.opened();
    return { stream, peer: info.peer_id, isResumed: isKnown && known.peer === info.peer_id, checking };
  }

  private async listen(signal: AbortSignal, heard: () => void, caughtUp: () => void): Promise<void> {
    const { session, board } = this.parts;
    const { stream, peer, isResumed, ...opened } = await this.open(signal);
    let { checking } = opened;
    board.report('stream', undefined);
    let inbox = this.newInbox();
    let gap: Gap = isResumed ? undefined : 'lost';
    for await (const { id, type, data } of stream.events(heard)) {
      // Events that were read ahead may follow an abort.
      signal.throwIfAborted();
      const record = recordIn(data);
      if (type === 'end') return;
      if (type === 'resync') {
        inbox = this.newInbox();
        gap = gap !== 'lost' && record?.reason === 'too_much' ? 'skipped' : 'lost';
      } else if (type === 'node') await this.handleStatus(record ?? {});
      else if (type === 'signal') this.handleSignal(record);
      else if (type === 'ready') {
        await session.activity.track(this.begin(peer, String(record?.node), id, gap));
        gap = undefined;
        inbox.pass(id);
        if (this.untilReady) return this.untilReady.abort();
        board.isListening.value = true;
        session.background(this.goLive(inbox, signal, checking));
        checking = undefined;
        caughtUp();
      } else {
        const queue =
          type === 'identity' ? isAddress(record?.address) && PEOPLE : isHash(record?.chat_id) && record.chat_id;
        // After a gap, no cursor is stored before the new epoch is, or a restart would overlook the gap.
        const reached = gap ? '' : id;
        if (queue) await inbox.add(queue, { type, record }, reached, data.length);
        else if (reached) inbox.pass(reached);
      }
    }
  }

  private newInbox(): Inbox {
    this.inbox?.close();
    const inbox = new Inbox(this.parts.session, this.parts.events.take, () => inbox === this.inbox && this.renew());
    return (this.inbox = inbox);
  }

  private async handleStatus(wire: WireStatus): Promise<void> {
    const { board, session } = this.parts;
    const status = statusOf(wire);
    const { messageDays } = status;
    const hasChanged = board.isLive.peek() && messageDays !== board.status.peek().messageDays;
    board.change(status);
    if (!hasChanged) return;
    await this.node.change('current', old => old && { ...old, messageDays });
    session.background(session.api.node(true));
  }

  private handleSignal(signal: WireSignal | undefined): void {
    try {
      if (isHash(signal?.chat_id)) this.parts.signalled(signal);
    } catch (e) {
      reportIfUnexpected(this.parts.session.env, e);
    }
  }

  /**
   * Called when the stream has finished its replay. If events were missed, the new epoch starts only now: the stream
   * delivers all later records, so a resync that starts afterwards leaves no gap.
   */
  private async begin(peer: string, servedBy: string, cursor: string, gap: Gap): Promise<void> {
    const { api, env, store } = this.parts.session;
    const { messageDays } = this.parts.board.status.peek();
    const known = this.node.at('current').peek();
    const isPolling = this.mode.isPolling();
    api.siblings.answered(servedBy);
    if (known && known.servedBy !== servedBy) await forgetInvalid(store.db);
    await this.node.change('current', old => {
      const epoch = gap || !old ? hex(env.random(8)) : old.epoch;
      const processedWith = old ? old.processedWith : VERSION;
      if (!old || gap === 'lost') return { peer, servedBy, cursor, epoch, messageDays, processedWith, isPolling };
      const next = gap ? { ...old, cursor, epoch, listed: false } : old;
      // A sibling continues the stream, but may lack what only the other node had.
      if (old.servedBy !== servedBy) return { ...next, servedBy, messageDays, checkedUpTo: undefined };
      return old.messageDays === messageDays ? next : { ...next, messageDays };
    });
    if (gap) this.resyncIfLoadBalanced();
  }

  /** Schedules another resync behind a load balancer, where the comparing node may lag behind the streaming one. */
  private resyncIfLoadBalanced(): void {
    const { api, env, background } = this.parts.session;
    this.cancelResync?.();
    this.cancelResync = env.after(SIBLINGS_AGREE_MS, () => {
      if (api.siblings.isBalanced)
        background(this.node.change('current', old => old && { ...old, epoch: hex(env.random(8)), listed: false }));
    });
  }

  /**
   * Enables sending, after re-uploading lost ops and checking the identity: messages may need those ops, and replies
   * need the user's key.
   */
  private async goLive(inbox: Inbox, signal: AbortSignal, checking: Opened['checking']): Promise<void> {
    const { board, reupload, identity, network, session } = this.parts;
    const refreshed = network.refreshIfPrivate().then(
      () => board.report('start', undefined),
      e => (isTemporary(e) ? this.renew() : board.report('start', problemOf(session.env, e))),
    );
    await Promise.all([reupload.opsReuploaded(), refreshed, checking ?? identity.checked()]);
    if (inbox === this.inbox && !signal.aborted) board.change({ state: 'live' });
  }
}
