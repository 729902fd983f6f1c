/**
 * Finds the messages behind a push, in the service worker. The node supplies only their location; they are verified as
 * usual.
 */
import type { Address, ChatId, Conversation, Message, MessageId } from '../../../model';
import { Activity } from '../../base/activity';
import { unhex } from '../../base/bytes';
import type { Environment } from '../../base/environment';
import { tolerate } from '../../base/errors';
import { DAY } from '../../base/time';
import { targetsOf, TEXT } from '../../protocol/content';
import { mayWrite } from '../../protocol/conversation/chat-facts';
import type { Posted } from '../../protocol/conversation/posted';
import { clean } from '../../protocol/names';
import { dialogId, pathOf, timeOf } from '../../protocol/records';
import { keySigner } from '../../protocol/signing';
import { isAddress, isHash, isHlc, require, type WireMessage } from '../../protocol/wire';
import { isUnread, mutedUntil } from '../../store/chat-state';
import type { Chat } from '../../store/documents';
import { rosterFacts } from '../../store/messages/messages';
import { postedOf, viewOf } from '../../store/messages/stored';
import { Store } from '../../store/store';
import { Tabs } from '../../store/tabs';
import { newChat, withMembership } from '../../sync/chats';
import { GrantReader } from '../../sync/e2ee/grant-reader';
import { KeyStore } from '../../sync/e2ee/key-store';
import { Opener } from '../../sync/e2ee/opener';
import { Groups } from '../../sync/groups';
import { listedPerson } from '../../sync/network';
import { Api } from '../../sync/node/api';
import { People } from '../../sync/people';
import { Reader } from '../../sync/reader';
import { isOwn, type Session } from '../../sync/session';
import { Contacts } from '../contacts';
import { contentOf } from '../contents';
import { OverlayDatabase } from './overlay-database';

const MAX_CHATS = 16;
/** How many messages are fetched from the pushed one onwards, since later ones may edit or delete it. */
const MAX_MESSAGES = 100;
/** The maximum age of a message for a notification: it may take a day to reach the node, and its push another. */
const MAX_AGE_MS = 2 * DAY;

/** The cause of a push: a message, or, without `msg_id`, the user's addition to a group. */
export interface WireNotification {
  readonly chat_id: ChatId;
  readonly hlc: string;
  readonly peer?: Address;
  readonly msg_id?: MessageId;
}

/** The data for displaying a notification. */
export interface PushNotification {
  readonly chat: Pick<Conversation, 'id' | 'peer' | 'title'>;
  readonly message: Pick<Message, 'id' | 'author' | 'content' | 'disappears'>;
}

export class PushReader {
  private readonly people: People;
  private readonly groups: Groups;

  private constructor(private readonly session: Session) {
    this.people = new People(session, () => false);
    this.groups = new Groups(session);
  }

  /**
   * Runs `work` for the user of a database. Fails if there is none, or the database has a passphrase.
   * @param end aborts all requests
   */
  static async use<T>(
    env: Environment,
    name: string,
    base: URL,
    end: AbortSignal,
    work: (reader: PushReader) => Promise<T>,
  ): Promise<T> {
    // Use a channel without listeners, since tabs must not be notified of changes that were not stored.
    const store = new Store(env, await OverlayDatabase.over(env, name), new Tabs(`${name}-worker`));
    try {
      await store.load();
      const account = store.tables.account.get('me');
      require(account !== undefined, 'an account');
      const api = new Api(
        env,
        base.href,
        keySigner(unhex(account.key)),
        () => store.tables.nodes.get('current')?.away,
        end,
      );
      const background = (task: Promise<unknown>): void => void task.catch(tolerate(env));
      return await work(
        new PushReader({
          self: account.address,
          env,
          store,
          api,
          background,
          loop: background,
          activity: new Activity(),
        }),
      );
    } finally {
      store.db.close();
      store.tabs.close();
    }
  }

  private get tables() {
    return this.session.store.tables;
  }

  get showsText(): boolean {
    return this.tables.settings.get('settings')?.notifyWithText === true;
  }

  /** Fetches the causes of the node's recent pushes, newest first. */
  async list(): Promise<WireNotification[]> {
    const { news } = await this.session.api.get<{ news: WireNotification[] }>('/push');
    return news.slice(0, MAX_CHATS).filter(({ chat_id, hlc }) => isHash(chat_id) && isHlc(hlc));
  }

  /**
   * Resolves the cause of a push; undefined if it is read, old, muted, or from a blocked person. Fails if it cannot be
   * verified, or is from a stranger.
   */
  async read(news: WireNotification): Promise<PushNotification | undefined> {
    if (this.session.env.now() - timeOf(news.hlc) > MAX_AGE_MS) return undefined;
    // Check the mute before any request, since a failure causes an audible notification.
    const known = this.tables.chat.get(news.chat_id);
    if (known && mutedUntil(known) > this.session.env.now()) return undefined;
    const chat = await this.chatOf(news);
    const starter = chat.accepted ? undefined : (chat.peer ?? chat.addedBy);
    if (!chat.peer && !chat.role) return undefined;
    if (starter && this.people.isBlocked(starter)) return undefined;
    require(!starter || (await this.isKnown(starter)), 'a stranger');
    const message = await (news.msg_id ? this.messageIn(chat, news) : this.invitationTo(chat));
    const peer = chat.peer && this.people.show(chat.peer);
    return message && { chat: { id: chat.id, title: chat.title, ...(peer && { peer }) }, message };
  }

  private async chatOf({ chat_id: id, peer }: WireNotification): Promise<Chat> {
    const { self } = this.session;
    if (peer !== undefined) {
      require(isAddress(peer) && dialogId(self, peer) === id, 'ids');
      return (await this.tables.chat.change(
        id,
        old => old ?? newChat(id, { kind: 'dm', peer }, this.session.env.now()),
      ))!;
    }
    const state = this.groups.require(id, (await this.groups.fetch(id)).ops);
    const { kind } = state.create;
    require(kind !== 'network' &&
      (!state.listed || this.tables.network.get('current')?.roster !== undefined), 'a chat');
    const update = (old = newChat(id, { kind }, this.session.env.now())) =>
      withMembership({ ...old, title: clean(state.title) }, state, self, this.session.env.now());
    return (await this.tables.chat.change(id, update))!;
  }

  private async isKnown(user: Address): Promise<boolean> {
    if (new Contacts(this.session, this.people).has(user)) return true;
    const roster = this.tables.network.get('current')?.roster;
    // Query the node too, since the person may have joined after the client was last open.
    return this.people.isColleague(user) || (!!roster && !!(await listedPerson(this.session, roster.id, user)));
  }

  private async invitationTo({
    id,
    accepted,
    addedBy,
    byLink,
  }: Chat): Promise<PushNotification['message'] | undefined> {
    if (accepted || byLink || !addedBy) return undefined;
    await this.people.askAll([addedBy]);
    const content = { type: 'member', change: 'added', whom: this.people.show(this.session.self) } as const;
    return { id, author: this.people.show(addedBy), content };
  }

  private async messageIn(
    chat: Chat,
    { msg_id: id, hlc }: WireNotification,
  ): Promise<PushNotification['message'] | undefined> {
    const { session, people, groups } = this;
    const { self, store, api } = session;
    const path = `${pathOf(chat)}/messages?order=asc&limit=${MAX_MESSAGES}&from_ts=${timeOf(hlc)}`;
    const page = await api.get<{ messages: WireMessage[] }>(path);
    const wanted = page.messages.slice(0, MAX_MESSAGES).filter(one => one.msg_id === id || one.msg_type !== TEXT);
    const keys = new KeyStore(session);
    const reader = new Reader(session, new Opener(session, keys), new GrantReader(session, keys));
    const group = chat.peer ? undefined : await groups.state(chat.id);
    const roster = group && rosterFacts(store, chat.id);
    const facts = { self, peer: chat.peer, group, roster, blocked: (user: Address) => people.isBlocked(user) };
    const all = await reader.open(chat, await reader.verify(chat, wanted));
    const fetched = all.findLast(one => one.id === id && one.hlc === hlc);
    if (!fetched) return this.erasedAmong(all.map(postedOf), id!);
    // The local database may have a delete that the node omits.
    const stored = await store.db.message(this.tables.chat.numberOf(chat.id)!, fetched.id);
    const message = stored && !stored.closed ? stored : fetched;
    if (!isUnread(chat, message, self) || people.isBlocked(message.author)) return undefined;

    require(mayWrite(facts, message.author, message.hlc), 'a member');
    const view = viewOf(message, facts, session.env.now(), all.map(postedOf));
    if (view.state === 'disappeared') return undefined;
    await people.askAll([message.author]);
    return {
      id: message.id,
      author: people.show(message.author),
      content: contentOf(message, view, { isSelf: user => isOwn(session, user), person: user => people.show(user) }),
      ...(view.disappearsAt !== undefined && { disappears: view.disappearsAt }),
    };
  }

  /** Confirms that a missing message was erased, by finding its author's delete. Fails if there is none. */
  private async erasedAmong(
    messages: readonly Posted[],
    id: MessageId,
  ): Promise<PushNotification['message'] | undefined> {
    const erasure = messages.find(({ isErasure, content }) => isErasure && targetsOf(content).includes(id));
    require(erasure !== undefined, 'the message');
    if (this.people.isBlocked(erasure.author)) return undefined;
    await this.people.askAll([erasure.author]);
    return { id, author: this.people.show(erasure.author), content: { type: 'deleted' } };
  }
}
