/** The features' message formats. The first screen and the service worker include all that this module imports. */
import { pollFormat } from '../engine/features/polls/format';
import type { TextFormat } from '../engine/protocol/format';

export const FORMATS: readonly TextFormat<unknown>[] = [pollFormat];
