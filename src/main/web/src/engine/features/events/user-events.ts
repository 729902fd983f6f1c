import { computed, type ReadonlySignal } from '@preact/signals';
import { type Address, type Answer, type ChatId, type MessageId, type Person, Refusal } from '../../../model';
import { required } from '../../base/errors';
import { computedFor } from '../../base/signals';
import { HOUR } from '../../base/time';
import { contentIn, RESPONSE, type Text, TEXT } from '../../protocol/content';
import { isMember, mayRespond, NOW, personOf } from '../../protocol/conversation/chat-facts';
import { firstAttemptOf } from '../../protocol/conversation/repeats';
import { mayAmend } from '../../protocol/conversation/responses';
import { membersOf } from '../../protocol/group';
import { ALL } from '../../protocol/items';
import { isVisible } from '../../store/chat-state';
import type { Message, Outgoing } from '../../store/documents';
import { newOutgoing, referencesOf } from '../../store/messages/outgoing';
import { acceptDialog } from '../actions/accept';
import type { UserContext } from '../feature';
import type { Attendance, Events, EventView } from './api';
import { calendarOf } from './calendar';
import { type Choice, encodeChange, encodeLink, encodeRsvp, type EventChange, eventFormat } from './format';
import { endBoundOf, type Occurrence, occurrencesOf } from './occurrences';
import { StoredEvents } from './stored-events';

const REMINDER_INTERVAL_MS = HOUR;

/** Appends `@all`, with which a text also notifies those who have muted the chat. */
function mentioningAll(words: string): Pick<Text, 'text' | 'mentions'> {
  const text = `${words}\n@all`;
  return { text, mentions: [{ start: words.length + 1, end: text.length, user: ALL }] };
}

/** The events in a user's chats. Every action goes through the outbox, so it works offline. */
export class UserEvents implements Events {
  private readonly stored: StoredEvents;
  private readonly isReferencedInOutbox = computedFor(id =>
    this.tables.outgoing.all().some(one => referencesOf(one).includes(id)),
  );
  private readonly rowOf = computedFor(id => this.stored.byId.value.get(id));
  private readonly storedView = computedFor(id => {
    const row = this.rowOf(id).value;
    return row && this.viewOf(row.chat, row.message);
  });
  private readonly endBound = computedFor(id => {
    const row = this.rowOf(id).value;
    const { content, responses } = row ? this.context.contents.view(row.chat, row.message) : {};
    const event = content?.type === TEXT && eventFormat.decode(content);
    return event ? endBoundOf(event, responses) : 0;
  });

  constructor(private readonly context: UserContext) {
    this.stored = new StoredEvents(context.session.store);
  }

  private get tables() {
    return this.context.session.store.tables;
  }

  async upcoming(): Promise<ReadonlySignal<readonly EventView[]>> {
    const { messages, isAccepted, session } = this.context;
    for (const chat of this.tables.chat.ids.peek().filter(isAccepted)) await this.stored.load(chat);
    for (const { chat } of this.stored.byId.peek().values()) await messages.loadFacts(chat);
    return computed(() => {
      const sent = [...this.stored.byId.value.keys()]
        .filter(id => this.endBound(id).value > session.env.now())
        .map(id => this.storedView(id).value);
      const unsent = this.tables.outgoing.ids.value.map(id => this.unsentView(id));
      return [...sent, ...unsent]
        .flatMap(view => view ?? [])
        .filter(({ chat }) => isAccepted(chat.id) && (chat.peer ? !chat.peer.blocked : chat.role));
    });
  }

  async watch(chat: ChatId, id: MessageId): Promise<ReadonlySignal<EventView | undefined>> {
    const { messages, people, session } = this.context;
    await Promise.all([this.stored.load(chat), messages.loadFacts(chat)]);
    session.background(people.askAll(this.membersOf(chat)));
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
    const { contents, messages, conversationOf, isAccepted } = this.context;
    const facts = messages.facts(chatId);
    const isSent = 'author' in message;
    if (isSent && !isVisible(this.tables.chat.getRequired(chatId), facts, message)) return undefined;
    const { content, responses } = isSent ? contents.view(chatId, message) : contents.viewOfOutgoing(message);
    const event = content?.type === TEXT && eventFormat.decode(content);
    if (!event) return undefined;
    const chat = conversationOf(chatId);
    const isActive = isAccepted(chatId) && (chat.peer ? !chat.peer.blocked && !chat.peer.outside : !!chat.role);
    return {
      chat,
      id: message.id,
      event,
      occurrences: occurrencesOf(event, responses),
      isSent,
      hasUnsent: !isSent || this.isReferencedInOutbox(message.id).value,
      mayAnswer: isActive && mayRespond(facts, facts.self, NOW),
      isOrganizer: isActive && (!isSent || mayAmend(facts, { author: facts.self, hlc: NOW }, message)),
    };
  }

  private membersOf(chat: ChatId): Address[] {
    const { self, peer, group } = this.context.messages.facts(chat);
    return group ? [...membersOf(group).keys()] : [self, peer ?? self];
  }

  /** The members who can read an event and answer it, by their current keys. */
  private inviteesOf({ chat, id }: EventView): Person[] {
    const { messages, people } = this.context;
    const facts = messages.facts(chat.id);
    const message = this.stored.find(chat.id, id);
    const isForAll = !message?.encrypted || (message.shared && chat.history);
    const mayRead = (key: Address): boolean =>
      isForAll ||
      [key, ...(facts.roster?.people.earlierKeys(key) ?? [])].some(one => isMember(facts, one, message.hlc));
    const listingNode = facts.group?.listed && facts.group.create.author;
    const keys = this.membersOf(chat.id).filter(
      key => key !== listingNode && mayRespond(facts, key, NOW) && mayRead(key),
    );
    return [...new Set(keys.map(key => personOf(facts, key)))]
      .map(key => people.at(key).value)
      .filter(({ bot, blocked, outside }) => !bot && !blocked && !outside);
  }

  attendance(view: EventView, occurrence: Occurrence): Attendance {
    const { answers, changes, remindedAt = 0 } = occurrence;
    const lastChange = changes.at(-1);
    const { people, session } = this.context;
    const person = (address: Address): Person => people.at(address).value;
    const answered = new Set(Object.values(answers).flat());
    const unanswered = this.inviteesOf(view).filter(({ address }) => !answered.has(address));
    const mayRemind = session.env.now() - remindedAt >= REMINDER_INTERVAL_MS;
    return {
      yes: answers.yes.map(person),
      maybe: answers.maybe.map(person),
      no: answers.no.map(person),
      unanswered,
      remindable: unanswered.filter(({ address }) => mayRemind && address !== session.self),
      changedBy: lastChange && person(lastChange.author),
    };
  }

  async answer(view: EventView, occurrence: Occurrence, choice: Choice | undefined): Promise<void> {
    if (!view.mayAnswer) throw new Refusal({ code: 'not_member' });
    await this.enqueue([this.responseTo(view, encodeRsvp(view.event, occurrence, choice))]);
  }

  async change(view: EventView, changes: readonly EventChange[], notice: string): Promise<void> {
    if (!view.isOrganizer) throw new Refusal({ code: 'not_admin' });
    const { id: chat, role } = view.chat;
    const reply = newOutgoing(this.context.session.env, chat, {
      type: TEXT,
      ...(role === 'admin' ? mentioningAll(notice) : { text: notice }),
      replyTo: view.id,
      timer: this.timerFor(view, chat),
      extensions: view.isSent ? this.linkTo(view, required(changes[0], 'change').index) : undefined,
    });
    const responses = changes.map(change => this.responseTo(view, encodeChange(change)));
    await this.enqueue([...responses, reply].map(one => ({ ...one, batch: reply.id })));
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
      old && !old.last && !old.draft && !old.pinned ? { ...old, archived: true, archivedUpTo: '0' } : old,
    );
    return id;
  }

  private linkTo(view: EventView, index: number): string {
    return encodeLink({ chat: view.chat.id, event: this.stableId(this.sentMessage(view)), index });
  }

  calendarFile(view: EventView): Blob {
    const message = this.sentMessage(view);
    const source = { uid: this.stableId(message), created: message.ts, title: view.event.title };
    return new Blob([calendarOf(source, view.occurrences, this.context.session.env.now())], { type: 'text/calendar' });
  }

  private sentMessage({ chat, id }: EventView): Message {
    const message = this.stored.find(chat.id, id);
    if (!message) throw new Refusal({ code: 'refused', detail: 'the event is not sent' });
    return message;
  }

  /** The id on which all devices agree, even if the event was signed more than once. */
  private stableId(message: Message): MessageId {
    return firstAttemptOf(message) ?? message.id;
  }

  /** A text that quotes an event gets the shorter of the event's timer and its own chat's. */
  private timerFor({ chat, id }: EventView, destination: ChatId): number {
    const message = this.stored.find(chat.id, id);
    const content = message && contentIn(message);
    const timers = [content?.type === TEXT && content.timer, this.context.conversationOf(destination).timer];
    return timers.flatMap(seconds => seconds || []).sort((a, b) => a - b)[0] ?? 0;
  }

  private responseTo({ chat, id: target, event }: EventView, answer: Answer): Outgoing {
    const rules = required(eventFormat.responses, 'responses');
    if (!rules.allows(event, answer)) throw new Refusal({ code: 'refused', detail: 'invalid response' });
    return newOutgoing(this.context.session.env, chat.id, {
      type: RESPONSE,
      target,
      ...answer,
      hash: rules.hash(event),
    });
  }

  /** Writes to the outbox in one transaction, so that a crash cannot separate a change from its notice. */
  private async enqueue(entries: readonly Outgoing[]): Promise<void> {
    await this.tables.outgoing.changeAll(new Map(entries.map(one => [one.id, () => one])));
    for (const { chat } of entries) await this.context.chats.accept(chat);
  }
}
