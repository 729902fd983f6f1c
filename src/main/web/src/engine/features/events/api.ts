/** What the UI can do with events. The implementation is loaded on first use. */
import type { ReadonlySignal } from '@preact/signals';
import type { Address, ChatId, Conversation, MessageId, Person } from '../../../model';
import type { CalendarEvent, Choice, EventChange, EventEdit, Party } from './format';
import type { Occurrence } from './occurrences';

declare module '../../../model/features' {
  interface UserFeatures {
    events(): Promise<Events>;
    /** Whether any chat has had an event. Until then, nothing needs to be loaded. */
    readonly hasEvents: ReadonlySignal<boolean>;
  }
}

/** The current state of an event, including the user's unsent responses. */
export interface EventView {
  readonly chat: Conversation;
  readonly id: MessageId;
  /** The event with its current title and description. */
  readonly event: CalendarEvent;
  /** The hash that a response must name. */
  readonly hash: string;
  readonly occurrences: readonly Occurrence[];
  /** Who has written the current title or description, if it was changed. */
  readonly edits: readonly { readonly type: EventEdit['type']; readonly by: Person }[];
  /** False while the event is in the outbox. It then has no id for reminders and calendars. */
  readonly isSent: boolean;
  /** Whether the event, or a response of the user to it, waits in the outbox. */
  readonly hasUnsent: boolean;
  readonly mayAnswer: boolean;
  /** Whom the user answers for in this chat. */
  readonly party: Party;
  /** Whether the user may move and cancel the event, and remind people of it. */
  readonly isOrganizer: boolean;
}

/** One occurrence of an event. */
export interface EventDate {
  readonly view: EventView;
  readonly occurrence: Occurrence;
}

/** A member, or somebody whom members answer for. */
export interface Attendee {
  /** `AUTHOR` for a member. */
  readonly name: string;
  /** Those who answer for the attendee. The last one's choice counts. */
  readonly by: readonly Person[];
}

export interface Attendance extends Readonly<Record<Choice, readonly Attendee[]>> {
  /** Those without a choice, of the people whom the members answer for in this chat. */
  readonly unanswered: readonly Attendee[];
  /** The members who have joined too late to see the event. */
  readonly excluded: readonly Attendee[];
  readonly changedBy: Person | undefined;
  /** The other members who have somebody left to answer for; nobody within an hour of the last reminder. */
  readonly remindable: readonly Person[];
}

export interface Events {
  /** The events of all chats that the user is in, except those that are certainly over. */
  upcoming(): Promise<ReadonlySignal<readonly EventView[]>>;
  /** The events that the user has created in groups, also in those that the user has left. */
  own(): Promise<ReadonlySignal<readonly EventView[]>>;
  /** The first date of the coming week for which somebody of the user's party has no answer. */
  nextUnanswered(): Promise<ReadonlySignal<EventDate | undefined>>;
  /** Whether the user has joined a group with history within the last week, whose keys may not have come yet. Reactive. */
  isNewcomer(): boolean;
  /** The signal is undefined while the event is not on this device, or is deleted. */
  find(chat: ChatId, id: MessageId): Promise<ReadonlySignal<EventView | undefined>>;
  /** Like `find`, and fetches the members' profiles for `attendance`. */
  watch(chat: ChatId, id: MessageId): Promise<ReadonlySignal<EventView | undefined>>;
  /** Whom each member answers for in a chat: what she has last said in any of its events. */
  parties(chat: ChatId): Promise<ReadonlySignal<ReadonlyMap<Address, Party>>>;
  /** Reactive. */
  attendance(view: EventView, occurrence: Occurrence): Attendance;
  /**
   * Answers for one of the user's party; by default, for the user.
   * @param choice undefined withdraws the answer
   */
  answer(view: EventView, occurrence: Occurrence, choice: Choice | undefined, name?: string): Promise<void>;
  /** Says whom the user answers for in the event's chat, and withdraws the answers for anybody else from its open dates. */
  setParty(view: EventView, party: Party): Promise<void>;
  /** Changes the title or the description, and notifies nobody. */
  edit(view: EventView, edits: readonly EventEdit[]): Promise<void>;
  /** Moves or cancels occurrences, and tells the chat with `notice`, which passes every mute. */
  change(view: EventView, changes: readonly EventChange[], notice: string): Promise<void>;
  /** Sends `text` privately to each remindable person. */
  remind(view: EventView, occurrence: Occurrence, text: string): Promise<void>;
  /**
   * Posts a group's unfinished events, without their answers, in the group that replaces it. The copies are signed by the
   * user, so those of the people `leftOut` are skipped.
   */
  copyAll(from: ChatId, to: ChatId, leftOut: readonly Address[]): Promise<void>;
  /** The event as an iCalendar file. */
  calendarFile(view: EventView): Blob;
}
