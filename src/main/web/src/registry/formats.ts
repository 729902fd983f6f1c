/** Registers the features' message formats. All imports end up in the initial bundle and the service worker. */
import { pollFormat } from '../engine/features/polls/format';
import type { TextFormat } from '../engine/protocol/format';

export const FORMATS: readonly TextFormat<unknown>[] = [pollFormat];
