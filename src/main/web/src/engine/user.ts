/** The engine of one user in a tab: adds the views and the background jobs to the replica. */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { Arrival, ChatId, Conversation, Me, Unsent, UserFeatures } from '../model';
import { BACKGROUND_JOBS, userFeatures } from '../registry/engine';
import { isAbort, isBrowserFailure, isStorageFull, reportIfUnexpected } from './base/errors';
import { Deletions } from './features/deletions';
import type { Shared } from './features/devices';
import type { DeviceList } from './features/devices/device-list';
import type { DeviceMap } from './features/devices/device-map';
import { watchTransfers } from './features/devices/transfers';
import { Eraser } from './features/eraser';
import { watchDueGroups } from './features/listed/watcher';
import { watchPurgedDeletes, watchPurges } from './features/moderation/watcher';
import { watchLostJoins } from './features/network/lost-joins';
import { watchHousekeeping } from './features/housekeeping/watcher';
import { watchFounding, watchJoins, watchOnboarding, watchQuota } from './features/network/watchers';
import { watchPush } from './features/push/watcher';
import { Successors } from './features/succession/successors';
import { watchSuccessions } from './features/succession/watcher';
import { Typing } from './features/typing';
import type { WireSignal } from './protocol/wire';
import { apiFor, Replica } from './replica';
import type { Account, Message, Outgoing } from './store/documents';
import { Drafts } from './store/drafts';
import { isEncrypted, needsUpload } from './store/messages/outgoing';
import { CONNECTING } from './store/status';
import { needsReprocessing } from './store/schema';
import type { Store } from './store/store';
import { KeysUnreadable } from './store/transactions';
import { Supervisor } from './supervisor';
import { Backfill } from './sync/backfill';
import { ChatList } from './sync/chat-list';
import { exchangeKeys } from './sync/e2ee/key-exchange';
import { KeySharer } from './sync/e2ee/key-sharer';
import type { Api } from './sync/node/api';
import type { Siblings } from './sync/node/siblings';
import { followNode, watchAwaitedKeys, watchGroups, watchPeople, watchReadPositions } from './sync/watchers';
import { Arrivals } from './views/arrivals';
import { Clock } from './views/clock';
import { retryUnprocessed } from './sync/unprocessed';
import { Contents } from './views/contents';
import { Conversations } from './views/conversations';
import { meOf } from './views/me';
import { OpenChat } from './views/open-chat';
import { Progress } from './views/progress';

const isStorageFailure = (e: unknown): boolean => e instanceof KeysUnreadable || (isBrowserFailure(e) && !isAbort(e));

export class User extends Replica {
  readonly typing: Typing;
  readonly drafts: Drafts;
  readonly successors: Successors;
  readonly clock: Clock;
  readonly contents: Contents;
  readonly keySharer: KeySharer;
  readonly conversations: Conversations;
  readonly progress: Progress;
  readonly deletions: Deletions;
  /** The device list; undefined until its module is loaded, soon after startup. */
  readonly devices: Signal<DeviceList | undefined> = signal(undefined);
  readonly openChat: OpenChat;
  readonly features: UserFeatures;
  readonly me: ReadonlySignal<Me>;
  /** Whether the node has said that the user is not in its private network. */
  readonly isOutside = computed(() => this.status.value.problems.some(({ code }) => code === 'not_invited'));
  /** For an admin of the network: those who wait for approval. */
  readonly waiting = computed(() => this.session.store.tables.network.get('current')?.roster?.waiting ?? []);
  /** Whether a chat is in the user's main list rather than among the requests. Reactive. */
  readonly isAccepted = (id: ChatId): boolean => this.conversations.isAccepted(id).value;
  /** Returns a chat's view model. Reactive. */
  readonly conversationOf = (id: ChatId): Conversation => this.conversations.at(id).value;
  readonly presign = (outgoing: Outgoing): Promise<() => void> => this.outbox.presign(outgoing);
  readonly unsent = computed((): Unsent | undefined => {
    const all = this.pending.value;
    const uploads = all.filter(one => needsUpload(one));
    return (
      all[0] && {
        oldest: all[0].id,
        isEncrypting: !uploads.every(one => isEncrypted(one)),
        isUploading: uploads.length > 0,
      }
    );
  });
  /** Whether the local storage works; false after a storage error. */
  readonly stores: Signal<boolean> = signal(true);

  private readonly arrivals: Arrivals;
  private readonly backfill: Backfill;
  private loadedShared: Promise<Shared> | undefined;
  private readonly supervisor: Supervisor;

  private constructor(
    store: Store,
    api: Api,
    private readonly end: AbortController,
    arrived: (arrival: Arrival) => void,
  ) {
    super(store, api, end.signal);
    const { session, people, messages } = this;
    this.successors = new Successors(session);
    this.typing = new Typing(session, people);
    this.drafts = new Drafts(store, end.signal);
    this.keySharer = new KeySharer(this);
    const clock = (this.clock = new Clock(session.env, end.signal));
    this.contents = new Contents(session, people, messages, clock);
    this.deletions = new Deletions(session, messages);
    this.conversations = new Conversations(
      session,
      this.people,
      this.contacts,
      this.contents,
      this.deletions,
      this.typing,
      this.files,
      this.status,
      clock,
      this.successors,
    );
    this.backfill = new Backfill(session, this.history, this.isAccepted, () => this.openChat.view.value?.id);
    this.progress = new Progress(session, this.conversations, this.backfill);
    this.openChat = new OpenChat(this);
    this.features = userFeatures(this, end.signal);
    this.me = meOf(session, people, end.signal);
    this.arrivals = new Arrivals(
      session,
      messages,
      this.contents,
      this.conversations,
      id => this.openChat.view.peek()?.id === id,
      arrived,
    );
    this.supervisor = new Supervisor(
      session,
      { lead: term => this.lead(term), resume: wasInterrupted => this.sync.resume(wasInterrupted) },
      end.signal,
    );
  }

  private get leads(): boolean {
    return this.supervisor.leads;
  }

  static of(account: Account, store: Store, base: URL, siblings: Siblings, arrived: (arrival: Arrival) => void): User {
    const user = new User(store, apiFor(account, store, base, siblings), new AbortController(), arrived);
    user.end.signal.addEventListener('abort', followNode(user.session));
    user.answerTabs();
    user.session.background(user.start());
    return user;
  }

  private async start(): Promise<void> {
    const { session, end } = this;
    await session.env.firstScreen;
    if (end.signal.aborted) return;
    session.background(this.deletions.finish());
    session.background(new Eraser(session, this.groups, this.roster, this.messages, this.history, end.signal).start());
    this.supervisor.run().catch(e => this.syncDied(e));
    session.background(this.shared());
  }

  protected override arrived(chat: ChatId, messages: readonly Message[]): void {
    this.session.background(this.arrivals.announce(chat, messages));
  }

  protected override signalled(wire: WireSignal): void {
    this.typing.take(wire);
  }

  override async map(): Promise<DeviceMap> {
    return (await this.shared()).map;
  }

  private shared(): Promise<Shared> {
    return (this.loadedShared ??= import('./features/devices')
      .then(({ loadShared }) => loadShared(this))
      .then(shared => {
        this.devices.value = shared.devices;
        return shared;
      })
      .catch(e => {
        this.loadedShared = undefined;
        throw e;
      }));
  }

  /**
   * Handles a crash of the sync, which only a reload restarts. This tab stays the leader, so it notifies the others.
   */
  private syncDied(e: unknown): void {
    this.failed(e);
    if (this.end.signal.aborted) return;
    this.board.report('stream', { code: 'unexpected' });
    this.board.change({ state: 'offline' });
  }

  protected override failed(e: unknown): void {
    reportIfUnexpected(this.session.env, e);
    if (isStorageFull(e)) this.room.ranOut();
    else if (isStorageFailure(e) && !this.end.signal.aborted) this.stores.value = false;
  }

  /** A node that has lost an applicant's request has lost her name too. */
  private rejoined(): void {
    this.sync.admitted();
    if (!this.network.roster) this.session.background(this.identity.introduceAgain());
  }

  private answerTabs(): void {
    const { tabs } = this.session.store;
    tabs.subscribe(({ status, ask, check, connect, prepare }) => {
      if (prepare && this.leads) this.prepareSend(prepare);
      if (connect && this.leads) this.reconnect();
      if (check && this.leads) this.checkKeys();
      if (status && !this.leads) this.status.value = status;
      if (ask && this.leads) tabs.broadcast({ status: this.status.peek() });
    });
  }

  /** Syncs with the node and runs the background jobs until `end`. Only the leader does this. */
  private async lead(end: AbortSignal): Promise<void> {
    // Reset the status, which came from the previous leader tab.
    this.board.change(CONNECTING);
    this.session.background(this.shared().then(shared => shared.lead(end)));
    this.session.background(exchangeKeys(this, end));
    const { session, people, roster, groups, chats, ingest, status, contacts, board } = this;
    const list = new ChatList(session, people, roster, groups, chats, ingest, this.grants);
    const stops = [
      watchAwaitedKeys(session, status, people, end),
      list.start(board),
      this.backfill.start(
        status,
        computed(() => this.room.isFull.value || list.isBusy.value),
      ),
      watchLostJoins(session, status, groups, () => this.rejoined()),
      watchReadPositions(session, board.isLive, chats),
      watchPush(session, board.isLive),
      this.files.lead(this.messages, this.isAccepted),
      watchTransfers(this, end),
      watchGroups(session, status, chats, contacts.groups),
      watchPeople(session, status, people, () => [...contacts.coMembers.value, ...this.waiting.value]),
      watchPeople(session, status, people, () => list.unknownAuthors()),
      watchDueGroups(this),
      watchHousekeeping(this),
      ...BACKGROUND_JOBS.map(start => start(this, end)),
      watchFounding(this),
      watchJoins(this),
      watchOnboarding(this),
      watchQuota(this),
      watchSuccessions(this),
      watchPurges(this),
      watchPurgedDeletes(this, end),
      roster.watchPeople(),
    ];
    end.addEventListener('abort', () => stops.forEach(stop => stop()));
    session.background(this.reprocessAfterUpgrade(end));
    session.background(retryUnprocessed(session));
    await this.replicate(end);
  }

  private async reprocessAfterUpgrade(end: AbortSignal): Promise<void> {
    const { store } = this.session;
    if (needsReprocessing(store.tables.node.at('current').peek()))
      await (await import('./sync/reprocess')).reprocess(store, this.messages, end);
  }

  /** Connects at once, after the user has joined the node's network. */
  reconnect(): void {
    if (this.leads) this.sync.admitted();
    else this.session.store.tabs.broadcast({ connect: true });
  }

  pauseConnection(): void {
    if (this.leads) this.sync.pause();
  }

  /** Gets the key and the conditions ready for a text that the user is typing. Only the leader sends. */
  prepareSend(id: ChatId): void {
    const { background, store } = this.session;
    const chat = store.tables.chat.at(id).peek();
    if (!this.leads) store.tabs.broadcast({ prepare: id });
    else if (chat) background(this.outbox.prepare(chat).then(() => this.audiences.prepare(chat)));
  }

  /** Compares the keys of this device with those announced, after the user has changed them. */
  checkKeys(): void {
    if (this.leads) this.identityWatch.check();
    else this.session.store.tabs.broadcast({ check: true });
  }

  stop(): void {
    this.end.abort();
    this.typing.stop();
    this.openChat.close();
  }
}
