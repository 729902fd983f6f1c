/** Wires up the parts that sync the device with its node and send the outbox. Tabs and the service worker share them. */
import { computed, type Signal } from '@preact/signals';
import type { ChatId } from '../model';
import { Activity } from './base/activity';
import { unhex } from './base/bytes';
import type { DeviceMap } from './features/devices/device-map';
import { Files } from './features/files/files';
import { keySigner } from './protocol/signing';
import type { WireSignal } from './protocol/wire';
import { isPending } from './store/chat-state';
import { shareClockSkew } from './store/clock-skew';
import type { Account, Message } from './store/documents';
import { Messages } from './store/messages/messages';
import { StorageMonitor } from './store/storage-monitor';
import type { Status } from './store/status';
import type { Store } from './store/store';
import { Chats } from './sync/chats';
import { Audiences } from './sync/e2ee/audiences';
import { GrantReader } from './sync/e2ee/grant-reader';
import { GrantWriter } from './sync/e2ee/grant-writer';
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
import { Contacts } from './views/contacts';

export abstract class Replica {
  readonly session: Session;
  readonly people: People;
  readonly contacts: Contacts;
  readonly groups: Groups;
  readonly network: NetworkState;
  readonly roster: Roster;
  readonly messages: Messages;
  readonly chats: Chats;
  readonly ingest: Ingest;
  readonly history: History;
  readonly audiences: Audiences;
  readonly chatKeys: KeyStore;
  readonly grants: GrantReader;
  readonly grantWriter: GrantWriter;
  readonly identity: OwnIdentity;
  readonly room: StorageMonitor;
  readonly files: Files;
  readonly status: Signal<Status>;

  /** The outbox entries that are yet to be sent, oldest first. */
  readonly pending = computed(() => {
    const { outgoing, chat } = this.session.store.tables;
    return outgoing.all().filter(one => isPending(chat.get(one.chat), one));
  });

  protected readonly outbox: Outbox;
  protected readonly board: StatusBoard;
  protected readonly identityWatch: IdentityWatch;
  protected readonly sync: Sync;
  private readonly sealer: Sealer;

  constructor(store: Store, api: Api, end: AbortSignal) {
    const activity = new Activity();
    const loop = (work: Promise<unknown>): void => void work.catch(e => this.failed(e));
    const background = (work: Promise<unknown>): void => loop(activity.track(work));
    const session = (this.session = {
      self: api.signer.address,
      env: store.env,
      store,
      api,
      background,
      loop,
      activity,
    });
    shareClockSkew(store, background, end);
    this.room = new StorageMonitor(session.store, end);
    const board = (this.board = new StatusBoard(session.store.tabs, this.room));
    this.status = board.status;
    const people = (this.people = new People(session, address => this.contacts.has(address)));
    const groups = (this.groups = new Groups(session, id => this.chats.group(id)));
    const messages = (this.messages = new Messages(session));
    const chats = (this.chats = new Chats(session, groups, messages, end));
    const network = (this.network = new NetworkState(session));
    const roster = (this.roster = new Roster(session, network, people, groups, messages));
    this.audiences = new Audiences(session, people, groups, roster);
    const keys = (this.chatKeys = new KeyStore(session));
    const grants = (this.grants = new GrantReader(session, keys, this.audiences));
    this.grantWriter = new GrantWriter(session, this.audiences);
    const opener = new Opener(session, keys, this.audiences);
    const reader = new Reader(session, opener, grants);
    const ingestShared = async (all: readonly Message[]) => (await this.map()).take(all);
    const arrived = (chat: ChatId, incoming: readonly Message[]): void => this.arrived?.(chat, incoming);
    const ingest = new Ingest(session, groups, roster, reader, opener, keys, grants, messages, ingestShared, arrived);
    this.ingest = ingest;
    this.history = new History(session, groups, chats, ingest);
    this.sealer = new Sealer(session, people, this.audiences, keys, this.grantWriter, this.history);
    this.identity = new OwnIdentity(session, people);
    this.contacts = new Contacts(session, people);
    this.files = new Files(session, this.status, end);
    const reupload = new Reupload(session, board, groups, this.files.uploadAgain, end);
    this.outbox = new Outbox(session, board, this.sealer, groups, chats, messages, ingest, this.history, {
      sent: outgoing => reupload.wrote(outgoing),
      unreachable: () => this.sync.renew(),
    });
    const identity = (this.identityWatch = new IdentityWatch(session, this.identity, board, end));
    const events = new EventHandler(session, people, identity, roster, groups, chats, ingest, reupload, arrived);
    const failover = new Failover(session, network, end);
    const signalled = (wire: WireSignal): void => this.signalled?.(wire);
    this.sync = new Sync({ session, board, events, network, failover, identity, reupload, signalled });
  }

  /** The map of contacts and settings that the user's devices share. */
  abstract map(): Promise<DeviceMap>;

  /** Handles an error of background work. */
  protected abstract failed(e: unknown): void;

  /** Receives other users' new messages, once they are stored. */
  protected arrived?(chat: ChatId, messages: readonly Message[]): void;

  /** Receives a typing indicator. */
  protected signalled?(wire: WireSignal): void;

  /** Stays connected and sends the outbox with its files until `end`. The caller must hold the leader lock. */
  async replicate(end: AbortSignal): Promise<void> {
    this.outbox.start(end);
    end.addEventListener('abort', this.files.startUploads(this.sealer));
    await this.sync.run(end);
  }
}

/** Creates the account's HTTP client, which follows the stored failover. `end` aborts all its requests. */
export function apiFor(account: Account, store: Store, base: URL, siblings: Siblings, end?: AbortSignal): Api {
  const away = () => store.tables.nodes.at('current').peek()?.away;
  return new Api(store.env, base.href, keySigner(unhex(account.key), account.address), away, end, siblings);
}
