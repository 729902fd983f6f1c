import { details } from './steps.mjs';

export default [
  ['person', '', details('Ada')],
  ['members', '', details('Harbour crew')],
];
