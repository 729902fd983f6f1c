/** The sample's events, which can only be looked at. */
import { signal } from '@preact/signals';
import type { Events, EventView } from 'engine/features/events/api';
import {
  type CalendarEvent,
  encodeChange,
  encodeRsvp,
  eventFormat,
  type NewEvent,
  withText,
} from 'engine/features/events/format';
import { occurrencesOf } from 'engine/features/events/occurrences';
import type { Message } from 'model';
import { ada, ken, mara, type Scene } from './people';

/** Mara and Ada come to the first date, and Ken does not. The second date is cancelled. */
export function sampleEvent(fields: NewEvent): Pick<Message, 'content' | 'responses'> {
  const event: CalendarEvent = withText(fields, 'Soon');
  const first = { index: 0, start: event.start };
  const responses = [
    ...[mara, ada, ken].map(by => ({ by, answer: encodeRsvp(event, first, by === ken ? 'no' : 'yes') })),
    { by: ada, answer: encodeChange({ type: 'cancel', index: 1, andFollowing: false, isCancelled: true }) },
  ];
  return {
    content: { type: 'text', ...eventFormat.encode(event) },
    responses: responses.map(({ by, answer }) => ({ ...answer, author: by.address, own: by === mara, time: 0 })),
  };
}

const viewsIn = ({ conversation: chat, messages }: Scene): EventView[] =>
  messages.flatMap(({ id, content, responses }) => {
    const event = content.type === 'text' && eventFormat.decode(content);
    return event
      ? {
          chat,
          id,
          event,
          occurrences: occurrencesOf(event, responses),
          isSent: true,
          hasUnsent: false,
          mayAnswer: true,
          isOrganizer: true,
        }
      : [];
  });

export const sampleEvents = (scenes: ReadonlyMap<string, Scene>): Events => ({
  upcoming: async () => signal([...scenes.values()].flatMap(viewsIn)),
  watch: async (chat, id) => signal(viewsIn(scenes.get(chat)!).find(view => view.id === id)),
  attendance({ chat }, { answers, changes }) {
    const members = scenes.get(chat.id)!.members.map(({ person }) => person);
    const among = (addresses: readonly string[]) => members.filter(({ address }) => addresses.includes(address));
    const [yes, no] = [among(answers.yes), among(answers.no)];
    const unanswered = members.filter(one => !yes.includes(one) && !no.includes(one));
    return { yes, maybe: [], no, unanswered, remindable: unanswered, changedBy: changes[0] && ada };
  },
  answer: async () => undefined,
  change: async () => undefined,
  remind: async () => undefined,
  calendarFile: () => new Blob(),
});
