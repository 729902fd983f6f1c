import { see } from './steps.mjs';

export default [
  ['first run', '?welcome', see('Your name')],
  ['locked', '?locked', see('Passphrase')],
];
