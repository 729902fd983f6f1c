/** What the UI can do with events. The implementation is loaded on first use. */
import type { ReadonlySignal } from '@preact/signals';
import type { ChatId, Conversation, MessageId, Person } from '../../../model';
import type { CalendarEvent, Choice, EventChange } from './format';
import type { Occurrence } from './occurrences';

declare module '../../../model/features' {
  interface UserFeatures {
    events(): Promise<Events>;
  }
}

/** The current state of an event, including the user's unsent responses. */
export interface EventView {
  readonly chat: Conversation;
  readonly id: MessageId;
  readonly event: CalendarEvent;
  readonly occurrences: readonly Occurrence[];
  /** False while the event is in the outbox. It then has no id for reminders and calendars. */
  readonly isSent: boolean;
  /** Whether the event, or a response or reply of the user to it, waits in the outbox. */
  readonly hasUnsent: boolean;
  readonly mayAnswer: boolean;
  /** Whether the user may move and cancel the event, and remind people of it. */
  readonly isOrganizer: boolean;
}

export interface Attendance extends Readonly<Record<Choice | 'unanswered', readonly Person[]>> {
  readonly changedBy: Person | undefined;
  /** The other people without an answer; nobody within an hour of the last reminder. */
  readonly remindable: readonly Person[];
}

export interface Events {
  /** The events of all chats that the user is in, except those that are certainly over. */
  upcoming(): Promise<ReadonlySignal<readonly EventView[]>>;
  /** The signal is undefined while the event is not on this device, or is deleted. */
  watch(chat: ChatId, id: MessageId): Promise<ReadonlySignal<EventView | undefined>>;
  /** Reactive. */
  attendance(view: EventView, occurrence: Occurrence): Attendance;
  answer(view: EventView, occurrence: Occurrence, choice: Choice | undefined): Promise<void>;
  /** Moves or cancels occurrences, and tells the chat with `notice`. */
  change(view: EventView, changes: readonly EventChange[], notice: string): Promise<void>;
  /** Sends `text` privately to each remindable person. */
  remind(view: EventView, occurrence: Occurrence, text: string): Promise<void>;
  /** The event as an iCalendar file. */
  calendarFile(view: EventView): Blob;
}
