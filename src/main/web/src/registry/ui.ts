/** The features' parts of the UI, in the order of their formats, menu entries and bars. */
import { botControls } from '../ui/features/bot-controls';
import { calls } from '../ui/features/calls';
import { events } from '../ui/features/events';
import type { UiFeature } from '../ui/features/feature';
import { pins } from '../ui/features/pins';
import { polls } from '../ui/features/polls';

export const UI_FEATURES: readonly UiFeature[] = [calls, pins, events, polls, botControls];
