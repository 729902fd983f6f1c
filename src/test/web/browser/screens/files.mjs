import { chat } from './steps.mjs';

export default [['files', '', chat('نور')]];
