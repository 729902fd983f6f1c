import { DAY } from '../../engine/base/time';
import type { Parley } from '../../model';
import { currentTime } from './environment';

/**
 * How long the reminder to save the recovery words is snoozed: well below the seven days after which Safari deletes an
 * unvisited site's data.
 */
const SNOOZE_MS = 3 * DAY;

export const snoozeReminder = (parley: Parley): void => parley.change({ remindAfter: currentTime() + SNOOZE_MS });
