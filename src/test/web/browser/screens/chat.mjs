import { chat } from './steps.mjs';

export default [
  ['dialog', '', chat('Ada')],
  ['group', '', chat('Harbour crew')],
  ['channel', '', chat('Node news')],
  ['not sent', '', chat('Wilhelmina')],
];
