/** Registers the features' message formats. All imports end up in the initial bundle and the service worker. */
import { callFormat } from '../engine/features/calls/format';
import { eventFormat } from '../engine/features/events/format';
import { pollFormat } from '../engine/features/polls/format';
import type { TextFormat } from '../engine/protocol/format';

/** The first format that decodes a text applies, in the order in which the UI draws them. */
export const FORMATS: readonly TextFormat<unknown>[] = [callFormat, eventFormat, pollFormat];
