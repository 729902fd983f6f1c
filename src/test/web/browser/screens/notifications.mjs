import { steps } from './steps.mjs';

export default [];
