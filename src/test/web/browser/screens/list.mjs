import { dialog, goTo, see, steps } from './steps.mjs';

export default [
  ['list', '', see('Harbour crew')],
  ['new chat', '', goTo({ at: 'begin' })],
  ['keyboard', '', steps(page => page.keyboard.press('?'), dialog)],
];
