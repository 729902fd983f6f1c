/** The open conversation. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type {
  Address,
  Chat,
  ChatFile,
  Conversation,
  Copies,
  Delivery,
  Draft,
  Member,
  Message,
  MessageId,
  PinnedQuote,
  Quote,
  QuoteOutcome,
  SearchFilter,
  Time,
} from '../../../model';
import { pollLine } from '../../protocol/poll';
import { utf8 } from '../../base/bytes';
import { Cache } from '../../base/cache';
import { tolerate } from '../../base/errors';
import { computedList } from '../../base/signals';
import { DAY } from '../../base/time';
import type { MessageActions, Target } from '../../features/actions/messages';
import type { Files } from '../../features/files/files';
import type { PollActions } from '../../features/polls/actions';
import type { Typing } from '../../features/typing';
import { DELETE, MAX_TEXT, TEXT } from '../../protocol/content';
import { actionsOn } from '../../protocol/conversation/actions';
import { NO_REACTIONS } from '../../protocol/conversation/reactions';
import { orderAfter, orderOf } from '../../protocol/cursors';
import { attachmentOf } from '../../protocol/files/item';
import type { Pin } from '../../protocol/group-info';
import { pollText } from '../../protocol/poll';
import { compareHlc, laterHlc, timeOf } from '../../protocol/records';
import type { WireReading } from '../../protocol/wire';
import {
  backInList,
  IN_TRANSIT_MS,
  isHeld,
  isShown,
  isUnread,
  isVisible,
  unreadAfter,
  unreadOf,
} from '../../store/chat-state';
import { missingPeriods } from '../../store/coverage';
import type { Chat as StoredChat, Message as Stored, Outgoing } from '../../store/documents';
import type { Messages } from '../../store/messages/messages';
import { markupOf, newOutgoing } from '../../store/messages/outgoing';
import { idOf } from '../../store/messages/stored';
import { expiryMs } from '../../store/retention';
import type { Status } from '../../store/status';
import type { Written } from '../../store/store';
import { type Chats, withReadings } from '../../sync/chats';
import type { History } from '../../sync/history';
import { floorOf, isComplete, withShown } from '../../sync/history-state';
import { changesOf, discard } from '../../sync/outbox';
import type { People } from '../../sync/people';
import { copiesOf } from '../../sync/replication';
import { isOwn, type Session } from '../../sync/session';
import type { Listed } from '../attachments';
import type { Contents } from '../contents';
import { isUndelivered, nodesWith, progressOf, readingOf, storedOn } from '../delivery';
import { Gaps } from '../gaps';
import type { GroupView } from '../group';
import type { Search } from '../search';
import { STEP, Window } from '../window';

/** After this time a missing key is unlikely to come. */
const WAIT_FOR_KEY_MS = 7 * DAY;
/** How many messages with files are remembered outside the window. */
const LISTED = 5_000;

/** So many new messages fit on any screen. */
const FEW = 3;

export interface Parts {
  readonly session: Session;
  readonly people: People;
  readonly chats: Chats;
  readonly history: History;
  readonly messages: Messages;
  readonly contents: Contents;
  readonly files: Files;
  readonly actions: () => Promise<MessageActions>;
  readonly status: ReadonlySignal<Status>;
  readonly typing: Typing;
  readonly prepareSend: () => void;
  readonly conversation: ReadonlySignal<Conversation>;
  readonly group: GroupView | undefined;
  readonly finder: Search;
}

const missingBefore = ({ id, author, own, time }: Message): Message => ({
  id: `missing-${id}`,
  author,
  own,
  time,
  content: { type: 'missing' },
  encrypted: false,
});

export class ChatView implements Chat {
  readonly conversation: ReadonlySignal<Conversation>;
  readonly members: ReadonlySignal<readonly Member[]>;
  readonly description: Chat['description'];
  readonly replacements: Chat['replacements'];
  readonly withoutAdmin: Chat['withoutAdmin'];
  readonly housekeeping: Chat['housekeeping'];
  readonly found: Chat['found'];
  readonly earlier: Chat['earlier'];
  readonly later: Chat['later'];
  firstUnread?: MessageId;

  private readonly window: Window;
  private readonly gaps: Gaps;
  private readonly stopFollowing: () => void;
  private readonly views = new WeakMap<Stored, ReadonlySignal<Message | undefined>>();
  /** What `photos` and `attachments` have returned. Their files can be loaded although they are not in the window. */
  private readonly listed = new Cache<MessageId, Stored>(LISTED);
  /** The quoted messages outside the window; undefined for one that this device does not have. */
  private readonly quotes = signal<ReadonlyMap<MessageId, Stored | undefined>>(new Map());
  private latestDraft: Pick<StoredChat, 'draft' | 'draftMentions'> = { draft: '' };
  private isDraftQueued = false;
  /** The messages that a second node has confirmed since the chat was opened. */
  private readonly replicated = signal<ReadonlySet<MessageId>>(new Set());

  /** The read positions of all members, once the user has asked for them. A large group stores only some. */
  private readonly readings = signal<ReadonlyMap<Address, WireReading>>(new Map());
  private readonly withAllReadings = computed(() =>
    withReadings(this.chats.get(this.id)!, this.readings.value, Infinity),
  );

  get isTooLarge(): boolean {
    return this.parts.group?.isTooLarge.value ?? false;
  }

  /** A signal of its own, so that the messages do not depend on every change of the chat. */
  private readonly deletedAt = computed(() => this.chats.get(this.id)!.deleted?.time ?? 0);

  /** The other readers who have replaced their public key. */
  private readonly resetBy = computedList(() => {
    const { store, self } = this.parts.session;
    const { peer } = this.chats.at(this.id).peek()!;
    const readers = peer ? [peer] : this.members.value.map(({ person }) => person.address);
    return readers.filter(one => one !== self && store.tables.person.get(one)?.keyChanged);
  });

  readonly messages = computed<readonly Message[]>(() => {
    const { outgoing } = this.parts.session.store.tables;
    const deletedAt = this.deletedAt.value;
    const chat = this.chats.at(this.id).peek()!;
    const stored = this.window.messages.value.filter(message => this.isVisible(message));
    const sent = new Set(stored.map(message => message.local));
    const past = stored.flatMap(message => {
      const shown = this.viewOf(message).value;
      return shown && this.gaps.before.value.has(message.id) ? [missingBefore(shown), shown] : (shown ?? []);
    });
    // A change of members stays visible, since it decides who can read. A new title is only text.
    const events = (
      this.parts.group?.events(
        stored[0]?.hlc,
        this.earlier.value === 'end',
        this.later.value ? (stored.at(-1)?.hlc ?? '0') : undefined,
      ) ?? this.renaming(stored)
    ).filter(
      ({ author, content, time }) =>
        time > deletedAt &&
        (!['title', 'picture', 'description', 'pins'].includes(content.type) || !this.isHidden(author.address)),
    );
    const waiting = outgoing.ids.value
      .map(id => outgoing.get(id)!)
      .filter(one => one.chat === this.id && isShown(one) && !sent.has(one.id) && !isHeld(chat, one));
    const lines = [
      ...events,
      ...[...this.expired(stored), ...this.resets(stored)].filter(({ time }) => time > deletedAt),
    ];
    const all = lines.length > 0 ? [...past, ...lines].sort((a, b) => a.time - b.time) : past;
    return this.later.value ? all : [...all, ...waiting.map(one => this.showOutgoing(one))];
  });

  readonly pins = computed<readonly PinnedQuote[]>(() =>
    (this.parts.group?.pins.value ?? []).flatMap(pin => {
      const quote = this.quote(pin.id);
      const { role, pinCheck } = this.chats.get(this.id)!;
      if (quote.author && role === 'admin' && pinCheck?.expired.includes(pin.id)) return { ...quote, hasExpired: true };
      return quote.author || (!quote.unavailable && this.mayStillCome(pin)) ? quote : [];
    }),
  );

  readonly unseen = computedList(() =>
    [...(this.chats.get(this.id)!.late ?? [])].sort((a, b) => compareHlc(a.hlc, b.hlc)).map(({ id }) => id),
  );

  readonly refused = computed(() => this.chats.get(this.id)!.refused);

  dismissRefused(): void {
    this.parts.session.background(
      this.parts.session.store.tables.chat.change(this.id, old => old && { ...old, refused: undefined }),
    );
  }

  readonly typing = computed(() =>
    this.parts.typing.in(this.id).value.map(address => this.parts.people.at(address).value),
  );

  constructor(
    readonly id: string,
    protected readonly parts: Parts,
  ) {
    this.window = new Window(parts.session, parts.history, id, messages => this.appended(messages));
    this.gaps = new Gaps(id, this.window.messages, parts);
    this.stopFollowing = parts.session.store.onMessages(written => written.chat === id && this.follow(written));
    this.conversation = parts.conversation;
    this.found = parts.finder.found;
    this.members = parts.group?.members ?? signal([]);
    this.description = parts.group?.description ?? signal('');
    this.replacements = parts.group?.replacements ?? signal([]);
    this.withoutAdmin = parts.group?.withoutAdmin ?? signal(undefined);
    this.housekeeping = parts.group?.housekeeping ?? signal({});
    this.earlier = this.window.earlier;
    this.later = this.window.later;
  }

  private get chats() {
    return this.parts.session.store.tables.chat;
  }

  /** Shows the newest messages, or the first unread ones if they are not among them. */
  async start(): Promise<void> {
    const { session } = this.parts;
    const chat = this.chats.at(this.id).peek()!;
    if (unreadOf(chat) === 0) return this.window.showNewest();
    const read = orderAfter(unreadAfter(chat));
    if (unreadOf(chat) >= STEP || unreadOf(chat) > chat.unread) await this.window.fetchBackTo(read);
    const after = await session.store.db.messagesAfter(this.chats.numberOf(this.id)!, read, 2 * STEP);
    const first = after.find(message => this.isVisible(message) && !isOwn(session, message.author));
    // No line above the very first message of a short dialog. A group begins with its events.
    const isFirstOfDialog = chat.position === '0' && chat.peer && after[0]?.author !== session.self;
    const isFarBack = after.length > STEP;
    if (first && (isFarBack || !isFirstOfDialog)) this.firstUnread = idOf(first);
    await (first && isFarBack ? this.window.show(first.id) : this.window.showNewest());
  }

  close(): void {
    this.parts.finder.search('');
    this.window.close();
    this.gaps.close();
    this.stopFollowing();
  }

  /** Of many messages that come at once, the user sees the first, as on opening the chat. */
  private appended(messages: readonly Stored[]): void {
    const chat = this.chats.at(this.id).peek()!;
    const isNews = (message: Stored): boolean =>
      isUnread(chat, message, this.parts.session.self) && this.isVisible(message);
    if (messages.filter(isNews).length > FEW)
      this.firstUnread = idOf(this.window.messages.peek().find(isNews) ?? messages[0]!);
  }

  /** Updates what is kept outside the window. */
  private follow({ added, changed }: Written): void {
    const written = new Map(
      [...added, ...changed].flatMap(message =>
        [message.id, ...(message.attempts ?? [])].map(id => [id, message] as const),
      ),
    );
    const quoted = [...written].filter(([id]) => this.quotes.peek().has(id));
    if (quoted.length > 0) this.quotes.value = new Map([...this.quotes.peek(), ...quoted]);
    for (const message of changed) if (this.listed.has(idOf(message))) this.listed.set(idOf(message), message);
  }

  showEarlier(): Promise<void> {
    return this.window.showEarlier();
  }

  showLater(): Promise<void> {
    return this.window.showLater();
  }

  showNewest(): Promise<void> {
    return this.window.showNewest();
  }

  show(message: MessageId): Promise<void> {
    return this.window.show(message);
  }

  async showQuoted(id: MessageId, signal: AbortSignal, progress: (reached?: Time) => void): Promise<QuoteOutcome> {
    const isThere = (): boolean => this.messages.peek().some(one => one.id === id && one.content.type !== 'closed');
    if (isThere()) return 'shown';
    const { session, history } = this.parts;
    const found =
      (await this.window.find(id)) ??
      (await (await import('../quoted')).fetchQuoted(session, history, this.id, id, signal, progress));
    if (typeof found === 'string') return found;
    if (found.erased?.hasDisappeared) return 'gone';
    if (found.closed || !this.isVisible(found)) return 'unreadable';
    if (!signal.aborted) await this.window.show(found.id);
    return 'shown';
  }

  async showMention(): Promise<MessageId | undefined> {
    const chat = this.chats.at(this.id).peek()!;
    const first = chat.mentions?.find(one => compareHlc(one.hlc, unreadAfter(chat)) > 0 && !this.isHidden(one.author));
    if (!first) return undefined;
    const before = orderAfter(`${BigInt(first.hlc) - 1n}`);
    const near = await this.parts.session.store.db.messagesAfter(this.chats.numberOf(this.id)!, before, STEP);
    const message = near.find(({ hlc, author }) => hlc === first.hlc && author === first.author);
    if (message) await this.window.show(message.id);
    return message && idOf(message);
  }

  /** A group hides blocked authors. The dialog with a blocked person is left out of the list instead. */
  private isHidden(author: Address): boolean {
    return this.parts.group !== undefined && this.parts.session.store.tables.person.get(author)?.blocked === true;
  }

  private isVisible(message: Stored): boolean {
    void this.deletedAt.value;
    return isVisible(this.chats.at(this.id).peek()!, this.parts.messages.facts(this.id), message);
  }

  private viewOf(message: Stored): ReadonlySignal<Message | undefined> {
    if (!this.views.has(message)) {
      // A signal of its own, so that a change in the outbox leaves the other messages as they are.
      const unsent = computed(() => this.parts.contents.unsent(message));
      this.views.set(
        message,
        computed(() => this.showStored(message, unsent.value)),
      );
    }
    return this.views.get(message)!;
  }

  private showStored(message: Stored, unsent: readonly Outgoing[]): Message | undefined {
    const { contents } = this.parts;
    const view = contents.view(this.id, message, unsent);
    if (view.state === 'disappeared') return undefined;
    const shown = contents.message(this.id, message, view, id => this.quote(id));
    if (view.state !== 'shown') return shown;
    const { problem, type } = unsent.findLast(one => one.problem) ?? {};
    const change = type === DELETE ? 'delete' : 'edit';
    return {
      ...shown,
      ...(this.hasWaitedLong(message) && { content: { type: 'closed', reason: 'unavailable' } }),
      ...(shown.own && { delivery: problem ? { state: 'failed', problem, change } : this.deliveryOf(message) }),
    };
  }

  private hasWaitedLong({ closed, hlc }: Stored): boolean {
    const since = laterHlc(hlc, this.chats.at(this.id).peek()!.joined ?? '0');
    return closed === 'waiting' && this.parts.session.env.now() - timeOf(since) > WAIT_FOR_KEY_MS;
  }

  private showOutgoing(outgoing: Outgoing): Message {
    const { id, time } = outgoing;
    const { contents } = this.parts;
    return {
      id,
      author: this.parts.people.at(this.parts.session.self).value,
      own: true,
      time,
      ...contents.shown(outgoing, contents.viewOfOutgoing(outgoing), quoted => this.quote(quoted)),
      encrypted: true,
      delivery: progressOf(outgoing, this.parts.status.value.state !== 'live', this.parts.files.uploaded(outgoing)),
    };
  }

  private deliveryOf(message: Stored): Delivery {
    const { people, status } = this.parts;
    if (isUndelivered(this.chats.get(this.id)!, message)) return { state: 'lost' };
    const nodes = Math.max(nodesWith(message.hlc, status.value), this.replicated.value.has(message.id) ? 2 : 1);
    const { group } = this.parts.messages.facts(this.id);
    const read = readingOf(this.withAllReadings.value, message, group, people, expiryMs(this.parts.session.store));
    return read ? { ...read, nodes } : storedOn(nodes);
  }

  /** The quote for a reply; its text is read from disk if the message is not in the window. */
  private quote(id: MessageId): Quote {
    const message = this.window.messages.value.find(one => one.id === id) ?? this.quotes.value.get(id);
    if (!message && !this.quotes.value.has(id)) this.parts.session.background(this.fetchQuote(id));
    if (!message) return { id, text: '' };
    const { content } = this.parts.contents.view(this.id, message);
    if (content?.type !== TEXT || !this.isVisible(message)) return { id, text: '', unavailable: true };
    const files = content.files?.map(attachmentOf);
    const text = content.poll ? pollLine(content.poll) : this.parts.contents.withNames(content);
    return { id: idOf(message), author: this.parts.people.at(message.author).value, text, ...(files && { files }) };
  }

  /** Whether a pinned message is not on the disk, but the node may have it. */
  private mayStillCome({ id, ts }: Pin): boolean {
    const { session } = this.parts;
    const chat = this.chats.get(this.id)!;
    return this.quotes.value.has(id) && ts >= floorOf(session, chat) && !isComplete(session, chat, ts - IN_TRANSIT_MS);
  }

  private async fetchQuote(id: MessageId): Promise<void> {
    const message = await this.parts.session.store.db.message(this.chats.numberOf(this.id)!, id);
    if (!this.quotes.peek().has(id)) this.quotes.value = new Map(this.quotes.peek()).set(id, message);
  }

  file(id: MessageId, index: number, part?: 'thumbnail'): ChatFile {
    const stored = this.window.messages.peek().find(one => idOf(one) === id) ?? this.listed.get(id);
    return this.parts.files.file(this.id, id, index, stored, part);
  }

  async photos(around: MessageId): Promise<readonly Message[]> {
    const { store } = this.parts.session;
    const { photosAround } = await import('../attachments');
    const pages = store.db.pagesBack(this.chats.numberOf(this.id)!);
    const outgoing = this.messages.peek().filter(({ id }) =>
      store.tables.outgoing
        .at(id)
        .peek()
        ?.files?.some(({ width, height }) => width && height),
    );
    const anchor = outgoing.some(({ id }) => id === around) ? undefined : around;
    const stored = this.list(await photosAround(pages, anchor, message => this.showsFiles(message)));
    return [...stored, ...outgoing.filter(({ id }) => !stored.some(other => other.id === id))];
  }

  async attachments(kind: Listed, before?: MessageId): ReturnType<Chat['attachments']> {
    const { firstWith } = await import('../attachments');
    const last = before === undefined ? undefined : (this.listed.get(before) ?? (await this.window.find(before)));
    if (before && !last) return { messages: [], more: false };
    const pages = this.parts.session.store.db.pagesBack(this.chats.numberOf(this.id)!, last && orderOf(last));
    const { messages, more } = await firstWith(kind, pages, message => this.showsFiles(message));
    return { messages: this.list(messages), more };
  }

  private showsFiles(message: Stored): boolean {
    return this.isVisible(message) && this.parts.contents.view(this.id, message).state === 'shown';
  }

  private list(messages: readonly Stored[]): Message[] {
    for (const message of messages) this.listed.set(idOf(message), message);
    return messages.map(message => this.parts.contents.message(this.id, message));
  }

  /** A line for each period that may be missing, if the chat is older than its end and the window includes that. */
  private expired(stored: readonly Stored[]): Message[] {
    const { session, people } = this.parts;
    const { joined } = this.chats.at(this.id).peek()!;
    const first = (this.earlier.value === 'end' ? [stored[0]?.hlc, joined] : [stored[0]?.hlc]).flatMap(
      hlc => hlc ?? [],
    );
    const last = this.later.value ? timeOf(stored.at(-1)?.hlc ?? '0') : Infinity;
    return missingPeriods(session.store)
      .filter(({ to }) => first.some(hlc => timeOf(hlc) < to) && to <= last)
      .map(period => ({
        id: `expired-${period.to}`,
        author: people.at(session.self).value,
        own: false,
        time: period.to,
        content: { type: 'expired', ...period },
        encrypted: false,
      }));
  }

  /** A line for each reader who has replaced their public key, if the window includes the time at which that was seen. */
  private resets(stored: readonly Stored[]): Message[] {
    if (!stored[0]) return [];
    const [first, last] = [timeOf(stored[0].hlc), this.later.value ? timeOf(stored.at(-1)!.hlc) : Infinity];
    return this.resetBy.value.flatMap((address): Message | [] => {
      const time = this.parts.session.store.tables.person.get(address)!.keyChanged!;
      const author = this.parts.people.at(address).value;
      const line = { id: `reset-${address}`, author, own: false, time, encrypted: false };
      return first < time && time <= last ? { ...line, content: { type: 'reset' } } : [];
    });
  }

  private renaming(stored: readonly Stored[]): Message[] {
    const { peer } = this.conversation.value;
    const former = peer && this.parts.session.store.tables.person.get(peer.address)?.formerName;
    if (!former || !stored[0] || former.until < timeOf(stored[0].hlc)) return [];
    const content = { type: 'renamed', from: former.name, to: peer.name } as const;
    return [{ id: `renamed-${former.until}`, author: peer, own: false, time: former.until, content, encrypted: false }];
  }

  async send({ text, replyTo, files, poll, ...markup }: Draft): Promise<MessageId> {
    const replied = replyTo && this.window.messages.peek().find(message => message.local === replyTo);
    const outgoing = newOutgoing(this.parts.session.env, this.id, {
      text: poll ? pollText(poll) : text,
      poll,
      markup: markupOf(markup),
      replyTo: replied ? replied.id : replyTo,
      timer: this.conversation.peek().timer,
    });
    await this.parts.files.send(outgoing, files);
    await this.chats.change(
      this.id,
      old => old && { ...backInList(old, this.parts.session.env.now()), accepted: true },
    );
    return outgoing.id;
  }

  can({ id, author, content, encrypted, delivery }: Message): ReturnType<Chat['can']> {
    const { peer, role } = this.conversation.value;
    const isText = content.type === 'text' || content.type === 'closed';
    const posted = { id, author: author.address, ts: 0, hlc: '0', type: isText ? TEXT : -1, encrypted };
    const readable =
      content.type === 'text' ? ({ type: TEXT, text: content.text, poll: content.poll } as const) : undefined;
    const view = { state: 'shown', content: readable, reactions: NO_REACTIONS, mentionsUser: false } as const;
    const actions = actionsOn(posted, view, this.parts.messages.facts(this.id));
    // The ops on this device may not say yet that the user was removed. A failed message is retried or discarded.
    const changes = (peer || role) && delivery?.state !== 'failed';
    return changes ? actions : { ...actions, react: false, edit: false, delete: false };
  }

  /** Runs an action on those of the messages that are on this device or in the outbox. */
  private async withTargets<T>(
    ids: readonly MessageId[],
    act: (actions: MessageActions, targets: [Target, ...Target[]]) => T,
  ): Promise<Awaited<T> | undefined> {
    const actions = await this.parts.actions();
    const targets: Target[] = [];
    for (const id of ids) {
      const target =
        this.window.messages.peek().find(message => idOf(message) === id) ??
        this.parts.session.store.tables.outgoing.at(id).peek() ??
        (await this.window.find(id));
      if (target) targets.push(target);
    }
    const [first, ...others] = targets;
    return first && (await act(actions, [first, ...others]));
  }

  async react(id: MessageId, emoji: string): Promise<void> {
    await this.withTargets([id], (actions, [target]) => actions.react(target, emoji));
  }

  async reactors(id: MessageId): ReturnType<Chat['reactors']> {
    return (await this.withTargets([id], (actions, [target]) => actions.reactors(target))) ?? [];
  }

  private async withPoll<T>(id: MessageId, act: (poll: PollActions) => T): Promise<Awaited<T> | undefined> {
    const { PollActions } = await import('../../features/polls/actions');
    return this.withTargets([id], (actions, [target]) => act(new PollActions(actions, target)));
  }

  vote(id: MessageId, options: readonly number[]): Promise<void> {
    return this.withPoll(id, poll => poll.vote(options));
  }

  voters(id: MessageId): ReturnType<Chat['voters']> {
    return this.withPoll(id, poll => poll.voters());
  }

  calendarFile(id: MessageId): ReturnType<Chat['calendarFile']> {
    return this.withPoll(id, poll => poll.calendarFile());
  }

  async edit(id: MessageId, to: Draft): Promise<void> {
    await this.withTargets([id], (actions, [target]) => actions.edit(target, to));
  }

  async delete(ids: readonly MessageId[]): Promise<void> {
    await this.withTargets(ids, (actions, targets) => actions.delete(targets));
  }

  async forward(id: MessageId, to: readonly string[]): Promise<void> {
    await this.withTargets([id], (actions, [target]) => actions.forward(target, to));
  }

  async pin(id: MessageId, isPinned: boolean): Promise<void> {
    await this.withTargets([id], (actions, [target]) => actions.pin(target, isPinned));
  }

  async setTimer(seconds: number): Promise<void> {
    await (await this.parts.actions()).setTimer(seconds);
  }

  search(text: string, filter?: SearchFilter): void {
    this.parts.finder.search(text, filter);
  }

  excess(text: string): number {
    return Math.max(0, utf8(text).length - MAX_TEXT);
  }

  /** The ids of the failed edits and deletes of a message. */
  private failedChanges(id: MessageId): string[] {
    const { session } = this.parts;
    const target = this.window.messages.peek().find(message => idOf(message) === id)?.id ?? id;
    return changesOf(session, target).filter(one => session.store.tables.outgoing.at(one).peek()!.problem);
  }

  async retry(message: MessageId): Promise<void> {
    if (await this.parts.files.retry(message)) return;
    const again = (old?: Outgoing) => old && { ...old, problem: undefined, uploaded: undefined };
    const ids = [message, ...this.failedChanges(message)];
    await this.parts.session.store.tables.outgoing.changeAll(new Map(ids.map(id => [id, again])));
  }

  async discard(message: MessageId): Promise<boolean> {
    const take = (id: string): Promise<boolean> =>
      discard(this.parts.session, id, one => Boolean(one.problem ?? (one.files && !one.signed)));
    const changes = this.failedChanges(message);
    const isGone = await take(message);
    for (const id of changes) await take(id);
    return isGone;
  }

  typed(): void {
    const { status, typing, prepareSend } = this.parts;
    if (status.peek().state !== 'live') return;
    typing.send(this.id);
    prepareSend();
  }

  /** Keystrokes share a write that has not begun. With one write for each, a message would wait behind all of them. */
  saveDraft(draft: string, mentions?: Draft['mentions']): void {
    this.latestDraft = { draft, draftMentions: mentions?.length ? mentions : undefined };
    if (this.isDraftQueued) return;
    this.isDraftQueued = true;
    const saved = this.chats.change(this.id, old => {
      this.isDraftQueued = false;
      const { draft, draftMentions } = this.latestDraft;
      // A text field that closes because its chat was deleted must not store the draft again.
      if (!old || old.unlisted || (old.draft === draft && old.draftMentions === draftMentions)) return old;
      return { ...old, draft, draftMentions };
    });
    this.parts.session.background(saved.finally(() => (this.isDraftQueued = false)));
  }

  markRead(id: MessageId): void {
    const { session, chats } = this.parts;
    const chat = this.chats.at(this.id).peek()!;
    const { position } = chat;
    // The row may be an event, such as a join. The read position can only be at a message.
    const rows = this.messages.peek().map(row => row.id);
    const upToRow = new Set(rows.slice(0, rows.indexOf(id) + 1));
    const messages = this.window.messages.peek();
    const seen = messages.slice(0, messages.findLastIndex(one => upToRow.has(idOf(one))) + 1);
    // The user's own messages are nothing new to read. The position passes them only if the count includes messages
    // that are not shown.
    const news = seen.filter(one => one.author !== session.self && isShown(one) && compareHlc(one.hlc, position) > 0);
    const message = news.at(-1) ?? (unreadOf(chat) > 0 ? seen.at(-1) : undefined);
    if (seen.length === 0) return;
    const shown = (old: StoredChat): StoredChat => withShown(session, old, seen.at(-1)!.hlc);
    if (shown(chat) !== chat) session.background(this.chats.change(this.id, old => old && shown(old)));
    session.background(
      chats.moveTo(this.id, message?.hlc ?? position, chats.tellsReads).then(() => chats.sendReadReceipts()),
    );
    this.markSeen([id]);
  }

  markSeen(ids: readonly MessageId[]): void {
    if (!this.unseen.peek().some(id => ids.includes(id))) return;
    this.parts.session.background(
      this.chats.change(this.id, old => old && { ...old, late: old.late?.filter(({ id }) => !ids.includes(id)) }),
    );
  }

  async askReaders(): Promise<void> {
    const { session, chats, group } = this.parts;
    if (group) this.readings.value = await chats.askReads(this.id).catch(tolerate(session.env, this.readings.peek()));
  }

  async checkCopies(id: MessageId): Promise<Copies> {
    const { session } = this.parts;
    const message = this.window.messages.peek().find(one => idOf(one) === id);
    if (message?.author !== session.self) return 'unknown';
    const chat = this.chats.at(this.id).peek()!;
    const copies = await copiesOf(session, chat, message.id, message.hlc).catch(tolerate(session.env, 'unknown'));
    if (copies === 'replicated') this.replicated.value = new Set(this.replicated.peek()).add(message.id);
    return copies;
  }
}
