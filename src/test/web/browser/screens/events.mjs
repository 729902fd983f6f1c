import { choose } from './chat.mjs';
import { chat, press, see, steps } from './steps.mjs';

const TRAINING = {
  title: 'Training',
  start: Date.UTC(2031, 3, 12, 7, 30),
  minutes: 90,
  place: 'At the boathouse',
  description: 'Bring a towel and water.\nWe meet at the gate ten minutes before.',
  count: 8,
  zone: 'Europe/Berlin',
};

const arriving =
  (event, author = 'ken') =>
  page =>
    page.evaluate(
      ({ event, author }) => {
        const { parley, people } = window;
        const { content, responses } = window.sampleEvent(event);
        const club = parley.conversations.value.find(({ title }) => title === 'Rowing club');
        parley.arrive(people[author], club.id, content, { responses });
        parley.features.hasEvents.value = true;
      },
      { event, author },
    );

const club = chat('Rowing club');
export const training = steps(club, arriving(TRAINING), see('View event'));

/** A message that links to the cancelled second date of the training. */
export const notice = text => page =>
  page.evaluate(text => {
    const { parley, people } = window;
    const { id: chat, messages } = parley.opened.value;
    const event = messages.value.findLast(({ responses }) => responses?.length).id;
    parley.arrive(people.ada, chat, window.sampleNotice(text, { chat, event, index: 1 }));
  }, text);

export const details = steps(training, press('View event'), see('Add to calendar'));
export const fill = (label, text) => page => page.getByLabel(label).fill(text);
export const repeat = page => page.getByRole('switch', { name: 'Repeat every week' }).check();
export const newEvent = steps(club, press('Attach'), choose('Event'), fill('Title', 'Training'));
export const deletingChat = steps(training, press('Chat options'), choose('Delete chat'), see('gone from Upcoming'));

export default [
  ['event', '', training],
  [
    'own events',
    '',
    steps(
      club,
      arriving(TRAINING, 'mara'),
      arriving({ ...TRAINING, start: Date.UTC(2020, 0, 4), count: 2 }, 'mara'),
      see('Cancelled'),
    ),
  ],
  ['details', '', details],
  ['deleting the chat', '', deletingChat],
  ['cancelled date', '', steps(details, press('Next date'), see('Undo the cancellation'))],
  ['next date', '', steps(see('Rowing club'), arriving(TRAINING), see('Mia'))],
  [
    'answer for others',
    '',
    steps(details, press('Answer for children or guests'), fill('Another name', 'Leo'), see('add a surname')),
  ],
  ['edit', '', steps(details, press('Edit event'), see('Save'))],
  ['move', '', steps(details, press('Edit event'), fill('Starts', '2031-04-13T09:30'))],
  ['cancel', '', steps(details, press('Cancel this date'), fill('Up to and including', '2031-05-04'))],
  [
    'upcoming',
    '',
    steps(
      see('Rowing club'),
      arriving(TRAINING),
      arriving({ ...TRAINING, title: 'W'.repeat(60), place: 'M'.repeat(68), start: TRAINING.start + 8 * 86_400_000 }),
      press('Upcoming'),
      see('Cancelled'),
    ),
  ],
  ['chat for a new event', '', steps(press('Upcoming'), press('New event'), see('Rowing club'))],
  ['new event', '', steps(newEvent, fill('Starts', '2031-04-12T09:30'), repeat)],
];
