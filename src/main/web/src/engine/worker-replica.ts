/**
 * Sends the outbox from the service worker, and stores what a push announces. For both, the worker takes the leader lock
 * and runs the same `Replica` as a tab, until a tab wants the lock.
 */
import type { ChatId } from '../model';
import { aborted, childController } from './base/abort';
import { allIdle } from './base/activity';
import { type Environment, sleep, within } from './base/environment';
import { isAbort, reportIfUnexpected, tolerate } from './base/errors';
import { DeviceMap } from './features/devices/device-map';
import { Eraser } from './features/eraser';
import { apiFor, Replica } from './replica';
import { isPending } from './store/chat-state';
import { Database } from './store/database';
import type { Outgoing } from './store/documents';
import { Store, type WriteNotice } from './store/store';
import { Tabs } from './store/tabs';
import { isUnreadUnknown, syncedFrom } from './sync/history-state';
import type { Api } from './sync/node/api';
import { Siblings } from './sync/node/siblings';
import type { WireNotification } from './views/push/push-reader';

/** How often the outbox and the lock are checked while a tab leads. */
const POLL_MS = 1_000;
/** How long the work that follows the last message or event may take, such as withdrawing the files of a deleted one. */
const LINGER_MS = 5_000;
const PING_TIMEOUT_MS = 1_000;
/** How many texts of a notified chat are fetched if its events were skipped. */
const FIRST_PAGE = 20;
/** How many further pages are fetched to reach its first unread text. */
const MAX_UNREAD_PAGES = 10;

interface Outcome {
  /** The chats with messages that a later attempt may send. */
  readonly pending: readonly ChatId[];
  /** The chats in which a message or a change has failed for good during this attempt. */
  readonly failed: readonly ChatId[];
}

const NOTHING: Outcome = { pending: [], failed: [] };

const chatsOf = (entries: readonly Outgoing[]): ChatId[] => [...new Set(entries.map(({ chat }) => chat))];

/** A chat for which a notification is shown. */
export type Notified = Pick<WireNotification, 'chat_id' | 'peer'>;

interface WorkerContext {
  readonly env: Environment;
  /** The name of the database. */
  readonly name: string;
  /** The node's base URL. */
  readonly base: URL;
}

/** Resolves when the outbox is sent, or on `deadline`. While a tab leads it waits, since that may close at any time. */
export async function sendInBackground(context: WorkerContext, deadline: AbortSignal): Promise<Outcome> {
  return (await withLeader(context, deadline, (leader, db) => new Sender(context.env, leader, db).run())) ?? NOTHING;
}

/** Stores the missed events, so that the notified chats can be read without a network. A running tab does that itself. */
export async function receiveInBackground(
  context: WorkerContext,
  deadline: AbortSignal,
  chats: readonly Notified[],
): Promise<void> {
  await withLeader(context, deadline, leader => leader.leadUnlessAnswered(replica => replica.receive(chats)));
}

/**
 * Does nothing without a database, or if it has a passphrase. Fails if the database has a newer version, or if a tab
 * deletes or upgrades it meanwhile.
 */
async function withLeader<T>(
  context: WorkerContext,
  deadline: AbortSignal,
  work: (leader: Leader, db: Database) => Promise<T>,
): Promise<T | undefined> {
  const end = childController(deadline);
  const db = await Database.openExisting(context.env, context.name, () => end.abort());
  if (!db) return undefined;
  const tabs = new Tabs<WriteNotice>(context.name);
  try {
    return (await db.lock()) ? undefined : await work(new Leader(context, tabs, end), db);
  } finally {
    end.abort();
    db.close();
    tabs.close();
  }
}

type Job = (replica: WorkerReplica) => Promise<void>;

/** Runs jobs under the leader lock. */
class Leader {
  private term: AbortController | undefined;

  constructor(
    private readonly context: WorkerContext,
    private readonly tabs: Tabs<WriteNotice>,
    private readonly end: AbortController,
  ) {
    tabs.subscribe(({ ask, ping, vault }) => {
      // Whoever wants the lock sends `ask` just before requesting it.
      if (ask) this.term?.abort();
      if (ping && this.term?.signal.aborted === false) tabs.broadcast({ pong: true });
      if (vault) end.abort();
    });
  }

  get ended(): AbortSignal {
    return this.end.signal;
  }

  /** Returns whether the lock was free. */
  leadIfVacant(job: Job): Promise<boolean> {
    return this.tabs.leadIfVacant(() => this.lead(job));
  }

  /**
   * Leads unless a running tab does. The worker's own `Sender` yields the lock as it does for a tab, since it may end
   * before it has caught up. A tab that does not answer loses the lock: Safari lets a suspended tab keep it.
   */
  async leadUnlessAnswered(job: Job): Promise<void> {
    if (await this.leadIfVacant(job)) return;
    const answered = new Promise<true>(resolve =>
      this.tabs.subscribe(({ pong, ask }) => (pong ?? ask) && resolve(true)),
    );
    // The tab's stream may have died without an error.
    this.tabs.broadcast({ ask: true, ping: true, resumed: { wasInterrupted: true } });
    const [candidacy, lock] = [new AbortController(), new AbortController()];
    lock.signal.addEventListener('abort', () => this.term?.abort());
    try {
      // Waiting in the lock's queue also keeps the `Sender` from taking it back.
      const granted = this.tabs.lead(candidacy);
      const isAnswered = await within(this.context.env, PING_TIMEOUT_MS, Promise.race([answered, granted]));
      if (isAnswered || this.ended.aborted) return;
      // The holder is a suspended tab, or the candidacy itself.
      await this.tabs.lead(lock, true);
    } finally {
      candidacy.abort();
    }
    await this.lead(job).finally(() => lock.abort());
  }

  /** Leads with a database connection of its own. Closing that keeps unfinished work from writing without the lock. */
  private async lead(job: Job): Promise<void> {
    const { env, name } = this.context;
    const term = (this.term = childController(this.end.signal));
    const db = await Database.openExisting(env, name, () => this.end.abort());
    if (!db) return;
    const store = new Store(env, db, new Tabs(name));
    try {
      await store.load();
      await this.run(job, store, term.signal);
    } finally {
      term.abort();
      db.close();
      // Running transactions still commit, and the next leader must get their broadcasts.
      await allIdle(() => [db.activity]);
      store.tabs.close();
    }
  }

  private async run(job: Job, store: Store, end: AbortSignal): Promise<void> {
    const { env, base } = this.context;
    const { account, node, nodes } = store.tables;
    const me = account.get('me');
    // After a lock-out, a tab must first move the chats and the outbox to the new key.
    if (!me || me.carryOver) return this.end.abort();
    if (end.aborted) return;
    const siblings = new Siblings(env, () => nodes.at('current').peek()?.home ?? node.at('current').peek()?.peer);
    await Promise.race([job(new WorkerReplica(store, apiFor(me, store, base, siblings, end), end)), aborted(end)]);
  }
}

class Sender {
  /** The entries that were pending at any poll, each with its chat's notice of a rejected change at that time. */
  private readonly seen = new Map<string, { readonly outgoing: Outgoing; readonly refused: string }>();

  constructor(
    private readonly env: Environment,
    private readonly leader: Leader,
    private readonly db: Database,
  ) {}

  async run(): Promise<Outcome> {
    const { ended } = this.leader;
    while (!ended.aborted && (await this.pending()).length > 0) {
      // The lock is stolen if the term takes too long to end.
      await this.leader.leadIfVacant(replica => replica.send()).catch(e => isAbort(e) || Promise.reject(e));
      await sleep(this.env, POLL_MS, ended);
    }
    return { pending: chatsOf(await this.pending()), failed: chatsOf(await this.failed()) };
  }

  private async pending(): Promise<Outgoing[]> {
    const pending: Outgoing[] = [];
    for (const { id, value: outgoing } of await this.db.all('outgoing')) {
      const chat = (await this.db.get('chat', outgoing.chat))?.value;
      if (!isPending(chat, outgoing)) continue;
      pending.push(outgoing);
      if (!this.seen.has(id)) this.seen.set(id, { outgoing, refused: JSON.stringify(chat?.refused) });
    }
    return pending;
  }

  private async failed(): Promise<Outgoing[]> {
    const failed: Outgoing[] = [];
    for (const [id, before] of this.seen) {
      const { problem } = (await this.db.get('outgoing', id))?.value ?? {};
      const { refused } = (await this.db.get('chat', before.outgoing.chat))?.value ?? {};
      if (problem || (refused && JSON.stringify(refused) !== before.refused)) failed.push(before.outgoing);
    }
    return failed;
  }
}

/** A replica without views. It announces no incoming message, since the node sends a push for each unread chat. */
class WorkerReplica extends Replica {
  private loadedMap: Promise<DeviceMap> | undefined;

  constructor(
    store: Store,
    api: Api,
    private readonly end: AbortSignal,
  ) {
    super(store, api, end);
  }

  override map(): Promise<DeviceMap> {
    return (this.loadedMap ??= this.session.store.tables.entry.load().then(() => new DeviceMap(this.session)));
  }

  protected override failed(e: unknown): void {
    reportIfUnexpected(this.session.env, e);
  }

  /** Resolves when no message is pending. */
  async send(): Promise<void> {
    const drained = new Promise<void>(resolve => {
      const stop = this.pending.subscribe(all => all.length === 0 && resolve());
      this.end.addEventListener('abort', stop);
    });
    await Promise.race([this.replicate(this.end), drained]);
    await this.finish();
  }

  /** Stores the missed events. If they were too many, it fetches the notified chats instead. */
  async receive(notified: readonly Notified[]): Promise<void> {
    const { session, history } = this;
    const { db } = session.store;
    // Nothing else erases disappearing texts while the user only reads notifications.
    const eraser = new Eraser(session, this.groups, this.roster, this.messages, history, this.end);
    session.background(eraser.start());
    await this.sync.catchUp(this.end);
    await this.finish();
    // The notified texts come first, since the worker may be stopped at any time.
    for (const chat of notified) await this.fetchNewest(chat).catch(tolerate(session.env));
    for (const { chat_id: id } of notified) await this.fetchUnread(id).catch(tolerate(session.env));
    await this.finish();
    await db.renewKeys();
  }

  private async fetchNewest({ chat_id: id, peer }: Notified): Promise<void> {
    const { session, chats, history } = this;
    const chat = session.store.tables.chat.at(id).peek() ?? (await (peer ? chats.dialog(peer) : chats.group(id)));
    if (chat && syncedFrom(session, chat) === undefined) await history.fetchEarlier(chat.id, FIRST_PAGE);
  }

  private async fetchUnread(id: ChatId): Promise<void> {
    for (let pages = 0; pages < MAX_UNREAD_PAGES; pages++) {
      const chat = this.session.store.tables.chat.at(id).peek();
      if (!chat || !isUnreadUnknown(this.session, chat)) return;
      await this.history.fetchEarlier(id);
    }
  }

  private async finish(): Promise<void> {
    const { env, activity, store } = this.session;
    await within(
      env,
      LINGER_MS,
      allIdle(() => [activity, store.db.activity]),
    );
  }
}
