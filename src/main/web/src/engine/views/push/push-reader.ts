/**
 * Finds the messages behind a push, in the service worker. The node supplies only their location; they are verified as
 * usual.
 */
import type { Address, ChatId, Conversation, Message, MessageId, Person } from '../../../model';
import { Activity } from '../../base/activity';
import { unhex } from '../../base/bytes';
import { type Environment, within } from '../../base/environment';
import { reportIfUnexpected, required, tolerate } from '../../base/errors';
import { DAY, MINUTE } from '../../base/time';
import { subscribe, uploadStoredMutes } from '../../features/push/subscription';
import { targetsOf, TEXT } from '../../protocol/content';
import { type ChatFacts, mayWrite } from '../../protocol/conversation/chat-facts';
import type { Posted } from '../../protocol/conversation/posted';
import { counts } from '../../protocol/conversation/standing';
import { clean } from '../../protocol/names';
import { dialogId, pathOf, timeOf } from '../../protocol/records';
import { keyChangesOf } from '../../protocol/rules/key-changes';
import { keySigner } from '../../protocol/signing';
import { isAddress, isHash, isHlc, require, type WireMessage } from '../../protocol/wire';
import { isUnread, mutedUntil } from '../../store/chat-state';
import type { Chat } from '../../store/documents';
import { factsOf } from '../../store/messages/facts';
import { shownOf } from '../../store/messages/shown';
import { addressesUser, postedOf } from '../../store/messages/stored';
import { isOwn } from '../../store/persons';
import { Store } from '../../store/store';
import { Tabs } from '../../store/tabs';
import { newChat, withMembership } from '../../sync/chats';
import { GrantReader } from '../../sync/e2ee/grant-reader';
import { KeyStore } from '../../sync/e2ee/key-store';
import { Opener } from '../../sync/e2ee/opener';
import { Groups } from '../../sync/groups';
import { listedPerson, NetworkState } from '../../sync/network';
import { Api, Unreachable } from '../../sync/node/api';
import { HEAD_START_MS, othersIn } from '../../sync/node/failover';
import { People } from '../../sync/people';
import { Reader } from '../../sync/reader';
import type { Session } from '../../sync/session';
import { Contacts } from '../contacts';
import { contentOf } from '../contents';
import { OverlayDatabase } from './overlay-database';

const MAX_CHATS = 16;
/** How many messages are fetched from the pushed one onwards, since later ones may edit or delete it. */
const MAX_MESSAGES = 100;
/** The maximum age of a message for a notification: it may take a day to reach the node, and its push another. */
const MAX_AGE_MS = 2 * DAY;
/** How many further pages of grants are read for a missing key. Mention hints are listed among the grants. */
const MAX_GRANT_PAGES = 4;

/** The cause of a push: a message, or, without `msg_id`, an op. */
export interface WireNotification {
  readonly chat_id: ChatId;
  readonly hlc: string;
  readonly peer?: Address;
  readonly msg_id?: MessageId;
  readonly cause?: 'text' | 'mention' | 'invitation' | 'request' | 'approval';
  readonly applicant?: Address;
}

/** The data for displaying a notification. */
export interface PushNotification {
  readonly chat: Pick<Conversation, 'id' | 'peer' | 'title'>;
  readonly message: Pick<Message, 'id' | 'author' | 'time' | 'content' | 'responses' | 'disappears'>;
}

/** The data for displaying open join requests, or, without `request`, the user's approval. */
export interface JoinNotification {
  readonly network: { readonly id: ChatId; readonly name: string };
  readonly request?: { readonly applicant: Person; readonly count: number };
}

/**
 * Returns the node in use if it answers, and otherwise another node of its pool. Only a node that has the subscription
 * knows what the push was about.
 */
async function nodeOfPush(current: Api, others: readonly Api[], subscription: string | undefined): Promise<Api> {
  if (others.length === 0) return current;
  const answered = current.node().then(() => current);
  if (await within(current.env, HEAD_START_MS, answered).catch(tolerate(current.env))) return current;
  const inPool = async (api: Api): Promise<Api> => {
    const { subscriptions } = await api.get<{ subscriptions: { id: string }[] }>('/push');
    if (!subscriptions.some(({ id }) => id === subscription)) throw new Unreachable('the node is not in the pool');
    return api;
  };
  return Promise.any([answered, ...others.map(inPool)]).catch(({ errors }: AggregateError) => {
    errors.forEach(e => reportIfUnexpected(current.env, e));
    return current;
  });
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
      const list = store.tables.nodes.get('current');
      const current = new Api(env, base.href, keySigner(unhex(account.key)), () => list?.away, end);
      const others = [...(list?.away ? [undefined] : []), ...othersIn(list, base.href)].filter(
        node => node?.peer !== list?.away?.peer,
      );
      const api = await nodeOfPush(
        current,
        others.map(node => current.forNode(node, end)),
        account.push,
      );
      const background = (task: Promise<unknown>): void => void task.catch(tolerate(env));
      return await work(
        new PushReader({
          self: account.address,
          env: api.env,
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
    return this.tables.settings.get('settings')?.notifyWithText !== false;
  }

  /** Replaces a subscription that the browser has ended, unless the user has turned pushes off. */
  async resubscribe(manager: PushManager): Promise<void> {
    if (!this.tables.account.get('me')?.push) return;
    await subscribe(this.session, manager);
    await uploadStoredMutes(this.session);
  }

  /** Fetches the causes of the node's recent pushes, newest first. */
  async list(): Promise<WireNotification[]> {
    const { news } = await this.session.api.get<{ news: WireNotification[] }>('/push');
    const { asked } = this.tables.network.get('current') ?? {};
    return (
      news
        .slice(0, MAX_CHATS)
        .filter(({ chat_id, hlc }) => isHash(chat_id) && isHlc(hlc))
        // An earlier approval is of no interest to a device that no longer waits.
        .filter(({ cause }, index) => cause !== 'approval' || index === 0 || asked !== undefined)
    );
  }

  /**
   * Resolves the cause of a push; undefined if it is read, old, muted without a mention or reply, or from a blocked person. Fails
   * if it cannot be verified, or is from a stranger.
   */
  async read(news: WireNotification): Promise<PushNotification | JoinNotification | undefined> {
    if (this.session.env.now() - timeOf(news.hlc) > MAX_AGE_MS) return undefined;
    if (news.cause === 'request' || news.cause === 'approval') return this.readRoster(news);
    const known = this.tables.chat.get(news.chat_id);
    if (!known || mutedUntil(known) <= this.session.env.now()) return this.readChat(news, false);
    // A failure would cause an audible notification, which in a muted chat only a verified mention or reply may.
    return news.msg_id && !known.peer ? this.readChat(news, true).catch(tolerate(this.session.env)) : undefined;
  }

  /** Checks a join request or an approval against the signed ops of the roster. */
  private async readRoster({ chat_id: id, cause, applicant }: WireNotification): Promise<JoinNotification | undefined> {
    const { session, groups, people } = this;
    require((await new NetworkState(session).refresh()).id === id, 'the roster');
    const { ops } = await groups.fetchOps(id);
    const state = groups.require(ops);
    const changes = keyChangesOf(id, ops);
    require(changes !== undefined, 'the roster');
    const network = { id, name: clean(state.title) };
    if (cause === 'approval') return changes.isMember(session.self) ? { network } : undefined;
    const waiting = [...state.byUser.keys()].filter(key => changes.isWaiting(key));
    const named = waiting.find(key => key === applicant) ?? waiting.at(-1);
    if (!named || !state.admins.includes(session.self)) return undefined;
    await people.askAll([named], 0);
    return { network, request: { applicant: people.show(named), count: waiting.length } };
  }

  private async readChat(news: WireNotification, isMuted: boolean): Promise<PushNotification | undefined> {
    const { asked, roster } = this.tables.network.get('current') ?? {};
    // A newcomer may not have opened the client since the approval.
    if (asked !== undefined && !roster) await new NetworkState(this.session).refresh();
    const chat = await this.chatOf(news);
    const starter = chat.accepted ? undefined : (chat.peer ?? chat.addedBy);
    if (!chat.peer && !chat.role) return undefined;
    if (starter && this.people.isBlocked(starter)) return undefined;
    require(!starter || Boolean(chat.listed) || (await this.isKnown(starter)), 'a stranger');
    const message = await (news.msg_id ? this.messageIn(chat, news, isMuted) : this.invitationTo(chat));
    // A node may have signed the add to a listed group, so there the author must be known instead.
    if (starter && chat.listed && message) require(await this.isKnown(message.author.address), 'a stranger');
    const peer = chat.peer && this.people.show(chat.peer);
    return message && { chat: { id: chat.id, title: chat.title, ...(peer && { peer }) }, message };
  }

  private async chatOf({ chat_id: id, peer }: WireNotification): Promise<Chat> {
    const { self } = this.session;
    if (peer !== undefined) {
      require(isAddress(peer) && dialogId(self, peer) === id, 'ids');
      return this.tables.chat.change(id, old => old ?? newChat(id, { kind: 'dm', peer }, this.session.env.now()));
    }
    const state = this.groups.require((await this.groups.fetch(id)).ops);
    const { kind } = state.create;
    require(kind !== 'network' &&
      (!state.listed || this.tables.network.get('current')?.roster !== undefined), 'a chat');
    const update = (old = newChat(id, { kind }, this.session.env.now())) =>
      withMembership(
        { ...old, title: clean(state.title), ...(state.listed && { listed: true }) },
        state,
        self,
        this.session.env.now(),
      );
    return this.tables.chat.change(id, update);
  }

  private async isKnown(user: Address): Promise<boolean> {
    if (new Contacts(this.session, this.people).has(user)) return true;
    // Query the node too, since the person may have joined after the client was last open.
    return this.people.isColleague(user) || this.isListed(user);
  }

  /** Takes the node's word for a person who has joined since the client was last open. That is not stored. */
  private async admitIfListed(user: Address): Promise<void> {
    if (!this.session.store.isStranger(user).peek() || !(await this.isListed(user))) return;
    await this.tables.admissions.change('current', old => old && { ...old, members: [...(old.members ?? []), user] });
  }

  private async isListed(user: Address): Promise<boolean> {
    const roster = this.tables.network.get('current')?.roster;
    return !!roster && !!(await listedPerson(this.session, roster.id, user));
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
    return { id, author: this.people.show(addedBy), time: this.session.env.now(), content };
  }

  private async messageIn(
    chat: Chat,
    { msg_id: id, hlc }: WireNotification,
    isMuted: boolean,
  ): Promise<PushNotification['message'] | undefined> {
    const { session, people, groups } = this;
    const { store, api } = session;
    const path = `${pathOf(chat)}/messages?order=asc&limit=${MAX_MESSAGES}&from_ts=${timeOf(hlc)}`;
    const page = await api.get<{ messages: WireMessage[] }>(path);
    const wanted = page.messages.slice(0, MAX_MESSAGES).filter(one => one.msg_id === id || one.msg_type !== TEXT);
    const keys = new KeyStore(session);
    const [opener, grants] = [new Opener(session, keys), new GrantReader(session, keys)];
    const reader = new Reader(session, opener, grants);
    const group = chat.peer ? undefined : await groups.state(chat.id);
    const facts = factsOf(session, chat, group);
    let all = await reader.open(chat, await reader.verify(chat, wanted));
    for (
      let pages = 0;
      pages < MAX_GRANT_PAGES && all.some(one => one.id === id && one.closed === 'waiting');
      pages++
    ) {
      if (!(await grants.readPage(chat).catch(tolerate(session.env)))) break;
      all = await opener.open(chat, all);
    }
    const fetched = all.findLast(one => one.id === id && one.hlc === hlc);
    if (!fetched) return isMuted ? undefined : this.erasedAmong(all.map(postedOf), required(id, 'id'), facts);
    // The local database may have a delete that the node omits.
    const find = (one: string) => store.db.message(this.tables.chat.requiredNumber(chat.id), one);
    const stored = await find(fetched.id);
    const message = stored && !stored.closed ? stored : fetched;
    await this.admitIfListed(message.author);
    // A position never goes back, so one from a fast clock would silence the chat until its time.
    const read = timeOf(chat.position) > session.env.now() + MINUTE ? { ...chat, position: '0' } : chat;
    if (!isUnread(read, message, facts) || !counts('notification', message, facts)) return undefined;

    require(mayWrite(facts, message.author, message.hlc), 'a member');
    const view = shownOf(chat, message, facts, session.env.now(), all.map(postedOf));
    if (!view || (isMuted && !(await addressesUser(view, facts, find)))) return undefined;
    await people.askAll([message.author]);
    return {
      id: message.id,
      author: people.show(message.author),
      time: timeOf(message.hlc),
      ...(view.responses && { responses: view.responses }),
      content: contentOf(message, view, { isSelf: user => isOwn(session, user), person: user => people.show(user) }),
      ...(view.disappearsAt !== undefined && { disappears: view.disappearsAt }),
    };
  }

  /** Confirms that a missing message was erased, by finding its author's delete. Fails if there is none. */
  private async erasedAmong(
    messages: readonly Posted[],
    id: MessageId,
    facts: ChatFacts,
  ): Promise<PushNotification['message'] | undefined> {
    const erasure = messages.find(({ isErasure, content }) => isErasure && targetsOf(content).includes(id));
    require(erasure !== undefined, 'the message');
    if (!counts('notification', erasure, facts)) return undefined;
    await this.people.askAll([erasure.author]);
    return { id, author: this.people.show(erasure.author), time: timeOf(erasure.hlc), content: { type: 'deleted' } };
  }
}
