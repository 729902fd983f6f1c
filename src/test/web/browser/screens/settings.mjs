import { goTo } from './steps.mjs';

export default [['settings', '', goTo({ at: 'settings' })]];
