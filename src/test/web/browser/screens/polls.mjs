import { choose } from './chat.mjs';
import { chat, dialog, press, see, steps } from './steps.mjs';

/** Adds a poll by one of the sample's people to the open chat. */
export const arrivingPoll =
  (author, poll, counts, own = []) =>
  async page => {
    await page.evaluate(
      ({ author, poll, counts, own }) => {
        const { parley, people } = window;
        const { content, responses } = window.samplePoll(poll, counts, own);
        parley.arrive(people[author], parley.opened.value.id, content, { responses });
      },
      { author, poll, counts, own },
    );
    await page.getByRole('group', { name: poll.question }).waitFor();
  };

export const BOATS = {
  question: 'Which boat on Saturday?',
  options: ['The eight', 'A double', 'I cox'],
  several: false,
};
export const FOOD = { question: 'What do you bring?', options: ['Cake', 'Salad'], several: true };
const HOSTILE = {
  question: 'W'.repeat(60),
  options: ['M'.repeat(70), `Z${'\u0301\u0316'.repeat(40)}algo`, 'متى نلتقي غدًا؟'],
  several: true,
};

const club = chat('Rowing club');
const boats = steps(club, arrivingPoll('ada', BOATS, [5, 2, 0], [0]));
const fill = (label, text) => page => page.getByLabel(label).fill(text);

export const newPoll = steps(press('Attach'), choose('Poll'), see('New poll'));

export default [
  ['poll', '', steps(boats, arrivingPoll('mara', FOOD, [4, 1], [0, 1]))],
  ['long options', '', steps(club, arrivingPoll('long', HOSTILE, [1_000, 0, 7]))],
  ['votes', '', steps(boats, press('Show votes'), dialog, see('5 votes'))],
  ['attach', '', steps(club, press('Attach'), dialog)],
  [
    'new poll',
    '',
    steps(club, newPoll, fill('Question', 'Which day?'), fill(/Option.*1/, 'Saturday'), fill(/Option.*2/, 'Sunday')),
  ],
];
