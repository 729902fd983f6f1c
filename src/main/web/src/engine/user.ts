/** Wires up all parts of the engine for one user, from the keys to the views. */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { Arrival, ChatId, Conversation, Me } from '../model';
import { BACKGROUND_JOBS } from '../registry/engine';
import { Activity } from './base/activity';
import { unhex } from './base/bytes';
import { isAbort, isStorageFull, reportIfUnexpected } from './base/errors';
import { Deletions } from './features/deletions';
import type { Shared } from './features/devices';
import type { DeviceList } from './features/devices/device-list';
import type { DeviceMap } from './features/devices/device-map';
import { watchTransfers } from './features/devices/transfers';
import { Eraser } from './features/eraser';
import { Files } from './features/files/files';
import { watchDueGroups } from './features/listed/watcher';
import { watchPurges } from './features/moderation/watcher';
import { watchLostJoins } from './features/network/lost-joins';
import { watchHousekeeping } from './features/housekeeping/watcher';
import { watchJoins, watchNetworkName, watchQuota } from './features/network/watchers';
import { watchPush } from './features/push/watcher';
import { Successors } from './features/succession/successors';
import { watchSuccessions } from './features/succession/watcher';
import { Typing } from './features/typing';
import { keySigner } from './protocol/signing';
import type { WireSignal } from './protocol/wire';
import type { Account, Message } from './store/documents';
import { Messages } from './store/messages/messages';
import { StorageMonitor } from './store/storage-monitor';
import { CONNECTING, type Status } from './store/status';
import type { Store } from './store/store';
import { Backfill } from './sync/backfill';
import { ChatList } from './sync/chat-list';
import { Chats } from './sync/chats';
import { Audiences } from './sync/e2ee/audiences';
import { GrantReader } from './sync/e2ee/grant-reader';
import { GrantWriter } from './sync/e2ee/grant-writer';
import { exchangeKeys } from './sync/e2ee/key-exchange';
import { KeySharer } from './sync/e2ee/key-sharer';
import { KeyStore } from './sync/e2ee/key-store';
import { Opener } from './sync/e2ee/opener';
import { Sealer } from './sync/e2ee/sealer';
import { EventHandler } from './sync/event-handler';
import { Groups } from './sync/groups';
import { Reupload } from './sync/reupload';
import { History } from './sync/history';
import { IdentityWatch } from './sync/identity-watch';
import { Ingest } from './sync/ingest';
import { NetworkState } from './sync/network';
import { Api } from './sync/node/api';
import { Failover } from './sync/node/failover';
import type { Siblings } from './sync/node/siblings';
import { Outbox } from './sync/outbox';
import { OwnIdentity } from './sync/own-identity';
import { People } from './sync/people';
import { Reader } from './sync/reader';
import { Roster } from './sync/roster';
import type { Session } from './sync/session';
import { StatusBoard } from './sync/status';
import { Sync } from './sync/sync';
import { followNode, watchAwaitedKeys, watchGroups, watchPeople, watchReadPositions } from './sync/watchers';
import { Arrivals } from './views/arrivals';
import { Clock } from './views/clock';
import { Contacts } from './views/contacts';
import { Contents } from './views/contents';
import { Conversations } from './views/conversations';
import { meOf } from './views/me';
import { OpenChat } from './views/open-chat';
import { Progress } from './views/progress';

export class User {
  readonly people: People;
  readonly typing: Typing;
  readonly groups: Groups;
  readonly network: NetworkState;
  readonly successors: Successors;
  readonly roster: Roster;
  readonly messages: Messages;
  readonly contents: Contents;
  readonly chats: Chats;
  readonly ingest: Ingest;
  readonly history: History;
  readonly audiences: Audiences;
  readonly chatKeys: KeyStore;
  readonly grants: GrantReader;
  readonly grantWriter: GrantWriter;
  readonly keySharer: KeySharer;
  readonly identity: OwnIdentity;
  readonly conversations: Conversations;
  readonly progress: Progress;
  readonly room: StorageMonitor;
  readonly contacts: Contacts;
  readonly deletions: Deletions;
  readonly files: Files;
  /** The device list; undefined until its module is loaded, soon after startup. */
  readonly devices: Signal<DeviceList | undefined> = signal(undefined);
  readonly openChat: OpenChat;
  readonly me: ReadonlySignal<Me>;
  readonly status: Signal<Status>;
  /** Whether the node has said that the user is not in its private network. */
  readonly isOutside = computed(() => this.status.value.problems.some(({ code }) => code === 'not_invited'));
  /** For an admin of the network: those who wait for approval. */
  readonly waiting = computed(() => this.session.store.tables.network.get('current')?.roster?.waiting ?? []);
  /** Whether a chat is in the user's main list rather than among the requests. Reactive. */
  readonly isAccepted = (id: ChatId): boolean => this.conversations.listOf(id).value === 'accepted';
  /** Returns a chat's view model. Reactive. */
  readonly conversationOf = (id: ChatId): Conversation => this.conversations.at(id).value;
  /** Whether the local storage works; false after a storage error. */
  readonly stores: Signal<boolean> = signal(true);

  private readonly end = new AbortController();
  private readonly sealer: Sealer;
  private readonly outbox: Outbox;
  private readonly board: StatusBoard;
  private readonly identityWatch: IdentityWatch;
  private readonly backfill: Backfill;
  private readonly sync: Sync;
  private loadedShared: Promise<Shared> | undefined;
  private leads = false;

  private constructor(
    readonly session: Session,
    arrived: (arrival: Arrival) => void,
  ) {
    const end = this.end.signal;
    this.room = new StorageMonitor(session.store, end);
    const board = (this.board = new StatusBoard(session.store.tabs, this.room));
    this.status = board.status;
    const people = (this.people = new People(session, address => this.contacts.has(address)));
    const groups = (this.groups = new Groups(session, id => this.chats.group(id)));
    const messages = (this.messages = new Messages(session));
    const chats = (this.chats = new Chats(session, groups, messages, end));
    const network = (this.network = new NetworkState(session));
    const roster = (this.roster = new Roster(session, network, people, groups, chats));
    this.successors = new Successors(session);
    this.typing = new Typing(session, people);
    this.audiences = new Audiences(session, people, groups, roster);
    const keys = (this.chatKeys = new KeyStore(session));
    const grants = (this.grants = new GrantReader(session, keys, this.audiences));
    this.grantWriter = new GrantWriter(session, this.audiences);
    this.keySharer = new KeySharer(this);
    const opener = new Opener(session, keys, this.audiences);
    const reader = new Reader(session, opener, grants);
    const ingestShared = async (all: readonly Message[]) => (await this.map()).take(all);
    const ingest = (this.ingest = new Ingest(session, groups, reader, opener, keys, grants, messages, ingestShared));
    this.history = new History(session, groups, chats, ingest);
    const clock = new Clock(session.env, this.end.signal);
    this.contents = new Contents(session, people, messages, clock);
    this.sealer = new Sealer(session, people, this.audiences, keys, this.grantWriter, this.history);
    this.identity = new OwnIdentity(session, people);
    this.contacts = new Contacts(session, people);
    this.deletions = new Deletions(session, messages);
    this.files = new Files(session, this.status, end);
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
    const reupload = new Reupload(session, board, groups, this.files.uploadAgain, end);
    this.outbox = new Outbox(session, board, this.sealer, chats, messages, ingest, {
      sent: outgoing => reupload.wrote(outgoing),
      unreachable: () => this.sync.renew(),
    });
    this.backfill = new Backfill(session, this.history, this.isAccepted, () => this.openChat.view.value?.id);
    this.progress = new Progress(session, this.conversations, this.backfill);
    this.openChat = new OpenChat(this);
    this.me = meOf(session, people);
    const arrivals = new Arrivals(
      session,
      messages,
      this.contents,
      this.people,
      this.conversations,
      id => this.openChat.view.peek()?.id === id,
      arrived,
    );
    const identity = (this.identityWatch = new IdentityWatch(session, this.identity, board, end));
    const events = new EventHandler(
      session,
      people,
      identity,
      roster,
      groups,
      chats,
      ingest,
      reupload,
      (chat, incoming) => session.background(arrivals.announce(chat, incoming)),
    );
    const failover = new Failover(session, network, end);
    const signalled = (wire: WireSignal): void => this.typing.take(wire);
    this.sync = new Sync({ session, board, events, network, failover, identity, reupload, signalled });
  }

  static of(account: Account, store: Store, base: URL, siblings: Siblings, arrived: (arrival: Arrival) => void): User {
    const away = () => store.tables.nodes.at('current').peek()?.away;
    const api = new Api(store.env, base.href, keySigner(unhex(account.key)), away, undefined, siblings);
    const activity = new Activity();
    const loop = (work: Promise<unknown>): void => void work.catch(e => user.failed(e));
    const background = (work: Promise<unknown>): void => loop(activity.track(work));
    const user: User = new User(
      { self: account.address, env: store.env, store, api, background, loop, activity },
      arrived,
    );
    background(user.deletions.finish());
    background(new Eraser(user.session, user.groups, user.roster, user.messages, user.end.signal).start());
    user.end.signal.addEventListener('abort', followNode(user.session));
    user.run().catch(e => user.syncDied(e));
    background(user.shared());
    return user;
  }

  /** The map of contacts and settings that the user's devices share. */
  async map(): Promise<DeviceMap> {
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

  private failed(e: unknown): void {
    reportIfUnexpected(this.session.env, e);
    if (isStorageFull(e)) this.room.ranOut();
    else if (e instanceof DOMException && !isAbort(e) && !this.end.signal.aborted) this.stores.value = false;
  }

  /** Waits until this tab is the leader, then syncs with the node. */
  private async run(): Promise<void> {
    const { tabs } = this.session.store;
    const end = this.end.signal;
    tabs.subscribe(({ status, ask, check, connect, prepare }) => {
      if (prepare && this.leads) this.prepareSend(prepare);
      if (connect && this.leads) this.reconnect();
      if (check && this.leads) this.checkKeys();
      if (status && !this.leads) this.status.value = status;
      if (ask && this.leads) tabs.broadcast({ status: this.status.peek() });
    });
    tabs.broadcast({ ask: true });
    await tabs.lead(end);
    this.leads = true;
    // Reset the status, which came from the previous leader tab.
    this.board.change(CONNECTING);
    this.session.background(this.shared().then(shared => shared.lead(end)));
    this.session.background(exchangeKeys(this, end));
    const { session, people, roster, groups, chats, ingest, status, contacts, board } = this;
    this.outbox.start(end);
    const list = new ChatList(session, people, roster, groups, chats, ingest, this.grants);
    const stops = [
      watchAwaitedKeys(session, status, people, end),
      list.start(board),
      this.backfill.start(
        status,
        computed(() => this.room.isFull.value || list.isBusy.value),
      ),
      watchLostJoins(session, status, groups, () => this.sync.admitted()),
      watchReadPositions(session, board.isLive, chats),
      watchPush(session, board.isLive),
      this.files.lead(this.sealer, this.isAccepted),
      watchTransfers(this, end),
      watchGroups(session, status, chats, contacts.groups),
      watchPeople(session, status, people, () => [...contacts.coMembers.value, ...this.waiting.value]),
      watchDueGroups(this),
      watchHousekeeping(this),
      ...BACKGROUND_JOBS.map(start => start(this, end)),
      watchNetworkName(this),
      watchJoins(this),
      watchQuota(this),
      watchSuccessions(this),
      watchPurges(this),
      roster.watchPeople(),
    ];
    end.addEventListener('abort', () => stops.forEach(stop => stop()));
    globalThis.addEventListener?.('online', () => this.sync.retry());
    await this.sync.run(end);
  }

  /** Connects at once, after the user has joined the node's network. */
  reconnect(): void {
    if (this.leads) this.sync.admitted();
    else this.session.store.tabs.broadcast({ connect: true });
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
