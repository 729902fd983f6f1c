/** The sample's events, which can only be looked at. */
import { signal } from '@preact/signals';
import type { Events, EventView } from 'engine/features/events/api';
import {
  type CalendarEvent,
  currentEventOf,
  editTypeOf,
  encodeChange,
  encodeEdit,
  encodeRsvp,
  eventFormat,
  latestEdits,
  type NewEvent,
  withText,
} from 'engine/features/events/format';
import { type GivenAnswer, occurrencesOf } from 'engine/features/events/occurrences';
import type { Message } from 'model';
import { ada, ken, mara, type Scene } from './people';

const WITH_CHILD = { others: ['Mia'], includesAuthor: true };

/** Mara, her child and Ada come to the first date, and Ken does not. Ada has cancelled the second date, and written the description. */
export function sampleEvent(fields: NewEvent): Pick<Message, 'content' | 'responses'> {
  const event: CalendarEvent = withText(fields, 'Soon');
  const first = { index: 0, start: event.start };
  const responses = [
    ...[mara, ada, ken].map(by => ({
      by,
      answer: encodeRsvp(event, first, by === ken ? 'no' : 'yes', by === mara ? WITH_CHILD : undefined),
    })),
    {
      by: ada,
      answer: encodeChange({ type: 'cancel', index: 1, andFollowing: false, isCancelled: true, reason: 'Storm' }),
    },
    { by: ada, answer: encodeEdit({ type: 'description', text: fields.description ?? '' }) },
  ];
  return {
    content: { type: 'text', ...eventFormat.encode(event) },
    responses: responses.map(({ by, answer }) => ({ ...answer, author: by.address, own: by === mara, time: 0 })),
  };
}

const viewsIn = ({ conversation: chat, messages }: Scene): EventView[] =>
  messages.flatMap(({ id, content, responses }) => {
    const event = content.type === 'text' && currentEventOf(content, responses);
    return event
      ? {
          chat,
          id,
          event,
          hash: '',
          occurrences: occurrencesOf(event, responses),
          edits: latestEdits(responses ?? []).map(one => ({ type: editTypeOf(one), by: ada })),
          isSent: true,
          hasUnsent: false,
          mayAnswer: true,
          isOrganizer: true,
        }
      : [];
  });

export const sampleEvents = (scenes: ReadonlyMap<string, Scene>): Events => ({
  upcoming: async () => signal([...scenes.values()].flatMap(viewsIn)),
  own: async () => signal([...scenes.values()].flatMap(viewsIn)),
  watch: async (chat, id) => signal(viewsIn(scenes.get(chat)!).find(view => view.id === id)),
  nextUnanswered: async () => {
    const [view] = [...scenes.values()].flatMap(viewsIn);
    const occurrence = view?.occurrences[2];
    return signal(occurrence && { view, occurrence });
  },
  isNewcomer: () => false,
  attendance({ chat }, { answers, changes }) {
    const members = scenes.get(chat.id)!.members.map(({ person }) => person);
    const attendeesOf = ({ author, others }: GivenAnswer) =>
      [undefined, ...others].map(name => ({ person: members.find(({ address }) => address === author)!, name }));
    const [yes, no] = [answers.yes.flatMap(attendeesOf), answers.no.flatMap(attendeesOf)];
    const unanswered = members.filter(one => ![...yes, ...no].some(({ person }) => person === one));
    return { yes, maybe: [], no, unanswered, excluded: [], remindable: unanswered, changedBy: changes[0] && ada };
  },
  copyAll: async () => undefined,
  edit: async () => undefined,
  answer: async () => undefined,
  change: async () => undefined,
  remind: async () => undefined,
  calendarFile: () => new Blob(),
});
