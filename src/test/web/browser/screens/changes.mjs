import { choose, messageMenu } from './chat.mjs';
import { chat, details, dialog, press, see, steps } from './steps.mjs';

/** Adds a message with each kind of change, and some that try to break the layout. */
const everyKind = page =>
  page.evaluate(async () => {
    const { parley, people } = window;
    const { long, mara, ada, ken } = people;
    const open = parley.opened.value;
    const write = (author, content, more) => parley.arrive(author, open.id, content, more);
    const reactions = emoji => emoji.map((emoji, i) => ({ emoji, count: emoji === '🎉' ? 10_000 : 1, own: i === 0 }));
    const timed = { disappears: Date.now() + 3_600_000 };
    const file = { name: 'Safety briefing.pdf', size: 1_200_000, width: 0, height: 0 };
    write(ken, { type: 'deleted' });
    write(ada, { type: 'deleted', admin: long, isRestorable: true });
    await open.setTimer(28 * 86_400);
    write(ada, { type: 'text', text: '', files: [file], forwarded: true }, { ...timed, edited: Date.now() });
    write(mara, 'Count me in', { ...timed, edited: Date.now(), reactions: reactions(['👍', '😂']) });
    write(ken, 'We won', { ...timed, reactions: reactions([...'🎉🚣🥇🍾👏💪🔥😀😮🙏']) });
    write(mara, { type: 'deleted' });
  });

/** The machine may have no font for emoji, so this decides the widths by which the picker knows what it can draw. */
export const withEmojiFont =
  (widths = {}) =>
  page =>
    page.evaluate(
      widths => {
        CanvasRenderingContext2D.prototype.measureText = text => ({ width: widths[text] ?? 30 });
      },
      { '\u{10FFFF}': 14, ...widths },
    );

const picker = steps(withEmojiFont(), chat('Ada'), press('Insert emoji'), see('Smileys'));
const inClub = (text, item) => steps(chat('Rowing club'), messageMenu(text), choose(item));
const search = text => page => page.locator('dialog[open]').getByRole('searchbox').fill(text);
const check = name => page => page.getByRole('checkbox', { name }).check();

export default [
  ['bubbles', '', steps(chat('Harbour crew'), everyKind, see('We won'))],
  [
    'who reacted',
    '',
    steps(inClub('This morning', 'Reactions'), dialog, page => page.locator('.reactor-emoji').first().waitFor()),
  ],
  ['emoji', '', picker],
  ['emoji search', '', steps(picker, search('hand'), press('Skin tone'))],
  ['editing', '', inClub('if somebody helps', 'Edit')],
  ['delete', '', steps(inClub('blue jacket', 'Delete…'), see('It disappears from the chat'))],
  ['forward', '', steps(inClub('blue jacket', 'Forward'), check('Ada'), check('Harbour crew'))],
  ['timer', '', steps(details('Ada'), press('Disappearing messages'), dialog)],
  ['timer of a member', '', steps(details('Node news'), press('Disappearing messages'), dialog)],
];
