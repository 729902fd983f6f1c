/** Wires up all parts of the engine for one user, from the keys to the views. */
import { Roster } from './sync/roster';
import { computed, effect, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { Address, Arrival, ChatId, Me } from '../model';
import { Activity } from './base/activity';
import { unbase64, unhex } from './base/bytes';
import { isAbort, isStorageFull, reportIfUnexpected, tolerate } from './base/errors';
import { invitationOf } from './browser/location';
import { keepFilesAtHand } from './browser/offline';
import { Search } from './features/actions/search';
import { Deletions } from './features/deletions';
import type { Shared } from './features/devices';
import type { DeviceList } from './features/devices/device-list';
import type { DeviceMap } from './features/devices/device-map';
import { watchTransfers } from './features/devices/transfers';
import { Eraser } from './features/eraser';
import { Files } from './features/files/files';
import type { Place } from './features/network/invitations';
import { watchLostJoins } from './features/network/lost-joins';
import { Successors } from './features/succession/successors';
import { Typing } from './features/typing';
import { nameOf } from './protocol/identity';
import { pictureUrl } from './protocol/profile-picture';
import { keySigner } from './protocol/signing';
import type { WireSignal } from './protocol/wire';
import { unreadOf } from './store/chat-state';
import type { Account, Chat, Message } from './store/documents';
import { Messages } from './store/messages/messages';
import { Room } from './store/room';
import { CONNECTING, type Status } from './store/status';
import type { Store } from './store/store';
import { Backfill } from './sync/backfill';
import { ChatList } from './sync/chat-list';
import { Chats } from './sync/chats';
import { Audiences } from './sync/e2ee/audiences';
import { GrantReader } from './sync/e2ee/grant-reader';
import { GrantWriter } from './sync/e2ee/grant-writer';
import { exchangeKeys } from './sync/e2ee/key-exchange';
import { KeyGiver } from './sync/e2ee/key-giver';
import { KeyStore } from './sync/e2ee/key-store';
import { Opener } from './sync/e2ee/opener';
import { Sealer } from './sync/e2ee/sealer';
import { EventHandler } from './sync/event-handler';
import { Groups } from './sync/groups';
import { HandBack } from './sync/hand-back';
import { History } from './sync/history';
import { IdentityWatch } from './sync/identity-watch';
import { Ingest } from './sync/ingest';
import { NetworkState } from './sync/network';
import { Api } from './sync/node/api';
import { Failover, othersIn } from './sync/node/failover';
import { isTemporary } from './sync/node/problems';
import type { Siblings } from './sync/node/siblings';
import { Outbox } from './sync/outbox';
import { OwnIdentity } from './sync/own-identity';
import { identityOf, People } from './sync/people';
import { Reader } from './sync/reader';
import type { Session } from './sync/session';
import { StatusBoard } from './sync/status';
import { Sync } from './sync/sync';
import { Arrivals } from './views/arrivals';
import { ChatView, type Parts } from './views/chat';
import { Clock } from './views/clock';
import { Contacts } from './views/contacts';
import { Contents } from './views/contents';
import { Conversations } from './views/conversations';
import { GroupView } from './views/group';
import { Progress } from './views/progress';

const CHECK_LINKS_MS = 15 * 60_000;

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
  readonly keyGiver = new KeyGiver(this);
  readonly identity: OwnIdentity;
  readonly conversations: Conversations;
  readonly progress: Progress;
  readonly room: Room;
  readonly contacts: Contacts;
  readonly deletions: Deletions;
  readonly files: Files;
  /** Undefined until it is loaded, soon after the start. */
  readonly devices: Signal<DeviceList | undefined> = signal(undefined);
  readonly opened: Signal<ChatView | undefined> = signal(undefined);
  readonly status: Signal<Status>;
  /** Whether the node has said that the user is not in its private network. */
  readonly isOutside = computed(() => this.status.value.problems.some(({ code }) => code === 'not_invited'));
  /** False after a storage error. */
  readonly stores: Signal<boolean> = signal(true);

  /** Whether the browser has granted persistent storage. */
  private readonly persists: Signal<boolean> = signal(true);
  private readonly end = new AbortController();
  private readonly sealer: Sealer;
  private readonly outbox: Outbox;
  private readonly board: StatusBoard;
  private readonly identityWatch: IdentityWatch;
  private readonly backfill: Backfill;
  private readonly sync: Sync;
  private loadedShared: Promise<Shared> | undefined;
  private leads = false;
  private stopWatchingPeople = (): void => undefined;

  private constructor(
    readonly session: Session,
    private readonly base: URL,
    arrived: (arrival: Arrival) => void,
  ) {
    const end = this.end.signal;
    this.room = new Room(session.store, end);
    const board = (this.board = new StatusBoard(session.store.tabs, this.room));
    this.status = board.status;
    const people = (this.people = new People(session, address => this.contacts.has(address)));
    const groups = (this.groups = new Groups(session, id => this.chats.group(id)));
    const messages = (this.messages = new Messages(session));
    const chats = (this.chats = new Chats(session, groups, messages));
    const network = (this.network = new NetworkState(session));
    const roster = (this.roster = new Roster(session, network, people, groups, chats));
    this.successors = new Successors(session);
    this.typing = new Typing(session, people);
    this.audiences = new Audiences(session, people, groups, roster);
    const keys = (this.chatKeys = new KeyStore(session));
    const grants = (this.grants = new GrantReader(session, keys, this.audiences));
    this.grantWriter = new GrantWriter(session, this.audiences);
    const opener = new Opener(session, keys, this.audiences);
    const reader = new Reader(session, opener, grants);
    const takeShared = async (all: readonly Message[]) => (await this.map()).take(all);
    const ingest = (this.ingest = new Ingest(session, groups, reader, opener, keys, grants, messages, takeShared));
    this.history = new History(session, groups, chats, ingest);
    this.contents = new Contents(session, people, messages);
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
      new Clock(session.env, this.end.signal),
      this.successors,
    );
    const handBack = new HandBack(session, board, groups, this.files.uploadAgain, end);
    this.outbox = new Outbox(session, board, this.sealer, chats, messages, ingest, {
      sent: () => handBack.wrote(),
      unreachable: () => this.sync.renew(),
    });
    const isAccepted = (id: ChatId): boolean => this.conversations.listOf(id).value === 'accepted';
    this.backfill = new Backfill(session, this.history, isAccepted, () => this.opened.peek()?.id);
    this.progress = new Progress(session, this.conversations, this.backfill);
    const arrivals = new Arrivals(
      session,
      messages,
      this.contents,
      this.people,
      this.conversations,
      id => this.opened.peek()?.id === id,
      arrived,
    );
    const identity = (this.identityWatch = new IdentityWatch(session, this.identity, board, end));
    const events = new EventHandler(session, people, identity, roster, groups, chats, ingest, handBack, (chat, news) =>
      session.background(arrivals.announce(chat, news)),
    );
    const failover = new Failover(session, network, end);
    const signalled = (wire: WireSignal): void => this.typing.take(wire);
    this.sync = new Sync({ session, board, events, network, failover, identity, handBack, signalled });
  }

  static of(account: Account, store: Store, base: URL, siblings: Siblings, arrived: (arrival: Arrival) => void): User {
    const away = () => store.tables.nodes.at('current').peek()?.away;
    const api = new Api(store.env, base.href, keySigner(unhex(account.key)), away, undefined, siblings);
    const activity = new Activity();
    const loop = (work: Promise<unknown>): void => void work.catch(e => user.failed(e));
    const background = (work: Promise<unknown>): void => loop(activity.track(work));
    const user: User = new User(
      { self: account.address, env: store.env, store, api, background, loop, activity },
      base,
      arrived,
    );
    background(user.deletions.finish());
    background(new Eraser(user.session, user.groups, user.messages, user.end.signal).start());
    user.followNode();
    background(user.askPersistence());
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

  /** Each tab leaves a node together with the leader, and must then do without the node that has served it. */
  private followNode(): void {
    const { api, store } = this.session;
    const list = store.tables.nodes.at('current');
    let { url } = api;
    const stops = [
      list.subscribe(() => {
        if (url !== api.url) api.abortRunning();
        url = api.url;
      }),
      computed(() => othersIn(list.value, api.base).length > 0).subscribe(any => any && keepFilesAtHand()),
    ];
    this.end.signal.addEventListener('abort', () => stops.forEach(stop => stop()));
  }

  /** Only a reload starts the sync again. This tab stays the leader, so the other tabs are told too. */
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

  readonly me: ReadonlySignal<Me> = computed(() => {
    const { account, person, nodes } = this.session.store.tables;
    const {
      address,
      wallet,
      name,
      picture: chosen,
      entropy,
      secondEntropy,
      push,
      lockOut,
      lockedOut,
    } = account.get('me')!;
    const saved = !entropy && !secondEntropy;
    const picture = chosen === undefined ? this.people.at(address).value.picture : pictureUrl(unbase64(chosen));
    return {
      address,
      name: name ?? nameOf(identityOf(person.get(address))),
      ...(picture && { picture }),
      key: wallet ? 'wallet' : 'browser',
      locked: false,
      push,
      ...(lockOut && !lockOut.byLink ? { lockOut: 'running' } : lockedOut && { lockOut: 'done' }),
      saved,
      ...(!saved && this.copyDue()),
      invitation: invitationOf(address, new URL(nodes.get('current')?.away?.url ?? this.base)),
    };
  });

  /**
   * Saving the words is due once a chat has a reply, or with the first chat if the storage is not persistent.
   */
  private copyDue(): Pick<Me, 'copyDue'> {
    const { chat } = this.session.store.tables;
    const talks = chat.ids.value.map(id => chat.get(id)!).filter(({ accepted, last }) => accepted && last);
    if (talks.length === 0) return {};
    if (!this.persists.value) return { copyDue: 'may_forget' };
    return talks.some(({ answered }) => answered) ? { copyDue: 'answered' } : {};
  }

  private async askPersistence(): Promise<void> {
    const storage = globalThis.navigator?.storage;
    if (storage) this.persists.value = (await storage.persisted?.().catch(tolerate(this.session.env))) ?? false;
  }

  /** Waits until this tab is the leader, then syncs with the node. */
  private async run(): Promise<void> {
    const { tabs, tables } = this.session.store;
    tabs.subscribe(({ status, ask, check, connect }) => {
      if (connect && this.leads) this.reconnect();
      if (check && this.leads) this.checkKeys();
      if (status && !this.leads) this.status.value = status;
      if (ask && this.leads) tabs.broadcast({ status: this.status.peek() });
    });
    tabs.broadcast({ ask: true });
    await tabs.lead(this.end.signal);
    this.leads = true;
    // The status so far was that of the last leader.
    this.board.change(CONNECTING);
    this.session.background(this.shared().then(shared => shared.lead(this.end.signal)));
    this.session.background(exchangeKeys(this, this.end.signal));
    let awaitsKeys = false;
    const stop = effect(() => {
      if (!awaitsKeys && tables.outgoing.ids.value.some(id => tables.outgoing.get(id)!.problem?.code === 'no_key')) {
        awaitsKeys = true;
        this.session.background(
          import('./sync/e2ee/awaited-keys').then(({ sendWhenKeysCome }) => sendWhenKeysCome(this, this.end.signal)),
        );
      }
    });
    this.outbox.start(this.end.signal);
    const { session, people, roster, groups, chats, ingest, status } = this;
    const stops = [
      stop,
      new ChatList(session, people, roster, groups, chats, ingest).start(this.board),
      this.backfill.start(status, this.room.isFull),
      watchLostJoins(session, status, groups, () => this.sync.admitted()),
      this.watchReadPositions(),
      this.watchPush(),
      this.files.lead(this.sealer, id => this.conversations.listOf(id).value === 'accepted'),
      watchTransfers(this, this.end.signal),
      this.watchGroups(),
      this.watchPeople(() => [...this.contacts.fellows.value]),
      this.watchLinks(),
      this.watchNetworkName(),
      this.watchJoins(),
      this.watchSuccessions(),
      roster.watchPeople(),
    ];
    this.end.signal.addEventListener('abort', () => stops.forEach(one => one()));
    globalThis.addEventListener?.('online', () => this.sync.retry());
    await this.sync.run(this.end.signal);
  }

  /** Sends the read positions that the node lacks, on each connection and after its list. Returns how to stop. */
  private watchReadPositions(): () => void {
    const { chat, node } = this.session.store.tables;
    const lostJoins = computed(() => chat.ids.value.filter(id => chat.get(id)!.joinLost).length);
    const isDue = computed(() => this.board.isLive.value && node.get('current')?.listed === true);
    return effect(() => {
      void lostJoins.value;
      if (isDue.value) queueMicrotask(() => this.session.background(this.chats.sendReadReceipts()));
    });
  }

  /** Renews the push subscription once in an epoch. After a failure the next connection tries again. */
  private watchPush(): () => void {
    const { epoch, tables } = this.session.store;
    let renewedIn: string | undefined;
    const renew = async (): Promise<void> => {
      if (!(await (await import('./features/push/subscription')).renew(this.session))) renewedIn = undefined;
    };
    return effect(() => {
      if (!this.board.isLive.value || epoch.value === renewedIn) return;
      renewedIn = epoch.value;
      if (tables.account.at('me').peek()?.push) this.session.background(renew());
    });
  }

  /** Stores the members of each group as soon as it is accepted. Returns how to stop. */
  private watchGroups(): () => void {
    const { members } = this.session.store.tables;
    const tried = new Set<ChatId>();
    return effect(() => {
      if (this.status.value.state !== 'live') tried.clear();
      for (const id of this.contacts.groups.value.filter(id => !tried.has(id) && !members.at(id).peek())) {
        tried.add(id);
        this.session.background(this.chats.group(id));
      }
    });
  }

  /** Revokes ended links wherever the user is an admin, on each connection and then regularly. Returns how to stop. */
  private watchLinks(): () => void {
    const { chat } = this.session.store.tables;
    const check = async (): Promise<void> => {
      const { roster } = this.network;
      const places: Place[] = roster?.role === 'admin' ? [{ id: roster.id, kind: 'network' }] : [];
      for (const { id, kind, role, hasLinks } of chat.ids.peek().map(id => chat.at(id).peek()!)) {
        if (kind !== 'dm' && role === 'admin' && hasLinks) places.push({ id, kind });
      }
      if (places.length > 0) await (await import('./features/network/cleanup')).revokeEndedLinks(this.session, places);
    };
    const isLive = computed(() => this.status.value.state === 'live');
    return effect(() => {
      if (!isLive.value) return undefined;
      queueMicrotask(() => this.session.background(check()));
      return this.session.env.every(CHECK_LINKS_MS, () => this.session.background(check()));
    });
  }

  /** Sets the name that the first admin has typed, once the node has made the user an admin. Returns how to stop. */
  private watchNetworkName(): () => void {
    const { network } = this.session.store.tables;
    const due = computed(() => {
      const { roster, newName } = network.get('current') ?? {};
      const canRename = this.status.value.state === 'live' && roster?.role === 'admin';
      return canRename && newName?.network === roster.id ? newName.name : undefined;
    });
    const rename = async (name: string): Promise<void> =>
      new (await import('./features/network/admin')).AdminActions(this).rename(name);
    return effect(() => {
      if (due.value) this.session.background(rename(due.value));
    });
  }

  /** Looks who has used the user's links, on each connection and when the number of people changes. Returns how to stop. */
  private watchJoins(): () => void {
    const { network, group } = this.session.store.tables;
    const people = computed(() => this.status.value.state === 'live' && network.get('current')?.roster?.people);
    const awaitsFriends = computed(() => Boolean(network.get('current')?.friendLinks?.length));
    const promote = async (roster: ChatId): Promise<void> => {
      // A device that has made a link for an admin has the roster's ops. The others need not load them.
      if (await group.read(roster))
        await new (await import('./features/network/admin')).AdminActions(this).promoteNewcomers();
    };
    return effect(() => {
      if (!people.value) return;
      const { id, role } = this.network.roster!;
      if (role === 'admin') this.session.background(promote(id));
      if (awaitsFriends.value)
        this.session.background(import('./features/network/friends').then(({ checkLinks }) => checkLinks(this, id)));
    });
  }

  /** Creates the dialogs that continue those of replaced keys, and completes a lock-out. Returns how to stop. */
  private watchSuccessions(): () => void {
    const { continuations, continuedIn } = this.successors;
    const plan = () => this.session.store.tables.account.get('me')?.lockOut;
    const resumes = computed(
      () => plan() && !plan()!.byLink && (this.status.value.state === 'live' || this.isOutside.value),
    );
    const stops = [
      effect(() => {
        if ([...continuations.value.keys()].some(id => !continuedIn(id).value))
          this.session.background(
            import('./features/succession/dialogs').then(({ continueDialogs }) => continueDialogs(this)),
          );
      }),
      resumes.subscribe(isDue => {
        if (isDue) this.session.background(import('./features/succession/lock-out').then(({ resume }) => resume(this)));
      }),
    ];
    return () => stops.forEach(stop => stop());
  }

  /** Connects at once, after the user has joined the node's network. */
  reconnect(): void {
    if (this.leads) this.sync.admitted();
    else this.session.store.tabs.broadcast({ connect: true });
  }

  /** Compares the keys of this device with those announced, after the user has changed them. */
  checkKeys(): void {
    if (this.leads) this.identityWatch.check();
    else this.session.store.tabs.broadcast({ check: true });
  }

  async open(id: ChatId): Promise<void> {
    this.close();
    const { session, people, groups, chats } = this;
    const chat = session.store.tables.chat.at(id).peek();
    if (!chat) return;
    if (chat.kind !== 'dm') await session.store.tables.group.read(id);
    const group = chat.kind === 'dm' ? undefined : new GroupView(session, people, groups, this.successors, id);
    const isContinued = this.successors.earlier(id).peek().length > 0;
    const view = isContinued
      ? (await import('./features/succession/continued-chat')).continuedChat(this, id)
      : new ChatView(id, new Search(() => this, id), this.partsOf(id, group));
    this.opened.peek()?.close();
    this.opened.value = view;
    this.stopWatchingPeople();
    this.stopWatchingPeople = this.watchPeople(() => group?.named.value ?? [chat.peer!]);
    await view.start();
    if (!chat.accepted && this.conversations.listOf(id).peek() === 'accepted') await this.acceptOpened(chat);
    if (group) session.background(chats.askReads(id));
  }

  /** What the view of a chat needs. */
  partsOf(id: ChatId, group?: GroupView): Parts {
    const { session, people, chats, history, status } = this;
    return {
      session,
      people,
      chats,
      history,
      messages: this.messages,
      contents: this.contents,
      files: this.files,
      actions: async () => new (await import('./features/actions/messages')).MessageActions(this, id),
      status,
      typing: this.typing,
      conversation: this.conversations.at(id),
      group,
    };
  }

  /** Opening a chat from a contact accepts it. The node learns that from a read position, even in an empty group. */
  private async acceptOpened(chat: Chat): Promise<void> {
    const { id, joined, rejoined } = chat;
    const { chats, session } = this;
    await chats.accept(id);
    if (joined && unreadOf(chat) === 0) await chats.moveTo(id, rejoined ?? joined, chats.tellsReads);
    session.background(chats.sendReadReceipts());
  }

  /** Fetches the identities of some people, also of those who are added later. Returns how to stop. */
  private watchPeople(named: () => readonly Address[]): () => void {
    const met = new Set<Address>();
    return effect(() => {
      // Requests may have failed, so everybody is looked at again on the next connection.
      if (this.status.value.state !== 'live') return met.clear();
      const others = named().filter(person => !met.has(person));
      others.forEach(person => met.add(person));
      const asking = this.people.askAll(others);
      // After a temporary failure they are fetched with the next change of the status.
      asking.catch(e => isTemporary(e) && others.forEach(person => met.delete(person)));
      this.session.background(asking);
    });
  }

  close(): void {
    this.stopWatchingPeople();
    this.opened.peek()?.close();
    this.opened.value = undefined;
  }

  stop(): void {
    this.end.abort();
    this.typing.stop();
    this.close();
  }
}
