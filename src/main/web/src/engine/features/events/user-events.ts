import { computed, type ReadonlySignal } from '@preact/signals';
import {
  type Address,
  type Answer,
  type ChatId,
  type Conversation,
  type MessageId,
  type Person,
  Refusal,
} from '../../../model';
import { required } from '../../base/errors';
import { deriveIsolated } from '../../base/isolation';
import { computedFor } from '../../base/signals';
import { DAY, HOUR } from '../../base/time';
import { contentIn, RESPONSE, TEXT } from '../../protocol/content';
import { isMember, mayAmend, mayRespond, NOW, personOf } from '../../protocol/conversation/chat-facts';
import { stableIdOf } from '../../protocol/conversation/repeats';
import { membersOf } from '../../protocol/group';
import { compareHlc, timeOf } from '../../protocol/records';
import { ARCHIVED_EMPTY } from '../../store/chat-state';
import type { Message, Outgoing } from '../../store/documents';
import { newOutgoing } from '../../store/messages/outgoing';
import { acceptDialog } from '../actions/accept';
import type { UserContext } from '../feature';
import type { Attendance, Attendee, EventDate, Events, EventView } from './api';
import { calendarOf } from './calendar';
import {
  type Choice,
  currentEventOf,
  decodeResponse,
  editTypeOf,
  encodeChange,
  encodeEdit,
  encodeLink,
  encodeRsvp,
  endBoundOf,
  type EventChange,
  type EventEdit,
  eventFormat,
  latestEdits,
} from './format';
import { copyOf } from './forward';
import { byStart, type GivenAnswer, isOpen, type Occurrence, occurrencesOf } from './occurrences';
import { StoredEvents } from './stored-events';

const REMINDER_INTERVAL_MS = HOUR;
/** Bounds the work that one member's events can cause. It suffices for 94 series of a year each. */
const MAX_OCCURRENCES_PER_AUTHOR = 5_000;
const WEEK = 7 * DAY;

/** Whether the user is in a group, and has not followed to one that was started in its place. */
const isInUse = ({ role, restart, archived }: Conversation): boolean => !!role && !(restart && archived);

/** The events in a user's chats. Every action goes through the outbox, so it works offline. */
export class UserEvents implements Events {
  private readonly stored: StoredEvents;
  private readonly hasUnsentResponse = computedFor(id =>
    this.tables.outgoing.all().some(({ content }) => content.type === RESPONSE && content.target === id),
  );
  private readonly rowOf = computedFor(id => this.stored.byId.value.get(id));
  private readonly storedView = computedFor(id => {
    const row = this.rowOf(id).value;
    return row && deriveIsolated(this.context.session.env, () => this.viewOf(row.chat, row.message));
  });
  /** What is known of an event's occurrences without expanding them. */
  private readonly extentOf = computedFor(id => {
    const row = this.rowOf(id).value;
    const { content, responses } = (row && this.context.contents.view(row.chat, row.message)) ?? {};
    const event = content?.type === TEXT && eventFormat.decode(content);
    return event ? { count: event.count, endBound: endBoundOf(event, responses) } : undefined;
  });
  private readonly unfinished = computed(() => {
    const { isAccepted } = this.context;
    const stored = [...this.stored.byId.value.values()].map(({ message }) => message);
    const sent = this.unfinishedAmong(stored).map(({ id }) => this.storedView(id).value);
    const unsent = this.tables.outgoing.ids.value.map(id => this.unsentView(id));
    return [...sent, ...unsent]
      .flatMap(view => view ?? [])
      .filter(({ chat }) => isAccepted(chat.id) && (chat.peer ? !chat.peer.blocked : isInUse(chat)));
  });

  constructor(private readonly context: UserContext) {
    this.stored = new StoredEvents(context.session.store);
  }

  private get tables() {
    return this.context.session.store.tables;
  }

  /** Returns the events that may not be over, oldest first. Of an author who exceeds the limit, the newest remain. */
  private unfinishedAmong(events: readonly Message[]): Message[] {
    const now = this.context.session.env.now();
    const counts = new Map<Address, number>();
    const kept: Message[] = [];
    for (const message of [...events].sort((a, b) => compareHlc(b.hlc, a.hlc))) {
      const extent = this.extentOf(message.id).value;
      if (!extent || extent.endBound <= now) continue;
      const count = (counts.get(message.author) ?? 0) + extent.count;
      counts.set(message.author, count);
      if (count <= MAX_OCCURRENCES_PER_AUTHOR) kept.push(message);
    }
    return kept.reverse();
  }

  async upcoming(): Promise<ReadonlySignal<readonly EventView[]>> {
    await this.load(this.tables.chat.ids.peek().filter(this.context.isAccepted));
    return this.unfinished;
  }

  async own(): Promise<ReadonlySignal<readonly EventView[]>> {
    await this.load(this.tables.chat.peekAll().flatMap(({ id, peer }) => (peer ? [] : id)));
    return computed(() =>
      [...this.stored.byId.value.values()].flatMap(({ chat, message }) => {
        const facts = this.context.messages.facts(chat);
        const isOwn = !facts.peer && facts.isMine(message.author);
        return (isOwn && this.storedView(message.id).value) || [];
      }),
    );
  }

  async nextUnanswered(): Promise<ReadonlySignal<EventDate | undefined>> {
    const { session, clock } = this.context;
    await this.loadAmendable();
    return computed(() => {
      const now = session.env.now();
      const [next] = this.unfinished.value
        .filter(({ mayAnswer }) => mayAnswer)
        .flatMap(view => view.occurrences.map(occurrence => ({ view, occurrence })))
        .filter(({ occurrence: { start, isCancelled, ownChoice } }) => start > now && !isCancelled && !ownChoice)
        .sort((a, b) => byStart(a.occurrence, b.occurrence));
      if (!next) return undefined;
      const { start } = next.occurrence;
      const isDue = start <= now + WEEK;
      clock.watch(isDue ? start : start - WEEK);
      return isDue ? next : undefined;
    });
  }

  private loadAmendable(): Promise<void> {
    return this.load(this.tables.chat.peekAll().flatMap(({ id, hasAmendable }) => (hasAmendable ? id : [])));
  }

  private async load(chats: readonly ChatId[]): Promise<void> {
    for (const chat of chats) await this.stored.load(chat);
    for (const { chat } of this.stored.byId.peek().values()) await this.context.messages.loadFacts(chat);
  }

  async copyAll(from: ChatId, to: ChatId): Promise<void> {
    const { env } = this.context.session;
    await this.load([from]);
    const { timer } = this.context.conversationOf(to);
    const entries = this.unfinishedAmong(this.stored.inChat(from)).flatMap(message => {
      const { event, occurrences = [] } = this.storedView(message.id).peek() ?? {};
      if (!event || message.until || !occurrences.some(one => isOpen(one, env.now()))) return [];
      const { responses, ...text } = copyOf(event, occurrences, env.now());
      const copy = newOutgoing(env, to, { type: TEXT, ...text, forwarded: true, timer });
      return [copy, ...responses.map(one => newOutgoing(env, to, { ...one, type: RESPONSE, target: copy.id }))];
    });
    if (entries.length > 0) await this.enqueue(entries);
  }

  isNewcomer(): boolean {
    const { env, self } = this.context.session;
    return this.tables.chat.all().some(({ role, history, joined = '0', addedBy }) => {
      const isFounder = role === 'admin' && addedBy === self;
      return role && history && !isFounder && env.now() - timeOf(joined) < WEEK;
    });
  }

  async watch(chat: ChatId, id: MessageId): Promise<ReadonlySignal<EventView | undefined>> {
    const { messages, people, session } = this.context;
    await Promise.all([this.stored.load(chat), messages.loadFacts(chat)]);
    // An amendment stays in force after its author has left.
    const authors = this.stored.find(chat, id)?.changes?.map(({ author }) => author) ?? [];
    session.background(people.askAll([...new Set([...this.membersOf(chat), ...authors])]));
    return computed(() => {
      const message = this.stored.find(chat, id);
      return message ? this.storedView(message.id).value : this.unsentView(id);
    });
  }

  private unsentView(id: MessageId): EventView | undefined {
    const outgoing = this.tables.outgoing.get(id);
    if (outgoing?.content.type !== TEXT || outgoing.problem || this.stored.find(outgoing.chat, id)) return undefined;
    return this.viewOf(outgoing.chat, outgoing);
  }

  private viewOf(chatId: ChatId, message: Message | Outgoing): EventView | undefined {
    const { contents, messages, people, conversationOf, isAccepted } = this.context;
    const facts = messages.facts(chatId);
    const isSent = 'author' in message;
    const view = isSent ? contents.view(chatId, message) : contents.viewOfOutgoing(message);
    const { content, responses = [], question } = view ?? {};
    const event = content?.type === TEXT && currentEventOf(content, responses);
    if (!event) return undefined;
    const chat = conversationOf(chatId);
    const isActive = isAccepted(chatId) && (chat.peer ? !chat.peer.blocked && !chat.peer.outside : isInUse(chat));
    return {
      chat,
      id: message.id,
      event,
      hash: required(question, 'question').hash,
      occurrences: occurrencesOf(event, responses),
      edits: latestEdits(responses).map(one => ({ type: editTypeOf(one), by: people.at(one.author).value })),
      isSent,
      hasUnsent: !isSent || this.hasUnsentResponse(message.id).value,
      mayAnswer: isActive && mayRespond(facts, facts.self, NOW),
      isOrganizer: isActive && (!isSent || mayAmend(facts, { author: facts.self, hlc: NOW }, message)),
    };
  }

  private membersOf(chat: ChatId): Address[] {
    const { self, peer, group } = this.context.messages.facts(chat);
    return group ? [...membersOf(group).keys()] : [self, peer ?? self];
  }

  /** The members who may answer, by their current keys. */
  private inviteesOf({ chat }: EventView): Person[] {
    const { messages, people } = this.context;
    const facts = messages.facts(chat.id);
    const listingNode = facts.group?.listed && facts.group.create.author;
    const keys = this.membersOf(chat.id).filter(key => key !== listingNode && mayRespond(facts, key, NOW));
    return [...new Set(keys.map(key => personOf(facts, key)))]
      .map(key => people.at(key).value)
      .filter(({ bot, blocked, outside }) => !bot && !blocked && !outside);
  }

  /** Returns those of the invitees who have joined too late to see an event. */
  private excludedAmong(invitees: readonly Person[], { chat, id }: EventView): Person[] {
    const facts = this.context.messages.facts(chat.id);
    const message = this.stored.find(chat.id, id);
    if (!message?.encrypted || (message.shared && chat.history)) return [];
    const keysOf = ({ address }: Person): Address[] => [address, ...(facts.roster?.people.earlierKeys(address) ?? [])];
    return invitees.filter(person => !keysOf(person).some(key => isMember(facts, key, message.hlc)));
  }

  attendance(view: EventView, occurrence: Occurrence): Attendance {
    const { answers, changes, remindedAt = 0 } = occurrence;
    const lastChange = changes.at(-1);
    const { people, session } = this.context;
    const attendeesOf = ({ author, others, includesAuthor }: GivenAnswer): Attendee[] => {
      const person = people.at(author).value;
      return [...(includesAuthor ? [{ person }] : []), ...others.map(name => ({ person, name }))];
    };
    const answered = new Set(
      Object.values(answers)
        .flat()
        .map(({ author }) => author),
    );
    const silent = this.inviteesOf(view).filter(({ address }) => !answered.has(address));
    const excluded = this.excludedAmong(silent, view);
    const unanswered = silent.filter(person => !excluded.includes(person));
    const mayRemind = session.env.now() - remindedAt >= REMINDER_INTERVAL_MS;
    return {
      yes: answers.yes.flatMap(attendeesOf),
      maybe: answers.maybe.flatMap(attendeesOf),
      no: answers.no.flatMap(attendeesOf),
      unanswered,
      excluded,
      remindable: unanswered.filter(({ address }) => mayRemind && address !== session.self),
      changedBy: lastChange && people.at(lastChange.author).value,
    };
  }

  async answer(
    view: EventView,
    occurrence: Occurrence,
    choice: Choice | undefined,
    party = occurrence.ownParty,
  ): Promise<void> {
    if (!view.mayAnswer) throw new Refusal({ code: 'not_member' });
    await this.enqueue([this.responseTo(view, encodeRsvp(view.event, occurrence, choice, party))]);
  }

  async edit(view: EventView, edits: readonly EventEdit[]): Promise<void> {
    if (!view.isOrganizer) throw new Refusal({ code: 'not_admin' });
    await this.enqueue(edits.map(edit => this.responseTo(view, encodeEdit(edit))));
  }

  async change(view: EventView, changes: readonly EventChange[], notice: string): Promise<void> {
    if (!view.isOrganizer) throw new Refusal({ code: 'not_admin' });
    const chat = view.chat.id;
    const text = newOutgoing(this.context.session.env, chat, {
      type: TEXT,
      text: notice,
      notifiesAll: true,
      timer: this.timerFor(view, chat),
      extensions: view.isSent ? this.linkTo(view, required(changes[0], 'change').index) : undefined,
    });
    const responses = changes.map(change => this.responseTo(view, encodeChange(change)));
    await this.enqueue([...responses, text].map(one => ({ ...one, batch: text.id })));
  }

  async remind(view: EventView, occurrence: Occurrence, text: string): Promise<void> {
    if (!view.isOrganizer) throw new Refusal({ code: 'not_admin' });
    const { index } = occurrence;
    const extensions = this.linkTo(view, index);
    const entries = [this.responseTo(view, encodeChange({ type: 'remind', index, andFollowing: false }))];
    for (const { address } of this.attendance(view, occurrence).remindable) {
      const dialog = await this.dialogForReminder(address);
      entries.push(
        newOutgoing(this.context.session.env, dialog, {
          type: TEXT,
          text,
          extensions,
          timer: this.timerFor(view, dialog),
        }),
      );
    }
    await this.enqueue(entries);
  }

  /** A new dialog starts in the archive, so that a club's worth of them does not bury the groups. A reply brings it out. */
  private async dialogForReminder(peer: Address): Promise<ChatId> {
    const id = await acceptDialog(this.context, peer);
    await this.tables.chat.change(id, old =>
      old && !old.last && !old.draft && !old.pinned ? { ...old, archived: true, archivedUpTo: ARCHIVED_EMPTY } : old,
    );
    return id;
  }

  private linkTo(view: EventView, index: number): string {
    return encodeLink({ chat: view.chat.id, event: stableIdOf(this.sentMessage(view)), index });
  }

  calendarFile(view: EventView): Blob {
    const message = this.sentMessage(view);
    const { content, responses = [] } = this.context.contents.view(view.chat.id, message) ?? {};
    const { ts: created } = (content?.type === TEXT && content.repeats) || message;
    const source = { ...view.event, uid: stableIdOf(message), created, edits: latestEdits(responses) };
    return new Blob([calendarOf(source, view.occurrences, this.context.session.env.now())], { type: 'text/calendar' });
  }

  private sentMessage({ chat, id }: EventView): Message {
    const message = this.stored.find(chat.id, id);
    if (!message) throw new Refusal({ code: 'refused', detail: 'the event is not sent' });
    return message;
  }

  /** A text that quotes an event gets the shorter of the event's timer and its own chat's. */
  private timerFor({ chat, id }: EventView, destination: ChatId): number {
    const message = this.stored.find(chat.id, id);
    const content = message && contentIn(message);
    const timers = [content?.type === TEXT && content.timer, this.context.conversationOf(destination).timer];
    return timers.flatMap(seconds => seconds || []).sort((a, b) => a - b)[0] ?? 0;
  }

  private responseTo({ chat, id: target, event, hash }: EventView, answer: Answer): Outgoing {
    if (!decodeResponse(event, answer)) throw new Refusal({ code: 'refused', detail: 'invalid response' });
    return newOutgoing(this.context.session.env, chat.id, { type: RESPONSE, target, ...answer, hash });
  }

  /** Writes to the outbox in one transaction, so that a crash cannot separate a change from its notice. */
  private async enqueue(entries: readonly Outgoing[]): Promise<void> {
    await this.tables.outgoing.changeAll(new Map(entries.map(one => [one.id, () => one])));
    for (const { chat } of entries) await this.context.chats.accept(chat);
  }
}
