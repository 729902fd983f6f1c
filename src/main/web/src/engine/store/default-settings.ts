import { DEFAULT_FILE_BUDGET, type Settings } from '../../model';

export const DEFAULT_SETTINGS: Settings = {
  language: '',
  theme: 'system',
  enterSends: true,
  singleKeys: true,
  notify: false,
  notifyWithText: true,
  tellReads: true,
  relayCalls: false,
  notificationsOffered: false,
  installDismissed: false,
  remindAfter: 0,
  recentEmoji: [],
  skinTone: 0,
  fileBudget: DEFAULT_FILE_BUDGET,
};
