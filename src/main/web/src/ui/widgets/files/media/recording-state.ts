import { signal } from '@preact/signals';

/** Whether a voice message is being recorded in this tab. */
export const isRecording = signal(false);
