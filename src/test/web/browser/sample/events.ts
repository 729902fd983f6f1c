/** The sample's events, which can only be looked at. */
import { signal } from '@preact/signals';
import type { Counted } from 'engine/features/events/answers';
import type { Events, EventView } from 'engine/features/events/api';
import {
  AUTHOR,
  type CalendarEvent,
  currentEventOf,
  editTypeOf,
  encodeChange,
  encodeEdit,
  encodeLink,
  encodeRsvp,
  type EventLink,
  eventFormat,
  latestEdits,
  type NewEvent,
  withText,
} from 'engine/features/events/format';
import { occurrencesOf } from 'engine/features/events/occurrences';
import type { Message } from 'model';
import { ada, ken, mara, type Scene } from './people';

const WITH_CHILD = [AUTHOR, 'Mia'];

/** Mara, her child and Ada come to the first date, and Ken does not. Ada has cancelled the second date, and written the description. */
export function sampleEvent(fields: NewEvent): Pick<Message, 'content' | 'responses'> {
  const event: CalendarEvent = withText(fields, 'Soon');
  const first = { index: 0, start: event.start };
  const responses = [
    ...WITH_CHILD.map(name => ({ by: mara, answer: encodeRsvp(first, 'yes', name) })),
    ...[ada, ken].map(by => ({ by, answer: encodeRsvp(first, by === ken ? 'no' : 'yes') })),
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

export const sampleNotice = (text: string, link: EventLink): Message['content'] => ({
  type: 'text',
  text,
  extensions: encodeLink(link),
});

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
          party: WITH_CHILD,
          isOrganizer: true,
        }
      : [];
  });

export const sampleEvents = (
  scenes: ReadonlyMap<string, Scene>,
  called: (name: string, value: string) => void,
): Events => ({
  upcoming: async () => signal([...scenes.values()].flatMap(viewsIn)),
  own: async () => signal([...scenes.values()].flatMap(viewsIn)),
  find: async (chat, id) => signal(viewsIn(scenes.get(chat)!).find(view => view.id === id)),
  parties: async () =>
    signal(
      new Map([
        [mara.address, WITH_CHILD],
        [ken.address, ['Leo']],
      ]),
    ),
  watch: async (chat, id) => signal(viewsIn(scenes.get(chat)!).find(view => view.id === id)),
  nextUnanswered: async () => {
    const [view] = [...scenes.values()].flatMap(viewsIn);
    const occurrence = view?.occurrences[2];
    return signal(occurrence && { view, occurrence });
  },
  isNewcomer: () => false,
  attendance({ chat }, { answers, changes }) {
    const members = scenes.get(chat.id)!.members.map(({ person }) => person);
    const attendeeOf = ({ name, authors }: Counted) => ({
      name,
      by: members.filter(one => authors.includes(one.address)),
    });
    const [yes, no] = [answers.yes.map(attendeeOf), answers.no.map(attendeeOf)];
    const remindable = members.filter(one => ![...yes, ...no].some(({ by }) => by.includes(one)));
    const unanswered = remindable.map(person => ({ name: AUTHOR, by: [person] }));
    return { yes, maybe: [], no, unanswered, excluded: [], remindable, changedBy: changes[0] && ada };
  },
  copyAll: async () => undefined,
  edit: async () => undefined,
  answer: async () => undefined,
  setParty: async (_, party) => called('setParty', JSON.stringify(party)),
  change: async () => undefined,
  remind: async () => undefined,
  calendarFile: () => new Blob(),
});
