import { chat, see, steps } from './steps.mjs';

/** Somebody writes Markdown in the open chat. `{ada}` mentions Ada, as "@you" in the author's text. */
export const write =
  (text, author = 'ada') =>
  page =>
    page.evaluate(
      ([template, author]) => {
        const { parley, people } = window;
        const mentions = [];
        let text = '';
        template.split(/\{(\w+)\}/).forEach((part, index) => {
          const person = people[part];
          if (index % 2)
            mentions.push({ start: text.length, end: text.length + 4, person, me: !person || person === people.mara });
          text += index % 2 ? '@you' : part;
        });
        return parley.arrive(people[author], parley.opened.value.id, { type: 'text', text, markdown: true, mentions });
      },
      [text, author],
    );

export const fenced = (code, language = '') => `\`\`\`${language}\n${code}\n\`\`\``;

const type = text => page => page.locator('#composer').pressSequentially(text);

export const mentionMara = page =>
  page.evaluate(() => {
    const { parley, people, chatNamed } = window;
    const mentions = [{ start: 0, end: 4, person: people.mara, me: true }];
    parley.arrive(people.ada, chatNamed('Rowing club'), { type: 'text', text: '@you can you cox?', mentions });
  });

export const jumpButton = page => page.getByRole('button', { name: 'Go to the unread mention or reply' });

/** The sample counts everything as read whenever a message is, so this turns reading off. */
export const scrollUp = page =>
  page.evaluate(() => {
    window.parley.opened.value.markRead = () => {};
    document.querySelector('.log-end').scrollIntoView();
  });

export default [
  [
    'formatting',
    '',
    steps(
      chat('Rowing club'),
      write('{mara} Welcome! Ask {ken} about **boats**, _oars_ and ~~sails~~ `gate 4`.'),
      write(
        `Times from Tuesday:\n${fenced('boat    500m   2000m\nHeron   1:44   7:02.4\nOtter   1:47   7:15.9')}`,
        'ken',
      ),
      write('> What shall I bring?\n- dry clothes, and a towel that is large enough\n- water\n\nThanks, {all}'),
      write(`{ada} try \`row\`:\n${fenced('row --boat heron --distance 2000 --rate 32 --cox lena', 'sh')}`, 'mara'),
      see('--boat'),
    ),
  ],
  [
    'pasted',
    '',
    steps(
      chat('Ada'),
      write('*Regatta* on ~01.05.2027~ 08.05.2027: www.example.org/regatta, ada@example.org or 0171 2345678'),
      write('🚣🏽‍♀️'),
      write('👍', 'mara'),
      write('Thanks! I have +49 30 1234567 too.', 'mara'),
      see('Thanks!'),
    ),
  ],
  [
    'hostile',
    '',
    steps(chat('Harbour crew'), write(`{long}{imitator}\n999. ${'W'.repeat(64)}\n> שלום **עולם**`), see('עולם')),
  ],
  ['mentioning', '', steps(chat('Rowing club'), type('Ask @Pr\nor @'), see('Notify everyone'))],
  ['badge', '', mentionMara],
  ['unread mention', '', steps(chat('Rowing club'), scrollUp, mentionMara, page => jumpButton(page).waitFor())],
];
