/** The features' parts of the UI, in the order of their formats, menu entries and bars. */
import { calls } from '../ui/calls';
import type { UiFeature } from '../ui/chat/feature';
import { events } from '../ui/events';
import { pins } from '../ui/pins';
import { polls } from '../ui/polls';
import { botControls } from '../ui/bot-controls';

export const UI_FEATURES: readonly UiFeature[] = [calls, pins, events, polls, botControls];
