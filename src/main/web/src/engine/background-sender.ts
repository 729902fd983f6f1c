/**
 * Sends the outbox from the service worker. While a tab leads, the worker only waits, since that tab may close at any
 * time. Otherwise it takes the leader lock and runs the same `Replica` as a tab, until a tab wants the lock.
 */
import type { ChatId } from '../model';
import { aborted, childController } from './base/abort';
import { allIdle } from './base/activity';
import { type Environment, sleep, within } from './base/environment';
import { reportIfUnexpected } from './base/errors';
import { DeviceMap } from './features/devices/device-map';
import { apiFor, Replica } from './replica';
import { isPending } from './store/chat-state';
import { Database } from './store/database';
import type { Outgoing } from './store/documents';
import { Store, type WriteNotice } from './store/store';
import { Tabs } from './store/tabs';
import { Siblings } from './sync/node/siblings';

/** How often the outbox and the lock are checked while a tab leads. */
const POLL_MS = 1_000;
/** How long the work that follows the last message may take, such as withdrawing the files of a deleted one. */
const LINGER_MS = 5_000;

export interface Outcome {
  /** The chats with messages that a later attempt may send. */
  readonly pending: readonly ChatId[];
  /** The chats in which a message or a change has failed for good during this attempt. */
  readonly failed: readonly ChatId[];
}

const NOTHING: Outcome = { pending: [], failed: [] };

const chatsOf = (entries: readonly Outgoing[]): ChatId[] => [...new Set(entries.map(({ chat }) => chat))];

/**
 * Resolves when the outbox is sent, or on `deadline`. Does nothing without a database, or if it has a passphrase. Fails
 * if the database has a newer version, or if a tab deletes or upgrades it meanwhile.
 */
export async function sendInBackground(
  env: Environment,
  name: string,
  base: URL,
  deadline: AbortSignal,
): Promise<Outcome> {
  const end = childController(deadline);
  const db = await Database.openExisting(env, name, () => end.abort());
  if (!db) return NOTHING;
  const tabs = new Tabs<WriteNotice>(name);
  try {
    return (await db.lock()) ? NOTHING : await new BackgroundSender(env, name, base, db, tabs, end).run();
  } finally {
    end.abort();
    db.close();
    tabs.close();
  }
}

class BackgroundSender {
  private leadership: AbortController | undefined;
  /** The entries that were pending at any poll, each with its chat's notice of a rejected change at that time. */
  private readonly seen = new Map<string, { readonly outgoing: Outgoing; readonly refused: string }>();

  constructor(
    private readonly env: Environment,
    private readonly name: string,
    private readonly base: URL,
    private readonly db: Database,
    private readonly tabs: Tabs<WriteNotice>,
    private readonly end: AbortController,
  ) {
    tabs.subscribe(({ ask, vault }) => {
      // A tab sends `ask` just before it requests the lock.
      if (ask) this.leadership?.abort();
      if (vault) end.abort();
    });
  }

  async run(): Promise<Outcome> {
    const { signal } = this.end;
    while (!signal.aborted && (await this.pending()).length > 0) {
      await this.tabs.leadIfVacant(() => this.lead());
      await sleep(this.env, POLL_MS, signal);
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

  /** Leads with a database connection of its own. Closing that keeps unfinished work from writing without the lock. */
  private async lead(): Promise<void> {
    const leadership = (this.leadership = childController(this.end.signal));
    const db = await Database.openExisting(this.env, this.name, () => this.end.abort());
    if (!db) return;
    const store = new Store(this.env, db, new Tabs(this.name));
    try {
      await store.load();
      await this.send(store, leadership.signal);
    } finally {
      leadership.abort();
      db.close();
      // Running transactions still commit, and the next leader must get their broadcasts.
      await allIdle(() => [db.activity]);
      store.tabs.close();
    }
  }

  private async send(store: Store, end: AbortSignal): Promise<void> {
    const { account, node, nodes } = store.tables;
    const me = account.get('me');
    // After a lock-out, a tab must first move the chats and the outbox to the new key.
    if (!me || me.carryOver) return this.end.abort();
    if (end.aborted) return;
    const siblings = new Siblings(this.env, () => nodes.at('current').peek()?.home ?? node.at('current').peek()?.peer);
    const replica = new WorkerReplica(store, apiFor(me, store, this.base, siblings, end), end);
    await Promise.race([replica.replicate(end), replica.drained(end), aborted(end)]);
  }
}

/** A replica without views. It announces no incoming message, since the node sends a push for each unread chat. */
class WorkerReplica extends Replica {
  private loadedMap: Promise<DeviceMap> | undefined;

  override map(): Promise<DeviceMap> {
    return (this.loadedMap ??= this.session.store.tables.entry.load().then(() => new DeviceMap(this.session)));
  }

  protected override failed(e: unknown): void {
    reportIfUnexpected(this.session.env, e);
  }

  /** Resolves when no message is pending. */
  async drained(end: AbortSignal): Promise<void> {
    await new Promise<void>(resolve => {
      const stop = this.pending.subscribe(all => all.length === 0 && resolve());
      end.addEventListener('abort', stop);
    });
    const { env, activity, store } = this.session;
    await within(
      env,
      LINGER_MS,
      allIdle(() => [activity, store.db.activity]),
    );
  }
}
