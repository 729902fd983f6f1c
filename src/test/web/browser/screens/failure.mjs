import { see, steps } from './steps.mjs';

const failStart = page => page.evaluate(() => (window.parley.phase.value = 'failed'));

const failSync = page => page.evaluate(() => (window.parley.problems.value = [{ code: 'unexpected' }]));

export default [
  ['page', '', steps(failStart, see('Something went wrong'))],
  ['sync', '', steps(failSync, see('Something went wrong'))],
];
