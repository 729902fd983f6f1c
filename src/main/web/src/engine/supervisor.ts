/**
 * Owns the life cycle of a signed-in tab, and recovers from what phones do to it.
 *
 * - Resumed, or online again: iOS ends connections without an error, so the event stream and stalled requests start anew.
 * - Frozen: the tab resigns as the leader, since it would keep the others from sending.
 * - Leader unresponsive: Safari suspends a tab without an event, and lets it keep its locks. A visible tab takes over.
 * - Lock gained: the service worker may have stored messages meanwhile. If its broadcasts are lost, the tab reloads.
 * - Database lost: `DatabaseConnection` reopens it. If that fails, the tab resigns and reloads, and keeps its drafts.
 */
import { aborted, childController } from './base/abort';
import { allIdle } from './base/activity';
import { sleep } from './base/environment';
import { isAbort } from './base/errors';
import { MINUTE } from './base/time';
import { FreezeState, isVisible, onFreeze, onResume } from './browser/lifecycle';
import type { Session } from './sync/session';

const PING_MS = 1_000;
/** Counting pings instead of measuring time means that a pause of this tab is not blamed on the leader. */
const MAX_MISSED_PINGS = 3;
/** The time in which a failed send returns its text to the composer. */
const RELOAD_DELAY_MS = 250;
/** The time in which queued broadcasts arrive after a tab has woken up. */
const BROADCAST_DELAY_MS = 1_000;
const RELOADED_AT = 'parley-reloaded-at';

/** What a tab does as the leader. */
interface Leader {
  /** Syncs with the node and runs the background jobs until `end`. */
  lead(end: AbortSignal): Promise<void>;
  /** Connects at once. With `wasInterrupted`, a connection that looks open is replaced too. */
  resume(wasInterrupted: boolean): void;
}

export class Supervisor {
  leads = false;
  /** Ends this tab's wait for the leader lock, or its term as the leader. */
  private candidacy: AbortController | undefined;
  private missedPings = 0;

  constructor(
    private readonly session: Session,
    private readonly leader: Leader,
    private readonly end: AbortSignal,
  ) {}

  async run(): Promise<void> {
    const { env, store, loop } = this.session;
    const { tabs, db } = store;
    tabs.subscribe(({ ping, pong, resumed }) => {
      if (ping && this.leads) tabs.broadcast({ pong: true });
      if (pong) this.missedPings = 0;
      if (resumed && this.leads) this.leader.resume(resumed.wasInterrupted);
    });
    onResume(env, this.end, wasInterrupted => this.resumed(wasInterrupted));
    const stopWatching = db.state.subscribe(state => {
      if (state !== 'open') this.candidacy?.abort();
      if (state === 'lost') loop(this.reload());
    });
    this.end.addEventListener('abort', stopWatching);
    const freeze = new FreezeState(this.end);
    while (!this.end.aborted && db.state.peek() === 'open') {
      const candidacy = (this.candidacy = childController(this.end));
      onFreeze(candidacy.signal, () => candidacy.abort());
      await this.campaign(candidacy).catch(e => (candidacy.signal.aborted && isAbort(e)) || Promise.reject(e));
      while (freeze.resumed) await freeze.resumed;
    }
  }

  /** Waits until this tab is the leader, and leads until the candidacy is aborted. */
  private async campaign(candidacy: AbortController): Promise<void> {
    const { env, store } = this.session;
    const { signal } = candidacy;
    const steals = this.missedPings >= MAX_MISSED_PINGS;
    this.missedPings = 0;
    store.tabs.broadcast({ ask: true });
    const stopPinging = env.every(PING_MS, () => this.ping(candidacy));
    await store.tabs.lead(candidacy, steals).finally(stopPinging);
    if (signal.aborted) return;
    this.leads = true;
    signal.addEventListener('abort', () => (this.leads = false));
    if (await this.hasMissedBroadcasts()) return this.reloadNow();
    if (!signal.aborted) await this.leader.lead(signal);
  }

  /** The stored event cursor shows whether another leader has received something that this tab has not heard of. */
  private async hasMissedBroadcasts(): Promise<boolean> {
    const { env, store } = this.session;
    const differs = async (): Promise<boolean> =>
      (await store.db.get('node', 'current'))?.value.cursor !== store.tables.node.at('current').peek()?.cursor;
    if (!(await differs())) return false;
    await sleep(env, BROADCAST_DELAY_MS);
    return differs();
  }

  /** Keeps the lock until the page is gone, since no write may be based on what this tab has in memory. */
  private async reloadNow(): Promise<void> {
    location.reload();
    await aborted(this.end);
  }

  private ping(candidacy: AbortController): void {
    if (!isVisible()) this.missedPings = 0;
    else if (this.missedPings >= MAX_MISSED_PINGS) candidacy.abort();
    else {
      this.missedPings++;
      this.session.store.tabs.broadcast({ ping: true });
    }
  }

  private resumed(wasInterrupted: boolean): void {
    const { api, store } = this.session;
    if (wasInterrupted) api.abortStalled();
    if (this.leads) this.leader.resume(wasInterrupted);
    else store.tabs.broadcast({ resumed: { wasInterrupted } });
  }

  /** Reloads the page, at most once a minute. Until then the user sees the problem, with a button. */
  private async reload(): Promise<void> {
    const { env, store } = this.session;
    await allIdle(() => [store.db.activity]);
    const sinceLast = Math.abs(env.now() - Number(sessionStorage.getItem(RELOADED_AT)));
    await sleep(env, Math.max(RELOAD_DELAY_MS, MINUTE - sinceLast));
    if (this.end.aborted) return;
    sessionStorage.setItem(RELOADED_AT, String(env.now()));
    location.reload();
  }
}
