import type { Time } from './values';

export const DEFAULT_FILE_BUDGET = 500_000_000;

export interface Settings {
  /** A language tag, empty for the browser's. */
  readonly language: string;
  readonly theme: 'system' | 'day' | 'night';
  readonly enterSends: boolean;
  readonly singleKeys: boolean;
  readonly notify: boolean;
  readonly notifyWithText: boolean;
  /** Whether to send read receipts, and to send and show that somebody is typing. */
  readonly tellReads: boolean;
  /** Whether calls use only the relay, which hides the user's IP address from the other people. */
  readonly relayCalls: boolean;
  /** Whether the UI has offered to turn on notifications. */
  readonly notificationsOffered: boolean;
  /** Whether the user has dismissed the chat list's offer to install the app. */
  readonly installDismissed: boolean;
  /** The time until which the reminder to save the recovery words is snoozed. */
  readonly remindAfter: Time;
  /** The emoji that the user has picked last, the latest first and without skin tones. */
  readonly recentEmoji: readonly string[];
  /** The skin tone of emoji: 1 to 5 from light to dark, or 0 for none. */
  readonly skinTone: number;
  /** The local storage budget for files, in bytes. Pictures and voice messages are prefetched within it. */
  readonly fileBudget: number;
}
