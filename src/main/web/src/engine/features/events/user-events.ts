import { computed, type ReadonlySignal } from '@preact/signals';
import {
  type Address,
  type Answer,
  type ChatId,
  type Conversation,
  type MessageId,
  type Person,
  Refusal,
  type Time,
} from '../../../model';
import { required } from '../../base/errors';
import { deriveIsolated } from '../../base/isolation';
import { computedFor } from '../../base/signals';
import { DAY, HOUR } from '../../base/time';
import { contentIn, RESPONSE, TEXT } from '../../protocol/content';
import type { MessageView } from '../../protocol/conversation/message-view';
import { isMember, mayAmend, mayRespond, NOW, personOf } from '../../protocol/conversation/chat-facts';
import { stableIdOf } from '../../protocol/conversation/repeats';
import { membersOf } from '../../protocol/group';
import { compareHlc, timeOf } from '../../protocol/records';
import { ARCHIVED_EMPTY } from '../../store/chat-state';
import type { Message, Outgoing } from '../../store/documents';
import { newOutgoing } from '../../store/messages/outgoing';
import { acceptDialog } from '../actions/accept';
import type { UserContext } from '../feature';
import { choicesFor, type Counted, identityOf, isComplete, isInParty, mergeByIdentity } from './answers';
import type { Attendance, Attendee, EventDate, Events, EventView } from './api';
import { calendarOf } from './calendar';
import {
  AUTHOR,
  type Choice,
  currentEventOf,
  decodeResponse,
  editTypeOf,
  encodeChange,
  encodeEdit,
  encodeLink,
  encodeParty,
  encodeRsvp,
  endBoundOf,
  type EventChange,
  type EventEdit,
  eventFormat,
  latestEdits,
  namesParty,
  othersIn,
  type Party,
} from './format';
import { copyOf } from './forward';
import { byStart, isOpen, isOver, type Occurrence, occurrencesOf } from './occurrences';
import { StoredEvents } from './stored-events';

const REMINDER_INTERVAL_MS = HOUR;
/** Bounds the work that one member's events can cause. It suffices for 94 series of a year each. */
const MAX_OCCURRENCES_PER_AUTHOR = 5_000;
const WEEK = 7 * DAY;

/** Whom a member answers for, as she has said at a time. */
interface Stated {
  readonly author: Address;
  readonly time: Time;
  readonly party: Party;
}

/** Returns what each member has last said in her responses to a text; nothing if that is no event. */
function statedIn({ content, responses = [] }: Partial<MessageView> = {}): Stated[] {
  const event = content?.type === TEXT && eventFormat.decode(content);
  if (!event) return [];
  const latest = new Map(responses.filter(namesParty).map(response => [response.author, response]));
  return [...latest.values()].flatMap(response => {
    const value = decodeResponse(event, response);
    if (!value || !('names' in value)) return [];
    return { author: response.author, time: response.time, party: value.names };
  });
}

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
  private readonly statedInEvent = computedFor(id => {
    const row = this.rowOf(id).value;
    return statedIn(row && this.context.contents.view(row.chat, row.message));
  });
  private readonly statedInChat = computedFor((chat): ReadonlyMap<Address, Stated> => {
    const unsent = this.tables.outgoing.all().filter(one => one.chat === chat && one.content.type === TEXT);
    const all = [
      ...this.stored.inChat(chat).flatMap(({ id }) => this.statedInEvent(id).value),
      ...unsent.flatMap(one => statedIn(this.context.contents.viewOfOutgoing(one))),
    ];
    return new Map(all.sort((a, b) => a.time - b.time).map(one => [one.author, one]));
  });
  /** Keeps its object identity while it is unchanged, so that the answers of others recompute only their own event. */
  private readonly ownPartyIn = computedFor<Party>((id, old) => {
    const { session, conversationOf } = this.context;
    const ownIn = (chat: ChatId): Stated | undefined => this.statedInChat(chat).value.get(session.self);
    const here = ownIn(id);
    const before = here
      ? undefined
      : this.tables.chat.all().find(one => one.moves && conversationOf(one.id).restart?.to === id);
    const { party = [AUTHOR] } = here ?? (before && ownIn(before.id)) ?? {};
    return old && JSON.stringify(party) === JSON.stringify(old) ? old : party;
  });
  private readonly unfinished = computed(() => {
    const { isAccepted } = this.context;
    const stored = [...this.stored.byId.value.values()].map(({ message }) => message);
    const sent = this.unfinishedAmong(stored).map(({ id }) => this.storedView(id).value);
    const unsent = this.tables.outgoing.ids.value.map(id => this.unsentView(id));
    return [...sent, ...unsent]
      .flatMap(view => view ?? [])
      .filter(({ chat }) => isAccepted(chat.id) && (chat.peer ? !chat.peer.blocked : this.isInUse(chat)));
  });

  constructor(private readonly context: UserContext) {
    this.stored = new StoredEvents(context.session.store);
  }

  private get tables() {
    return this.context.session.store.tables;
  }

  /** Whether the user is in a group, and not also in one that was started in its place and has its events. */
  private isInUse({ role, restart }: Conversation): boolean {
    return !!role && !(restart && this.context.isAccepted(restart.to));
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
        .filter(({ occurrence: { start, isCancelled } }) => start > now && !isCancelled)
        .filter(({ view, occurrence }) => !isComplete(choicesFor(view.party, occurrence)))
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

  async copyAll(from: ChatId, to: ChatId, leftOut: readonly Address[]): Promise<void> {
    const { env, store } = this.context.session;
    const skipped = new Set(leftOut.flatMap(key => store.personMap.peek().keysOf(key)));
    await this.load([from]);
    const { timer } = this.context.conversationOf(to);
    const entries = this.unfinishedAmong(this.stored.inChat(from)).flatMap(message => {
      const { event, occurrences = [] } = this.storedView(message.id).peek() ?? {};
      if (skipped.has(message.author)) return [];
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

  async find(chat: ChatId, id: MessageId): Promise<ReadonlySignal<EventView | undefined>> {
    await this.loadChat(chat);
    return computed(() => this.currentView(chat, id));
  }

  async watch(chat: ChatId, id: MessageId): Promise<ReadonlySignal<EventView | undefined>> {
    const { people, session } = this.context;
    const view = await this.find(chat, id);
    // An amendment stays in force after its author has left.
    const authors = this.stored.find(chat, id)?.changes?.map(({ author }) => author) ?? [];
    session.background(people.askAll([...new Set([...this.membersOf(chat), ...authors])]));
    return view;
  }

  async parties(chat: ChatId): Promise<ReadonlySignal<ReadonlyMap<Address, Party>>> {
    await this.loadChat(chat);
    return computed(() => new Map([...this.statedInChat(chat).value].map(([author, { party }]) => [author, party])));
  }

  private async loadChat(chat: ChatId): Promise<void> {
    await Promise.all([this.stored.load(chat), this.context.messages.loadFacts(chat)]);
  }

  private currentView(chat: ChatId, id: MessageId): EventView | undefined {
    const message = this.stored.find(chat, id);
    return message ? this.storedView(message.id).value : this.unsentView(id);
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
    const isActive = isAccepted(chatId) && (chat.peer ? !chat.peer.blocked && !chat.peer.outside : this.isInUse(chat));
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
      party: this.ownPartyIn(chatId).value,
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
    const attendeeOf = ({ name, authors }: Counted): Attendee => ({
      name,
      by: authors.map(key => people.at(key).value),
    });
    const counted = Object.values(answers).flat();
    const answered = new Set(counted.flatMap(({ name, authors }) => authors.map(author => identityOf(name, author))));
    const invitees = this.inviteesOf(view);
    const silent = invitees.filter(({ address }) => !counted.some(({ authors }) => authors.includes(address)));
    const excluded = this.excludedAmong(silent, view);
    const stated = this.statedInChat(view.chat.id).value;
    const missing = invitees
      .filter(person => !excluded.includes(person))
      .flatMap(({ address: author }) => (stated.get(author)?.party ?? [AUTHOR]).map(name => ({ name, author })))
      .filter(({ name, author }) => !answered.has(identityOf(name, author)));
    const mayRemind = session.env.now() - remindedAt >= REMINDER_INTERVAL_MS;
    const owing = new Set(missing.map(({ author }) => author));
    return {
      yes: answers.yes.map(attendeeOf),
      maybe: answers.maybe.map(attendeeOf),
      no: answers.no.map(attendeeOf),
      unanswered: mergeByIdentity(missing).map(attendeeOf),
      excluded: excluded.map(person => ({ name: AUTHOR, by: [person] })),
      remindable: invitees.filter(({ address }) => mayRemind && owing.has(address) && address !== session.self),
      changedBy: lastChange && people.at(lastChange.author).value,
    };
  }

  async answer(given: EventView, occurrence: Occurrence, choice: Choice | undefined, name = AUTHOR): Promise<void> {
    const view = this.answerable(given);
    const people = [...choicesFor(view.party, view.occurrences[occurrence.index] ?? occurrence).keys(), name];
    const isAlone = othersIn(people).length === 0;
    // Each event gets the party, so that it outlasts the one in which the user has stated it.
    const stated = this.statedInEvent(view.id).value.find(({ author }) => author === this.context.session.self);
    const restates = !isAlone && view.isSent && !stated;
    const rsvp = encodeRsvp(occurrence, choice, isAlone ? undefined : name);
    await this.enqueue([...(restates ? [encodeParty(view.party)] : []), rsvp].map(one => this.responseTo(view, one)));
  }

  async setParty(given: EventView, party: Party): Promise<void> {
    const view = this.answerable(given);
    const now = this.context.session.env.now();
    const withdrawalsFrom = (other: EventView, date: Occurrence): Outgoing[] =>
      [...date.ownChoices.keys()]
        .filter(name => !isOver(date, now) && !isInParty(party, name))
        .map(name => this.responseTo(other, encodeRsvp(date, undefined, name)));
    const withdrawals = this.unfinished.value
      .filter(({ chat }) => chat.id === view.chat.id)
      .flatMap(other => other.occurrences.flatMap(date => withdrawalsFrom(other, date)));
    await this.enqueue([this.responseTo(view, encodeParty(party)), ...withdrawals]);
  }

  /** Returns the current state of an event that the user may answer. */
  private answerable(given: EventView): EventView {
    const view = this.currentView(given.chat.id, given.id) ?? given;
    if (!view.mayAnswer) throw new Refusal({ code: 'not_member' });
    return view;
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
